//! A group of two consumers: c1 is alone, c2 joins, c1 dies.

use super::*;
use crate::base::{Dictionary, TopicId};

fn partition(index: u16) -> PartitionId {
    PartitionId {
        topic: TopicId(0),
        index,
    }
}

fn history(told: &[(Micros, u8, Fact)]) -> GroupHistory {
    let mut history = GroupHistory::new(Dictionary::default().key("group").unwrap());
    for (id, (at, consumer, fact)) in (1..).zip(told) {
        history.add(&Event {
            id,
            at: *at,
            node: NodeId::Consumer(*consumer),
            cause: 100 + id,
            fact: *fact,
        });
    }
    history
}

fn state(state: GroupStateName, generation: u32) -> Fact {
    Fact::GroupState {
        group: None,
        state,
        generation,
        members: 2,
    }
}

fn assigned(index: u16, generation: u32) -> Fact {
    Fact::PartitionAssigned {
        partition: partition(index),
        generation,
    }
}

fn sample_history() -> GroupHistory {
    let revoked = |index| Fact::PartitionRevoked {
        partition: partition(index),
    };
    history(&[
        (0, 1, Fact::ConsumerStarted),
        (10, 0, state(GroupStateName::PreparingRebalance, 0)),
        (20, 0, state(GroupStateName::Stable, 1)),
        (25, 1, assigned(0, 1)),
        (25, 1, assigned(1, 1)),
        (90, 2, Fact::ConsumerStarted),
        (95, 3, Fact::ConsumerStarted),
        (100, 0, state(GroupStateName::PreparingRebalance, 1)),
        (110, 1, revoked(0)),
        (110, 1, revoked(1)),
        (120, 0, state(GroupStateName::CompletingRebalance, 2)),
        (130, 0, state(GroupStateName::Stable, 2)),
        (140, 1, assigned(0, 2)),
        (150, 2, assigned(1, 2)),
        (150, 3, Fact::NothingAssigned { generation: 2 }),
        (200, 1, Fact::ProcessCrashed),
    ])
}

#[test]
fn spans_have_their_times_and_the_reason_for_their_end() {
    let spans: Vec<_> = sample_history()
        .spans()
        .map(|span| {
            (
                span.consumer,
                span.partition.index,
                span.from_us,
                span.until_us,
                span.end,
            )
        })
        .collect();
    let expected = [
        (1, 0, 25, 110, SpanEnd::Revoked),
        (1, 1, 25, 110, SpanEnd::Revoked),
        (1, 0, 140, 200, SpanEnd::Crashed),
        (2, 1, 150, 150, SpanEnd::Open),
    ];
    assert_eq!(spans, expected);
}

#[test]
fn a_rebalance_has_a_cause_a_duration_and_the_number_of_moved_partitions() {
    let rebalances: Vec<Rebalance> = sample_history().rebalances().copied().collect();
    assert_eq!(rebalances.len(), 2);
    let second = rebalances[1];
    assert_eq!((second.reason, second.from_us, second.until_us), (108, 100, Some(130)));
    assert_eq!(
        (second.generation, second.moved),
        (2, 1),
        "partition 1 has another owner"
    );
    assert_eq!(sample_history().rebalancing_us, 10 + 30);
}

#[test]
fn spells_follow_the_activities_of_the_members() {
    let sample_history = sample_history();
    let spells: Vec<_> = sample_history
        .past_activities()
        .map(|spell| (spell.consumer, spell.activity, spell.from_us))
        .collect();
    let expected = [
        (1, MemberActivity::Waiting, 0),
        (1, MemberActivity::Working, 25),
        (1, MemberActivity::Waiting, 110),
        (2, MemberActivity::Waiting, 90),
        (1, MemberActivity::Working, 140),
        (3, MemberActivity::Waiting, 95),
    ];
    let mut sorted = spells.clone();
    sorted.sort_unstable_by_key(|(consumer, _, from)| (*from, *consumer));
    let mut wanted = expected.to_vec();
    wanted.sort_unstable_by_key(|(consumer, _, from)| (*from, *consumer));
    assert_eq!(sorted, wanted);
    let now: Vec<_> = sample_history
        .current_activities()
        .map(|spell| spell.activity)
        .collect();
    assert_eq!(
        now,
        [MemberActivity::Gone, MemberActivity::Working, MemberActivity::Idle]
    );
}

#[test]
fn time_without_an_owner_is_summed() {
    let sample_history = sample_history();
    assert_eq!(sample_history.unowned_us(partition(0), 250), 30 + 50);
    assert_eq!(sample_history.unowned_us(partition(1), 250), 40);
    assert_eq!(
        sample_history.unowned_us(partition(9), 250),
        0,
        "nobody has ever owned it"
    );
}

#[test]
fn a_removed_member_loses_its_partitions() {
    let removed = Fact::MemberRemoved {
        has_successor: false,
        consumer: NodeId::Consumer(1),
    };
    let history = history(&[(5, 1, assigned(0, 1)), (50, 0, removed)]);
    let span = history.spans().next().unwrap();
    assert_eq!((span.until_us, span.end), (50, SpanEnd::Lost));
}

#[test]
fn the_number_of_kept_rebalances_is_bounded() {
    let mut told = Vec::new();
    for n in 0..2 * GroupHistory::MAX_REBALANCES as u64 {
        told.push((2 * n, 0, state(GroupStateName::PreparingRebalance, 1)));
        told.push((2 * n + 1, 0, state(GroupStateName::Stable, 1)));
    }
    let history = history(&told);
    assert_eq!(history.rebalances().count(), GroupHistory::MAX_REBALANCES);
    assert_eq!(history.rebalanced, 2 * GroupHistory::MAX_REBALANCES as u64);
}
