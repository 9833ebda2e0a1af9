//! Replays `classic_group.json`: Kafka's own coordinator with scripted clients. Compares every response, every timer,
//! and the group after every event.

use super::harness::{GROUP, Harness, SECOND, TOPIC, protocol, replay};
use crate::base::{ErrorCode, InstanceId, MemberId, Micros, Subscription, TopicId};
use crate::node::CoordinatorTimer;
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::{
    HeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, MemberAssignment, RequestBody, ResponseBody,
    SyncGroupRequest,
};
use serde_json::Value;
use std::collections::BTreeMap;

#[test]
fn the_coordinator_answers_as_kafkas_does() {
    replay("classic_group", |case| {
        Replay::from_case(case).run(list(&case["events"]))
    });
}

struct Replay {
    harness: Harness,
    /// The member ids here, by their names in the file.
    ids: BTreeMap<String, MemberId>,
    /// The request numbers here, by those in the file.
    numbers: BTreeMap<u64, u32>,
}

impl Replay {
    fn from_case(case: &Value) -> Self {
        let config = GroupCoordinatorConfig {
            max_size: u32::try_from(number(&case["config"]["group.max.size"])).unwrap_or(u32::MAX),
            initial_rebalance_delay_us: number(&case["config"]["group.initial.rebalance.delay.ms"]) * 1000,
            min_session_timeout_us: SECOND,
            ..GroupCoordinatorConfig::default()
        };
        Self {
            harness: Harness::new(config),
            ids: BTreeMap::new(),
            numbers: BTreeMap::new(),
        }
    }

    fn run(&mut self, events: &[Value]) -> Result<(), String> {
        for (index, event) in events.iter().enumerate() {
            let at = number(&event["t"]) * 1000;
            if at > self.harness.now {
                self.end_of_moment(event)?;
                self.harness.pass_to(at - 1);
                self.harness.now = at;
            }
            self.adopt_leader(event);
            let (wanted, got) = match text(&event["event"]) {
                "request" => self.request(event, &events[index..]),
                "response" => self.response(event),
                "timer_fired" => self.timer(text(&event["timer"])),
                _ => <(String, String)>::default(),
            };
            // The file has the state of Kafka's group after all timers of a moment.
            let next = events.get(index + 1).filter(|next| number(&next["t"]) * 1000 == at);
            let more_to_fire = next.is_some_and(|next| !next["timer"].is_null()) && !event["timer"].is_null();
            let (state_wanted, state) = if more_to_fire {
                Default::default()
            } else {
                self.state_after(event)
            };
            if (&wanted, &state_wanted) != (&got, &state) {
                return Err(format!(
                    "{event}\n  Kafka: {wanted} {state_wanted}\n  here:  {got} {state}"
                ));
            }
        }
        let answered = self
            .numbers
            .values()
            .filter(|sent| self.harness.answers.contains_key(sent));
        match answered.count() {
            0 => Ok(()),
            more => Err(format!("{more} requests are answered here that Kafka does not answer")),
        }
    }

    /// Fires the remaining timers of a moment after Kafka's. They belong to extended sessions or finished join phases,
    /// so they must not change anything.
    fn end_of_moment(&mut self, next: &Value) -> Result<(), String> {
        let before = (self.state(), self.harness.answers.len());
        self.harness.pass_to(self.harness.now);
        let after = (self.state(), self.harness.answers.len());
        if before == after {
            return Ok(());
        }
        Err(format!(
            "before {next}\n  Kafka: {before:?}\n  here:  {after:?} by a timer that Kafka does not have"
        ))
    }

    /// Fires the timer with that name. A replaced member id has no timer here, and one without effect in Kafka.
    fn timer(&mut self, name: &str) -> (String, String) {
        let Some(group) = self.harness.coordinator.groups.all.first() else {
            return (name.to_owned(), "no group".to_owned());
        };
        let fires = match name.strip_prefix("heartbeat-grp-") {
            None if name == "join-grp" => {
                let wanted = group.rounds;
                let goes_on = group.join_phase.is_some();
                self.harness.fire(move |timer| {
                    goes_on && matches!(timer, CoordinatorTimer::JoinPhase { round, .. } if *round == wanted)
                })
            }
            None => {
                let wanted = group.generation;
                self.harness
                    .fire(move |timer| matches!(timer, CoordinatorTimer::SyncPhase { generation, .. } if *generation == wanted))
            }
            Some(who) => {
                let id = self.id(&Value::from(who));
                let members = group.members.iter().map(|member| (member.number, &member.id));
                let pending = group.pending.iter().map(|pending| (pending.number, &pending.id));
                let found = members.chain(pending).find(|(_, other)| **other == id);
                let Some((wanted, _)) = found else {
                    let is_known = self.ids.values().any(|known| *known == id);
                    return (name.to_owned(), if is_known { name } else { "no such id" }.to_owned());
                };
                self.harness
                    .fire(move |timer| matches!(timer, CoordinatorTimer::Session { member, .. } if *member == wanted))
            }
        };
        (name.to_owned(), if fires { name } else { "no such timer" }.to_owned())
    }

    /// Makes the file's leader the leader: Kafka picks any member when the old one is gone.
    fn adopt_leader(&mut self, event: &Value) {
        if let Some(leader) = event["group_after"]["leader"]
            .as_str()
            .and_then(|name| self.ids.get(name))
            && let Some(group) = self.harness.coordinator.groups.all.first_mut()
            && let Some(member) = group.members.iter().find(|member| member.id == *leader)
        {
            group.leader = Some(member.number);
        }
    }

