//! A consumer's settings, by Kafka's names and with Kafka's defaults (`ConsumerConfig`).

use super::{AutoCommitWhen, Protocol};
use crate::assignor::Strategy;
use crate::base::{GroupId, InstanceId, Micros, OffsetAndMetadata, ServerAssignor, config};
use crate::client::common::{Backoff, ClientConfig, ClientKind};
use crate::client::defaults::ClientLibrary;
use crate::wire::{IsolationLevel, OffsetSpec};
use std::sync::Arc;

/// `truncation.detection`: when a consumer detects log truncation (KIP-320).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TruncationDetection {
    /// The consumer uses no leader epochs, and so does not detect truncation.
    Never,
    /// The consumer detects truncation even when it starts from a committed offset, as Java's consumer does.
    Always,
    /// The consumer detects only the truncation of records that it has fetched itself. It neither commits a leader
    /// epoch nor uses a committed one.
    WhileRunning,
}

impl TruncationDetection {
    /// Returns an offset as the consumer commits it or takes it from the coordinator: unchanged for `Always`, and
    /// otherwise without its leader epoch and metadata.
    pub(super) fn committed(self, offset: OffsetAndMetadata) -> OffsetAndMetadata {
        match self {
            Self::Always => offset,
            Self::Never | Self::WhileRunning => offset.offset.into(),
        }
    }
}

