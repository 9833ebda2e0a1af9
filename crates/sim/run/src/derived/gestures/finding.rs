//! Compares a run that has settled with the moment before a gesture.

use super::settling::{Subject, has_caught_up, other_group, subject_of};
use crate::Run;
use crate::derived::load::running_consumers;
use crate::derived::milestone::{Finding, Gesture, GestureResult, HarmKind, LagCause, Load, RecordFate};
use crate::derived::projections::open_gesture::OpenGesture;
use crate::derived::projections::press::TracedCommand;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{KeyId, Micros, NodeId};
use partitura_engine::command::{CommandFact, ProcessFault};
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_engine::setup::Setting;

impl Run {
    /// Returns the result of `open`. `view` is the run's snapshot.
    pub(super) fn result_of(&self, open: &OpenGesture, view: &ClusterView) -> GestureResult {
        let subject = subject_of(&open.gesture);
        let of_subject = || match subject {
            Subject::Load => self.of_load(open),
            Subject::Cluster => None,
            Subject::Group => self.of_group(open, view),
            Subject::Failures => self.of_failures(open, view),
        };
        let finding = self.not_done(open.at_us, &open.commands).or_else(of_subject);
        let finding = finding.or_else(|| self.of_cluster(open, view));
        let finding = finding.unwrap_or_else(|| Finding::Applied(open.gesture.clone()));

        let mut kinds = HarmKind::ALL.into_iter();
        let harm = kinds.find_map(|kind| self.projections.harm.since(kind, &open.before.harm));

        let load = self.load(view);
        let has_load = match (&finding, &load) {
            (Finding::Load, _) => true,
            // These say already that the lag stays as it is.
            (Finding::Collides { .. } | Finding::Sharing { idle: 1.., .. } | Finding::NotDone { .. }, _) => false,
            (Finding::NoMajority | Finding::NoLeader { .. } | Finding::UnderMinIsr { .. }, _) => false,
            (
                _,
                Load::KeepsUp
                | Load::FallsBehind {
                    cause: LagCause::Fault, ..
                },
            ) => subject == Subject::Load && self.focus().rate() > 0,
            _ => subject == Subject::Load || matches!(open.gesture, Gesture::Consumers { .. }),
        };
        let load = has_load.then_some(load);
        let worst = [HarmKind::Lost, HarmKind::NeverProcessed, HarmKind::Repeated];
        GestureResult {
            finding,
            harm,
            had_harm: worst.iter().any(|kind| open.before.harm[*kind as usize] > 0),
            load,
        }
    }

    /// Returns why one of the `commands` from `at_us` on has done nothing, if so.
    pub(super) fn not_done(&self, at_us: Micros, commands: &[TracedCommand]) -> Option<Finding> {
        let failed = self.world.last_not_done().filter(|failed| failed.at_us >= at_us)?;
        let (_, command) = commands.iter().rfind(|(command, _)| *command == failed.command)?;
        Some(Finding::NotDone {
            command: *command,
            is_refused: failed.error.is_some(),
            why: failed.why.to_string(),
        })
    }

    fn of_load(&self, open: &OpenGesture) -> Option<Finding> {
        let partitions = Vec::from_iter(open.of_key.keys().copied());
        match (&open.gesture, &partitions[..]) {
            (Gesture::KeyRate { .. } | Gesture::KeyShare { .. }, _) => {
                let has_hot_key = matches!(
                    self.load(&self.focus().view()),
                    Load::FallsBehind {
                        cause: LagCause::HotKeys(_),
                        ..
                    }
                );
                // The sentence about a hot key names it already.
                has_hot_key.then_some(Finding::Load)
            }
            (&Gesture::KeyAdded(key), &[partition]) => Some(Finding::KeyPlaced { key, partition }),
            (&Gesture::KeySplit { key, .. }, &[partition]) if self.collides(key, partition) => {
                Some(Finding::Collides { key, partition })
            }
            (&Gesture::KeySplit { key, .. }, [_, ..]) => Some(Finding::Spread { key, partitions }),
            (&Gesture::Partitions { before, after }, _) => self.moved_keys(before, after),
            _ => None,
        }
    }

    /// Whether all salts of a key hash to one partition.
    fn collides(&self, key: KeyId, partition: u16) -> bool {
        let focus = self.focus();
        let salted = focus.key_rule().salted_keys(focus.dictionary().key_text(key));
        let goes_there = |key: &String| focus.topic().producer.partition_of(key, focus.partition_count()) == partition;
        salted.len() > 1 && salted.iter().all(goes_there)
    }

