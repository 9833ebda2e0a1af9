//! A coordinator with scripted clients.

pub(super) use crate::base::SECOND;
use crate::base::{ErrorCode, MemberId, Micros, NodeId, Offset, PartitionId, Random, Subscription, TopicId};
use crate::log::{CoordinatorRecord, Marker};
use crate::node::{Bench, CoordinatorTimer, ReplyTo, Timer};
use crate::server::coordinator::partition_for::partition_for;
use crate::server::coordinator::{
    Coordinator, CoordinatorEffect, CoordinatorEvent, GroupCoordinatorConfig, OFFSETS_TOPIC,
};
use crate::trace::Fact;
use crate::wire::{
    Channel, GroupProtocol, HeartbeatRequest, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, MemberAssignment,
    MetadataImage, OffsetCommitRequest, RequestBody, ResponseBody, ShareConfig, SyncGroupRequest, TopicState,
};
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) const GROUP: &str = "readers";
pub(super) const TOPIC: TopicId = TopicId(0);

/// A coordinator on its own. Responses are kept until the test takes them.
pub(super) struct Harness {
    pub(super) coordinator: Coordinator,
    pub(super) image: MetadataImage,
    pub(super) now: Micros,
    /// The result of writes to `__consumer_offsets`.
    pub(super) log_says: Result<(), ErrorCode>,
    /// Writes stay open until [`Harness::commit_held`].
    pub(super) hold: bool,
    held: Vec<u64>,
    /// The records in `__consumer_offsets`, for the next coordinator.
    pub(super) log: Vec<CoordinatorRecord>,
    /// Responses that the test has not taken yet, by request number.
    pub(super) answers: BTreeMap<u32, ResponseBody>,
    pub(super) bench: Bench,
    last: u32,
    timers: BTreeMap<(Micros, usize), CoordinatorTimer>,
    armed: usize,
}

impl Harness {
    pub(super) fn new(config: GroupCoordinatorConfig) -> Self {
        let mut bench = Bench::new(Random::named(1, "b1"));
        bench.dictionary.key(GROUP);
        let mut harness = Self {
            coordinator: coordinator(config.clone()),
            image: image_with([]),
            now: 0,
            log_says: Ok(()),
            hold: false,
            held: Vec::new(),
            log: Vec::new(),
            answers: BTreeMap::new(),
            bench,
            last: 0,
            timers: BTreeMap::new(),
            armed: 0,
        };
        harness.move_to_another(config);
        harness
    }

    /// Moves the group to a coordinator that knows only the log.
    pub(super) fn move_to_another(&mut self, config: GroupCoordinatorConfig) {
        self.coordinator = coordinator(config);
        self.timers.clear();
        self.held.clear();
        self.load();
    }

    pub(super) fn load(&mut self) {
        self.load_uncommitted(None);
    }

    /// Loads the log, of which the part up to `end` may be uncommitted.
    pub(super) fn load_uncommitted(&mut self, end: Option<Offset>) {
        let log = [crate::log::LogEntry::of_coordinator(self.log.clone())];
        self.turn(CoordinatorEvent::Elected {
            partition: offsets_partition(),
            log: &mut log.into_iter(),
            uncommitted_end: end,
        });
    }

    pub(super) fn unload(&mut self) {
        self.turn(CoordinatorEvent::Resigned(offsets_partition()));
    }

    /// Completes the open writes.
    pub(super) fn commit_held(&mut self, result: Result<(), ErrorCode>) {
        for token in std::mem::take(&mut self.held) {
            self.turn(CoordinatorEvent::Stored(token, result));
        }
    }

    /// Appends a transaction's marker, and commits it.
    pub(super) fn commit_marker(&mut self, marker: Marker) {
        let partition = offsets_partition();
        self.coordinator.groups.on_marker_appended(partition, marker);
        self.turn(CoordinatorEvent::MarkerCommitted(partition, marker.producer_id));
    }

