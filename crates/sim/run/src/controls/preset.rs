//! The buttons of the free mode. Each is a few actions on the running system, so they add up, and a link can hold them.

use crate::controls::busiest_key::busiest_key;
use crate::controls::stage::{Effect, KeyChange, KeyLoad, RecordKind, StageChange, StageTab, commands_for, send};
use crate::{Action, ActionOrigin, Plan, Run};
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::base::{BrokerId, Limits, Micros};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::{Command, Focus, ProcessState};
use partitura_engine::wire::PartitionState;

/// The time by which the brokers have started, the topic exists, and the group has assigned its partitions.
pub(crate) const READY_US: Micros = 4_000_000;
/// How long a leader is cut off from its followers before it crashes at the worst moment.
const CUT_OFF_US: Micros = 1_500_000;

/// The time that a consumer of the free mode needs for a record, in milliseconds.
pub(crate) const PROCESSING_MS: &str = "8";
const PROCESSING_US: u64 = 8_000;
/// The most records a second with a hot key. More would not show more, and would slow the page down.
const MAX_HOT_RATE: u64 = 500;
/// The load with a hot key, in milliseconds of work for each second. It is too much for the consumer of one partition,
/// although three consumers could handle the total.
const HOT_WORK_MS: u64 = 1_760;
const HOT_KEYS: &str = "hot:80";
const RETRY_TOPICS: [(&Setting, &str); 3] = [
    (Setting::FAILURE_POLICY, "retry-topics"),
    (Setting::RETRY_DELAYS_MS, "1000,2000"),
    (Setting::DEAD_LETTERS, "on"),
];

partitura_format::table! {
    /// A button of the free mode, with its name in a link and its label. They are in the order of their number keys.
    pub enum Preset: (&'static str, &'static str) {
        /// A hot key builds up a backlog in one partition.
        HotKey = ("hot-key", "Make a key hot"),
        /// One more consumer joins the group.
        AddConsumer = ("add-consumer", "Add a consumer"),
        /// Salting the hot key drains its backlog.
        Salt = ("salt", "Salt it"),
        /// The leader of the first partition crashes. If it is down already, the next replica does.
        CrashLeader = ("crash-leader", "Crash the leader"),
        /// The brokers that are down start again.
        RestartBroker = ("restart-broker", "Restart the broker"),
        /// A record fails in each attempt, and so blocks its partition.
        PoisonPill = ("poison-pill", "Send a poison pill"),
        /// The consumers restart with retry topics and a DLQ.
        RetryTopics = ("retry-topics", "Add retry topics"),
        /// No record fails any more.
        FixBug = ("fix-bug", "Fix the bug"),
        /// The dead letters go back to their topic.
        Redrive = ("redrive", "Redrive"),
    }
}

/// What a preset does at one moment of a run.
pub(crate) struct PresetActions {
    /// The commands, for the shown topic and group. The page announces the result of the last one.
    pub(crate) commands: Vec<Command>,
    /// What has changed, in sentences.
    pub(crate) notice: String,
}