    fn moved_keys(&self, before: u16, after: u16) -> Option<Finding> {
        let focus = self.focus();
        let is_hashed = self.value(Setting::PARTITIONER_CLASS) == "default"
            && self.value(Setting::PARTITIONER_IGNORE_KEYS) == "false"
            && *focus.key_rule() != KeyRule::None;
        let names = focus.keys().iter().map(|key| focus.dictionary().key_text(*key));
        let plain = names.filter(|name| *focus.key_rule().of_subject(name) == KeyRule::Subject);
        let producer = &focus.topic().producer;
        let moves =
            Vec::from_iter(plain.map(|name| producer.partition_of(name, before) != producer.partition_of(name, after)));
        let is_in_effect = focus.key_routing().partitions == after && focus.topic().producers > 0;
        (is_hashed && is_in_effect && !moves.is_empty()).then(|| Finding::KeysMoved {
            before,
            after,
            moved: moves.iter().filter(|moves| **moves).count() as u64,
            keys: moves.len() as u64,
        })
    }

    /// Returns the worst state of a partition. A healthy one is news only after a gesture at a broker, or with a new leader.
    fn of_cluster(&self, open: &OpenGesture, view: &ClusterView) -> Option<Finding> {
        let focus = self.focus();
        let rows = &view.partitions;
        if !focus.controllers_have_majority() {
            return Some(Finding::NoMajority);
        }
        if let Some(row) = rows.iter().find(|row| row.offline) {
            return Some(Finding::NoLeader { partition: row.index });
        }
        if let Some(row) = rows.iter().find(|row| row.under_min_isr) {
            let minimum = self.value(Setting::MIN_INSYNC_REPLICAS).parse().unwrap_or(u8::MAX);
            return Some(Finding::UnderMinIsr {
                partition: row.index,
                in_sync: row.isr.len() as u8,
                needed: minimum.min(row.replicas.len() as u8),
            });
        }

        let is_new = |row: &&PartitionView| {
            let before = open.before.leaders.get(usize::from(row.index));
            before.is_some_and(|before| *before != row.leader)
        };
        let is_at_broker = matches!(
            open.gesture,
            Gesture::CutOff(_)
                | Gesture::Replicas(_)
                | Gesture::Command(
                    CommandFact::Process {
                        node: NodeId::Broker(_),
                        ..
                    } | CommandFact::Cut { .. }
                        | CommandFact::Heal
                )
        );
        let row = rows.iter().find(is_new).or(rows.first().filter(|_| is_at_broker))?;
        let ledger = focus.ledger_by_partition();
        let lost_here = ledger.get(usize::from(row.index)).map_or(0, |own| own.outcomes.lost);
        let lost: u64 = ledger.iter().map(|one| one.outcomes.lost).sum();
        Some(Finding::Leader {
            partition: row.index,
            leader: row.leader.filter(|leader| focus.is_running((*leader).into()))?,
            is_new: is_new(&row),
            in_sync: row.isr.len() as u8,
            replicas: row.replicas.len() as u8,
            has_all_losses: lost_here == lost && lost > open.before.harm[HarmKind::Lost as usize],
        })
    }

    fn of_group(&self, open: &OpenGesture, view: &ClusterView) -> Option<Finding> {
        let focus = self.focus();
        let harm = &self.projections.harm;
        let gone = match open.gesture {
            Gesture::Replay => {
                let records = harm.replayed(focus) - open.before.replayed;
                let is_over = !harm.is_replaying();
                return Some(Finding::Replayed { records, is_over });
            }
            Gesture::OtherGroup { group, consumers: 1.. } => {
                let other = other_group(open, focus)?;
                return Some(Finding::OtherGroup {
                    group,
                    processed: other.reads().processed,
                    has_caught_up: has_caught_up(other),
                });
            }
            Gesture::ConsumerCrash { consumer, .. }
            | Gesture::Command(CommandFact::Stall {
                consumer,
                stalled: true,
            }) => Some(consumer),
            Gesture::Command(CommandFact::Process { node, fault }) => {
                (!matches!(fault, ProcessFault::Start | ProcessFault::Resume)).then_some(node.number())
            }
            Gesture::Consumers { .. } | Gesture::Command(CommandFact::Stall { .. }) => None,
            _ => return None,
        };
        gone.and_then(|consumer| self.of_gone_consumer(consumer, open, view))
            .or_else(|| sharing(open, view))
    }

