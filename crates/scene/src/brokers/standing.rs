//! The state of a broker: its process, its registration and its network.

use super::label::{Badge, Kind};
use partitura_engine::base::{BrokerId, NodeSet};
use partitura_engine::observe::{BrokerView, View};
use partitura_engine::sim::ProcessState;

partitura_run::table! {
    /// The state of a broker, as a word and a CSS class. The state of its process comes first.
    pub enum Standing: Option<(&'static str, &'static str)> {
        /// Runs, and is unfenced.
        Up = None,
        /// In a controlled shutdown.
        ShuttingDown = Some(("stopping", "leaving")),
        /// Runs, but a network cut separates it from most other brokers.
        CutOff = Some(("cut off", "cut")),
        /// Runs, but the controller has fenced it.
        Fenced = Some(("fenced", "fenced")),
        /// Its process is frozen.
        Paused = Some(("paused", "paused")),
        /// Its process has ended after a controlled shutdown.
        Stopped = Some(("stopped", "gone")),
        /// Killed. Its logs are still on its disk.
        Crashed = Some(("crashed", "gone")),
        /// Killed, and its log directories are lost.
        DiskLost = Some(("disk lost", "gone")),
    }
}

impl Standing {
    /// The most important thing to report about a broker. `view` has the cuts of the network.
    pub fn of(broker: &BrokerView, view: &View) -> Self {
        match broker.process {
            ProcessState::Crashed => Standing::Crashed,
            ProcessState::DiskLost => Standing::DiskLost,
            ProcessState::Stopped => Standing::Stopped,
            ProcessState::Paused => Standing::Paused,
            _ if is_cut_off(view, broker.id) => Standing::CutOff,
            _ if !broker.unfenced => Standing::Fenced,
            ProcessState::ShuttingDown => Standing::ShuttingDown,
            ProcessState::Running => Standing::Up,
        }
    }

    /// Whether it has no process. A paused broker still has one.
    pub fn is_gone(self) -> bool {
        matches!(self, Standing::Stopped | Standing::Crashed | Standing::DiskLost)
    }

    /// `None` for a broker that is up.
    pub fn word(self) -> Option<&'static str> {
        self.row().map(|(word, _)| word)
    }

    /// The CSS class of its column; `None` for a broker that is up.
    pub fn class(self) -> Option<&'static str> {
        self.row().map(|(_, class)| class)
    }
}

/// Whether the broker is on the smaller side of a network cut.
pub fn is_cut_off(view: &View, id: BrokerId) -> bool {
    let count = |set: NodeSet| view.brokers.iter().filter(|b| set.contains(b.id.into())).count();
    view.cuts.iter().any(|cut| {
        let fewer = if count(cut.to) < count(cut.from) {
            cut.to
        } else {
            cut.from
        };
        fewer.contains(id.into())
    })
}