    fn turn(&mut self, event: CoordinatorEvent) {
        let mut ctx = self.bench.ctx(NodeId::Broker(1), self.now);
        let effects = self.coordinator.on(event, &self.image, &mut ctx);
        for (at, timer, _) in std::mem::take(&mut self.bench.outbox.timers) {
            let Timer::Coordinator(timer) = timer else {
                panic!("a coordinator has set {timer:?}")
            };
            self.armed += 1;
            self.timers.insert((at, self.armed), timer);
        }
        for effect in effects {
            match effect {
                CoordinatorEffect::Reply(to, body) => drop(self.answers.insert(to.correlation, body)),
                CoordinatorEffect::Store(token, partition, batch) => {
                    assert_eq!(batch.records().len(), batch.coordinator_records().len());
                    assert_eq!(partition, offsets_partition());
                    if matches!(self.log_says, Ok(()) | Err(ErrorCode::RequestTimedOut)) {
                        self.log.extend_from_slice(batch.coordinator_records());
                        self.coordinator.appended(token, Offset(self.log.len() as u64));
                    }
                    self.settle(token);
                }
                CoordinatorEffect::Await(token, ..) => self.settle(token),
            }
        }
    }

    fn settle(&mut self, token: u64) {
        if self.hold {
            return self.held.push(token);
        }
        let said = self.log_says;
        self.turn(CoordinatorEvent::Stored(token, said));
    }

    /// Sends a request and returns its number.
    pub(super) fn send(&mut self, client: u8, body: RequestBody) -> u32 {
        self.last += 1;
        let number = self.last;
        let reply_to = ReplyTo {
            node: NodeId::Consumer(client),
            channel: Channel::Coordinator,
            connection: 0,
            correlation: number,
        };
        self.turn(CoordinatorEvent::Request(reply_to, body));
        number
    }

    /// Advances the time, and fires all timers up to and including `at`.
    pub(super) fn pass_to(&mut self, at: Micros) {
        while let Some(first) = self.timers.first_entry().filter(|first| first.key().0 <= at) {
            self.now = first.key().0;
            let timer = first.remove();
            self.turn(CoordinatorEvent::Timer(timer));
        }
        self.now = at;
    }

    /// Fires the first due timer that matches. Returns whether there was one.
    pub(super) fn fire(&mut self, wanted: impl Fn(&CoordinatorTimer) -> bool) -> bool {
        let due = self.timers.iter().take_while(|(key, _)| key.0 <= self.now);
        let Some(key) = due.into_iter().find(|(_, timer)| wanted(timer)).map(|(key, _)| *key) else {
            return false;
        };
        if let Some(timer) = self.timers.remove(&key) {
            self.turn(CoordinatorEvent::Timer(timer));
        }
        true
    }

    pub(super) fn pass(&mut self, span: Micros) {
        self.pass_to(self.now + span);
    }

    /// Number of set timers, including outdated ones.
    pub(super) fn timers(&self) -> usize {
        self.timers.len()
    }

    pub(super) fn join(&mut self, client: u8, member: &MemberId) -> u32 {
        self.send(client, RequestBody::JoinGroup(Box::new(join_request(client, member))))
    }

    /// Joins without an id, through `MEMBER_ID_REQUIRED`. Returns the member id and the number of the second request.
    pub(super) fn join_new(&mut self, client: u8) -> (MemberId, u32) {
        let first = self.join(client, &"".into());
        let told = self.joined(first);
        assert_eq!(told.error, ErrorCode::MemberIdRequired);
        let second = self.join(client, &told.member);
        (told.member, second)
    }

