//! Finds out which gesture a press was. A link holds only its commands, so this compares the run before and after them.

use crate::controls::busiest_key::busiest_key;
use crate::controls::stage::{CommitTime, KeyLoad, NamedKey, ServiceState, consumer_speed, is_cooperative};
use crate::derived::milestone::{About, CrashMoment, Finding, Gesture, GestureResult, Milestone};
use crate::derived::projections::open_gesture::{Before, OpenGesture};
use crate::derived::projections::press::Press;
use crate::{Action, ActionOrigin, Run};
use partitura_engine::apps::application::CallName;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::base::{BrokerId, NodeId, Offset, ShortMap};
use partitura_engine::command::{CommandFact, Fields, ProcessFault};
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_engine::trace::Fact;
use partitura_engine::wire::Acks;
use std::rc::Rc;

impl Run {
    /// Whether a command is for the shown topic or group, or for the whole cluster.
    pub fn is_for_shown(&self, command: &Command) -> bool {
        let (name, command) = command.split();
        let scope = command.fact().scope();
        let index = |name| self.world.setup().addressee(scope, name);
        index(name) == index(self.scope_prefix(scope))
    }

    /// Executes an action, and notes it as a gesture of the user.
    pub(crate) fn execute(&mut self, action: &Action) {
        // A lesson tells by itself what its answers and controls do.
        let is_of_lesson = matches!(action.origin, ActionOrigin::Answer { .. } | ActionOrigin::Control);
        if self.is_headless || is_of_lesson || action.command == Command::HoldScript {
            return self.world.command(&action.command);
        }
        let earlier = self.projections.press.take().filter(|press| press.has(action));
        let mut press = earlier.unwrap_or_else(|| self.begin_press(action));
        press.changes_no_value &= self.has_value_of(&action.command);
        let command = action.command.split().1;
        if self.is_for_shown(&action.command) {
            self.note_before(command, &mut press);
        }

        let events = self.world.trace().count();
        self.world.command(&action.command);
        let fact = self.world.trace().since(events).find_map(|event| match event.fact {
            // This event only names the topic or group. The command itself follows it.
            Fact::Commanded(CommandFact::For { .. }) => None,
            Fact::Commanded(fact) => Some(fact),
            _ => None,
        });
        press
            .commands
            .push((action.command.clone(), fact.unwrap_or(command.fact())));
        self.tell_press(&mut press);
        self.projections.press = Some(press);
    }

    fn begin_press(&mut self, action: &Action) -> Press {
        self.check_harm_and_group();
        let focus = self.focus();
        let open = self.projections.open_gesture.as_ref();
        Press {
            at_us: action.at_us,
            origin: action.origin,
            commands: Vec::new(),
            changes_no_value: true,
            has_milestone: false,
            earlier: open.map(|open| (open.at_us, open.gesture.clone(), open.commands.clone())),
            before: self.before(),
            load: KeyLoad::new(focus),
            rule: focus.key_rule().clone(),
            has_backlog: Metric::BACKLOG.read(focus, None, None) > 0,
            partitions: focus.partition_count(),
            consumers: focus.desired_consumers(),
            crash_moment: None,
            revived: None,
        }
    }

    /// Notes what `command` is about to change.
    fn note_before(&mut self, command: &Command, press: &mut Press) {
        let focus = self.world.focus(&self.selection);
        match command {
            &Command::Process {
                node: NodeId::Consumer(consumer),
                fault: ProcessFault::Crash,
            } => press.crash_moment = crash_moment(focus, consumer),
            Command::RedeployConsumers(_) => press.revived = self.revived_by_redeployment(),
            Command::ResetOffsets { group, .. } if group == focus.group().name() => {
                self.projections.harm.begin_replay(focus);
            }
            _ => {}
        }
    }

    /// Returns a consumer that is down, and that a redeployment of the shown group would start.
    pub(crate) fn revived_by_redeployment(&self) -> Option<u8> {
        let focus = self.focus();
        if focus.is_redeploying() {
            return None;
        }
        let mut numbers = focus.own_apps().map(|(number, _)| number);
        numbers.find(|number| !focus.is_alive(NodeId::Consumer(*number)))
    }

