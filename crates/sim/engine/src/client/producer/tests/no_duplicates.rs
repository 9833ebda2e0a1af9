//! With idempotence no record is stored twice or out of order, whatever fails.

use super::little_brokers::{LittleBrokers, MILLI, SECOND, Treatment};
use crate::base::{BrokerId, ErrorCode, Micros};
use crate::trace::Fact;
use proptest::prelude::*;

fn any_treatment() -> impl Strategy<Value = Treatment> {
    prop_oneof![
        6 => Just(Treatment::Handled),
        2 => prop::sample::select(vec![
            ErrorCode::NotEnoughReplicas,
            ErrorCode::NotLeaderOrFollower,
            ErrorCode::UnknownTopicOrPartition,
            ErrorCode::InvalidRequest,
        ]).prop_map(Treatment::Refused),
        2 => prop::sample::select(vec![
            ErrorCode::RequestTimedOut,
            ErrorCode::NotEnoughReplicasAfterAppend,
            ErrorCode::NotLeaderOrFollower,
        ]).prop_map(Treatment::AppendedBut),
        1 => Just(Treatment::AppendedAndGone),
        1 => Just(Treatment::Gone),
        1 => (1u64..3_000).prop_map(|late| Treatment::Late(late * MILLI)),
    ]
}

/// A change to the cluster.
#[derive(Debug, Clone, Copy)]
enum Turn {
    Lead(u16, u8),
    Leaderless(u16),
    Die(u8),
    Return(u8),
    Cut(u8),
    Heal(u8),
}

fn any_turn() -> impl Strategy<Value = Turn> {
    let partition = 0u16..3;
    prop_oneof![
        (partition.clone(), 1u8..3).prop_map(|(partition, broker)| Turn::Lead(partition, broker)),
        partition.prop_map(Turn::Leaderless),
        (1u8..3).prop_map(Turn::Die),
        (1u8..3).prop_map(Turn::Return),
        (1u8..3).prop_map(Turn::Cut),
        (1u8..3).prop_map(Turn::Heal),
    ]
}

const KEYS: [&str; 6] = ["a", "b", "c", "d", "e", "f"];

#[derive(Debug, Clone)]
struct Course {
    treatments: Vec<Treatment>,
    strays: Vec<Micros>,
    turns: Vec<(Micros, Turn)>,
    sends: Vec<(Micros, usize)>,
    max_in_flight: u32,
    retries: u32,
    linger_us: Micros,
}

prop_compose! {
    fn any_course()(
        treatments in prop::collection::vec(any_treatment(), 0..60),
        strays in prop::collection::vec(0u64..5_000, 0..10),
        turns in prop::collection::vec((0u64..10_000, any_turn()), 0..8),
        sends in prop::collection::vec((0u64..10_000, 0..KEYS.len()), 1..120),
        max_in_flight in 1u32..=5,
        retries in prop_oneof![4 => Just(2_147_483_647u32), 1 => 1u32..4],
        linger_us in prop_oneof![Just(0), Just(5_000)],
    ) -> Course {
        Course {
            treatments,
            strays: strays.into_iter().map(|after| after * MILLI).collect(),
            turns: turns.into_iter().map(|(at, turn)| (at * MILLI, turn)).collect(),
            sends: sends.into_iter().map(|(at, key)| (at * MILLI, key)).collect(),
            max_in_flight,
            retries,
            linger_us,
        }
    }
}

/// Removes permanent errors if more than one request can be in flight. Such an error renumbers an earlier batch that is
/// in doubt, and Kafka's producer may write that batch twice; `numbers.rs` tests this case.
fn fair(treatment: Treatment, max_in_flight: u32) -> Treatment {
    match treatment {
        Treatment::Refused(error) if !error.is_retriable() && max_in_flight > 1 => Treatment::Handled,
        treatment => treatment,
    }
}

