//! The five subjects in the free mode, each with one press. A tryout is only settings and actions, so a link holds it.

use crate::{Action, Plan, Run};
use partitura_engine::base::Micros;
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::{Command, ProcessState};
use partitura_lesson::{Speed, ViewId};

const SECOND: Micros = 1_000_000;
/// By then the brokers have started, the topic exists, and the group has shared out its partitions.
pub(crate) const READY_US: Micros = 4 * SECOND;
/// After the timeout of a session, an election and a catch-up take less than this.
const SETTLED_US: Micros = 6 * SECOND;
/// The pile of a hot key grows for this long before its salt, and the last second of that is shown.
const HEATED_US: Micros = 4 * SECOND;

/// One partition gets more than its consumer can do, and three consumers can do more than all.
const HOT: [(&Setting, &str); 4] = [
    (Setting::PROCESSING_MS, "8"),
    (Setting::RATE, "220"),
    (Setting::KEYS, "hot:80"),
    (Setting::KEY, "subject"),
];
/// Nothing piles up.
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

partitura_words::table! {
    /// Something to try, with the text of its button and a sentence about what it sets up.
    pub enum Tryout: [&'static str; 2] {
        /// A pile grows in one partition.
        HotKey = ["Make a key hot", "One key now has 80 % of all records. Its consumer cannot keep up."],
        /// That pile drains.
        Salt = ["Salt it", "The hot key gets a random suffix, so its records go to several partitions."],
        /// Acknowledged records are lost.
        Crash = [
            "Crash a leader at the worst moment",
            "With acks=1, the leader acknowledges records while it is cut off from its followers. Then it dies."
        ],
        /// It passes two retry topics, and ends in the dead letters.
        BadRecord = ["Send a poison pill",
            "This record always fails. It passes two retry topics, and ends in the DLQ."],
        /// The same crash with `acks=1` and with `acks=all`.
        CompareAcks = ["Compare acks",
            "The same crash twice. With acks=1 the leader acknowledges at once. With acks=all it waits for \
             its followers."],
    }
}

/// How a tryout is played.
pub(crate) struct TryoutPlans {
    pub(crate) left: Plan,
    pub(crate) right: Option<Plan>,
    pub(crate) from_us: Micros,
    pub(crate) speed: Speed,
    /// A fast run pauses here, with its effect in view.
    pub(crate) until_us: Option<Micros>,
}

impl Tryout {
    /// The view that shows its effect.
    pub fn view(self) -> ViewId {
        match self {
            Self::HotKey | Self::Salt | Self::BadRecord => ViewId::Flow,
            Self::Crash | Self::CompareAcks => ViewId::Brokers,
        }
    }

    /// Continues the run at that moment, for its first topic and group. Fails if a setting of the person forbids it.
    pub(crate) fn plans(self, run: &Run, now: Micros) -> Result<TryoutPlans, String> {
        let mut script = Script::with_whole_cluster(run, now)?;
        let (mut from_us, mut until_us) = (script.at_us, None);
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
                // On a healthy network the followers get a record as early as its producer gets the answer.
                script.act(parse_action("leader:isolate")?)?;
                script.at_us += SECOND;
                script.act(parse_action("leader:crash")?)?;
                script.act(parse_action("heal")?)?;
                until_us = Some(script.at_us + failover_us(run));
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
        Ok(TryoutPlans {
            left: script.plan,
            right,
            from_us,
            speed: Speed::Permille(if until_us.is_some() { 5_000 } else { 1_000 }),
            until_us,
        })
    }
}

fn failover_us(run: &Run) -> Micros {
    run.setup().controller.broker_session_timeout_us + SETTLED_US
}

/// A plan that grows at its end.
struct Script<'r> {
    run: &'r Run,
    plan: Plan,
    at_us: Micros,
}

impl<'r> Script<'r> {
    /// Begins with three of each part. What is down or cut off comes back first.
    fn with_whole_cluster(run: &'r Run, now: Micros) -> Result<Self, String> {
        let mut plan = run.plan().clone();
        plan.actions.retain(|action| action.at_us <= now);
        let mut script = Self {
            run,
            plan,
            at_us: now.max(READY_US),
        };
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
            if setting.is_live() {
                self.act(setting.command(value)?)?;
            } else {
                self.run.set_in(&mut self.plan, setting, value)?;
            }
        }
        Ok(())
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        let at_us = self.at_us;
        self.plan.insert(self.plan.actions.len(), Action { at_us, command })
    }
}