    /// State, generation, members, pending joins, leader and protocol.
    fn state(&self) -> String {
        let Some(group) = self.harness.coordinator.groups.all.first() else {
            return "none".to_owned();
        };
        let leader = group.leader().map_or("", |leader| &leader.id);
        let protocol = group.protocol.as_deref().unwrap_or("");
        format!("{} {} {leader} {protocol}", self.harness.state(), group.joined())
    }

    fn state_after(&self, event: &Value) -> (String, String) {
        let after = &event["group_after"];
        if after.is_null() {
            return <(String, String)>::default();
        }
        let wanted = format!(
            "{} {} {} {} {} {}",
            text(&after["state"]),
            after["generation"],
            after["members"],
            after["awaiting_join"],
            self.id(&after["leader"]),
            text(&after["protocol"]),
        );
        (wanted, self.state())
    }

    fn id(&self, name: &Value) -> MemberId {
        self.ids.get(text(name)).cloned().unwrap_or_else(|| text(name).into())
    }

    fn request(&mut self, event: &Value, following: &[Value]) -> (String, String) {
        let (group, member): (_, MemberId) = (GROUP.into(), self.id(&event["member"]));
        let generation = u32::try_from(number(&event["generation"])).unwrap_or(0);
        let instance: Option<InstanceId> = event["group_instance_id"].as_str().map(InstanceId::from);
        let client = u8::try_from(number(&event["client"])).unwrap_or(0);
        let body = match text(&event["api"]) {
            "JoinGroup" => RequestBody::JoinGroup(Box::new(JoinGroupRequest {
                group,
                member,
                session_timeout_us: millis(&event["session_timeout_ms"]),
                rebalance_timeout_us: millis(&event["rebalance_timeout_ms"]),
                instance: instance.clone(),
                protocols: list(&event["protocols"])
                    .iter()
                    .map(|name| protocol(text(name), Subscription::to([TOPIC])))
                    .collect(),
                client_id: "client".into(),
                protocol_type: crate::base::CONSUMER_PROTOCOL_TYPE.into(),
                requires_known_member_id: true,
            })),
            "SyncGroup" => {
                let assignments = list(&event["assignment_for"])
                    .iter()
                    .zip(1..)
                    .map(|(name, index)| MemberAssignment {
                        member: self.id(name),
                        assignment: std::sync::Arc::<[_]>::from([TopicId(0).partition_at(index)]).into(),
                    })
                    .collect();
                RequestBody::SyncGroup(SyncGroupRequest {
                    group,
                    member,
                    instance: instance.clone(),
                    generation,
                    assignments,
                })
            }
            "Heartbeat" => RequestBody::Heartbeat(HeartbeatRequest {
                group,
                member,
                instance: instance.clone(),
                generation,
            }),
            _ => RequestBody::LeaveGroup(LeaveGroupRequest {
                group,
                member,
                instance: instance.clone(),
            }),
        };
        let sent = self.harness.send(client, body);
        self.learn_id(event, following);
        match event["response_error"].as_str() {
            Some(error) => (error.to_owned(), self.harness.error(sent).name().to_owned()),
            None => {
                self.numbers.insert(number(&event["request"]), sent);
                <(String, String)>::default()
            }
        }
    }

    /// Takes over a static member's id, which the file names only in the response.
    fn learn_id(&mut self, request: &Value, following: &[Value]) {
        let answer = following
            .iter()
            .find(|event| text(&event["event"]) == "response" && event["request"] == request["request"]);
        let name = answer.map_or("", |answer| text(&answer["member"]));
        let instance = request["group_instance_id"].as_str().map(InstanceId::from);
        if text(&request["member"]).is_empty()
            && !name.is_empty()
            && let Some(instance) = instance
            && let Some(group) = self.harness.coordinator.groups.all.first()
            && let Some(member) = group.static_member(&instance)
        {
            self.ids.insert(name.to_owned(), member.id.clone());
        }
    }

    fn response(&mut self, event: &Value) -> (String, String) {
        let Some(sent) = self.numbers.get(&number(&event["request"])) else {
            return <(String, String)>::default();
        };
        let error = text(&event["error"]).to_owned();
        match self.harness.answers.remove(sent) {
            None => (error, "no answer yet".to_owned()),
            Some(ResponseBody::JoinGroup(got)) if got.error == ErrorCode::MemberIdRequired => {
                self.ids.insert(text(&event["member"]).to_owned(), got.member);
                (error, got.error.name().to_owned())
            }
            Some(ResponseBody::JoinGroup(got)) if got.error == ErrorCode::None => {
                let mut members: Vec<MemberId> = list(&event["members"]).iter().map(|name| self.id(name)).collect();
                let mut got_members: Vec<MemberId> = got.members.into_iter().map(|member| member.member).collect();
                members.sort();
                got_members.sort();
                let member = self.id(&event["member"]);
                let leader = self.id(&event["leader"]);
                (
                    format!(
                        "{error} {} {member} {leader} {members:?} {} {}",
                        event["generation"],
                        text(&event["protocol"]),
                        event["skip_assignment"]
                    ),
                    format!(
                        "NONE {} {} {} {got_members:?} {} {}",
                        got.generation,
                        got.member,
                        got.leader,
                        got.protocol.unwrap_or_default(),
                        got.skip_assignment
                    ),
                )
            }
            Some(ResponseBody::SyncGroup(got)) if got.error == ErrorCode::None => {
                let number = got
                    .assignment
                    .partitions
                    .first()
                    .map_or_else(String::new, |own| format!("#{}", own.index));
                (text(&event["assignment_bytes"]).to_owned(), number)
            }
            Some(got) => (error, got.error().name().to_owned()),
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or("")
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or(0)
}

fn millis(value: &Value) -> Micros {
    number(value) * 1000
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
