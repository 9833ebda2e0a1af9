//! Decides whether a run has settled after a gesture: whether nothing is under way that would change the result.

use super::READ_US;
use crate::Run;
use crate::controls::stage::ServiceState;
use crate::derived::load::{falls_behind, is_overloaded, running_consumers};
use crate::derived::milestone::{Gesture, HarmKind, RecordFate};
use crate::derived::projections::open_gesture::{OpenGesture, UsersRecord};
use crate::derived::symptom::{Blockage, SymptomKind, Symptoms, is_cut_off};
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::base::{BrokerId, Micros, NodeId, SECOND};
use partitura_engine::command::CommandFact;
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Focus, ProcessState};
use partitura_engine::trace::{GroupHistory, LedgerColumn};

/// The time that the rates need to show a new load.
const LOAD_US: Micros = 4 * SECOND;
/// The records of a split key that show where it goes, and the longest wait for them.
const ENOUGH_RECORDS: u64 = 30;
const RECORDS_US: Micros = 12 * SECOND;
/// The failed attempts that show that a record is retried without end.
const ENDLESS_ATTEMPTS: u32 = 3;
/// The time within which a redrive copies its first record.
const REDRIVE_US: Micros = 5 * SECOND;

/// What a gesture is about, which decides what its result waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Subject {
    Load,
    Cluster,
    Group,
    Failures,
}

pub(super) fn subject_of(gesture: &Gesture) -> Subject {
    use CommandFact as Fact;
    match gesture {
        Gesture::Rate(_)
        | Gesture::KeyRate { .. }
        | Gesture::KeyShare { .. }
        | Gesture::TailRate(_)
        | Gesture::KeyAdded(_)
        | Gesture::KeyEnded { .. }
        | Gesture::KeySplit { .. }
        | Gesture::KeyUnsplit(_)
        | Gesture::Keyless(_)
        | Gesture::Throttle { .. }
        | Gesture::Partitions { .. }
        | Gesture::Speed(_) => Subject::Load,
        Gesture::Acks(_) | Gesture::MinIsr { .. } | Gesture::Unclean(_) | Gesture::Replicas(_) | Gesture::CutOff(_) => {
            Subject::Cluster
        }
        Gesture::Consumers { .. }
        | Gesture::CrashAhead { .. }
        | Gesture::ConsumerCrash { .. }
        | Gesture::Commit(_)
        | Gesture::Assignor { .. }
        | Gesture::Replay
        | Gesture::OtherGroup { .. } => Subject::Group,
        Gesture::Send(_) | Gesture::Policy { .. } | Gesture::Service { .. } => Subject::Failures,
        Gesture::Command(fact) => match fact {
            Fact::Distribution(()) | Fact::Keys(()) | Fact::Weights(()) | Fact::Key(_) | Fact::Slow { .. } => {
                Subject::Load
            }
            Fact::Process {
                node: NodeId::Consumer(_),
                ..
            }
            | Fact::Stall { .. }
            | Fact::CrashAfter { .. }
            | Fact::Seek { .. }
            | Fact::ResetOffsets { .. }
            | Fact::RedeployConsumers(_) => Subject::Group,
            Fact::Poison(_) | Fact::FailureTimes(_) | Fact::Redrive(_) => Subject::Failures,
            _ => Subject::Cluster,
        },
    }
}

impl Run {
    /// Whether something is under way that the result of `open` must wait for. `view` is the run's snapshot.
    pub(super) fn is_pending(&self, open: &OpenGesture, view: &ClusterView) -> bool {
        let is_of_subject = match subject_of(&open.gesture) {
            Subject::Load => self.is_group_pending(open, view) || self.is_load_pending(open, view),
            Subject::Cluster => matches!(open.gesture, Gesture::CutOff(_)),
            Subject::Group => self.is_group_pending(open, view) || has_unclear_trend(view),
            Subject::Failures => self.is_group_pending(open, view) || self.are_failures_pending(open, view),
        };
        let is_rising = |kind| {
            self.projections
                .harm
                .risen_us(kind)
                .is_some_and(|at_us| self.now() < at_us + READ_US)
        };
        let has_number = [HarmKind::Lost, HarmKind::NeverProcessed, HarmKind::Repeated];
        is_of_subject
            || has_number.into_iter().any(is_rising)
            || self.is_cluster_pending(view)
            || self.are_writes_pending(open, view)
            || open.unsent.is_some()
            || open.records.iter().any(|record| self.is_on_its_way(record, view))
    }

