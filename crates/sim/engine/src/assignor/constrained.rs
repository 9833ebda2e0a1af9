//! The sticky rule for members with equal subscriptions (`AbstractStickyAssignor.ConstrainedAssignmentBuilder`).

use super::numbered::{Claims, NumberedGroup, Owners};
use std::collections::VecDeque;
use tiny_sort::stable::sort_by_key;

/// The result of the constrained assignment: the new owner of each partition, and whether another member has to revoke
/// it first.
#[derive(Debug)]
pub(super) struct Constrained {
    pub(super) owners: Owners,
    pub(super) transferred: Vec<bool>,
}

/// The minimum and maximum number of partitions per member, and the members that can still take more.
struct Quotas {
    /// The number of partitions that every member gets.
    min_quota: usize,
    /// The number of partitions that some members get if the partitions do not divide evenly.
    max_quota: usize,
    /// How many more members may get more than `min_quota`.
    extras: usize,
    /// The members that have fewer than `min_quota` partitions.
    below: VecDeque<usize>,
    /// The members that have exactly `min_quota` partitions, and may get one more.
    at_min: VecDeque<usize>,
}

/// Computes the sticky assignment for members with equal subscriptions. Members keep their partitions up to their
/// quota. The remaining partitions go round robin to the members below `min_quota`, and then to those that may have one
/// more.
pub(super) fn assign(group: &NumberedGroup, claims: &Claims) -> Constrained {
    let count = group.partitions();
    let members = group.members.len();
    let mut quotas = Quotas {
        min_quota: count / members,
        max_quota: count.div_ceil(members),
        extras: count % members,
        below: VecDeque::new(),
        at_min: VecDeque::new(),
    };

    let mut owners: Owners = vec![None; count];
    // A partition that two members claim in the same generation is disputed. It has no valid owner, but they still have
    // to revoke it.
    let mut revoked = claims.disputed.clone();
    let mut loads = vec![0; members];
    for (member, load) in loads.iter_mut().enumerate() {
        let owned = owned_by(group, claims, member);
        let kept = quotas.keep(member, owned.len());
        *load = kept;
        for &partition in &owned[..kept] {
            owners[partition] = Some(member);
        }
        for &partition in &owned[kept..] {
            revoked[partition] = true;
        }
    }

    // A partition is transferred if another member has to revoke it first.
    let mut transferred = vec![false; count];
    for partition in 0..count {
        if owners[partition].is_some() {
            continue;
        }
        let Some(member) = quotas.below.pop_front().or_else(|| quotas.at_min.pop_front()) else {
            break;
        };
        owners[partition] = Some(member);
        transferred[partition] = revoked[partition];
        loads[member] += 1;
        if loads[member] < quotas.min_quota {
            quotas.below.push_back(member);
        } else if loads[member] == quotas.min_quota {
            quotas.at_min.push_back(member);
        }
    }
    Constrained { owners, transferred }
}

/// The valid claims of a member, sorted by partition index and then by topic. So a member keeps partitions with the
/// same indexes in several topics.
fn owned_by(group: &NumberedGroup, claims: &Claims, member: usize) -> Vec<usize> {
    let mut owned: Vec<usize> = (0..group.partitions())
        .filter(|&partition| claims.owners[partition] == Some(member))
        .collect();
    sort_by_key(&mut owned, |&partition| (group.index(partition), partition));
    owned
}

impl Quotas {
    /// Returns how many of its `owned` partitions the member keeps. If it can take more, queues it in `below` (under
    /// `min_quota`) or in `at_min` (may get one extra).
    fn keep(&mut self, member: usize, owned: usize) -> usize {
        if owned < self.min_quota {
            self.below.push_back(member);
            return owned;
        }
        // `extras` is how many more members may exceed `min_quota`. Once none may, no member waits for one more.
        if owned >= self.max_quota && self.extras > 0 {
            self.extras -= 1;
            if self.extras == 0 {
                self.at_min.clear();
            }
            return self.max_quota;
        }
        if self.extras > 0 {
            self.at_min.push_back(member);
        }
        self.min_quota
    }
}
