//! The user's last action: the state just before it, and what has happened since. The stage's headline speaks of it.

use super::traffic::{RecordId, RouteKey};
use crate::controls::busiest_key::busiest_key;
use crate::derived::capacity::ConsumerCapacity;
use crate::{Action, ActionOrigin, Run};
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{BrokerId, EventId, KeyId, Micros, NodeId, Offset, ShortMap};
use partitura_engine::command::CommandFact;
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus, ProcessState};
use partitura_engine::trace::{Event, Fact, PositionWhy};

/// The user's last action. A press of a button is one action, although it can have several commands.
#[derive(Debug, Clone)]
pub struct LastAction {
    /// The action's virtual time.
    pub at_us: Micros,
    /// What the user has pressed.
    pub origin: ActionOrigin,
    /// The commands, in the order of their execution.
    pub commands: Vec<Command>,
    /// The last command as the trace has it. `None` if it names a topic or a group that does not exist.
    pub fact: Option<CommandFact>,
    /// Whether each command has set a value that the run had already.
    pub changes_no_value: bool,
    /// The key that the action is about: one that it adds or splits, or else the busiest one.
    pub key: Option<KeyId>,
    /// Whether the action has added that key.
    pub has_new_key: bool,
    /// Whether the action has given that key a salt or a second part.
    pub has_split_key: bool,
    /// The state just before the first command.
    pub before: BeforeAction,
    /// The events since then.
    pub since: SinceAction,
}

/// The shown topic and group just before an action.
#[derive(Debug, Clone)]
pub struct BeforeAction {
    /// The number of consumers that should run.
    pub consumers: u8,
    /// The leader of each partition.
    pub leaders: Vec<Option<BrokerId>>,
    /// Whether a majority of the controllers ran.
    pub had_majority: bool,
    /// Whether the ISR of a partition was below `min.insync.replicas`.
    pub was_under_min_isr: bool,
    /// The number of acknowledged records that were lost.
    pub lost: u64,
    /// Whether the keys had a salt.
    pub was_salted: bool,
    /// The partition that was behind because the action's key alone was too much for its consumer.
    pub hot_partition: Option<HotPartition>,
    /// The offset of the failing record in each blocked partition.
    blocked: ShortMap<u16, Offset>,
}

/// A partition whose consumer one key overloads.
#[derive(Debug, Clone, Copy)]
pub struct HotPartition {
    /// The partition's number.
    pub index: u16,
    /// The number of its records that the group has not processed.
    pub unprocessed: u64,
}

/// What has happened to the shown topic and group since an action.
#[derive(Debug, Clone, Default)]
pub struct SinceAction {
    /// The number of records that were sent.
    pub sent: u64,
    /// The number of those that had the action's key as it is, by partition.
    pub plain: ShortMap<u16, u64>,
    /// The number of those that had the action's key with a suffix, by partition.
    pub salted: ShortMap<u16, u64>,
    /// The first partition that was blocked before the action, and that the group has read on in.
    pub unblocked: Option<u16>,
    /// Whether `auto.offset.reset` has moved the group in the hot partition, as after retention has overtaken it.
    pub has_reset_hot_partition: bool,
    /// The last poison pill that has failed.
    pub pill: Option<RecordId>,
    /// Whether a poison pill was stored in a retry topic.
    pub has_retried_pill: bool,
    /// Whether a poison pill was stored in the DLQ.
    pub has_dead_pill: bool,
    /// Whether a poison pill was skipped.
    pub has_skipped_pill: bool,
    /// The number of dead letters that a redrive has copied.
    pub redriven: u64,
    first_redriven: Option<RecordId>,
    /// Whether the first of those is still a poison pill, and has failed again.
    pub fails_again: bool,
}

impl LastAction {
    /// Counts an event of the shown topic or group.
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus) {
        let since = &mut self.since;
        match event.fact {
            Fact::RecordSent {
                partition,
                key,
                subject,
                ..
            } if Some(partition.topic) == focus.topic_id() => {
                since.sent += 1;
                // Count the records about the action's key, with and without salt. The subject is the unsalted key.
                if Some(subject) == self.key && key == self.key {
                    *since.plain.or_default(partition.index) += 1;
                } else if Some(subject) == self.key && key.is_some() {
                    *since.salted.or_default(partition.index) += 1;
                }
            }
            // Note the first partition that gets past the failing record that blocked it before the action.
            Fact::RecordProcessed { partition, offset, .. } if since.unblocked.is_none() => {
                let blocked_at = self.before.blocked.get(&partition.index);
                if blocked_at.is_some_and(|at| offset >= *at) && Some(partition.topic) == focus.topic_id() {
                    since.unblocked = Some(partition.index);
                }
            }
            Fact::PositionSet {
                partition,
                why: PositionWhy::Reset,
                ..
            } if Some(partition.topic) == focus.topic_id() => {
                let is_hot = self
                    .before
                    .hot_partition
                    .is_some_and(|hot| hot.index == partition.index);
                since.has_reset_hot_partition |= is_hot;
            }
            Fact::AttemptFailed {
                subject,
                sequence,
                why: FailureWhy::Poison,
                ..
            } => {
                since.pill = Some((subject, sequence));
                // A redrive has sent this poison pill back, and it has failed again.
                since.fails_again |= since.first_redriven == since.pill;
            }
            Fact::RecordSkipped { subject, sequence, .. } => {
                since.has_skipped_pill |= since.pill == Some((subject, sequence));
            }
            Fact::RecordStoredOn {
                subject,
                sequence,
                to,
                why,
                ..
            } => {
                let role = focus.consumer_app(event.node.number()).map(ConsumerApp::role);
                // A consumer has written the record to another topic. If it is the DLQ's consumer, that is a redrive.
                if role == Some(ConsumerRole::DeadLetter) {
                    since.redriven += 1;
                    since.first_redriven.get_or_insert((subject, sequence));
                } else if why == FailureWhy::Poison {
                    since.has_retried_pill |= matches!(to, Destination::Tier(_));
                    since.has_dead_pill |= to == Destination::DeadLetters;
                }
            }
            _ => {}
        }
    }
}

