//! The current design of a run: its setup with all changes so far.

use crate::Run;
use partitura_engine::command::{AdminCall, Command};
use partitura_engine::observe::PartitionView;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup, TopicSetup, problems};
use partitura_engine::sim::Focus;
use partitura_lesson::challenge::Challenge;
use partitura_lesson::{Revision, Scenario};

/// The timers and sizes that built-in scenarios make small, so that a run shows in seconds what takes Kafka longer.
const OF_DEMOS: &[&Setting] = &[
    Setting::BATCH_SIZE,
    Setting::MAX_POLL_RECORDS,
    Setting::METADATA_MAX_AGE_MS,
    Setting::MAX_BLOCK_MS,
    Setting::DELIVERY_TIMEOUT_MS,
    Setting::REQUEST_TIMEOUT_MS,
    Setting::SESSION_TIMEOUT_MS,
    Setting::HEARTBEAT_INTERVAL_MS,
    Setting::GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
    Setting::GROUP_INITIAL_REBALANCE_DELAY_MS,
    Setting::BROKER_SESSION_TIMEOUT_MS,
    Setting::BROKER_HEARTBEAT_INTERVAL_MS,
    Setting::REPLICA_LAG_TIME_MAX_MS,
    Setting::REPLICA_FETCH_WAIT_MAX_MS,
    Setting::REPLICA_FETCH_BACKOFF_MS,
    Setting::UNCLEAN_LEADER_ELECTION_INTERVAL_MS,
    Setting::SEGMENT_MS,
    Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
    Setting::LOG_INITIAL_TASK_DELAY_MS,
    Setting::LOG_CLEANER_BACKOFF_MS,
    Setting::OFFSETS_TOPIC_NUM_PARTITIONS,
];

impl Run {
    /// Returns the setup with all changes up to now: live settings, new topics and groups, added partitions and brokers,
    /// and reassigned replicas. What only makes a built-in scenario fast has Kafka's default. The result has no scripted
    /// commands. It describes the system, and is not validated for playing.
    pub fn design(&self) -> Setup {
        let mut design = self.world().setup().clone();
        design.commands.clear();
        for setting in Setting::all().filter(|setting| setting.is_live()) {
            for scoped in in_each_scope(setting, self.world().setup()) {
                let value = self.value_of(&scoped);
                if value != scoped.read(&design) {
                    let applied = scoped.apply(&value, &mut design);
                    debug_assert_eq!(applied, Ok(()), "the run has this value already");
                }
            }
        }
        let has_placed = self.has_placed_replicas();
        for (topic, focus) in design.topics.iter_mut().zip(self.world().topics()) {
            topic.partitions = topic.partitions.max(focus.partition_count());
            topic.is_deleted = focus.is_deleted();
            take_replicas(topic, focus, has_placed);
        }
        design.brokers = design.brokers.max(self.world().cluster_brokers().count() as u8);
        // A challenge shortens some time settings. The design has Kafka's defaults for them.
        if self.scenario().challenge.is_some() {
            Challenge::restore_real_times(&mut design);
        }
        if is_built_in(self.scenario()) {
            self.restore_defaults(&mut design);
        }
        design
    }

    /// Returns the dynamic configs that the cluster has now, each as its resource, its name and its value.
    pub fn dynamic_configs(&self) -> Vec<[&str; 3]> {
        let entries = self.world().authoritative_image().configs.all().iter();
        let set = entries.filter_map(|entry| Some([&*entry.resource, &*entry.name, entry.value.as_deref()?]));
        set.collect()
    }

    /// Whether the user or the script has chosen the brokers of any partition so far.
    fn has_placed_replicas(&self) -> bool {
        let of_user = self.plan().actions.iter().map(|action| (action.at_us, &action.command));
        let of_script = self.scenario().setup.commands.iter();
        let mut all = of_user.chain(of_script.map(|(at_us, command)| (*at_us, command)));
        all.any(|(at_us, command)| at_us <= self.now() && places_replicas(command))
    }

    /// Gives each of [`OF_DEMOS`] Kafka's default, if the scenario has made it smaller and nobody has set it since.
    fn restore_defaults(&self, design: &mut Setup) {
        let original = &self.scenario().setup;
        for setting in OF_DEMOS {
            if self.plan().settings.iter().any(|(own, _)| own.setting == *setting) {
                continue;
            }
            for scoped in in_each_scope(setting, design) {
                let value = scoped.read(design);
                let [now, default] = [&value, &setting.default()].map(|text| text.parse::<f64>().ok());
                // A default can depend on other settings, and is then no number.
                let is_larger = default.is_some() && now >= default;
                if value != scoped.read(original) || value == setting.default() || is_larger {
                    continue;
                }
                let mut restored = design.clone();
                // A heartbeat must stay within a short session that the user has set.
                if scoped.apply(&setting.default(), &mut restored).is_ok() && fits_together(&restored, design) {
                    *design = restored;
                }
            }
        }
    }
}

/// Returns a setting for each topic or group of `setup`, or once if it is for the whole run.
fn in_each_scope(setting: &'static Setting, setup: &Setup) -> Vec<ScopedSetting> {
    let scoped = |name: &str| ScopedSetting {
        setting,
        of: (setting.scope() != Scope::Run).then(|| name.to_owned()),
    };
    setup.names(setting.scope()).into_iter().map(scoped).collect()
}

/// Whether a scenario comes with Partitura. A file of the user's has only settings that they have written.
fn is_built_in(scenario: &Scenario) -> bool {
    let revision = Revision::find(&scenario.id, scenario.revision);
    revision
        .and_then(Revision::scenario)
        .is_some_and(|built_in| built_in == *scenario)
}

/// Whether the settings of `changed` contradict each other no more than those of `before`.
fn fits_together(changed: &Setup, before: &Setup) -> bool {
    let millis = |setting: &Setting| setting.read(changed).parse::<f64>().ok();
    let has_time_for_heartbeats =
        millis(Setting::BROKER_HEARTBEAT_INTERVAL_MS) < millis(Setting::BROKER_SESSION_TIMEOUT_MS);
    has_time_for_heartbeats && problems(changed).len() <= problems(before).len()
}

fn places_replicas(command: &Command) -> bool {
    match command.split().1 {
        Command::Reassign { .. } | Command::ReassignTopic(_) | Command::ReassignAll(_) => true,
        Command::Admin {
            call: AdminCall::CreateTopic | AdminCall::CreatePartitions | AdminCall::MovePartition,
            value,
            ..
        } => value.get("replicas").is_some(),
        _ => false,
    }
}

/// Gives `topic` the replicas that the partitions of `focus` have, or are being moved to. If Kafka has placed them all,
/// it may do so again, so only their number is kept.
fn take_replicas(topic: &mut TopicSetup, focus: Focus, is_placed_by_hand: bool) {
    let target = |partition: &PartitionView| {
        let staying = partition
            .replicas
            .iter()
            .filter(|broker| !partition.removing.contains(broker));
        Vec::from_iter(staying.map(|broker| focus.setup().broker_ids.of(*broker)))
    };
    let replicas = Vec::from_iter(focus.view().partitions.iter().map(target));
    // A topic has no replicas until it is created.
    let Some(fewest @ 1..) = replicas.iter().map(Vec::len).min() else {
        return;
    };
    topic.replication_factor = fewest as u8;
    if is_placed_by_hand || !topic.assignment.0.is_empty() || replicas.iter().any(|own| own.len() != fewest) {
        topic.assignment.0 = replicas;
    }
}
