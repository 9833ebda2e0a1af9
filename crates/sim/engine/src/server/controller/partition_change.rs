//! Changes of a partition's state: leader, ISR and ELR (`PartitionChangeBuilder`).
//!
//! The code is pure: it computes the next state from a state and a request. The controller and the tests that replay
//! Kafka's test vectors both use it.

use crate::base::BrokerId;
use crate::node::Bug;
use crate::trace::Election;
use crate::wire::{LeaderRecovery, PartitionState};
use tiny_sort::stable::sort;

/// Settings that affect an election.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ElectionRules {
    /// The smaller of `min.insync.replicas` and the replication factor.
    pub min_isr: usize,
    /// Whether eligible leader replicas are kept (KIP-966).
    pub elr: bool,
    /// `unclean.leader.election.enable`.
    pub unclean: bool,
    /// The deliberately injected bug, if any.
    pub bug: Option<Bug>,
}

/// Which replicas an election may consider (`PartitionChangeBuilder.Election`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ElectionScope {
    /// The leader comes from the ISR, or from the ELR while the ISR is empty.
    Online,
    /// Like `Online`, but the preferred leader comes before the current one.
    Preferred,
    /// Like `Online`, but falls back to any active replica.
    Unclean,
}

/// The effect of a partition change on the partition's leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Leadership {
    /// The leader and the leader epoch are unchanged.
    Kept,
    /// The leader stays but gets a new epoch, which notifies the replicas that a reassignment removed.
    Renewed,
    /// A new leader was elected.
    Elected(BrokerId, Election),
    /// The partition no longer has a leader.
    Lost,
}

/// The next state of a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct NextPartitionState {
    pub state: PartitionState,
    pub leadership: Leadership,
}

/// A builder for a change of a partition's state. [`PartitionChange::build`] computes the next state.
#[derive(Debug, Clone)]
pub struct PartitionChange<'a> {
    pub(super) before: &'a PartitionState,
    rules: ElectionRules,
    scope: ElectionScope,
    pub(super) isr: Vec<BrokerId>,
    elr: Vec<BrokerId>,
    pub(super) replicas: Vec<BrokerId>,
    pub(super) adding: Vec<BrokerId>,
    pub(super) removing: Vec<BrokerId>,
    recovery: LeaderRecovery,
    unclean_shutdown: Option<BrokerId>,
}

struct Elected {
    leader: Option<BrokerId>,
    how: Election,
    /// Whether the election is unclean, which resets the ISR to the new leader alone.
    unclean: bool,
}

impl<'a> PartitionChange<'a> {
    /// Starts an empty change. Built as it is, it only checks whether the partition needs a new leader.
    pub fn new(before: &'a PartitionState, rules: ElectionRules) -> Self {
        Self {
            before,
            rules,
            // An `Online` election chooses only from the ISR or the ELR. An unclean one falls back to any active
            // replica.
            scope: if rules.unclean {
                ElectionScope::Unclean
            } else {
                ElectionScope::Online
            },
            isr: before.isr.to_vec(),
            elr: before.elr.to_vec(),
            replicas: before.replicas.to_vec(),
            adding: before.adding.to_vec(),
            removing: before.removing.to_vec(),
            recovery: before.recovery,
            unclean_shutdown: None,
        }
    }

    /// Removes a fenced or stopping broker from the ISR.
    #[must_use]
    pub fn without(mut self, broker: BrokerId) -> Self {
        if self.rules.bug != Some(Bug::FencedStaysInIsr) {
            self.isr.retain(|member| *member != broker);
        }
        self
    }

    /// Removes a broker from ISR and ELR after an unclean shutdown, because it may have lost the end
    /// of its log (KIP-966).
    #[must_use]
    pub fn after_unclean_shutdown(mut self, broker: BrokerId) -> Self {
        if self.rules.bug != Some(Bug::UncleanShutdownKeepsIsr) {
            self.isr.retain(|member| *member != broker);
            self.unclean_shutdown = Some(broker);
        }
        self
    }

    /// Takes over the ISR and the recovery state that the leader proposes (KIP-497, KIP-704).
    #[must_use]
    pub fn with_isr(mut self, isr: Vec<BrokerId>, recovery: LeaderRecovery) -> Self {
        self.isr = isr;
        self.recovery = recovery;
        self
    }

    /// Requests a preferred leader election, without falling back to an unclean one.
    #[must_use]
    pub fn preferred(mut self) -> Self {
        self.scope = ElectionScope::Preferred;
        self
    }

    /// Allows an unclean election, whatever the settings are.
    #[must_use]
    pub fn unclean(mut self) -> Self {
        self.scope = ElectionScope::Unclean;
        self
    }

    /// Forbids an unclean election, whatever the settings are.
    #[must_use]
    pub(super) fn clean(mut self) -> Self {
        self.scope = ElectionScope::Online;
        self
    }

