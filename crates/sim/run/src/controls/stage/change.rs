//! What the controls of the stage do to a run: commands for the running system, or else a new run.

use super::group::{self, CommitTime};
use super::keys::{self, KeyLoad, NamedKey};
use crate::derived::capacity::ConsumerCapacity;
use crate::derived::remedy::SettingChange;
use crate::plan::live_change::{check_typed, live_commands};
use crate::{Plan, Run};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::BrokerId;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_format::typed_decimal;

/// The rate of a new key, and of a stream that has never had one, in records per second.
const KEY_RATE: u32 = 3;
const STREAM_RATE: u32 = 12;
/// The share of a consumer's capacity that a throttled key gets.
const THROTTLED_SHARE: f64 = 0.6;
/// The second part of a compound key, and the number of its values.
const PART: &str = "country";
const PART_VALUES: u32 = 4;
const MAX_BACKOFF_MS: f64 = 30e3;
const FLAKY_PERCENT: &str = "30";
/// A key outside the hot partition, so that the poison pill does not wait behind the backlog.
const POISON_KEY: &str = "pill";

/// The settings that a new run takes over from the one before.
const KEPT: [&Setting; 19] = [
    Setting::TOPIC,
    Setting::GROUP_ID,
    Setting::OWN_KEYS,
    Setting::OWN_WEIGHTS,
    Setting::KEYS,
    Setting::RATE,
    Setting::KEY,
    Setting::SEND_LIMIT,
    Setting::PARTITIONS,
    Setting::CONSUMERS,
    Setting::PROCESSING_MS,
    Setting::ENABLE_AUTO_COMMIT,
    Setting::COMMIT,
    Setting::PARTITION_ASSIGNMENT_STRATEGY,
    Setting::ACKS,
    Setting::MIN_INSYNC_REPLICAS,
    Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
    Setting::FAILURE_POLICY,
    Setting::RETRY_DELAYS_MS,
];

/// A change that a control of the stage makes.
#[derive(Debug, Clone, PartialEq)]
pub enum StageChange {
    /// Gives a setting this value.
    Set(&'static Setting, String),
    /// Changes the named key at this index.
    Key(usize, KeyChange),
    /// Adds a key with this name.
    AddKey(String),
    /// Sets the records per second of the long tail.
    TailRate(u32),
    /// Sends all records without a key, or with one again.
    Keyless(bool),
    /// Sends one record.
    Send(RecordKind),
    /// Starts or stops the stream of records.
    Stream(bool),
    /// Sets when the consumers commit.
    Commit(CommitTime),
    /// Chooses cooperative rebalancing, or eager.
    Cooperative(bool),
    /// Starts or stops a second group of the topic.
    SecondGroup(bool),
    /// Gives each partition this many replicas.
    Replicas(usize),
    /// Sets the state of the service that the consumers call.
    Service(ServiceState),
    /// Sets the number of retries, and the wait before each.
    Retries {
        #[allow(missing_docs)] // Plain data.
        count: u32,
        /// The seconds, as they were typed: `1.5 s`.
        backoff: String,
        /// Whether each wait is twice the one before.
        is_exponential: bool,
    },
    /// Starts a new run with the present settings, and with these.
    NewRun(Vec<SettingChange>),
    /// Starts a calm run, with the user's names.
    StartAgain,
}

/// A change of one key.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum KeyChange {
    Rate(u32),
    Rename(String),
    Remove,
    Salts(u32),
    Compound(bool),
    Throttle(bool),
}

partitura_format::table! {
    /// A record that the user sends, with its value.
    pub enum RecordKind: &'static str {
        /// It goes to the partition whose replicas the stage shows.
        ToFirstPartition = "your record",
        /// The record that the leader of the shown partition gets just before it crashes at the worst moment.
        BeforeCrash = "last write",
        /// It is like any other.
        Good = "good",
        /// The service fails twice for it.
        FailsTwice = "fails twice",
        /// It fails until the bug is fixed.
        PoisonPill = "poison pill",
    }
}

partitura_format::table! {
    /// The state of the service that the consumers call, with its name.
    pub enum ServiceState: &'static str {
        /// Each call succeeds.
        Up = "up",
        /// Some calls fail.
        Flaky = "flaky",
        /// Each call fails.
        Down = "down",
    }
}