impl BeforeAction {
    /// Captures the state before an action. `key` is the key that the action is about, if any.
    fn new(run: &Run, key: Option<KeyId>) -> Self {
        let focus = run.focus();
        let projections = run.projections();
        let image = focus.authoritative_image();
        let partitions = focus
            .topic_id()
            .into_iter()
            .flat_map(|topic| image.partitions_of(topic));
        let blocking = projections.retries.blocking().iter();
        let blocking = blocking.filter(|record| {
            // A consumer that is being replaced has given its record up.
            let is_held = run.record_that_blocks(record.partition, record.offset).is_some()
                && focus.process_state(record.node) == ProcessState::Running;
            is_held && Some(record.partition.topic) == focus.topic_id()
        });

        let rows = focus.view().partitions;
        // An outage does not count: the lag then drains because nothing arrives, whatever the action is.
        let is_writable = rows.iter().all(|row| row.unavailable_since_us.is_none());
        let progress = |index: u16| rows.get(usize::from(index)).map(|row| &row.progress);
        // A lag has a trend only while the group does not keep up.
        let is_behind = |index| is_writable && progress(index).is_some_and(|progress| progress.rates.trend.is_some());
        let mut routes = projections.traffic.routes.all(focus.now());
        // A route is the traffic of one key to one partition. Look for the key's unsalted route, if it alone overloads
        // a consumer that is falling behind.
        let hot = routes.find(|route| {
            let is_of_key = route.subject == key && route.key == RouteKey::Own;
            is_of_key && is_behind(route.partition) && overloads_owner(focus, route.partition, route.per_s)
        });
        let hot_partition = hot.and_then(|route| {
            Some(HotPartition {
                index: route.partition,
                unprocessed: progress(route.partition)?.waiting,
            })
        });
        Self {
            consumers: focus.desired_consumers(),
            leaders: partitions.map(|(_, state)| state.leader).collect(),
            had_majority: focus.controllers_have_majority(),
            was_under_min_isr: focus.view().partitions.iter().any(|row| row.under_min_isr),
            lost: Metric::LOST.read(focus, None, None),
            was_salted: focus.key_rule().has_salt(),
            hot_partition,
            blocked: blocking.map(|record| (record.partition.index, record.offset)).collect(),
        }
    }
}

/// Whether `per_s` records a second with one key are more than the running owner of their partition can process.
pub fn overloads_owner(focus: Focus, partition: u16, per_s: f64) -> bool {
    let Some(id) = focus.topic_id().map(|topic| topic.partition_at(partition)) else {
        return false;
    };
    let mut running = focus
        .own_apps()
        .filter(|(number, _)| focus.is_running(NodeId::Consumer(*number)));
    let Some((_, app)) = running.find(|(_, app)| app.consumer().owned().any(|owned| owned.partition == id)) else {
        return false;
    };
    let capacity = ConsumerCapacity::new(app.processing_us(), &app.config().application);
    capacity.is_some_and(|capacity| per_s > capacity.per_key())
}

/// An action whose next command is about to be executed.
pub(crate) struct PendingAction {
    last: LastAction,
    events_before: EventId,
    keys_before: usize,
    split_key: Option<KeyId>,
}

impl Run {
    /// The user's last action. `None` before the first, and once the scenario's script has done something after it.
    pub fn last_action(&self) -> Option<&LastAction> {
        let last = self.projections.last_action.as_ref()?;
        let mut actions = self.plan.actions.iter();
        let hold = actions.find(|action| action.command == Command::HoldScript);
        let script_end_us = hold.map_or(self.now(), |hold| hold.at_us.min(self.now()));
        let mut script = self.setup.commands.iter();
        let is_outdated = script.any(|(at_us, _)| last.at_us < *at_us && *at_us <= script_end_us);
        if is_outdated { None } else { Some(last) }
    }

