//! Tests of the vote on the assignor.

use super::harness::{Harness, SECOND, TOPIC, join_request, protocol};
use crate::base::{ErrorCode, MemberId, Subscription};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::trace::Fact;
use crate::wire::{GroupProtocol, RequestBody};

fn knows(names: &[&str]) -> Vec<GroupProtocol> {
    let known = |name: &&str| protocol(name, Subscription::to([TOPIC]));
    names.iter().map(known).collect()
}

fn join(harness: &mut Harness, client: u8, member: &MemberId, protocols: Vec<GroupProtocol>) -> u32 {
    let mut request = join_request(client, member);
    request.protocols = protocols.into();
    harness.send(client, RequestBody::JoinGroup(Box::new(request)))
}

/// Members with these assignors, in the first generation.
fn harness_with(members: &[&[&str]]) -> (Harness, Vec<(MemberId, u32)>) {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let mut joined = Vec::new();
    for (client, names) in (1..).zip(members) {
        let asked = join(&mut harness, client, &"".into(), knows(names));
        let id = harness.joined(asked).member;
        let joining = join(&mut harness, client, &id, knows(names));
        joined.push((id, joining));
    }
    harness.pass(6 * SECOND);
    (harness, joined)
}

fn chosen(members: &[&[&str]]) -> String {
    let (mut harness, joined) = harness_with(members);
    harness
        .joined(joined[0].1)
        .protocol
        .map_or_else(String::new, |name| name.to_string())
}

#[test]
fn the_group_uses_the_most_preferred_common_assignor() {
    let (sticky, both) = (["sticky", "range"], ["range", "sticky"]);
    assert_eq!(chosen(&[&both, &sticky, &sticky]), "sticky");
    assert_eq!(chosen(&[&both, &both, &sticky]), "range");
    assert_eq!(chosen(&[&sticky, &sticky, &["range"]]), "range"); // one member knows nothing else
    assert_eq!(
        chosen(&[&["roundrobin", "range"], &["range", "roundrobin"]]),
        "range",
        "as many votes: by the hash of the name, as in Java"
    );
}

#[test]
fn a_member_without_a_common_assignor_is_refused() {
    let (mut harness, _) = harness_with(&[&["range"], &["range", "sticky"]]);
    let stranger = join(&mut harness, 3, &"".into(), knows(&["sticky"]));
    assert_eq!(harness.error(stranger), ErrorCode::InconsistentGroupProtocol);
    let mute = join(&mut harness, 3, &"".into(), Vec::new());
    assert_eq!(harness.error(mute), ErrorCode::InconsistentGroupProtocol);
}

#[test]
fn the_leader_gets_the_subscriptions_of_the_chosen_assignor() {
    let mut harness = Harness::new(GroupCoordinatorConfig::default());
    let owned = TOPIC.partition_at(1);
    let mut cooperative = protocol("cooperative-sticky", Subscription::to([TOPIC]));
    cooperative.metadata.owned = [owned].into();
    cooperative.metadata.generation = Some(7);
    let protocols = vec![cooperative, protocol("range", Subscription::to([TOPIC]))];
    let asked = join(&mut harness, 1, &"".into(), protocols.clone());
    let id = harness.joined(asked).member;
    let joining = join(&mut harness, 1, &id, protocols);
    harness.pass(3 * SECOND);
    let joined = harness.joined(joining);
    assert_eq!(joined.protocol.as_deref(), Some("cooperative-sticky"));
    assert_eq!(joined.members[0].metadata.owned[..], [owned]);
    assert_eq!(joined.members[0].metadata.generation, Some(7));
}

#[test]
fn a_follower_with_a_new_subscription_starts_a_rebalance() {
    let (mut harness, joined) = harness_with(&[&["range"], &["range"]]);
    let leader = &joined[0].0;
    let follower = &joined[1].0;
    harness.sync(2, follower, 1, &[]);
    harness.sync(1, leader, 1, &[(leader, &[0]), (follower, &[1])]);
    let again = join(&mut harness, 2, follower, knows(&["range"]));
    assert_eq!(harness.joined(again).generation, 1, "the same once more");
    let mut gave_up = knows(&["range"]);
    gave_up[0].metadata.generation = Some(1);
    join(&mut harness, 2, follower, gave_up);
    assert_eq!(harness.state(), "PreparingRebalance 1 2");
}

#[test]
fn a_new_choice_of_assignor_is_recorded() {
    let told = |harness: &Harness| {
        let names = harness.bench.trace.since(0).filter_map(|event| match event.fact {
            Fact::GroupProtocolChosen { protocol, .. } => Some(protocol),
            _ => None,
        });
        names.collect::<Vec<_>>()
    };
    let (harness, _) = harness_with(&[&["range"]]);
    assert!(told(&harness).is_empty(), "nothing to choose");
    let both: &[&str] = &["range", "cooperative-sticky"];
    let (mut harness, joined) = harness_with(&[both]);
    assert_eq!(told(&harness), ["range"]);
    // The second rolling restart of an upgrade to the cooperative protocol: range is removed.
    let id = &joined[0].0;
    harness.sync(1, id, 1, &[(id, &[0])]);
    join(&mut harness, 1, id, knows(both));
    assert_eq!(told(&harness), ["range"], "the same as before");
    harness.sync(1, id, 2, &[(id, &[0])]);
    join(&mut harness, 1, id, knows(&["cooperative-sticky", "range"]));
    assert_eq!(told(&harness), ["range", "cooperative-sticky"]);
}

#[test]
fn the_next_coordinator_knows_the_assignor() {
    let (mut harness, joined) = harness_with(&[&["sticky"]]);
    let id = &joined[0].0;
    harness.sync(1, id, 1, &[(id, &[0])]);
    harness.move_to_another(GroupCoordinatorConfig::default());
    let other = join(&mut harness, 2, &"".into(), knows(&["range"]));
    assert_eq!(harness.error(other), ErrorCode::InconsistentGroupProtocol);
}