    pub(super) fn sync(
        &mut self,
        client: u8,
        member: &MemberId,
        generation: u32,
        shares: &[(&MemberId, &[u16])],
    ) -> u32 {
        let assignments = shares
            .iter()
            .map(|(member, indexes)| MemberAssignment {
                member: (*member).clone(),
                assignment: std::sync::Arc::<[_]>::from(partitions(indexes)).into(),
            })
            .collect();
        let sync = SyncGroupRequest {
            group: GROUP.into(),
            member: member.clone(),
            instance: None,
            generation,
            assignments,
        };
        self.send(client, RequestBody::SyncGroup(sync))
    }

    pub(super) fn heartbeat(&mut self, client: u8, member: &MemberId, generation: u32) -> ErrorCode {
        self.heartbeat_as(client, member, None, generation)
    }

    /// Sends the heartbeat of a static member, if there is an `instance`.
    pub(super) fn heartbeat_as(
        &mut self,
        client: u8,
        member: &MemberId,
        instance: Option<&str>,
        generation: u32,
    ) -> ErrorCode {
        let heartbeat = HeartbeatRequest {
            group: GROUP.into(),
            member: member.clone(),
            instance: instance.map(Into::into),
            generation,
        };
        let sent = self.send(client, RequestBody::Heartbeat(heartbeat));
        self.error(sent)
    }

    pub(super) fn leave(&mut self, client: u8, member: &MemberId) -> ErrorCode {
        self.leave_as(client, member, None)
    }

    pub(super) fn leave_as(&mut self, client: u8, member: &str, instance: Option<&str>) -> ErrorCode {
        let leave = LeaveGroupRequest {
            group: GROUP.into(),
            member: member.into(),
            instance: instance.map(Into::into),
        };
        let sent = self.send(client, RequestBody::LeaveGroup(leave));
        self.error(sent)
    }

    pub(super) fn commit(&mut self, client: u8, member: &MemberId, generation: u32, offset: Offset) -> ErrorCode {
        let sent = self.send_commit(client, member, generation, offset);
        self.error(sent)
    }

    /// Sends an OffsetFetch and returns its number.
    pub(super) fn fetch_offset(&mut self, client: u8) -> u32 {
        self.send(client, RequestBody::OffsetFetch(GROUP.into()))
    }

    /// Sends an OffsetCommit and returns its number.
    pub(super) fn send_commit(&mut self, client: u8, member: &MemberId, generation: u32, offset: Offset) -> u32 {
        let commit = commit_request(member, Some(generation), 0, offset);
        self.send(client, RequestBody::OffsetCommit(commit))
    }

    /// Commits with a working log.
    pub(super) fn commit_now(&mut self, client: u8, member: &MemberId, offset: Offset) -> ErrorCode {
        (self.hold, self.log_says) = (false, Ok(()));
        self.commit(client, member, 2, offset)
    }

    pub(super) fn committed(&self) -> Option<Offset> {
        self.coordinator.group(GROUP)?.committed(TOPIC.partition_at(0))
    }

    /// The response to a request. Panics if there is none yet.
    pub(super) fn answer(&mut self, number: u32) -> ResponseBody {
        self.answers.remove(&number).expect("the request is answered")
    }

    pub(super) fn error(&mut self, number: u32) -> ErrorCode {
        self.answer(number).error()
    }

    pub(super) fn joined(&mut self, number: u32) -> JoinGroupResponse {
        match self.answer(number) {
            ResponseBody::JoinGroup(joined) => joined,
            other => panic!("not an answer to JoinGroup: {other:?}"),
        }
    }

    pub(super) fn synced(&mut self, number: u32) -> Vec<u16> {
        match self.answer(number) {
            ResponseBody::SyncGroup(synced) if synced.error == ErrorCode::None => synced
                .assignment
                .partitions
                .iter()
                .map(|partition| partition.index)
                .collect(),
            other => panic!("not an assignment: {other:?}"),
        }
    }

    /// State, generation and number of members: `Stable 3 2`.
    pub(super) fn state(&self) -> String {
        self.coordinator.group(GROUP).map_or_else(
            || "none".to_owned(),
            |group| {
                format!(
                    "{} {} {}",
                    group.state().name(),
                    group.generation(),
                    group.members().count()
                )
            },
        )
    }