    /// Opens the gesture of a press, and gives it its milestone. A press that does nothing has its result at once.
    fn tell_press(&mut self, press: &mut Press) {
        let gesture = self.gesture_of(press);
        let futile = match press.commands.last() {
            Some((_, fact)) if press.changes_no_value => Some(Finding::Redundant(*fact)),
            _ => self.not_done(press.at_us, &press.commands),
        };
        let milestone = if let Some(finding) = futile {
            self.reopen_earlier(press);
            let result = GestureResult {
                finding,
                harm: None,
                had_harm: false,
                load: None,
            };
            Milestone::new(press.at_us, About::Result(Rc::new(result)))
        } else {
            let is_later_part = self.open_gesture(press, gesture.clone());
            if is_later_part {
                return;
            }
            let timer = match gesture {
                Gesture::Partitions { .. } => Some(Setting::METADATA_MAX_AGE_MS),
                Gesture::Unclean(true) => Some(Setting::UNCLEAN_LEADER_ELECTION_INTERVAL_MS),
                _ => None,
            };
            let revived = press.revived;
            let milestone = Milestone::new(press.at_us, About::Gesture { gesture, revived });
            match timer {
                Some(timer) => milestone.with_timer(timer, self.focus()),
                None => milestone,
            }
        };
        if std::mem::replace(&mut press.has_milestone, true) {
            self.projections.milestones.replace_press(milestone);
        } else {
            self.projections.milestones.push(milestone);
        }
    }

    fn reopen_earlier(&mut self, press: &Press) {
        match (&mut self.projections.open_gesture, press.earlier.clone()) {
            (Some(open), Some(earlier)) => (open.at_us, open.gesture, open.commands) = earlier,
            (open, _) => *open = None,
        }
    }

    /// Makes `gesture` the open one. Returns whether the press is only a later part of the gesture that is open.
    fn open_gesture(&mut self, press: &Press, gesture: Gesture) -> bool {
        let open = self.projections.open_gesture.take();
        let mut open = open.unwrap_or_else(|| OpenGesture {
            at_us: press.at_us,
            gesture: Gesture::Rate(0),
            commands: Vec::new(),
            before: press.before.clone(),
            of_key: ShortMap::new(),
            records: Vec::new(),
            unsent: None,
            has_told_counts: false,
        });
        if let Some((command, CommandFact::Send { key, .. })) = press.commands.last()
            && let (_, Command::Send { value, .. }) = command.split()
            && self.is_for_shown(command)
        {
            open.unsent = Some((*key, value.as_str().into()));
        }
        let is_later_part = match (&press.earlier, &gesture) {
            (Some((_, Gesture::CutOff(_), _)), Gesture::Send(_)) => press.origin == ActionOrigin::WorstMoment,
            (Some((_, Gesture::Replay, _)), Gesture::Replay) => true,
            _ => false,
        };
        if is_later_part {
            open.commands.extend(press.commands.last().cloned());
        } else {
            self.projections.harm.listen_again();
            open.at_us = press.at_us;
            open.before.blocked = press.before.blocked;
            open.gesture = gesture;
            open.commands.clone_from(&press.commands);
            open.of_key.clear();
            open.has_told_counts = false;
        }
        self.projections.open_gesture = Some(open);
        is_later_part
    }

    fn before(&self) -> Before {
        let focus = self.focus();
        let view = focus.view();
        let blockages = self.blockages(&view);
        let mut blocked = blockages.iter().map(|blockage| blockage.record.partition);
        Before {
            harm: self.projections.harm.totals(),
            leaders: view.partitions.iter().map(|row| row.leader).collect(),
            owners: self.projections.rebalance.owners().to_vec(),
            blocked: blocked.find(|id| Some(id.topic) == focus.topic_id()).map(|id| id.index),
            failed_attempts: focus.reads().retries.failed_attempts,
            replayed: self.projections.harm.replayed(focus),
        }
    }

