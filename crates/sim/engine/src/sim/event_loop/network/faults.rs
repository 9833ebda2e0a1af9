//! Fault injection for the network: cuts (network partitions) and impairments, the links they affect, and their end.

use super::Network;
use crate::base::{Micros, NodeId, NodeSet};
use crate::sim::event_loop::network::link::{Direction, Link, Parcel};

/// A one-way cut of the network: messages from `from` to `to` do not arrive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct CutView {
    pub from: NodeSet,
    pub to: NodeSet,
}

/// The current faults of the network. They also affect links that are created later.
#[derive(Debug, Clone, Default)]
pub(super) struct Faults {
    cuts: Vec<Cut>,
    impairments: Vec<Impairment>,
    /// The machines without power. Their links are cut, and healing the network does not change that.
    powerless: Vec<NodeSet>,
}

/// A one-way cut.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Cut {
    /// The nodes as the command named them.
    shown: CutView,
    /// The senders, including all nodes on the same machines as those that the command named.
    from: NodeSet,
    to: NodeSet,
}

/// Extra delay and loss on the links between two sets of nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sim) struct Impairment {
    pub(in crate::sim) from: NodeSet,
    pub(in crate::sim) to: NodeSet,
    /// Extra delay, one way.
    pub(in crate::sim) delay_us: Micros,
    /// Messages out of 1000 whose first transmission is lost.
    pub(in crate::sim) loss_permille: u16,
}

/// Returns whether a link leads from the first set to the second. `all` on one side means all nodes outside of the
/// other side.
fn affects_link((from, to): (NodeSet, NodeSet), sender: NodeId, receiver: NodeId) -> bool {
    let among_themselves = (to == NodeSet::ALL && from.contains(receiver) && from != NodeSet::ALL)
        || (from == NodeSet::ALL && to.contains(sender) && to != NodeSet::ALL);
    from.contains(sender) && to.contains(receiver) && !among_themselves
}

impl Cut {
    fn affects(&self, sender: NodeId, receiver: NodeId) -> bool {
        affects_link((self.from, self.to), sender, receiver)
    }
}

impl Impairment {
    fn affects(&self, sender: NodeId, receiver: NodeId) -> bool {
        affects_link((self.from, self.to), sender, receiver) || affects_link((self.from, self.to), receiver, sender)
    }

    fn apply_to(&self, link: &mut Link) {
        let faults = link.faults();
        faults.delay_us = self.delay_us;
        faults.loss_permille = self.loss_permille;
    }
}

/// Returns whether a link leads into or out of a machine.
fn crosses(machine: NodeSet, from: NodeId, to: NodeId) -> bool {
    machine.contains(from) != machine.contains(to)
}

impl Faults {
    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.iter().any(|cut| cut.affects(from, to))
            || self.powerless.iter().any(|machine| crosses(*machine, from, to))
    }

    pub(super) fn apply_to(&self, from: NodeId, to: NodeId, link: &mut Link) {
        if self.is_cut(from, to) {
            link.faults().is_cut = true;
        }
        for impairment in self
            .impairments
            .iter()
            .filter(|impairment| impairment.affects(from, to))
        {
            impairment.apply_to(link);
        }
    }
}

impl Network {
    /// Cuts the links from one set of nodes to another. `shown` has the nodes that the command named, `from` and `to`
    /// all nodes on the same machines. The caller must [hold](Network::hold) messages that are already in flight.
    pub(in crate::sim) fn cut(&mut self, shown: CutView, from: NodeSet, to: NodeSet) {
        let cut = Cut { shown, from, to };
        let parameters = &mut self.parameters;
        if !parameters.faults.cuts.contains(&cut) {
            parameters.faults.cuts.push(cut);
        }
        for (Direction { from, to, .. }, link) in self.links.iter_mut() {
            if cut.affects(*from, *to) && !parameters.is_within(*from, *to) {
                link.faults().is_cut = true;
            }
        }
    }

    /// Adds delay and loss to the links between two sets of nodes, both ways. The latest impairment of a link applies.
    pub(in crate::sim) fn impair(&mut self, impairment: Impairment) {
        let parameters = &mut self.parameters;
        let same = |other: &Impairment| (other.from, other.to) == (impairment.from, impairment.to);
        parameters.faults.impairments.retain(|other| !same(other));
        parameters.faults.impairments.push(impairment);
        for (Direction { from, to, .. }, link) in self.links.iter_mut() {
            if impairment.affects(*from, *to) && !parameters.is_within(*from, *to) {
                impairment.apply_to(link);
            }
        }
    }

    /// Ends all cuts and impairments. Returns the held messages with their new arrival times, link by link in order.
    pub(in crate::sim) fn heal(&mut self, now: Micros) -> Vec<(Micros, Parcel)> {
        let faults = &mut self.parameters.faults;
        faults.cuts.clear();
        faults.impairments.clear();
        let mut released = Vec::new();
        for (Direction { from, to, .. }, link) in self.links.iter_mut().filter(|(_, link)| link.faults.is_some()) {
            if faults.is_cut(*from, *to) {
                // Only a machine without power is still cut off. Its link stays cut, but loses its impairments.
                let faults = link.faults();
                faults.delay_us = 0;
                faults.loss_permille = 0;
            } else {
                released.extend(link.heal(now));
            }
        }
        released
    }

    /// Whether there is no cut and no impairment to heal.
    pub(in crate::sim) fn is_sound(&self) -> bool {
        self.parameters.faults.cuts.is_empty() && self.parameters.faults.impairments.is_empty()
    }

    /// Cuts all links of a machine that has lost power. Its held outgoing messages are lost, except for disconnects.
    pub(in crate::sim) fn power_off(&mut self, machine: NodeSet) {
        if !self.parameters.faults.powerless.contains(&machine) {
            self.parameters.faults.powerless.push(machine);
        }
        for (Direction { from, to, .. }, link) in self.links.iter_mut() {
            if crosses(machine, *from, *to) {
                link.faults().is_cut = true;
                if machine.contains(*from) {
                    link.faults().keep_only_disconnects();
                }
            }
        }
    }

    /// Ends [`Network::power_off`]. Returns the held messages of the links that work again, as [`Network::heal`] does.
    pub(in crate::sim) fn power_on(&mut self, machine: NodeSet, now: Micros) -> Vec<(Micros, Parcel)> {
        let faults = &mut self.parameters.faults;
        let mut released = Vec::new();
        let Some(index) = faults.powerless.iter().position(|other| *other == machine) else {
            return released;
        };
        faults.powerless.remove(index);
        for (Direction { from, to, .. }, link) in self.links.iter_mut() {
            if crosses(machine, *from, *to) && !faults.is_cut(*from, *to) {
                released.extend(link.heal(now));
                // Healing has also removed the link's impairments, so restore those that still apply.
                faults.apply_to(*from, *to, link);
            }
        }
        released
    }

    /// Returns whether the direction between two nodes is cut.
    pub(in crate::sim) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let parameters = &self.parameters;
        parameters.faults.cuts.iter().any(|cut| cut.affects(from, to)) && !parameters.is_within(from, to)
    }

    /// The cuts, as the commands named them.
    pub(crate) fn cuts(&self) -> impl Iterator<Item = CutView> {
        self.parameters.faults.cuts.iter().map(|cut| cut.shown)
    }
}