    fn has_harm(&self, kind: HarmKind, open: &OpenGesture) -> bool {
        self.projections.harm.since(kind, &open.before.harm).is_some()
    }

    /// Whether the controller is about to fence or unfence a broker, to change an ISR, or to elect a leader.
    fn is_cluster_pending(&self, view: &ClusterView) -> bool {
        let focus = self.focus();
        let works = |broker: &BrokerId| {
            focus.process_state((*broker).into()) == ProcessState::Running && !is_cut_off(view, *broker)
        };
        let changes_state = view.brokers.iter().any(|broker| match broker.process {
            ProcessState::Running => works(&broker.id) && (broker.is_starting || !broker.unfenced),
            _ => broker.unfenced,
        });
        let allows_unclean = || self.value(Setting::UNCLEAN_LEADER_ELECTION_ENABLE) == "true";
        let changes_partition = |row: &PartitionView| match row.leader {
            None => row.replicas.iter().any(works) && allows_unclean(),
            Some(leader) => {
                let is_misplaced = |broker: &BrokerId| works(broker) != row.isr.contains(broker);
                row.reassigning
                    || (works(&leader) && row.replicas.iter().any(is_misplaced))
                    || (!works(&leader) && row.isr.len() > 1)
            }
        };
        focus.controllers_have_majority() && (changes_state || view.partitions.iter().any(changes_partition))
    }

    /// Whether records wait in the producers, or are about to, and none has been refused yet.
    fn are_writes_pending(&self, open: &OpenGesture, view: &ClusterView) -> bool {
        let focus = self.focus();
        let is_unwritable = view.partitions.iter().any(|row| row.unavailable_since_us.is_some());
        let has_records = focus.rate() > 0 || view.producers.iter().any(|one| one.waiting > 0 || one.in_flight > 0);
        let waits = || {
            Symptoms::from_view(self, focus, view)
                .of_kind(SymptomKind::RecordsWait)
                .is_some()
        };
        has_records && !self.has_harm(HarmKind::Refused, open) && (is_unwritable || waits())
    }

    /// Whether the group is about to lose or get a member, or to read records again.
    fn is_group_pending(&self, open: &OpenGesture, view: &ClusterView) -> bool {
        let focus = self.focus();
        let harm = &self.projections.harm;
        let running = running_consumers(view);
        let works = |number: u8| running.clone().any(|one| one.node.number() == number && !one.stalled);
        let is_joining = running.clone().any(|one| one.generation.is_none() && !one.stalled);
        let is_rebalancing =
            self.projections.rebalance.is_open() || focus.history().is_some_and(GroupHistory::is_rebalancing);
        let has_workers = running.clone().any(|one| !one.stalled);
        let mut rows = view.group.partitions.iter();
        let reads_again = rows.any(|row| {
            row.position
                .is_some_and(|position| position < harm.reached(row.partition))
        });
        let is_of_gesture = match open.gesture {
            Gesture::Replay => !has_workers || harm.is_replaying(),
            Gesture::OtherGroup { consumers: 1.., .. } => {
                other_group(open, focus).is_some_and(|other| !has_caught_up(other))
            }
            _ => false,
        };
        is_of_gesture
            || focus.is_redeploying()
            || is_joining
            || view.group.member_list.iter().any(|member| !works(member.consumer))
            || (has_workers && is_rebalancing)
            || (reads_again && self.blockages(view).is_empty())
    }

    fn is_load_pending(&self, open: &OpenGesture, view: &ClusterView) -> bool {
        let since_us = self.now() - open.at_us;
        let records: u64 = open.of_key.values().sum();
        let is_of_gesture = match open.gesture {
            Gesture::Partitions { after, .. } => view.routing.partitions < after,
            Gesture::KeyAdded(_) => records == 0 && since_us < RECORDS_US,
            Gesture::KeySplit { .. } => records < ENOUGH_RECORDS && since_us < RECORDS_US,
            _ => false,
        };
        self.focus().rate() > 0 && (is_of_gesture || since_us < LOAD_US || has_unclear_trend(view))
    }