    /// The removed members, in order.
    pub(super) fn removed(&self) -> Vec<NodeId> {
        let removed = |fact| match fact {
            Fact::MemberRemoved { consumer, .. } => Some(consumer),
            _ => None,
        };
        self.bench
            .trace
            .since(0)
            .filter_map(|event| removed(event.fact))
            .collect()
    }
}

/// A coordinator with the default settings for share groups.
pub(crate) fn coordinator(config: GroupCoordinatorConfig) -> Coordinator {
    Coordinator::new(config, ShareConfig::default())
}

/// Metadata with `__consumer_offsets`, and with topics of these numbers of partitions.
pub(crate) fn image_with(topics: impl IntoIterator<Item = (TopicId, u16)>) -> MetadataImage {
    let topic = |name: &str, partitions| TopicState {
        log: None,
        name: name.into(),
        partitions,
        unclean: None,
        min_insync_replicas: None,
    };
    let mut image = MetadataImage::default();
    image.topics.insert(offsets_partition().topic, topic(OFFSETS_TOPIC, 50));
    for (id, partitions) in topics {
        image.topics.insert(id, topic("topic", partitions));
    }
    image
}

/// The group's partition of `__consumer_offsets`.
pub(super) fn offsets_partition() -> PartitionId {
    TopicId(9).partition_at(partition_for(GROUP, 50) as u16)
}

/// An OffsetCommit for one partition. Without a generation it comes from outside the group.
pub(super) fn commit_request(member: &str, generation: Option<u32>, index: u16, offset: Offset) -> OffsetCommitRequest {
    OffsetCommitRequest {
        group: GROUP.into(),
        member: member.into(),
        instance: None,
        generation,
        offsets: vec![(TOPIC.partition_at(index), offset.into())],
    }
}

/// Runs the cases of a file of vectors from Kafka's own coordinator, and prints how many match.
pub(super) fn replay(kind: &str, run: impl Fn(&Value) -> Result<(), String>) {
    let chosen = std::env::var("PARTITURA_VECTORS");
    let own = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors");
    let path = format!("{}/{kind}.json", chosen.as_deref().unwrap_or(own));
    // Only the project's own folder must have this kind of case.
    if chosen.is_ok() && !std::path::Path::new(&path).exists() {
        eprintln!("{kind}: not in this folder");
        return;
    }
    let text = std::fs::read_to_string(path).expect("the file is there");
    let cases: Vec<Value> = serde_json::from_str(&text).expect("it is JSON");
    assert!(!cases.is_empty());
    let failed: Vec<String> = cases.iter().filter_map(|case| run(case).err()).collect();
    let line = format!("{kind}: {} of {}\n", cases.len() - failed.len(), cases.len());
    let _ = std::io::Write::write_all(&mut std::io::stderr(), line.as_bytes());
    assert!(failed.is_empty(), "{}", failed[..failed.len().min(5)].join("\n"));
}

pub(super) fn join_request(client: u8, member: &MemberId) -> JoinGroupRequest {
    JoinGroupRequest {
        group: GROUP.into(),
        member: member.clone(),
        session_timeout_us: 10 * SECOND,
        rebalance_timeout_us: 60 * SECOND,
        instance: None,
        protocols: [protocol("range", Subscription::to([TOPIC]))].into(),
        client_id: format!("c{client}").into(),
        protocol_type: crate::base::CONSUMER_PROTOCOL_TYPE.into(),
        requires_known_member_id: true,
    }
}

pub(super) fn protocol(name: &str, metadata: Subscription) -> GroupProtocol {
    GroupProtocol {
        name: name.into(),
        metadata,
    }
}

fn partitions(indexes: &[u16]) -> Vec<PartitionId> {
    indexes.iter().map(|index| TOPIC.partition_at(*index)).collect()
}