config! {
    /// A consumer's settings.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct ConsumerConfig as consumer_settings {
        /// Name of the group. Its hash picks a partition of __consumer_offsets, whose leader coordinates the group.
        #[setting(140, group.id, Group, Name, inherited(false))]
        pub group: GroupId = "readers".into(),
        /// The topics that the group reads. Empty is for the first topic. The group assigns the partitions of all of
        /// them together, so one rebalance concerns them all.
        #[setting(
            145, group.topics, Group, form::<Vec<Arc<str>>>(),
            then(Setup::copy_common_client_settings), inherited(false), label("topics of the group"), section(Membership, 11)
        )]
        pub topics: Vec<Arc<str>> = Vec::new(),
        /// Gives the consumers the defaults and the quirks of a client library: where they begin, what they commit and
        /// when, their heartbeats, their timeouts and their assignor. A setting beside this one wins.
        #[setting(
            758, consumer.client, Consumers, Choice(&ClientLibrary::NAMES),
            preset(ClientLibrary::consumer_defaults), label("consumer library"), section(ConsumerGroup, 2)
        )]
        pub library: ClientLibrary = ClientLibrary::None,
        /// Whether a consumer notices that an unclean election has cut the log (KIP-320), and goes back. Without it,
        /// the consumer skips the new records below its old position, and shows no lag. With while-running its commits
        /// have no leader epoch, so it does not notice a cut that happens while it is stopped.
        #[setting(
            828, truncation.detection, Consumers, Choice(&["false", "true", "while-running"]),
            label("truncation detection")
        )]
        pub truncation_detection: TruncationDetection = TruncationDetection::Always,
        /// How members share the partitions. classic: all join again, and one of them assigns the partitions. consumer
        /// (KIP-848): the coordinator assigns them, and only partitions that move stop. Such a partition has no owner
        /// for up to two heartbeats. streams (KIP-1071) does that for Kafka Streams. In 4.4 it has no warm-up, and
        /// ignores num.standby.replicas.
        #[setting(
            1170, group.protocol, Group, Choice(&["classic", "consumer", "streams"]),
            section(ConsumerGroup, 6), section(Membership, 3), share_groups(false)
        )]
        pub protocol: Protocol = Protocol::Classic,
        /// With group.protocol=consumer: how the coordinator assigns partitions. uniform balances their total number
        /// and moves few, but can give one member a whole topic. range divides each topic, and moves more.
        // `None` leaves the choice to the broker, which takes uniform.
        #[setting(1180, group.remote.assignor, Group, Choice(&["uniform", "range"]), section(Membership, 5))]
        pub remote_assignor: Option<ServerAssignor> = None,
        /// How the group assigns partitions: by the first rule that all members know. With cooperative-sticky alone,
        /// members keep their partitions during a rebalance, and only those that move stop; that takes two rebalances.
        /// With any other rule in the list, as in Kafka's default, all members first give up everything.
        // The preferred one first; at least one.
        #[setting(
            1050, partition.assignment.strategy, Consumers, form::<Vec<Strategy>>(),
            section(ConsumerGroup, 7), section(Membership, 4), share_groups(false)
        )]
        pub strategies: Vec<Strategy> = vec![Strategy::Range, Strategy::CooperativeSticky],
        /// Empty: the group rebalances each time a member comes or goes. With worker, consumer 1 is always worker-1,
        /// and so on. After a restart it gets its partitions back without a rebalance. Until it is back or its session
        /// ends, they are not read.
        // KIP-345.
        #[setting(1060, group.instance.id, Consumers, OPTIONAL_NAME, section(Membership, 6))]
        pub instance_id: Arc<str> = "".into(),
        /// How long a member may miss heartbeats before it is removed. Shorter finds a crash sooner, but a pause can
        /// look like one.
        #[setting(800, session.timeout.ms, Consumers, millis(1, HOUR_MS), section(Membership, 7), share_groups(false))]
        pub session_timeout_us: Micros = 45_000_000,
        /// How often a member sends a heartbeat to the coordinator. The answer announces a rebalance, so a longer
        /// interval delays it.
        #[setting(810, heartbeat.interval.ms, Consumers, millis(1, HOUR_MS), section(Membership, 8))]
        pub heartbeat_interval_us: Micros = 3_000_000,
        /// Who sends the heartbeats. background: a second thread, as in Java. between-records: the thread that works,
        /// as in kafkajs. Then a record that takes longer than session.timeout.ms ends the membership.
        #[setting(812, heartbeats, Consumers, Choice(&["background", "between-records"]), label("heartbeats"))]
        pub heartbeats_between_records: bool = false,
        /// How long the application may work between two polls before it loses its partitions. A rebalance also waits
        /// this long for each member.
        #[setting(
            790, max.poll.interval.ms, Consumers, millis(1, HOUR_MS),
            section(Membership, 9), share_groups(false)
        )]
        pub max_poll_interval_us: Micros = 300_000_000,
        /// Whether a consumer leaves its group after max.poll.interval.ms without a poll, as Java's does. The libraries
        /// for Go and JavaScript have no such limit: an application that hangs keeps its partitions.
        #[setting(792, poll.limit, Consumers, Choice(&["off", "on"]), label("leave the group when polls stop"))]
        pub has_poll_limit: bool = true,
        /// Whether a member finishes the records in hand before it joins a rebalance, as Java's does. off: it gives its
        /// partitions away at once, and works on. The rebalance is short, but two consumers process the same records.
        /// It never waits for workers.
        #[setting(
            794, rebalance.waits.for.work, Consumers, Choice(&["off", "on"]),
            label("finish work before a rebalance")
        )]
        pub rebalance_waits_for_work: bool = true,
        /// How many records poll() returns at most. More means fewer commits, but more duplicates after a crash.
        #[setting(780, max.poll.records, Consumers, number(1, INT), section(Membership, 10))]
        pub max_poll_records: u32 = 500,
        /// Where a group starts to read if it has no committed offset. Kafka's default is latest, which skips older
        /// records; here it is earliest. With none, the consumer stops with an exception.
        #[setting(
            820, auto.offset.reset, Consumers, form::<Option<OffsetSpec>>(),
            section(Commits, 4), share_groups(false)
        )]
        pub auto_offset_reset: Option<OffsetSpec> = Some(OffsetSpec::Earliest),
        /// With read_committed, a consumer gets no aborted record, and nothing behind an open transaction. With
        /// read_uncommitted it gets everything, and sooner.
        #[setting(
            825, isolation.level, Consumers, Choice(&["read_uncommitted", "read_committed"]),
            section(Transactions, 4), share_groups(false)
        )]
        pub isolation: IsolationLevel = IsolationLevel::ReadUncommitted,
        /// How many bytes a fetch waits for. More saves requests, but delays records when few come.
        #[setting(830, fetch.min.bytes, Consumers, number(1, INT))]
        pub fetch_min_bytes: u32 = 1,
        /// How long a broker holds a fetch that finds too little.
        #[setting(840, fetch.max.wait.ms, Consumers, millis(0, HOUR_MS))]
        pub fetch_max_wait_us: Micros = 500_000,
        /// Largest answer to a consumer's fetch, over all partitions, in bytes.
        #[setting(850, fetch.max.bytes, Consumers, number(1, INT))]
        pub fetch_max_bytes: u32 = 52_428_800,
        /// How many bytes of each partition an answer to a consumer has at most.
        #[setting(860, max.partition.fetch.bytes, Consumers, number(1, INT))]
        pub max_partition_fetch_bytes: u32 = 1_048_576,
        /// `request.timeout.ms`. Its value comes from the producers' setting, as do the other shared client settings
        /// that cannot be set here.
        pub request_timeout_us: Micros = 30_000_000,
        /// How long commitSync() tries before it throws a TimeoutException. The application then continues, and the
        /// next commit stores the offsets.
        #[setting(770, default.api.timeout.ms, Consumers, millis(1, HOUR_MS))]
        pub default_api_timeout_us: Micros = 60_000_000,
        /// How long `close()` tries to commit and to leave the group: the `timeout` that the application passes to it.
        pub close_timeout_us: Micros = 30_000_000,
        /// `retry.backoff.ms`, doubled at each failure, with 20% jitter (KIP-580).
        pub retry_backoff_us: Micros = 100_000,
        /// `retry.backoff.max.ms`.
        pub retry_backoff_max_us: Micros = 1_000_000,
        /// `reconnect.backoff.ms`, doubled at each failure, with 20% jitter.
        pub reconnect_backoff_us: Micros = 50_000,
        /// `reconnect.backoff.max.ms`.
        pub reconnect_backoff_max_us: Micros = 1_000_000,
        /// `metadata.max.age.ms`.
        pub metadata_max_age_us: Micros = 300_000_000,
        /// Whether the consumer itself commits what its polls have returned. Kafka's default is true; here the
        /// application commits, as commit says. Records since the last commit are processed again after a crash.
        #[setting(870, enable.auto.commit, Consumers, Switch, section(Commits, 2), share_groups(false))]
        pub auto_commit: bool = false,
        /// With enable.auto.commit: time between two commits. Longer means fewer requests, but more records are
        /// processed again after a crash.
        #[setting(880, auto.commit.interval.ms, Consumers, millis(1, HOUR_MS), section(Commits, 3))]
        pub auto_commit_interval_us: Micros = 5_000_000,
        /// With enable.auto.commit: when it commits. in-poll: between two polls' work, as in Java. on-timer: also during
        /// the work, as in librdkafka, so a crash can lose the record in work. on-timer-after-poll: the same, but only
        /// the records of earlier polls, as in franz-go.
        #[setting(
            882, auto.commit.when, Consumers, Choice(&["in-poll", "on-timer", "on-timer-after-poll"]),
            label("moment of the auto-commit")
        )]
        pub auto_commit_when: AutoCommitWhen = AutoCommitWhen::InPoll,
        /// With enable.auto.commit: whether a record may be committed as soon as a poll has returned it. false: the
        /// application stores each offset after its work, and only that is committed. The name is librdkafka's.
        #[setting(883, enable.auto.offset.store, Consumers, Switch)]
        pub auto_offset_store: bool = true,
        /// Whether this is the consumer of Kafka Streams. It is assigned tasks, each being the partitions with the same
        /// number in all topics, and revokes them only after the application has had a chance to commit.
        pub has_tasks: bool = false,
        /// Whether `close()` of a member of a classic group sends LeaveGroup (`CloseOptions`).
        pub leaves_on_close: bool = true,
        /// The client.id of the consumers; in a group table you can write client.id. Consumers with the same id share
        /// one quota. Empty gives each its own, such as consumer-billing-1.
        #[setting(
            407, group.client.id, Consumers, OPTIONAL_NAME,
            label("client.id of the consumers"), section(Quotas, 3)
        )]
        pub client_id: Arc<str> = "".into(),
        /// With security.protocol=SASL_SSL, the user of the consumers and of all that their application writes. Empty
        /// for the name of the group. The cluster starts with this user, and with only the ACLs that it needs.
        #[setting(2255, group.sasl.username, Systems, OPTIONAL_NAME, inherited(false), label("user of the consumers"))]
        pub user: Arc<str> = "".into(),
        /// The credentials that the consumer presents to a secured listener. The `World` derives them from `user`.
        pub login: Option<Arc<crate::wire::Login>> = None,
        /// Whether the consumer adds its number to `group.instance.id`.
        pub numbers_instance_id: bool = true,
        /// The rack that the consumers name in their fetches, so that they can read from a follower there. Consumer 1
        /// runs in rack a, 2 in b, and so on; with own, each names the one that it runs in. It needs
        /// replica.selector.class. Kafka reads it only when a consumer starts.
        // KIP-392.
        #[setting(
            867, client.rack, Consumers, OPTIONAL_NAME,
            live(rack => Command::ClientRack(rack)), section(Zones, 3)
        )]
        pub rack: Arc<str> = "".into(),
    }
}