impl ServiceState {
    /// The state of the service that the group of `focus` calls.
    pub fn of(focus: Focus) -> Self {
        let downstream = &focus.group().downstream;
        if downstream.down {
            Self::Down
        } else if downstream.failure_percent > 0 {
            Self::Flaky
        } else {
            Self::Up
        }
    }
}

/// How a change comes about.
pub(crate) enum Effect {
    /// The running system takes these commands. There are none if it has the values already.
    Live(Vec<Command>),
    /// Kafka cannot make the change while it runs.
    NewRun(Box<Plan>),
}

impl StageChange {
    /// Whether a slider makes the change, which is then one of many in a row.
    pub fn is_of_slider(&self) -> bool {
        matches!(self, Self::Key(_, KeyChange::Rate(_)) | Self::TailRate(_))
    }

    /// Whether `run` can take the change now.
    pub fn is_possible(&self, run: &Run) -> bool {
        match self.effect(run) {
            Ok(Effect::Live(commands)) => commands.iter().all(|command| run.check(command).is_ok()),
            Ok(Effect::NewRun(_)) => true,
            Err(_) => false,
        }
    }

    /// Names the change, for *Undo*.
    pub(crate) fn description(&self) -> String {
        match self {
            Self::Set(setting, _) => return format!("the change of {setting}"),
            Self::Key(index, KeyChange::Rate(_)) => return format!("the rate of key {}", index + 1),
            Self::TailRate(_) => "the rate of the long tail",
            Self::Key(..) | Self::AddKey(_) | Self::Keyless(_) => "the change of the keys",
            Self::Send(_) => "the record that you sent",
            Self::Stream(_) => "the change of the stream",
            Self::Commit(_) => "the change of the commit",
            Self::Cooperative(_) => "the change of the rebalancing",
            Self::SecondGroup(_) => "the change of the second group",
            Self::Replicas(_) => "the change of the replicas",
            Self::Service(_) => "the change of the service",
            Self::Retries { .. } => "the change of the retries",
            Self::NewRun(_) => "the new run",
            Self::StartAgain => "“Start again”",
        }
        .to_owned()
    }

    /// Returns what the change does to `run` now, or a sentence that says why it cannot be made.
    pub(crate) fn effect(&self, run: &Run) -> Result<Effect, String> {
        let focus = run.focus();
        let load_at =
            |rate| KeyLoad::at_rate(focus, rate).ok_or("The keys of this run can be changed only in the workbench.");
        let stream_rate = || {
            let of_scenario = Some(run.scenario().setup.topics[0].workload.rate.per_second).filter(|rate| *rate > 0);
            Ok::<_, String>(load_at(0)?.usual_rate(focus).or(of_scenario).unwrap_or(STREAM_RATE))
        };
        let changed_load = |change: &dyn Fn(&mut KeyLoad) -> Result<(), String>| {
            // A stream that is off stays off, and keeps the rates with which it will start again.
            let stays_off = focus.rate() == 0 && !self.is_of_slider();
            let before = load_at(if stays_off { stream_rate()? } else { focus.rate() })?;
            let mut after = before.clone();
            change(&mut after)?;
            let mut values = after.changes_from(&before);
            values.retain(|(setting, _)| !stays_off || *setting != Setting::RATE);
            Ok::<_, String>(values)
        };
        let values = match self {
            Self::Set(setting, value) => {
                check_typed(setting, value)?;
                vec![(*setting, value.clone())]
            }
            Self::Key(index, change) => changed_load(&|load| change_key(load, *index, change, focus))?,
            Self::AddKey(name) => changed_load(&|load| add_key(load, name))?,
            Self::TailRate(rate) => changed_load(&|load| {
                load.tail_rate = *rate;
                Ok(())
            })?,
            Self::Keyless(is_keyless) => vec![(Setting::KEY, if *is_keyless { "none" } else { "subject" }.to_owned())],
            Self::Stream(false) => vec![(Setting::RATE, "0".to_owned())],
            Self::Stream(true) => vec![(Setting::RATE, stream_rate()?.to_string())],
            Self::Service(state) => {
                let percent = if *state == ServiceState::Flaky {
                    FLAKY_PERCENT
                } else {
                    "0"
                };
                let downstream = if *state == ServiceState::Down { "down" } else { "up" };
                vec![
                    (Setting::FAILURE_PERCENT, percent.to_owned()),
                    (Setting::DOWNSTREAM, downstream.to_owned()),
                ]
            }
            Self::Retries {
                count,
                backoff,
                is_exponential,
            } => {
                let (first_ms, factor) = (backoff_ms(backoff)?, if *is_exponential { 2_u32 } else { 1 });
                let delay = |retry| {
                    first_ms
                        .saturating_mul(factor.saturating_pow(retry))
                        .min(MAX_BACKOFF_MS as u32)
                };
                let delays = Vec::from_iter((0..*count).map(|retry| delay(retry).to_string()));
                vec![(Setting::RETRY_DELAYS_MS, delays.join(","))]
            }
            Self::Commit(time) => time.values(),
            Self::Cooperative(is_on) => vec![group::assignor(*is_on)],
            Self::SecondGroup(is_on) => return Ok(Effect::Live(vec![group::switch_second_group(focus, *is_on)])),
            Self::Send(kind) => return send(run, *kind).map(Effect::Live),
            Self::Replicas(count) => return Ok(Effect::Live(reassignments(focus, *count))),
            Self::NewRun(values) => return changed_run(run, values),
            Self::StartAgain => return calm_run(run),
        };
        let borrowed = Vec::from_iter(values.iter().map(|(setting, value)| (*setting, value.as_str())));
        match commands_for(run, &borrowed)? {
            Some(commands) => Ok(Effect::Live(commands)),
            None => changed_run(run, &values),
        }
    }
}

