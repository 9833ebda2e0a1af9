//! The offices of a broker besides its main one, as badges: controller and group coordinator. A slow disk has one, too.

use super::label::{Badge, Kind};
use crate::process::ProcessStatus;
use partitura_engine::observe::{BrokerView, ClusterView};

/// Roles of a broker besides its main one, as badges: controller, group coordinator, slow disk.
pub(super) fn offices(broker: &BrokerView, view: &ClusterView) -> Vec<(Kind, [&'static str; 3], String)> {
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
pub(super) fn controller_title(view: &ClusterView, number: u8) -> String {
    let Some(controller) = view.controllers.iter().find(|c| c.number == number) else {
        return format!("Controller {number}.");
    };
    match ProcessStatus::from(controller.process) {
        status if status.runs() => {}
        status @ (ProcessStatus::Paused | ProcessStatus::Stopped) => {
            return format!("Controller {number} is {}.", status.words());
        }
        _ => return format!("Controller {number} is not running."),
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
    use super::*;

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