    /// The next state, or `None` if nothing changes (`PartitionChangeBuilder.build`). `is_active` tells which brokers
    /// may lead: those that are neither fenced nor shutting down.
    #[must_use]
    pub fn build(mut self, is_active: impl Fn(BrokerId) -> bool) -> Option<NextPartitionState> {
        self.complete_reassignment();
        // This updates the ELR, from which the election may choose.
        self.keep_eligible();
        let elected = self.elect(&is_active);
        let leader_changed = elected.leader != self.before.leader;

        // Work out the ISR and the ELR. After an unclean election, the new leader is alone in the ISR and has to
        // recover.
        let mut unclean_isr = None;
        let mut recovery = self.recovery;
        if leader_changed && let Some(leader) = elected.leader {
            if elected.unclean {
                unclean_isr = Some(vec![leader]);
                // A recovery state proposed by the leader (KIP-704) has precedence.
                if self.recovery == self.before.recovery {
                    recovery = LeaderRecovery::Recovering;
                }
            } else if !self.isr.contains(&leader) {
                // A replica from the ELR has all committed records, but no other replica is in sync with it.
                self.isr = vec![leader];
                self.elr.retain(|member| *member != leader);
            }
        }
        // After an unclean election the new leader's log counts, so the old ELR no longer guarantees anything.
        if unclean_isr.is_some() || !self.rules.elr {
            self.elr.clear();
        }
        // Without ELR, the ISR never becomes empty: it has to remember which replica may lead again without loss.
        let keeps_isr = self.isr.is_empty() && !self.rules.elr;
        let isr = unclean_isr.unwrap_or(if keeps_isr { self.before.isr.to_vec() } else { self.isr });

        // Each new leader gets a new epoch. So does a removal of replicas, because it tells them that they are no
        // longer followers. A smaller ISR needs no new epoch since 3.6 (KAFKA-15021).
        let leaves = |replica: &BrokerId| !self.replicas.contains(replica);
        let renews_epoch = !leader_changed && self.before.replicas.iter().any(leaves);
        let mut next = PartitionState {
            last_known_leader: self.before.last_known_leader,
            replicas: self.replicas.into(),
            isr: isr.into(),
            elr: self.elr.into(),
            recovery,
            adding: self.adding.into(),
            removing: self.removing.into(),
            leader: elected.leader,
            leader_epoch: self.before.leader_epoch,
            partition_epoch: self.before.partition_epoch,
        };
        // With ELR, the last leader is remembered when the ISR becomes empty, as a candidate for a later election.
        if self.rules.elr {
            remember_leader(self.before, &mut next);
        }

        if !renews_epoch && next == *self.before {
            return None;
        }
        next.partition_epoch += 1;
        if (leader_changed || renews_epoch) && self.rules.bug != Some(Bug::EpochNotBumped) {
            next.leader_epoch += 1;
        }
        let leadership = match elected.leader {
            Some(leader) if leader_changed => Leadership::Elected(leader, elected.how),
            None if leader_changed => Leadership::Lost,
            _ if renews_epoch => Leadership::Renewed,
            _ => Leadership::Kept,
        };
        Some(NextPartitionState {
            state: next,
            leadership,
        })
    }

    /// Moves replicas that leave the ISR to the ELR, if the ISR is below `min.insync.replicas`. The high watermark
    /// cannot advance then, so they have all committed records (KIP-966, `maybePopulateTargetElr`).
    fn keep_eligible(&mut self) {
        if !self.rules.elr {
            return;
        }
        if self.isr.len() >= self.rules.min_isr || self.rules.bug == Some(Bug::ElectOutsideIsr) {
            self.elr.clear();
            return;
        }
        for member in self.before.isr.iter() {
            if !self.elr.contains(member) {
                self.elr.push(*member);
            }
        }
        // The ELR keeps only replicas outside the ISR, and none that may have lost records in an unclean shutdown.
        //
        // Kafka 4.x keeps a replica in the ELR that a reassignment removes while the ISR is below the minimum. If a
        // later reassignment adds it again, it could lead with an empty log. Here it leaves the ELR
        // (`docs/findings/removed-replica-stays-eligible.sh`).
        let stays = |member: &BrokerId| self.replicas.contains(member) && !self.isr.contains(member);
        self.elr
            .retain(|member| stays(member) && self.unclean_shutdown != Some(*member));
        // Kafka keeps the ELR in a hash set of integers, which iterates small numbers in ascending order.
        sort(&mut self.elr);
    }