    fn gesture_of(&self, press: &Press) -> Gesture {
        let shown = press.commands.iter().filter(|(command, _)| self.is_for_shown(command));
        let shown = Vec::from_iter(shown.map(|(command, fact)| (command.split().1, *fact)));
        let is_of_keys = |(command, _): &(&Command, CommandFact)| {
            use Command::{Distribution, Key, Keys, SendLimits, Weights};
            matches!(command, Keys(_) | Weights(_) | Distribution(_) | Key(_) | SendLimits(_))
        };
        if press.origin == ActionOrigin::Replay {
            return Gesture::Replay;
        }
        if shown.iter().any(is_of_keys)
            && let Some(gesture) = of_keys(press, self.focus())
        {
            return gesture;
        }
        let mut newest_first = shown.into_iter().rev();
        let (_, last) = press.commands.last().expect("invariant press-has-a-command");
        newest_first
            .find_map(|(command, fact)| of_command(command, fact, press, self.focus()))
            .unwrap_or(Gesture::Command(*last))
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

/// Returns where a consumer of the group is between its work and its commits; `None` if they agree.
pub(crate) fn crash_moment(focus: Focus, consumer: u8) -> Option<CrashMoment> {
    let progress = focus.progress();
    let mut owned = progress.iter().filter(|row| row.owner == Some(consumer));
    owned.find_map(|row| match row.position?.cmp(&row.committed.unwrap_or(Offset::ZERO)) {
        std::cmp::Ordering::Less => Some(CrashMoment::DuringWork),
        std::cmp::Ordering::Equal => None,
        std::cmp::Ordering::Greater => Some(CrashMoment::BeforeCommit),
    })
}

/// Returns what a press has changed about the keys.
fn of_keys(press: &Press, focus: Focus) -> Option<Gesture> {
    let loads = press.load.clone().zip(KeyLoad::new(focus));
    let of_names = loads
        .as_ref()
        .and_then(|(before, after)| of_names(before, after, press, focus));
    let is_hot =
        |(command, _): &(Command, _)| matches!(command.split().1, Command::Distribution(KeyDistribution::Hot { .. }));
    let of_share = || {
        let (key, percent) = busiest_key(focus).filter(|_| press.commands.iter().any(is_hot))?;
        let is_plain = *focus.key_rule().of_subject(focus.dictionary().key_text(key)) == KeyRule::Subject;
        is_plain.then_some(Gesture::KeyShare { key, percent })
    };
    of_names
        .or_else(of_share)
        .or_else(|| of_rule(&press.rule, focus))
        .or_else(|| loads.and_then(|(before, after)| of_rates(&before, &after, focus)))
}

fn of_names(before: &KeyLoad, after: &KeyLoad, press: &Press, focus: Focus) -> Option<Gesture> {
    fn only_in<'l>(load: &'l KeyLoad, other: &KeyLoad) -> Vec<&'l NamedKey> {
        let is_missing = |key: &&NamedKey| other.named.iter().all(|other| other.name != key.name);
        load.named.iter().filter(is_missing).collect()
    }
    let id = |key: &NamedKey| focus.dictionary().find_key(&key.name);
    match (&only_in(before, after)[..], &only_in(after, before)[..]) {
        ([], [new]) => Some(Gesture::KeyAdded(id(new)?)),
        ([old], new @ ([] | [_])) => Some(Gesture::KeyEnded {
            key: id(old)?,
            to: new.first().and_then(|new| id(new)),
            releases_backlog: old.limit.is_some() && press.has_backlog,
        }),
        _ => None,
    }
}

fn of_rule(before: &KeyRule, focus: Focus) -> Option<Gesture> {
    /// A run can have a million keys, and a rule names few.
    const MAX_COMPARED: usize = 100;
    let after = focus.key_rule();
    if before != after && matches!((before, after), (_, KeyRule::None) | (KeyRule::None, KeyRule::Subject)) {
        return Some(Gesture::Keyless(*after == KeyRule::None));
    }
    let busiest = busiest_key(focus).map(|(key, _)| key);
    let mut keys = busiest
        .into_iter()
        .chain(focus.keys().iter().copied().take(MAX_COMPARED));
    keys.find_map(|key| {
        let [old, new] = [before, after].map(|rule| rule.of_subject(focus.dictionary().key_text(key)));
        if (old.keys_per_subject(), old.has_salt()) == (new.keys_per_subject(), new.has_salt()) {
            None
        } else if new.spreads() {
            let is_compound = matches!(new, KeyRule::Compound { .. });
            Some(Gesture::KeySplit { key, is_compound })
        } else {
            Some(Gesture::KeyUnsplit(key))
        }
    })
}

fn of_rates(before: &KeyLoad, after: &KeyLoad, focus: Focus) -> Option<Gesture> {
    let id = |key: &NamedKey| focus.dictionary().find_key(&key.name);
    let pairs = || {
        before
            .named
            .iter()
            .zip(&after.named)
            .filter(|(old, new)| old.name == new.name)
    };
    if let Some((_, new)) = pairs().find(|(old, new)| old.limit != new.limit) {
        let (key, per_second) = (id(new)?, new.limit);
        return Some(Gesture::Throttle { key, per_second });
    }
    let changed = Vec::from_iter(pairs().filter(|(old, new)| old.rate != new.rate));
    match (&changed[..], before.tail_rate != after.tail_rate) {
        ([], true) => Some(Gesture::TailRate(after.tail_rate)),
        ([(_, new)], false) => Some(Gesture::KeyRate {
            key: id(new)?,
            per_second: new.rate,
        }),
        _ => None,
    }
}