impl Preset {
    /// The preset's name in a link.
    pub(crate) fn id(self) -> &'static str {
        self.row().0
    }

    /// The preset's label.
    pub fn name(self) -> &'static str {
        self.row().1
    }

    /// The preset's number key, from 1.
    pub fn number(self) -> usize {
        self as usize + 1
    }

    /// The tab of the stage that shows the preset's effect.
    pub fn tab(self) -> StageTab {
        match self {
            Self::HotKey | Self::AddConsumer | Self::Salt => StageTab::Keys,
            Self::CrashLeader | Self::RestartBroker => StageTab::Failover,
            Self::PoisonPill | Self::RetryTopics | Self::FixBug | Self::Redrive => StageTab::Retries,
        }
    }

    /// Returns the preset that a newcomer on `tab` should try next: the remedy for a trouble, or else a trouble.
    pub fn suggested(run: &Run, tab: StageTab) -> Option<Self> {
        let in_order: &[Self] = match tab {
            StageTab::Keys if run.focus().key_rule().spreads() => &[Self::Salt],
            StageTab::Keys => &[Self::Salt, Self::HotKey],
            StageTab::Consumers => &[],
            StageTab::Failover => &[Self::RestartBroker, Self::CrashLeader],
            StageTab::Retries => &[Self::RetryTopics, Self::FixBug, Self::Redrive, Self::PoisonPill],
        };
        in_order.iter().copied().find(|preset| preset.is_offered(run))
    }

    /// Whether the preset cures a trouble, and so is offered only after that.
    pub fn is_remedy(self) -> bool {
        !matches!(
            self,
            Self::HotKey | Self::AddConsumer | Self::CrashLeader | Self::PoisonPill
        )
    }

    /// The button's label in `run`.
    pub fn label(self, run: &Run) -> &'static str {
        match (self, stopped_brokers(run.focus()).len()) {
            (Self::CrashLeader, 1..) => "Crash another",
            (Self::RestartBroker, 2..) => "Restart the brokers",
            _ => self.name(),
        }
    }

    /// Whether the page has this button now. A trouble gives way to its remedies, and a button that cannot work in this
    /// run is left out.
    pub fn is_offered(self, run: &Run) -> bool {
        let works = |actions: PresetActions| actions.commands.iter().all(|command| run.check(command).is_ok());
        self.is_due(run) && self.actions(run).is_ok_and(works)
    }

    /// Says what to do first, for a run that is not in the state that the button is for.
    pub(crate) fn advice(self) -> &'static str {
        match self {
            Self::HotKey => "A hot key needs a producer, and one is enough. Salt it, or start again.",
            Self::AddConsumer => "The group has as many consumers as it can have. Remove one first.",
            Self::Salt => "No plain key is hot. Make a key hot first.",
            Self::CrashLeader => "Two brokers are down already. Restart them first.",
            Self::RestartBroker => "No broker is down. Crash the leader first.",
            Self::PoisonPill => "A poison pill needs a consumer, and one is enough. Fix the bug first.",
            Self::RetryTopics => "No record needs new retry topics. Send a poison pill first.",
            Self::FixBug => "There is no bug to fix. Send a poison pill first.",
            Self::Redrive => "The DLQ has nothing to redrive. Send a poison pill, and add retry topics.",
        }
    }

    /// Whether the run is in the state that the button is for.
    pub(crate) fn is_due(self, run: &Run) -> bool {
        let focus = run.focus();
        let is_plain = |key| *focus.key_rule().of_subject(focus.dictionary().key_text(key)) == KeyRule::Subject;
        let is_skewed = |percent| percent > 50 || matches!(focus.distribution(), KeyDistribution::Hot { .. });
        let is_hot = busiest_key(focus).is_some_and(|(key, percent)| {
            (is_skewed(percent) || run.is_hot(key)) && is_plain(key) && focus.keys().len() > 1
        });
        let has_producers = focus.topic().producers > 0;
        // The bug is that the consumers fail on some records, the poison pills.
        let has_bug = || run.value(Setting::POISON) != "none";
        match self {
            Self::HotKey => has_producers && !is_hot,
            Self::AddConsumer => focus.wanted_consumers() < Limits::MAX_CONSUMERS.into(),
            Self::Salt => is_hot,
            // A third crash would show nothing new.
            Self::CrashLeader => stopped_brokers(focus).len() < 2,
            Self::RestartBroker => !stopped_brokers(focus).is_empty(),
            Self::PoisonPill => {
                // A pill ends a stream application for good, so no remedy on the stage could follow it.
                let is_stream = focus.group().application.stream.operation != StreamOperation::None;
                has_producers && focus.desired_consumers() > 0 && !is_stream && !has_bug()
            }
            Self::RetryTopics => has_bug() && run.value(Setting::FAILURE_POLICY) != "retry-topics",
            Self::FixBug => has_bug(),
            Self::Redrive => focus.can_redrive(focus.group),
        }
    }

    /// Returns what the preset does to `run` now, or a sentence that says why it cannot.
    pub(crate) fn actions(self, run: &Run) -> Result<PresetActions, String> {
        match self {
            Self::HotKey => make_hot(run),
            Self::Salt => salt(run),
            Self::CrashLeader => crash_leader(run.focus()),
            Self::RestartBroker => Ok(restart_brokers(run.focus())),
            Self::AddConsumer => Ok(add_consumer(run)),
            Self::PoisonPill => Ok(PresetActions {
                commands: send(run, RecordKind::PoisonPill)?,
                notice: "This record always fails.".to_owned(),
            }),
            Self::RetryTopics => Ok(PresetActions {
                commands: changes(run, &RETRY_TOPICS)?,
                notice: "The consumers restart with two retry topics and a DLQ.".to_owned(),
            }),
            Self::FixBug => Ok(PresetActions {
                commands: changes(run, &[(Setting::POISON, "none")])?,
                notice: "The bug is fixed. Dead letters stay in the DLQ until a redrive.".to_owned(),
            }),
            Self::Redrive => Ok(PresetActions {
                commands: vec![Command::Redrive(None)],
                notice: "The dead letters are sent back.".to_owned(),
            }),
        }
    }
}