    /// Whether a command is for the shown topic or group, or for the whole cluster.
    pub fn is_for_shown(&self, command: &Command) -> bool {
        let (name, command) = command.split();
        let scope = command.fact().scope();
        let index = |name| self.world.setup().addressee(scope, name);
        index(name) == index(self.scope_prefix(scope))
    }

    /// Notes the state before an action is executed. `earlier` is the action that was the last one until then.
    pub(crate) fn before_action(&self, action: &Action, earlier: Option<LastAction>) -> PendingAction {
        let changes_no_value = self.has_value_of(&action.command);
        // One press of a button can issue several commands at once, which count as one action.
        let is_same_press = |last: &LastAction| {
            let is_same_origin = match action.origin {
                ActionOrigin::Button(_) | ActionOrigin::WorstMoment => last.origin == action.origin,
                origin => origin == ActionOrigin::Continued,
            };
            is_same_origin && last.at_us == action.at_us
        };
        let last = earlier.filter(is_same_press);
        let mut last = last.unwrap_or_else(|| self.begin_action(action));
        last.changes_no_value &= changes_no_value;
        PendingAction {
            last,
            events_before: self.world.trace().count(),
            keys_before: self.focus().known_keys().len(),
            split_key: self.key_that_is_split(action.command.split().1),
        }
    }

    /// Completes the record of an action that has just been executed.
    pub(crate) fn after_action(&self, action: &Action, pending: PendingAction) -> LastAction {
        let PendingAction {
            mut last,
            events_before,
            keys_before,
            split_key,
        } = pending;
        // The headline is about a new key, about one that is split, or else about the busiest one.
        let focus = self.focus();
        match action.command.split().1 {
            Command::Keys(_) if let Some(key) = focus.known_keys().get(keys_before) => {
                last.key = Some(*key);
                last.has_new_key = true;
            }
            _ if last.has_new_key => {}
            Command::Weights(_) | Command::Distribution(_) => last.key = busiest_key(focus).map(|(key, _)| key),
            Command::Key(_) if split_key.is_some() => {
                last.key = split_key;
                last.has_split_key = true;
            }
            _ => {}
        }
        last.fact = self
            .world
            .trace()
            .since(events_before)
            .find_map(|event| match event.fact {
                // This event only names the topic or group. The command itself follows it.
                Fact::Commanded(CommandFact::For { .. }) => None,
                Fact::Commanded(fact) => Some(fact),
                _ => None,
            });
        last.commands.push(action.command.clone());
        last
    }

    /// Starts the record of a user's action, with the state before it. Its commands are added as they are executed.
    fn begin_action(&self, action: &Action) -> LastAction {
        let focus = self.focus();
        let key = self.key_that_is_split(action.command.split().1);
        let key = key.or_else(|| busiest_key(focus).map(|(key, _)| key));
        LastAction {
            at_us: action.at_us,
            origin: action.origin,
            commands: Vec::new(),
            fact: None,
            // `before_action` clears this as soon as one of the commands changes a value.
            changes_no_value: true,
            key,
            has_new_key: false,
            has_split_key: false,
            before: BeforeAction::new(self, key),
            since: SinceAction::default(),
        }
    }

    /// Returns the key to which `command` gives a salt or a second part that it does not have yet. Of all keys, that
    /// is the busiest.
    fn key_that_is_split(&self, command: &Command) -> Option<KeyId> {
        let focus = self.focus();
        let name = match command {
            Command::Key(KeyRule::Salt { only, .. }) if only.is_empty() => return Some(busiest_key(focus)?.0),
            Command::Key(KeyRule::Salt { only, .. }) => &only[0],
            Command::Key(KeyRule::PerSubject(rules)) => {
                let is_new = |(name, rule): &&(String, KeyRule)| {
                    let old = focus.key_rule().of_subject(name);
                    (old.keys_per_subject(), old.has_salt()) != (rule.keys_per_subject(), rule.has_salt())
                };
                &rules.iter().find(is_new)?.0
            }
            _ => return None,
        };
        focus.dictionary().find_key(name)
    }

    /// Whether a command only sets a value that the shown topic or group has already.
    fn has_value_of(&self, command: &Command) -> bool {
        if !self.is_for_shown(command) {
            return false;
        }
        let focus = self.focus();
        let (_addressee, command) = command.split();
        match command {
            // A rate also ends any burst, so even the same rate changes a topic with bursts.
            Command::Rate(per_second) => *per_second == focus.rate() && focus.topic().workload.rate.bursts.is_empty(),
            // Compare with the count, not the setting: restarting a removed consumer changes only the count.
            Command::Consumers(consumers) => *consumers == focus.desired_consumers(),
            Command::Group { group, consumers } => {
                group == focus.group().name() && *consumers == focus.desired_consumers()
            }
            command => {
                // Find the setting that the command changes, and the value that it sets.
                let mut values = Setting::all().filter_map(|setting| Some((setting, setting.value_of(command)?)));
                values
                    .next()
                    .is_some_and(|(setting, value)| self.value(setting) == value)
            }
        }
    }
}