/// Returns the gesture that a command of the shown topic or group stands for, unless it only accompanies another.
fn of_command(command: &Command, fact: CommandFact, press: &Press, focus: Focus) -> Option<Gesture> {
    let is_worst_moment = press.origin == ActionOrigin::WorstMoment;
    let is_own = |consumer: u8| focus.own_apps().any(|(number, _)| number == consumer);
    Some(match (command, fact) {
        (Command::Rate(rate), _) => Gesture::Rate(*rate),
        (Command::AddPartitions(after), _) => Gesture::Partitions {
            before: press.partitions,
            after: *after,
        },
        (Command::Group { group, .. }, CommandFact::Group { group: id, consumers })
            if group != focus.group().name() =>
        {
            Gesture::OtherGroup { group: id?, consumers }
        }
        (Command::Consumers(after) | Command::Group { consumers: after, .. }, _) => Gesture::Consumers {
            before: press.consumers,
            after: *after,
        },
        (&Command::MinInsyncReplicas(asked), _) => Gesture::MinIsr {
            asked,
            replicas: focus.view().partitions.first()?.replicas.len() as u8,
        },
        (Command::Unclean(is_on), _) => Gesture::Unclean(*is_on),
        (Command::Reassign { replicas, .. }, _) if press.commands.len() == usize::from(focus.partition_count()) => {
            Gesture::Replicas(replicas.len() as u8)
        }
        (Command::Cut { from, .. }, _) if is_worst_moment => {
            let mut brokers = (1..=focus.setup().brokers).map(BrokerId);
            Gesture::CutOff(brokers.find(|broker| from.contains((*broker).into()))?)
        }
        (
            &Command::Process {
                node: NodeId::Consumer(consumer),
                fault: ProcessFault::Crash,
            },
            _,
        ) if is_own(consumer) => Gesture::ConsumerCrash {
            consumer,
            moment: press.crash_moment,
        },
        (
            &Command::CrashAfter {
                consumer,
                call: CallName::Process,
            },
            _,
        ) if is_worst_moment => Gesture::ConsumerCrash {
            consumer,
            moment: Some(CrashMoment::BeforeCommit),
        },
        (Command::Process { .. }, _) => Gesture::Command(fact),
        (Command::Send { value, .. }, _) => Gesture::Send(value.as_str().into()),
        (Command::FailurePercent(_) | Command::Downstream { .. }, _) => Gesture::Service {
            state: ServiceState::of(focus),
            failure_percent: focus.group().downstream.failure_percent,
        },
        (Command::RedeployProducers(fields), _) if only_sets(fields, &[Setting::ACKS]) => {
            let value = fields.0.first()?.1.as_deref();
            Gesture::Acks(
                [Acks::None, Acks::Leader, Acks::All]
                    .into_iter()
                    .find(|acks| value == Some(acks.as_str()))?,
            )
        }
        (Command::RedeployConsumers(fields), _) => of_redeployment(fields, focus)?,
        _ => return None,
    })
}

fn only_sets(fields: &Fields, settings: &[&Setting]) -> bool {
    let is_listed = |name: &String| settings.iter().any(|setting| setting.name == name);
    fields.0.iter().all(|(name, _)| is_listed(name))
}

fn of_redeployment(fields: &Fields, focus: Focus) -> Option<Gesture> {
    let group = &focus.desired_setup(focus.group).groups[focus.group];
    let of_policy = [Setting::FAILURE_POLICY, Setting::RETRY_DELAYS_MS, Setting::DEAD_LETTERS];
    if only_sets(fields, &[Setting::PROCESSING_MS]) {
        let speed = consumer_speed(focus).filter(|speed| *speed >= 1.0)?;
        Some(Gesture::Speed(speed.round() as u32))
    } else if only_sets(fields, &[Setting::COMMIT, Setting::ENABLE_AUTO_COMMIT]) {
        CommitTime::of(focus).map(Gesture::Commit)
    } else if only_sets(fields, &[Setting::PARTITION_ASSIGNMENT_STRATEGY]) {
        let is_cooperative = is_cooperative(focus);
        Some(Gesture::Assignor { is_cooperative })
    } else if only_sets(fields, &of_policy) {
        let mut delays = (1..).map_while(|attempt| group.application.delays.after(attempt));
        let first_us = delays.next()?;
        Some(Gesture::Policy {
            policy: group.application.policy,
            first_us,
            last_us: delays.last().unwrap_or(first_us),
        })
    } else {
        None
    }
}