    fn are_failures_pending(&self, open: &OpenGesture, view: &ClusterView) -> bool {
        let focus = self.focus();
        let blockages = self.blockages(view);
        if let Some(endless) = blockages.iter().find(|blockage| is_endless(blockage, focus)) {
            return endless.record.attempts < ENDLESS_ATTEMPTS;
        }
        let keeps_failing = ServiceState::of(focus) != ServiceState::Up && focus.rate() > 0;
        if keeps_failing {
            // There will always be another record in retry, so the first one that is given up is the result.
            let has_given_up = self.has_harm(HarmKind::Dead, open) || self.has_harm(HarmKind::Skipped, open);
            return !has_given_up && !matches!(open.gesture, Gesture::Send(_));
        }
        let is_redrive = matches!(open.gesture, Gesture::Command(CommandFact::Redrive(_)));
        let awaits_copy = is_redrive && open.records.is_empty() && self.now() < open.at_us + REDRIVE_US;
        awaits_copy || !blockages.is_empty() || focus.retries().in_retry() > 0
    }

    fn is_on_its_way(&self, record: &UsersRecord, view: &ClusterView) -> bool {
        let row = view.partitions.get(usize::from(record.partition));
        let is_unreadable = row.is_none_or(|row| row.under_min_isr || row.offline);
        let is_blocked = self
            .endless_blockage(view)
            .is_some_and(|(partition, _)| partition == record.partition);
        self.fate_of(record, view) == RecordFate::Waits && !is_unreadable && !is_blocked
    }

    /// Returns a partition of the topic that a record blocks for good, and that record.
    pub(super) fn endless_blockage(&self, view: &ClusterView) -> Option<(u16, Blockage)> {
        let focus = self.focus();
        let is_shown = |blockage: &Blockage| {
            let record = &blockage.record;
            Some(record.partition.topic) == focus.topic_id() && record.attempts >= ENDLESS_ATTEMPTS
        };
        let mut blockages = self.blockages(view).into_iter();
        let endless = blockages.find(|blockage| is_shown(blockage) && is_endless(blockage, focus))?;
        Some((endless.record.partition.index, endless))
    }

    pub(super) fn fate_of(&self, record: &UsersRecord, view: &ClusterView) -> RecordFate {
        let id = record.label.id;
        let is_in = |column| {
            let lines = self.focus().ledger_lines(column, usize::MAX);
            lines.iter().any(|line| (line.subject, line.sequence) == id)
        };
        let endless = self.endless_blockage(view);
        if let Some(fate) = record.fate {
            fate
        } else if let Some((partition, _)) = endless.filter(|(_, one)| (one.record.subject, one.record.sequence) == id)
        {
            RecordFate::Blocks(partition)
        } else if is_in(LedgerColumn::Lost) {
            RecordFate::Lost
        } else if is_in(LedgerColumn::Refused) {
            RecordFate::Refused
        } else {
            RecordFate::Waits
        }
    }
}

/// Whether a consumer's trend does not show its load yet. A trend needs some seconds to begin, and to end.
fn has_unclear_trend(view: &ClusterView) -> bool {
    running_consumers(view).any(|consumer| is_overloaded(consumer) != falls_behind(consumer, view))
}

/// Whether a record will be retried, and will fail, until the user does something.
fn is_endless(blockage: &Blockage, focus: Focus) -> bool {
    let keeps_failing = match blockage.record.why {
        FailureWhy::Poison => !focus.group().downstream.poison.is_empty(),
        FailureWhy::Unreadable => true,
        FailureWhy::Transient | FailureWhy::Follows | FailureWhy::Outage => false,
    };
    let policy = focus.desired_setup(focus.group).groups[focus.group].application.policy;
    policy == FailurePolicy::Stop && (keeps_failing || focus.is_sink_down())
}

/// The other group that a gesture has started or stopped.
pub(super) fn other_group<'w>(open: &OpenGesture, focus: Focus<'w>) -> Option<Focus<'w>> {
    let Gesture::OtherGroup { group, .. } = open.gesture else {
        return None;
    };
    let name = focus.world().dictionary().key_text(group);
    focus.groups().find(|other| *other.group().name() == **name)
}

pub(super) fn has_caught_up(focus: Focus) -> bool {
    let progress = focus.progress();
    progress.iter().all(|row| row.position.is_some() && row.waiting <= 1)
}
