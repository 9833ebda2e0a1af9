//! The rules about the settings of brokers, and about the controllers.

use super::rule::{Check, Criterion, Harm, Rule};
use crate::remedy_plan::Change;
use crate::state::ClusterState;
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;

pub(super) const OFFSETS_REPLICATION_FACTOR: &Setting = Setting::OFFSETS_TOPIC_REPLICATION_FACTOR;

pub(super) static RULES: [Rule; 5] = [
    Rule {
        title: "Only the brokers know min.insync.replicas",
        fault_description: "An upgrade from Kafka 4.0 is finalized, so the controller's own minimum of 1 counts. The followers stop \
                for a moment. Then the leader loses its disk.",
        harm: Harm::LOST,
        check: Check::BrokerOnlyMinIsr,
        inject_faults: |moment| {
            let (leader, followers) = moment.replicas.split_at(1);
            let script = &mut *moment.script;
            let at_ms = moment.at_ms;
            script.set(Setting::RELEASE_VERSION, "4.0");
            script.set(Setting::MIN_INSYNC_REPLICAS, 2);
            let topic = ClusterState::example().topics.swap_remove(0).name;
            script.act(
                at_ms,
                format!("alter-configs:topics/{}:min.insync.replicas", topic.as_str()),
            );
            if moment.is_remedied {
                script.act(at_ms, "alter-configs:brokers/:min.insync.replicas=2");
            }
            script.act(at_ms + 200, "finalize:4.4");
            moment.act(1_000, "stop", followers);
            moment.act(4_000, "lose-disk", leader);
            moment.act(5_000, "start", followers);
            moment.act(11_000, "start", leader);
            17
        },
        remark: Some(
            "If 4.1 or later is finalized already, the minimum may be 1 now. A topic with its own value keeps that.",
        ),
    },
    Rule {
        title: "Fewer than three controllers",
        fault_description: "One controller is killed, and so is a leader. Without a majority of the controllers, no new leader is \
                elected.",
        harm: Harm::new("stopped writes for more than 20 s", Criterion::Stops(20)),
        check: Check::Controllers(|quorum| quorum.size < 3),
        inject_faults: |moment| {
            let real = moment.quorum.filter(|_| !moment.is_remedied);
            let is_combined = moment.quorum.is_some_and(|quorum| !quorum.combined.is_empty());
            moment
                .script
                .set(Setting::CONTROLLERS, real.map_or(3, |quorum| quorum.size));
            if is_combined {
                moment.script.set(Setting::PROCESS_ROLES, "broker,controller");
            } else {
                moment.script.act(moment.at_ms, "crash:ctrl1");
            }
            // The first broker leads a partition. With both roles, it is a controller, too.
            moment.act(0, "crash", &[1]);
            22
        },
        remark: None,
    },
    Rule {
        title: "A long broker.session.timeout.ms",
        fault_description: "A leader is killed.",
        harm: Harm::new("stopped writes for more than 11 s", Criterion::Stops(11)),
        check: Check::Brokers(|brokers| {
            let is_long = brokers.number(Setting::BROKER_SESSION_TIMEOUT_MS)? > 12_000;
            let change = Change::default().with(Setting::BROKER_SESSION_TIMEOUT_MS, 9_000);
            // A session must outlast several heartbeats.
            let is_rare = brokers.number(Setting::BROKER_HEARTBEAT_INTERVAL_MS) > Some(3_000);
            is_long.then(|| change.with_if(is_rare, Setting::BROKER_HEARTBEAT_INTERVAL_MS, 2_000))
        }),
        inject_faults: |moment| {
            moment.with_broker_settings(&[
                Setting::BROKER_SESSION_TIMEOUT_MS,
                Setting::BROKER_HEARTBEAT_INTERVAL_MS,
            ]);
            moment.act(0, "crash", &moment.replicas[..1]);
            13
        },
        remark: None,
    },
    Rule {
        title: "No controlled shutdown",
        fault_description: "One broker stops, as in each upgrade.",
        harm: Harm::STOPPED,
        check: Check::Brokers(|brokers| {
            let is_off = brokers.value(Setting::CONTROLLED_SHUTDOWN_ENABLE)? == "false";
            is_off.then(|| Change::default().with(Setting::CONTROLLED_SHUTDOWN_ENABLE, true))
        }),
        inject_faults: |moment| {
            moment.with_broker_settings(&[Setting::CONTROLLED_SHUTDOWN_ENABLE]);
            moment.act(0, "stop", &moment.replicas[..1]);
            5
        },
        remark: None,
    },
    Rule {
        title: "The offsets topic has one replica",
        fault_description: "One of three brokers stops. Sometimes it is the one that coordinates the group.",
        harm: Harm::new(
            "stopped the commits of the whole group",
            Criterion::Above(Measure::LAG_MS, 5_000),
        ),
        check: Check::Brokers(|brokers| {
            // The offsets topic inherits the brokers' `min.insync.replicas`. If that is 3, even three replicas would
            // stop commits at each restart.
            let needs_all = brokers.number(Setting::MIN_INSYNC_REPLICAS) > Some(2);
            let change = Change::default().with(OFFSETS_REPLICATION_FACTOR, 3);
            (brokers.number(OFFSETS_REPLICATION_FACTOR)? == 1)
                .then(|| change.with_if(needs_all, Setting::MIN_INSYNC_REPLICAS, 2))
        }),
        inject_faults: |moment| {
            moment.with_broker_settings(&[OFFSETS_REPLICATION_FACTOR, Setting::MIN_INSYNC_REPLICAS]);
            moment.act(0, "stop", &moment.replicas[..1]);
            8
        },
        remark: Some(
            "offsets.topic.replication.factor counts only when __consumer_offsets is created. If that topic exists, \
             it needs a reassignment. A paste of its describe gives you the commands.",
        ),
    },
];