/// Roles of a broker besides its main one, as badges: controller, group coordinator, slow disk.
pub(super) fn offices(broker: &BrokerView, view: &View) -> Vec<(Kind, [&'static str; 3], String)> {
    let mut offices = Vec::new();
    if let Some(number) = broker.controller {
        let active = view.active_controller == Some(number);
        let kind = if active { Kind::Active } else { Kind::Standby };
        offices.push((kind, ["controller", "ctrl", "K"], controller_title(view, number)));
    }
    if broker.coordinates {
        let title = "The group's coordinator: it leads the group's partition of __consumer_offsets.".to_owned();
        offices.push((Kind::Office, ["coordinator", "coord.", "C"], title));
    }
    if let Some(bytes) = broker.disk_bytes_per_s {
        let title = format!("Its disk writes {} bytes per second.", super::label::grouped(bytes));
        offices.push((Kind::Warn, ["slow disk", "disk", "D"], title));
    }
    offices
}

/// A controller in words: `Controller 1 is the active controller: Leader of the quorum, epoch 3.`
pub(super) fn controller_title(view: &View, number: u8) -> String {
    let Some(controller) = view.controllers.iter().find(|c| c.number == number) else {
        return format!("Controller {number}.");
    };
    if !matches!(controller.process, ProcessState::Running | ProcessState::ShuttingDown) {
        let process = match controller.process {
            ProcessState::Paused => "paused",
            ProcessState::Stopped => "stopped",
            _ => "not running",
        };
        return format!("Controller {number} is {process}.");
    }
    let active = if view.active_controller == Some(number) {
        "is the active controller: "
    } else {
        "is "
    };
    format!(
        "Controller {number} {active}{} in quorum epoch {}. Its metadata log ends at {}, committed up to {}.",
        controller.role.name(),
        controller.epoch,
        controller.log_end,
        controller.high_watermark,
    )
}

/// The badges that fit between `left` and `right`, with the longest words that fit.
pub(super) fn place_badges(
    offices: &[(Kind, [&'static str; 3], String)],
    left: f64,
    right: f64,
    baseline: f64,
) -> Vec<Badge> {
    let mut lengths = vec![2; offices.len()];
    let width = |lengths: &[usize]| -> f64 {
        let each = offices
            .iter()
            .zip(lengths)
            .map(|((_, words, _), l)| Badge::width(words[*l]) + Badge::GAP);
        each.sum::<f64>() - Badge::GAP
    };
    // The first badge gets a longer word first, and the last one loses it first.
    for place in 0..offices.len() {
        while lengths[place] > 0 {
            lengths[place] -= 1;
            if width(&lengths) > right - left {
                lengths[place] += 1;
                break;
            }
        }
    }
    let mut x = left;
    let mut badges = Vec::with_capacity(offices.len());
    for ((kind, words, title), length) in offices.iter().zip(lengths) {
        let badge = Badge::new(x, baseline, *kind, words[length], title.clone());
        if badge.rect.right() > right + 0.5 {
            break;
        }
        x = badge.rect.right() + Badge::GAP;
        badges.push(badge);
    }
    badges
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;
    use partitura_engine::base::NodeId;
    use partitura_engine::sim::CutView;

    fn standings(view: &View) -> Vec<Standing> {
        view.brokers.iter().map(|broker| Standing::of(broker, view)).collect()
    }

    #[test]
    fn the_process_state_comes_before_the_fencing() {
        let mut view = sample::view(2, 4, 0, 3);
        assert_eq!(standings(&view)[2], Standing::Fenced);
        view.brokers[2].process = ProcessState::Crashed;
        view.brokers[0].process = ProcessState::Paused;
        assert_eq!(
            standings(&view),
            [Standing::Paused, Standing::Up, Standing::Crashed, Standing::Up]
        );
    }

    #[test]
    fn brokers_on_the_smaller_side_of_a_cut_are_cut_off() {
        let mut view = sample::view(2, 3, 0, 3);
        view.brokers[2].unfenced = true;
        let set = |ids: &[u8]| ids.iter().map(|id| NodeId::Broker(*id)).collect::<NodeSet>();
        for (from, to) in [(&[3][..], &[1, 2][..]), (&[1, 2], &[3])] {
            view.cuts = vec![CutView {
                from: set(from),
                to: set(to),
            }];
            assert_eq!(standings(&view), [Standing::Up, Standing::Up, Standing::CutOff]);
        }
        view.cuts = vec![CutView {
            from: NodeSet::ALL,
            to: set(&[2]),
        }];
        assert_eq!(standings(&view), [Standing::Up, Standing::CutOff, Standing::Up]);
        view.cuts = vec![CutView {
            from: set(&[1]),
            to: set(&[2]),
        }];
        assert_eq!(standings(&view), [Standing::CutOff, Standing::Up, Standing::Up]);
    }

    #[test]
    fn badges_become_shorter_before_they_disappear() {
        let offices = [
            (Kind::Active, ["controller", "ctrl", "K"], String::new()),
            (Kind::Office, ["coordinator", "coord.", "C"], String::new()),
        ];
        let words = |space: f64| -> Vec<String> {
            let badges = place_badges(&offices, 0.0, space, 0.0);
            badges.into_iter().map(|badge| badge.label.text).collect()
        };
        assert_eq!(words(200.0), ["controller", "coordinator"]);
        assert_eq!(words(124.0), ["controller", "coord."]);
        assert_eq!(words(60.0), ["ctrl", "C"]);
        assert_eq!(words(20.0), ["K"]);
    }
}