fn play(course: &Course) -> LittleBrokers {
    let mut brokers = LittleBrokers::new(3, |config| {
        config.delivery_timeout_us = Some(4 * SECOND);
        config.request_timeout_us = SECOND;
        config.max_in_flight = course.max_in_flight;
        // Running out of retries is a permanent error, too.
        config.retries = if course.max_in_flight == 1 {
            course.retries
        } else {
            2_147_483_647
        };
        config.linger_us = course.linger_us;
    });
    brokers.start();
    brokers.pass(10 * MILLI);
    // A log accepts any sequence number from an unknown producer. That is Kafka's behaviour and not the subject here,
    // so each log gets a record first.
    KEYS.iter().for_each(|key| brokers.send(key));
    brokers.pass(50 * MILLI);
    assert!((0..3).all(|index| !brokers.stored(index).is_empty()));
    brokers.treatments = course
        .treatments
        .iter()
        .map(|treatment| fair(*treatment, course.max_in_flight))
        .collect();
    brokers.stray_after = course.strays.clone().into();
    for (at, key) in &course.sends {
        brokers.send_at(brokers.now + at, KEYS[*key]);
    }
    let mut turns = course.turns.clone();
    turns.sort_by_key(|(at, _)| *at);
    let mut epoch = 0;
    for (at, turn) in turns {
        brokers.pass(at.saturating_sub(brokers.now));
        epoch += 1;
        match turn {
            Turn::Lead(partition, broker) => brokers.lead(partition, Some(broker), epoch),
            Turn::Leaderless(partition) => brokers.lead(partition, None, epoch),
            Turn::Die(broker) => drop(brokers.dead.insert(BrokerId(broker))),
            Turn::Return(broker) => drop(brokers.dead.remove(&BrokerId(broker))),
            Turn::Cut(broker) => drop(brokers.cut.insert(BrokerId(broker))),
            Turn::Heal(broker) => drop(brokers.cut.remove(&BrokerId(broker))),
        }
    }
    brokers.pass(12 * SECOND);
    // Then all failures end.
    brokers.treatments.clear();
    brokers.stray_after.clear();
    brokers.dead.clear();
    brokers.cut.clear();
    for partition in 0..3 {
        brokers.lead(partition, Some(1), epoch + 1);
    }
    brokers.pass(30 * SECOND);
    brokers
}

proptest! {
    #![proptest_config(ProptestConfig::default())]

    #[test]
    fn no_record_is_stored_twice_nor_out_of_order(course in any_course()) {
        let mut brokers = play(&course);
        let mut acknowledged = vec![Vec::new(); 3];
        let mut failed = vec![Vec::new(); 3];
        for fact in brokers.facts() {
            match fact {
                Fact::BatchAcknowledged { partition, ordinal, records, .. } => {
                    acknowledged[usize::from(partition.index)].extend(ordinal..ordinal + records);
                }
                Fact::RecordsFailed { partition, ordinal, records, .. } => {
                    failed[usize::from(partition.index)].extend(ordinal..ordinal + records);
                }
                _ => {}
            }
        }
        let sent = brokers.count(|fact| matches!(fact, Fact::RecordSent { .. }));
        let told = acknowledged.iter().chain(&failed).map(Vec::len).sum::<usize>();
        prop_assert_eq!(told, sent, "the application is told once of each record");
        prop_assert_eq!((brokers.producer.waiting(), brokers.producer.in_flight()), (0, 0));
        // After a gap, the producer bumps its epoch and renumbers a batch that is in doubt. If a copy of it waits in a
        // closed connection, the broker stores both. Kafka does the same.
        let renumbers = brokers.count(|fact| matches!(fact, Fact::ProducerEpochBumped { .. })) > 0;
        let may_repeat = renumbers && !course.strays.is_empty();
        for index in 0..3u16 {
            let stored = brokers.stored(index);
            // A repeated record changes nothing about the order in which records came first.
            let mut seen = std::collections::BTreeSet::new();
            let first: Vec<u32> = stored.iter().copied().filter(|ordinal| seen.insert(*ordinal)).collect();
            prop_assert!(first.is_sorted(), "partition {}: {:?}", index, stored);
            let is_ascending = stored.windows(2).all(|pair| pair[0] < pair[1]);
            prop_assert!(is_ascending || may_repeat, "partition {}: {:?}", index, stored);
            for ordinal in &acknowledged[usize::from(index)] {
                prop_assert!(stored.contains(ordinal), "acknowledged, and not there");
            }
        }
        // The producer recovers, at the latest when one more batch is given up. Before that, a batch that expired in
        // its first attempt can leave an undetected gap, and a batch without retries left can leave another.
        for _ in 0..2 {
            KEYS.iter().for_each(|key| brokers.send(key));
            brokers.pass(10 * SECOND);
        }
        let before: usize = (0..3).map(|index| brokers.stored(index).len()).sum();
        KEYS.iter().for_each(|key| brokers.send(key));
        brokers.pass(10 * SECOND);
        let after: usize = (0..3).map(|index| brokers.stored(index).len()).sum();
        prop_assert_eq!(after, before + KEYS.len());
    }
}