    /// Elects a leader (`electLeader`): the current one if it is eligible, else the first eligible replica in
    /// assignment order, else the last known leader, else, if allowed, the first live replica. A preferred election
    /// tries the first replica before all of these.
    fn elect(&self, is_active: &impl Fn(BrokerId) -> bool) -> Elected {
        let clean = |leader, how| Elected {
            leader: Some(leader),
            how,
            unclean: false,
        };
        let unclean = |leader, how| Elected {
            leader: Some(leader),
            how,
            unclean: true,
        };
        // A replica is eligible if it is in the ISR, or in the ELR while the ISR is empty.
        let eligible = |broker: &BrokerId| self.is_eligible(*broker) && is_active(*broker);
        let from = if self.isr.is_empty() {
            Election::FromElr
        } else {
            Election::FromIsr
        };

        let first = self.replicas.first().copied();
        if self.scope == ElectionScope::Preferred
            && let Some(preferred) = first.filter(eligible)
        {
            return clean(preferred, Election::Preferred);
        }
        let current = self.before.leader.filter(eligible);
        if let Some(leader) = current.or_else(|| self.replicas.iter().copied().find(eligible)) {
            return clean(leader, from);
        }
        // The last known leader is a candidate only if the ISR and the ELR are empty. It may lack committed records.
        if let Some(last) = self.last_known().filter(|last| is_active(*last)) {
            return unclean(last, Election::LastKnown);
        }
        let alive = self.replicas.iter().copied().find(|replica| is_active(*replica));
        match alive {
            Some(leader) if self.scope == ElectionScope::Unclean => unclean(leader, Election::Unclean),
            _ => Elected {
                leader: None,
                how: from,
                unclean: false,
            },
        }
    }

    /// Whether the broker is in the ISR, or in the ELR while the ISR is empty (`isValidNewLeader`).
    fn is_eligible(&self, broker: BrokerId) -> bool {
        let may_stand_in = self.elr.contains(&broker) || self.rules.bug == Some(Bug::ElectOutsideIsr);
        self.isr.contains(&broker) || (self.isr.is_empty() && may_stand_in)
    }

    /// The last known leader, if ISR and ELR are empty (*balanced recovery*, KIP-966).
    fn last_known(&self) -> Option<BrokerId> {
        let none_is_eligible = self.rules.elr && self.isr.is_empty() && self.elr.is_empty();
        if none_is_eligible {
            self.before.last_known_leader
        } else {
            None
        }
    }
}

/// Stores the last leader when the ISR becomes empty, and clears it once there is a
/// leader (`maybeUpdateLastKnownLeader`).
fn remember_leader(before: &PartitionState, next: &mut PartitionState) {
    if next.isr.is_empty() && !before.isr.is_empty() {
        next.last_known_leader = before.leader;
    } else if next.leader.is_some() {
        next.last_known_leader = None;
    }
}

impl PartitionChange<'_> {
    /// Starts to move the partition to these replicas, the preferred leader first. New replicas catch up before
    /// old ones are removed.
    ///
    /// An election in this change is never unclean.
    #[must_use]
    pub fn reassign(mut self, target: &[BrokerId]) -> Self {
        let removing = sorted_where(self.before.replicas.iter(), |replica| !target.contains(replica));
        let adding = sorted_where(target.iter(), |replica| !self.before.replicas.contains(replica));
        self.replicas = [target, &removing].concat();
        // An empty list keeps the value of an earlier, unfinished reassignment (`changePartitionReassignment`).
        if !removing.is_empty() {
            self.removing = removing;
        }
        if !adding.is_empty() {
            self.adding = adding;
        }
        self.clean()
    }

    /// Returns to the replicas from before a reassignment (`PartitionReassignmentRevert`). `None` if only added
    /// replicas are in sync, because that would lose records.
    #[must_use]
    pub fn revert(mut self) -> Option<Self> {
        let added = std::mem::take(&mut self.adding);
        self.removing.clear();
        self.replicas.retain(|replica| !added.contains(replica));
        self.isr.retain(|replica| !added.contains(replica));
        if self.isr.is_empty() { None } else { Some(self.clean()) }
    }

    /// Completes a reassignment by removing the old replicas, once the added ones are in sync. If the replication
    /// factor falls, all that stay must be in sync (`PartitionReassignmentReplicas.maybeCompleteReassignment`).
    pub(super) fn complete_reassignment(&mut self) {
        if self.adding.is_empty() && self.removing.is_empty() {
            return;
        }
        let stays = |replica: &BrokerId| !self.removing.contains(replica);
        let isr: Vec<BrokerId> = self.isr.iter().copied().filter(stays).collect();
        let replicas: Vec<BrokerId> = self.replicas.iter().copied().filter(stays).collect();
        let are_in_sync = |brokers: &[BrokerId]| brokers.iter().all(|broker| isr.contains(broker));
        let shrinks = self.adding.len() < self.removing.len();
        if !isr.is_empty() && are_in_sync(&self.adding) && (!shrinks || are_in_sync(&replicas)) {
            self.isr = isr;
            self.replicas = replicas;
            self.removing.clear();
            self.adding.clear();
        }
    }
}

fn sorted_where<'a>(brokers: impl Iterator<Item = &'a BrokerId>, wanted: impl Fn(&BrokerId) -> bool) -> Vec<BrokerId> {
    let mut chosen: Vec<BrokerId> = brokers.copied().filter(wanted).collect();
    sort(&mut chosen);
    chosen
}