    fn of_gone_consumer(&self, consumer: u8, open: &OpenGesture, view: &ClusterView) -> Option<Finding> {
        let works = running_consumers(view).any(|one| one.node.number() == consumer && !one.stalled);
        let member = view.group.member_list.iter().find(|member| member.consumer == consumer);
        if !works && member.is_some_and(|member| !member.assigned.is_empty()) {
            return Some(Finding::StillMember { consumer });
        }
        let had = view.group.partitions.iter().zip(&open.before.owners);
        let had = Vec::from_iter(had.filter(|(_, owner)| **owner == consumer).map(|(row, _)| row));
        // A consumer that hangs still believes that it has its partitions, so the coordinator's word counts.
        let owner = |partition: u16| {
            let mut members = view.group.member_list.iter();
            members
                .find(|member| member.assigned.contains(&partition))
                .map(|member| member.consumer)
        };
        let owners: Vec<u8> = had.iter().map(|row| owner(row.partition)).collect::<Option<_>>()?;
        let first = *owners.first().filter(|_| !owners.contains(&consumer))?;
        Some(Finding::TakenOver {
            partitions: had.iter().map(|row| row.partition).collect(),
            by: owners.iter().all(|owner| *owner == first).then_some(first),
        })
    }

    fn of_failures(&self, open: &OpenGesture, view: &ClusterView) -> Option<Finding> {
        let focus = self.focus();
        let is_about_record = matches!(
            open.gesture,
            Gesture::Send(_) | Gesture::Command(CommandFact::Redrive(_))
        );
        let record = open.records.last().filter(|_| is_about_record);
        let of_record = record.map(|record| Finding::Record {
            record: record.label.clone(),
            fate: self.fate_of(record, view),
            failures: record.failures,
        });
        let waits = matches!(
            of_record,
            Some(Finding::Record {
                fate: RecordFate::Waits,
                ..
            })
        );
        if of_record.is_some() && !waits {
            return of_record;
        }
        if let Some((partition, _)) = self.endless_blockage(view) {
            return Some(Finding::Blocked { partition });
        }
        if waits {
            return self.of_cluster(open, view).or(of_record);
        }

        let blockages = self.blockages(view);
        let is_blocked = |index: &u16| {
            let id = focus.topic_id().map(|topic| topic.partition_at(*index));
            blockages.iter().any(|one| Some(one.record.partition) == id)
        };
        let is_read = |index: &u16| {
            view.group
                .partitions
                .get(usize::from(*index))
                .is_some_and(|row| row.owner.is_some())
        };
        let attempts = focus.reads().retries.failed_attempts - open.before.failed_attempts;
        let dead = focus.dead_letters();
        if open.gesture == Gesture::Command(CommandFact::Poison(0)) && dead > 0 {
            Some(Finding::DeadLettersWait(dead))
        } else if let Some(partition) = open.before.blocked.filter(|index| !is_blocked(index) && is_read(index)) {
            Some(Finding::Unblocked { partition })
        } else if attempts > 0 && matches!(open.gesture, Gesture::Service { .. }) {
            Some(Finding::Failures { attempts })
        } else {
            let partition = open.before.blocked.filter(is_blocked)?;
            Some(Finding::AwaitsAttempt { partition })
        }
    }
}

/// Returns how the members share the partitions, once each of those has its owner.
fn sharing(open: &OpenGesture, view: &ClusterView) -> Option<Finding> {
    let members = &view.group.member_list;
    let working = running_consumers(view).filter(|one| !one.stalled);
    let is_member = |number: u8| members.iter().any(|member| member.consumer == number);
    let are_members =
        working.clone().count() == members.len() && working.clone().all(|one| is_member(one.node.number()));
    let assigned: usize = members.iter().map(|member| member.assigned.len()).sum();
    let is_settled = are_members && (members.is_empty() || assigned == view.partitions.len());
    // A member can have partitions of another topic.
    let idle = working.filter(|one| one.owned.is_empty() && one.owned_elsewhere == 0);
    is_settled.then(|| Finding::Sharing {
        consumers: members.len() as u16,
        idle: idle.count() as u16,
        partitions: view.partitions.len() as u16,
        has_grown: matches!(open.gesture, Gesture::Consumers { before, after } if after > before),
    })
}