/// Gives the first key most of the records, at a rate that overloads the consumer of its partition.
fn make_hot(run: &Run) -> Result<PresetActions, String> {
    let key = first_key(run)?;
    let processing_us = run.focus().group().application.processing_us;
    // The rate must bring `HOT_WORK_MS` of work each second. If that takes more than `MAX_HOT_RATE` records, the
    // consumers are slowed down instead.
    let work_us = 1_000 * HOT_WORK_MS;
    let is_too_fast = processing_us * MAX_HOT_RATE < work_us;
    let each_us = if is_too_fast { PROCESSING_US } else { processing_us };
    let rate = work_us.div_ceil(each_us).to_string();
    // The key rule `subject` uses each key as it is, which removes any salt.
    let hot = [
        (Setting::RATE, &*rate),
        (Setting::KEYS, HOT_KEYS),
        (Setting::KEY, "subject"),
    ];
    let mut commands = changes(run, &hot)?;
    if commands.is_empty() {
        return Err(format!("The key {key} is already hot."));
    }

    let mut notice = format!("{rate} records arrive each second, and 80 % have the key {key}.");
    if run.focus().key_rule().has_salt() {
        notice += " The salt is gone.";
    }
    // A consumer that takes almost no time would never fall behind.
    if is_too_fast {
        commands.extend(changes(run, &[(Setting::PROCESSING_MS, PROCESSING_MS)])?);
        notice += &format!(" The consumers restart, and now need {PROCESSING_MS} ms per record.");
    }
    Ok(PresetActions { commands, notice })
}

fn salt(run: &Run) -> Result<PresetActions, String> {
    const SALTS: u32 = 6;
    let (key, _) = busiest_key(run.focus()).ok_or("This topic has no keys.")?;
    let key = run.world().dictionary().key_text(key);
    let index = KeyLoad::new(run.focus()).and_then(|load| load.named.iter().position(|named| *named.name == **key));
    let commands = match index {
        // The other keys keep their rules.
        Some(index) if matches!(run.focus().key_rule(), KeyRule::PerSubject(_)) => {
            match StageChange::Key(index, KeyChange::Salts(SALTS)).effect(run)? {
                Effect::Live(commands) => commands,
                Effect::NewRun(_) => Vec::new(),
            }
        }
        // With a line end, a comma is part of the name.
        _ => changes(run, &[(Setting::KEY, &format!("salt:{SALTS}:{key}\n"))])?,
    };
    if commands.is_empty() {
        return Err(format!("The key {key} is already salted."));
    }
    let notice = format!("The key {key} gets a random suffix, which spreads its new records.");
    Ok(PresetActions { commands, notice })
}

/// Crashes the leader of partition 0. If that is down already, crashes the replica that would lead next.
fn crash_leader(focus: Focus) -> Result<PresetActions, String> {
    let state = first_partition(focus).ok_or("The topic does not exist.")?;
    // The controller would elect the first replica that is in sync.
    let in_sync = state.replicas.iter().filter(|broker| state.isr.contains(broker));
    let mut candidates = state.leader.iter().chain(in_sync).chain(&*state.replicas).copied();
    let broker = candidates
        .find(|broker| focus.is_alive((*broker).into()))
        .ok_or("No replica of P0 is left.")?;
    let role = if state.leader == Some(broker) {
        "the leader"
    } else {
        "a replica"
    };
    Ok(PresetActions {
        commands: vec![fault(broker, ProcessFault::Crash)],
        notice: format!(
            "Broker {}, {role} of P0, has crashed.",
            focus.names().brokers.of(broker)
        ),
    })
}