/// Returns the commands for those `values` that the run does not have yet; `None` if one needs a new run.
pub(crate) fn commands_for(run: &Run, values: &[(&'static Setting, &str)]) -> Result<Option<Vec<Command>>, String> {
    let mut new = values.to_vec();
    new.retain(|(setting, value)| setting.canonical(value) != Ok(run.value(setting)));
    live_commands(run.focus(), &new)
}

/// Reads a backoff in seconds, or with its unit: `2`, `1,5 s`, `1,500 ms`.
fn backoff_ms(text: &str) -> Result<u32, String> {
    let text = text.trim();
    let (number, unit_ms) = match text.strip_suffix("ms") {
        Some(number) => (number, 1.0),
        None => (text.trim_end_matches('s'), 1e3),
    };
    let number = typed_decimal(number).and_then(|number| number.parse::<f64>().ok());
    match number.map(|number| (number * unit_ms).round()) {
        Some(ms) if (1.0..=MAX_BACKOFF_MS).contains(&ms) => Ok(ms as u32),
        _ => Err("A backoff is a time of up to 30 s, such as 1.5 s or 500 ms.".to_owned()),
    }
}

fn add_key(load: &mut KeyLoad, name: &str) -> Result<(), String> {
    if load.named.len() == KeyLoad::MAX_NAMED {
        return Err(format!("The picture has room for {} keys.", KeyLoad::MAX_NAMED));
    }
    load.named.push(NamedKey {
        name: load.check_name(name)?,
        rate: KEY_RATE,
        rule: KeyRule::Subject,
        limit: None,
    });
    Ok(())
}

fn change_key(load: &mut KeyLoad, index: usize, change: &KeyChange, focus: Focus) -> Result<(), String> {
    let mut key = load.named.get(index).ok_or("That key is gone.")?.clone();
    match change {
        KeyChange::Rate(rate) => key.rate = *rate,
        KeyChange::Rename(name) if name.trim() == key.name => {}
        KeyChange::Rename(name) => key.name = load.check_name(name)?,
        KeyChange::Remove if load.named.len() == 1 => return Err("The topic needs one key.".to_owned()),
        KeyChange::Remove => {
            load.named.remove(index);
            return Ok(());
        }
        KeyChange::Salts(shards) => key.rule = keys::salt(*shards),
        KeyChange::Compound(true) => key.rule = keys::compound(PART, PART_VALUES),
        KeyChange::Compound(false) => key.rule = KeyRule::Subject,
        KeyChange::Throttle(true) => {
            let capacity = ConsumerCapacity::of_group(focus).ok_or("These consumers keep up with any rate.")?;
            key.limit = Some(((THROTTLED_SHARE * capacity.per_key()).round() as u32).max(1));
        }
        KeyChange::Throttle(false) => key.limit = None,
    }
    // A salt or a second part needs a key.
    load.is_keyless &= key.rule == KeyRule::Subject;
    load.named[index] = key;
    Ok(())
}

/// Returns the commands that send a record, and make it fail if it is of such a kind.
pub(crate) fn send(run: &Run, kind: RecordKind) -> Result<Vec<Command>, String> {
    let focus = run.focus();
    let mut keys = focus
        .keys()
        .iter()
        .map(|key| focus.dictionary().key_text(*key).to_string());
    let goes_to_first = |key: &String| {
        let is_plain = *focus.key_rule().of_subject(key) == KeyRule::Subject;
        is_plain && partition_for_key(key.as_bytes(), focus.partition_count().max(1).into()) == 0
    };
    let key = match kind {
        RecordKind::ToFirstPartition | RecordKind::BeforeCrash => keys.find(goes_to_first),
        RecordKind::Good | RecordKind::FailsTwice => keys.next(),
        RecordKind::PoisonPill => Some(POISON_KEY.to_owned()),
    };
    let value = kind.row().to_owned();
    let mut commands = Vec::new();
    if kind == RecordKind::FailsTwice {
        let rule = format!("{value}:2");
        commands.extend(commands_for(run, &[(Setting::FAILURE_TIMES, &rule)])?.unwrap_or_default());
    }
    // If no key leads to the partition, the record names it.
    let is_for_first = matches!(kind, RecordKind::ToFirstPartition | RecordKind::BeforeCrash);
    let partition = (is_for_first && key.is_none()).then_some(0);
    commands.push(Command::Send { key, value, partition });
    if kind == RecordKind::PoisonPill {
        commands.push(Setting::POISON.command(&format!("key:{POISON_KEY}"))?);
    }
    Ok(commands)
}

/// Returns the commands that give each partition `count` replicas. A leader keeps its partition.
fn reassignments(focus: Focus, count: usize) -> Vec<Command> {
    let mut commands = Vec::new();
    for partition in &focus.view().partitions {
        let candidates = partition.leader.iter().chain(&partition.replicas).copied();
        let mut replicas: Vec<BrokerId> = Vec::new();
        for broker in candidates.chain((1..=focus.setup().brokers).map(BrokerId)) {
            if replicas.len() < count && !replicas.contains(&broker) {
                replicas.push(broker);
            }
        }
        let partition = partition.index;
        commands.push(Command::Reassign { partition, replicas });
    }
    commands
}

/// Returns a new run with the settings that `run` has now, and with `values`.
fn changed_run(run: &Run, values: &[SettingChange]) -> Result<Effect, String> {
    let mut all = Vec::from_iter(KEPT.map(|setting| (setting, run.value(setting))));
    if let Some(first) = run.focus().view().partitions.first() {
        all.push((Setting::REPLICATION_FACTOR, first.replicas.len().to_string()));
    }
    all.extend(
        values
            .iter()
            .map(|(setting, value)| (*setting, value.trim().to_owned())),
    );
    let plan = Plan {
        actions: Vec::new(),
        ..run.plan().clone()
    };
    new_run(run, plan, all)
}

/// Returns a new run without the user's changes, but with their names.
fn calm_run(run: &Run) -> Result<Effect, String> {
    new_run(run, run.plan().unchanged(), names_of(run))
}

/// Returns the names of the shown topic, of its keys and of the shown group.
pub(crate) fn names_of(run: &Run) -> Vec<SettingChange> {
    let mut values = Vec::from([Setting::TOPIC, Setting::GROUP_ID].map(|setting| (setting, run.value(setting))));
    values.extend(KeyLoad::new(run.focus()).map(|load| (Setting::OWN_KEYS, load.names())));
    values
}

fn new_run(run: &Run, mut plan: Plan, values: Vec<SettingChange>) -> Result<Effect, String> {
    // A lesson's script, or a second topic, would not fit the new names and counts.
    let setup = run.world().setup();
    if !run.is_continuous() || setup.topics.iter().filter(|topic| topic.producers > 0).count() > 1 {
        return Err("Kafka cannot change that while it runs. The workbench can replay this run with it.".to_owned());
    }
    for (setting, value) in values {
        plan.set(setting, &value)?;
    }
    plan.drop_settings_without_effect();
    plan.setup()?;
    Ok(Effect::NewRun(Box::new(plan)))
}
