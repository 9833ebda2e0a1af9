//! The five one-click demonstrations of the free mode. A preset consists only of settings and actions, so a link can
//! hold it.

use crate::{Action, Plan, Run};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::{Command, ProcessState};
use partitura_lesson::{Speed, ViewId};

const SECOND: Micros = 1_000_000;
/// The time by which the brokers have started, the topic exists, and the group has assigned its partitions.
pub(crate) const READY_US: Micros = 4 * SECOND;
/// An upper bound on the time for an election and a catch-up, after a broker's session has timed out.
const SETTLED_US: Micros = 6 * SECOND;
/// How long the backlog of a hot key grows before the key is salted. Only the last second of that is shown.
const HEATED_US: Micros = 4 * SECOND;

/// Settings under which one partition gets more than its consumer can process, although three consumers could handle
/// the total.
const HOT: [(&Setting, &str); 4] = [
    (Setting::PROCESSING_MS, "8"),
    (Setting::RATE, "220"),
    (Setting::KEYS, "hot:80"),
    (Setting::KEY, "subject"),
];
/// Settings with a light, even load, under which no backlog builds up.
const CALM: [(&Setting, &str); 4] = [
    (Setting::PROCESSING_MS, "0"),
    (Setting::RATE, "20"),
    (Setting::KEYS, "uniform"),
    (Setting::KEY, "subject"),
];
const RETRIES: [(&Setting, &str); 4] = [
    (Setting::FAILURE_POLICY, "retry-topics"),
    (Setting::RETRY_DELAYS_MS, "1000,2000"),
    (Setting::DEAD_LETTERS, "on"),
    (Setting::POISON, "key:x"),
];

partitura_format::table! {
    /// A one-click demonstration of the free mode, with its button label and a sentence about what it sets up.
    pub enum Preset: [&'static str; 2] {
        /// A hot key builds up a backlog in one partition.
        HotKey = ["Make a key hot", "One key now has 80 % of all records. Its consumer cannot keep up."],
        /// Salting the hot key drains its backlog.
        Salt = ["Salt it", "The hot key gets a random suffix, so its records go to several partitions."],
        /// Acknowledged records are lost.
        Crash = [
            "Crash a leader at the worst moment",
            "With acks=1, the leader acknowledges records while it is cut off from its followers. Then it dies."
        ],
        /// A poison pill passes through two retry topics, and ends in the DLQ.
        BadRecord = ["Send a poison pill",
            "This record always fails. It passes two retry topics, and ends in the DLQ."],
        /// The same crash with `acks=1` and with `acks=all`.
        CompareAcks = ["Compare acks",
            "The same crash twice. With acks=1 the leader acknowledges at once. With acks=all it waits for \
             its followers."],
    }
}

/// The plans of a preset, with the time span and speed at which they are played.
#[derive(Clone)]
pub(crate) struct PresetPlans {
    pub(crate) left: Plan,
    pub(crate) right: Option<Plan>,
    pub(crate) from_us: Micros,
    pub(crate) speed: Speed,
    /// The time at which a fast-playing preset pauses to show its effect; `None` if it plays on.
    pub(crate) until_us: Option<Micros>,
    /// Labels of the settings that the preset has changed, such as `acks=1`.
    pub(crate) changes: Vec<String>,
}

impl Preset {
    /// The view that shows the preset's effect.
    pub fn view(self) -> ViewId {
        match self {
            Self::HotKey | Self::Salt | Self::BadRecord => ViewId::Flow,
            Self::Crash | Self::CompareAcks => ViewId::Brokers,
        }
    }

    /// Builds the plans that continue the run from `now` with this preset, for its first topic and group. Fails if one
    /// of the user's settings conflicts with the preset.
    pub(crate) fn plans(self, run: &Run, now: Micros) -> Result<PresetPlans, String> {
        let mut script = Script::with_whole_cluster(run, now)?;
        let mut from_us = script.at_us;
        let mut until_us = None;
        let crashes = matches!(self, Self::Crash | Self::CompareAcks);
        script.set(&[(Setting::ACKS, if crashes { "1" } else { "all" })])?;
        match self {
            Self::HotKey => script.set(&HOT)?,
            Self::Salt => {
                if !HOT.iter().all(|(setting, value)| script.has(setting, value)) {
                    script.set(&HOT)?;
                    script.at_us += HEATED_US;
                    from_us = script.at_us - SECOND;
                }
                let hottest = run.setup().topics[0].workload.keys.first();
                let salt = hottest.map_or_else(|| "salt:6".to_owned(), |key| format!("salt:6:{key}"));
                script.set(&[(Setting::KEY, &salt)])?;
            }
            Self::Crash | Self::CompareAcks => {
                script.set(&CALM)?;
                until_us = Some(script.crash_after_cut("leader:isolate", "leader:crash")?);
            }
            Self::BadRecord => {
                script.set(&CALM)?;
                script.set(&RETRIES)?;
                script.at_us += SECOND / 2;
                script.act(Command::Send {
                    key: Some("x".to_owned()),
                    value: "bad record".to_owned(),
                    partition: None,
                })?;
            }
        }
        let mut right = (self == Self::CompareAcks).then(|| script.plan.clone());
        right
            .iter_mut()
            .try_for_each(|plan| run.set_in(plan, Setting::ACKS, "all"))?;
        Ok(PresetPlans {
            right,
            ..script.played(from_us, until_us)
        })
    }
}