fn restart_brokers(focus: Focus) -> PresetActions {
    let stopped = stopped_brokers(focus);
    let notice = match stopped[..] {
        [broker] => format!("Broker {} is starting.", focus.names().brokers.of(broker)),
        _ => "The brokers are starting.".to_owned(),
    };
    let commands = stopped
        .iter()
        .map(|broker| fault(*broker, ProcessFault::Start))
        .collect();
    PresetActions { commands, notice }
}

fn add_consumer(run: &Run) -> PresetActions {
    let focus = run.focus();
    let count = focus.desired_consumers().saturating_add(1);
    let mut notice = "A consumer joins, and the group rebalances.".to_owned();
    if u16::from(count) > focus.partition_count() {
        notice += " With more consumers than partitions, not all get work.";
    }
    PresetActions {
        commands: vec![Command::Consumers(count)],
        notice,
    }
}

/// Returns the commands for those `values` that the run does not have yet.
fn changes(run: &Run, values: &[(&'static Setting, &str)]) -> Result<Vec<Command>, String> {
    commands_for(run, values)?.ok_or_else(|| "These consumers cannot be redeployed.".to_owned())
}

/// Returns the key that gets the most records if the load is skewed, or a sentence that says that there is none.
fn first_key(run: &Run) -> Result<String, String> {
    let key = run.focus().keys().first().copied().ok_or("This topic has no keys.")?;
    Ok(run.world().dictionary().key_text(key).to_string())
}

pub(crate) fn first_leader(focus: Focus) -> Option<BrokerId> {
    first_partition(focus)?.leader
}

fn first_partition(focus: Focus<'_>) -> Option<&PartitionState> {
    let id = focus.topic_id()?.partition_at(0);
    focus.world().authoritative_image().partitions.get(&id)
}

fn stopped_brokers(focus: Focus) -> Vec<BrokerId> {
    let is_stopped = |broker: &BrokerId| {
        // A broker's process goes on until its controller has stopped, too. Only then can it start again.
        let state = focus.process_state((*broker).into());
        let may_start = !matches!(
            state,
            ProcessState::Removed | ProcessState::ShuttingDown | ProcessState::Paused
        );
        !focus.is_alive((*broker).into()) && may_start
    };
    (1..=focus.setup().brokers).map(BrokerId).filter(is_stopped).collect()
}

pub(crate) fn fault(broker: BrokerId, fault: ProcessFault) -> Command {
    Command::Process {
        node: broker.into(),
        fault,
    }
}

impl Plan {
    /// Cuts `broker` off from the other brokers at `at_us`, and crashes it a little later. Without the cut, its
    /// followers would have a record as soon as the producer has the response. `sends` run during the cut. Later
    /// actions are dropped, and so is the rest of a lesson's script.
    pub(crate) fn crash_at_worst_moment(
        &mut self,
        broker: BrokerId,
        at_us: Micros,
        sends: &[Command],
    ) -> Result<(), String> {
        self.actions.retain(|action| action.at_us <= at_us);
        if self.has_more_script(at_us) {
            self.insert(self.actions.len(), Action::new(at_us, Command::HoldScript))?;
        }
        // In a cut, a bare `b` stands for all brokers.
        let mut commands = vec![(at_us, parse_action(&format!("cut:{broker}:b"))?)];
        // An earlier record would answer the fetches that still wait, and reach the followers when the cut heals.
        commands.extend(sends.iter().map(|send| (at_us + CUT_OFF_US / 2, send.clone())));
        commands.push((at_us + CUT_OFF_US, fault(broker, ProcessFault::Crash)));
        commands.push((at_us + CUT_OFF_US, Command::Heal));
        for (at_us, command) in commands {
            let origin = ActionOrigin::WorstMoment;
            self.insert(self.actions.len(), Action { at_us, command, origin })?;
        }
        Ok(())
    }
}