impl ConsumerConfig {
    /// The value of `client.rack` with which each consumer names the rack that it runs in.
    pub const OWN_RACK: &str = "own";

    /// Settings for the network client.
    pub(crate) fn client(&self) -> ClientConfig {
        ClientConfig {
            kind: ClientKind::Consumer,
            login: self.login.clone(),
            max_in_flight: 100, // `ConsumerUtils.CONSUMER_MAX_INFLIGHT_REQUESTS_PER_CONNECTION`
            request_timeout_us: self.request_timeout_us,
            retry: Backoff::new(self.retry_backoff_us, self.retry_backoff_max_us),
            reconnect: Backoff::new(self.reconnect_backoff_us, self.reconnect_backoff_max_us),
        }
    }

    /// Whether automatic commits can include records that the application has polled but not finished processing.
    #[must_use]
    pub fn commits_unfinished(&self) -> bool {
        self.auto_commit && self.auto_offset_store
    }

    /// Whether members keep their partitions while they join. Kafka takes the best protocol that *all* listed assignors
    /// know, so a single eager one makes the whole group eager (`ConsumerCoordinator`'s constructor).
    pub(super) fn is_cooperative(&self) -> bool {
        self.strategies.iter().all(|strategy| strategy.is_cooperative())
    }

    /// Returns the `group.instance.id` of the consumer with this number, or `None` if it is not a static member.
    pub(super) fn instance_of(&self, number: u8) -> Option<InstanceId> {
        if self.instance_id.is_empty() {
            None
        } else if self.numbers_instance_id {
            Some(format!("{}-{number}", self.instance_id).into())
        } else {
            Some(self.instance_id.clone())
        }
    }

    /// Creates the settings for a consumer of `topic`. They are Kafka's defaults, except that `enable.auto.commit` is
    /// off and `auto.offset.reset` is `earliest`, so that a group that starts late does not miss the first records.
    #[must_use]
    pub fn new(topic: &str) -> Self {
        Self {
            topics: vec![topic.into()],
            ..Self::default()
        }
    }
}