impl PresetPlans {
    /// Builds the plan that cuts `broker` off from the other brokers and crashes it a second later, without changing
    /// any setting.
    pub(crate) fn for_crash(run: &Run, now: Micros, broker: BrokerId) -> Result<Self, String> {
        let mut script = Script::new(run, now);
        let id = run.world().names().brokers.of(broker);
        let from_us = script.at_us;
        let until_us = script.crash_after_cut(&format!("cut:b{id}:b"), &format!("crash:b{id}"))?;
        Ok(script.played(from_us, Some(until_us)))
    }
}

fn failover_us(run: &Run) -> Micros {
    run.setup().controller.broker_session_timeout_us + SETTLED_US
}

/// A builder that appends settings and actions to a run's plan.
struct Script<'r> {
    run: &'r Run,
    plan: Plan,
    at_us: Micros,
    changes: Vec<String>,
}

impl<'r> Script<'r> {
    fn new(run: &'r Run, now: Micros) -> Self {
        let mut plan = run.plan().clone();
        plan.actions.retain(|action| action.at_us <= now);
        Self {
            run,
            plan,
            at_us: now.max(READY_US),
            changes: Vec::new(),
        }
    }

    /// Starts a script that first ensures at least three brokers, replicas, partitions and consumers, and recovers
    /// whatever is down or cut off.
    fn with_whole_cluster(run: &'r Run, now: Micros) -> Result<Self, String> {
        let mut script = Self::new(run, now);
        for setting in [
            Setting::BROKERS,
            Setting::REPLICATION_FACTOR,
            Setting::PARTITIONS,
            Setting::CONSUMERS,
        ] {
            if run.value(setting).parse().is_ok_and(|count: u64| count < 3) {
                script.set(&[(setting, "3")])?;
            }
        }
        let view = run.focus().view();
        if view
            .brokers
            .iter()
            .any(|broker| broker.process != ProcessState::Running)
            || !view.cuts.is_empty()
        {
            script.act(parse_action("recover")?)?;
            script.at_us += failover_us(run);
        }
        Ok(script)
    }

    fn has(&self, setting: &'static Setting, value: &str) -> bool {
        self.run.value(setting) == value
    }

    fn set(&mut self, settings: &[(&'static Setting, &str)]) -> Result<(), String> {
        for (setting, value) in settings {
            if !self.has(setting, value) {
                self.changes.push(setting.label_with(value));
            }
            if setting.is_live() {
                self.act(setting.command(value)?)?;
            } else {
                self.run.set_in(&mut self.plan, setting, value)?;
            }
        }
        Ok(())
    }

    /// Adds the action `cut`, and a second later `crash` and a heal of the network. Returns the time by which the
    /// failover is over.
    fn crash_after_cut(&mut self, cut: &str, crash: &str) -> Result<Micros, String> {
        // Without the cut, the followers would get a record as soon as its producer gets the response.
        self.act(parse_action(cut)?)?;
        self.at_us += SECOND;
        self.act(parse_action(crash)?)?;
        self.act(parse_action("heal")?)?;
        Ok(self.at_us + failover_us(self.run))
    }

    /// Converts the script to a single run that plays from `from_us`: fast if it stops at `until_us`, else in real
    /// time.
    fn played(self, from_us: Micros, until_us: Option<Micros>) -> PresetPlans {
        PresetPlans {
            left: self.plan,
            right: None,
            from_us,
            speed: Speed::Permille(if until_us.is_some() { 5_000 } else { 1_000 }),
            until_us,
            changes: self.changes,
        }
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        let at_us = self.at_us;
        self.plan.insert(self.plan.actions.len(), Action { at_us, command })
    }
}
