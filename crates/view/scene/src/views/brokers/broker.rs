//! What the grid and the stack show of a broker: its state, its session, and its other roles.

use super::descriptions;
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::Session;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::symbols::{self, Badge, SessionState};
use partitura_draw::{Ink, Point, Rect, Shape, around, text_at};
use partitura_engine::observe::BrokerView;
use partitura_engine::wire::KafkaVersion;
use partitura_lesson::{Detail, IntendedSymptom};
use partitura_run::derived::symptom::{Severity, SymptomKind};

const BADGE_GAP: f64 = 3.0;

/// The state of a broker, as its box shows it.
pub(super) struct BrokerLook {
    status: ProcessStatus,
    /// The colour of a fault or a warning.
    pub(super) ink: Option<Ink>,
    /// The variants of the broker's name, the longest first.
    pub(super) names: [String; 3],
    /// The variants of what is wrong with the broker, the longest first. Empty if it runs normally.
    pub(super) faults: Vec<String>,
    /// The broker's version, in a run that simulates versions.
    pub(super) version: Option<&'static str>,
}

impl BrokerLook {
    /// Works out the names, the colour and the fault texts of `broker`, from its process state and its disk.
    pub(super) fn new(sheet: &Sheet, broker: &BrokerView) -> Self {
        let view = &sheet.shown.view;
        let status = ProcessStatus::from_broker(broker, view);
        let symptoms = sheet.shown.marked_symptoms();
        let disk_severity = symptoms
            .iter()
            .find(|symptom| symptom.kind == SymptomKind::DiskLimited && symptom.nodes.contains(&broker.id.into()))
            .map(|symptom| symptom.severity);
        let version = if sheet.focus.uses_versions() {
            sheet.focus.version_of(broker.id.into()).map(KafkaVersion::name)
        } else {
            None
        };

        let fault = match (status, disk_severity) {
            (ProcessStatus::Paused, _) => Some("frozen".to_owned()),
            (ProcessStatus::Running, Some(Severity::Fault)) => Some("disk full".to_owned()),
            (ProcessStatus::Running, Some(Severity::Warning)) => Some("slow disk".to_owned()),
            _ => status.notice(),
        };
        // The first lessons show a fenced broker before any has explained the word.
        let shows_fencing = !sheet.style.is_simplified
            && (sheet.style.details.has(Detail::Sync) || sheet.style.details.has(Detail::Heartbeats));
        let status_implies_fencing = matches!(
            status,
            ProcessStatus::Starting | ProcessStatus::Fenced | ProcessStatus::Removed
        );
        let mentions_fencing = !broker.unfenced && shows_fencing && !status_implies_fencing;
        // The variants of the text, the longest first: with the version or the fencing, then without.
        let faults = fault.map_or_else(Vec::new, |fault| {
            let short = [fault, status.simple_label()];
            let long = match version {
                Some(version) => Vec::from_iter(short.iter().map(|fault| format!("{version}, {fault}"))),
                None if mentions_fencing => vec![format!("{}, fenced", short[0])],
                None => Vec::new(),
            };
            [&long[..], &short].concat()
        });

        let id = view.broker_ids.of(broker.id);
        Self {
            status,
            ink: match status {
                ProcessStatus::Running => disk_severity.map(severity_ink),
                // A stop that is intended is not shown as a fault.
                ProcessStatus::Stopped if sheet.shown.intended.has(IntendedSymptom::Stopped) => Some(Ink::Soft),
                status => Some(status.ink()),
            },
            names: [format!("Broker {id}"), format!("B{id}"), id.to_string()],
            faults,
            version,
        }
    }

    /// Draws the broker's box.
    pub(super) fn frame(&self, rect: Rect) -> Vec<Shape> {
        match self.ink {
            Some(ink) if !self.status.runs() || self.status == ProcessStatus::CutOff => symbols::dead_card(rect, ink),
            symptom => symbols::card(rect, false, symptom),
        }
    }

    /// Draws the broker's session as a ring that runs down.
    pub(super) fn draw_session(&self, sheet: &mut Sheet, broker: &BrokerView, centre: Point, radius: f64) {
        // A starting broker has no session, unless that of its previous process is still running out.
        if self.status == ProcessStatus::Starting && !broker.unfenced {
            return;
        }

        let session = Session::of(broker, &sheet.shown.view, sheet.focus);
        // The countdown could reveal the answer to an open question of a lesson.
        let has_open_question = sheet.style.is_simplified && sheet.style.hides_results;
        let shows_countdown =
            session.state == SessionState::Expiring && sheet.style.details.has(Detail::Countdown) && !has_open_question;
        let mut shapes = if shows_countdown {
            // The factor gives the ring the same size as that of `symbols::session`.
            symbols::ring(centre, 0.87 * radius, session.left, Ink::Bad).to_vec()
        } else {
            symbols::session(centre, radius, session.left, session.state, None)
        };
        if shows_countdown {
            let seconds = session.left_us.div_ceil(1_000_000);
            let label = |text: String| {
                text_at(centre.x, centre.y, sheet.min_font.max(0.55 * radius), text)
                    .strong()
                    .middle()
            };
            // The unit is left out if it does not fit into the ring.
            let label = label(format!("{seconds} s")).or(label(seconds.to_string()), 1.5 * radius);
            shapes.push(Ink::Bad.text(label));
        }
        sheet.layer(format!("session-{}", broker.id.0), shapes);
        sheet.keep_clear(around(centre, 2.0 * radius, 2.0 * radius));
    }
}

/// Makes `head` open the broker's menu, and lets a step point at its box `all`.
pub(super) fn add_hotspot(sheet: &mut Sheet, broker: &BrokerView, all: Rect, head: Rect) {
    sheet.target(Target::Broker(broker.id), all);
    let description = descriptions::of_broker(&sheet.shown.view, broker);
    sheet.hotspot(
        format!("broker-B{}", broker.id.0),
        head,
        description,
        Click::on(Target::Broker(broker.id)),
    );
}

/// Draws badges for a broker's other roles, coordinator and active controller, leftwards from `right`. The labels are
/// abbreviated if they need more than `width`.
pub(super) fn role_badges(sheet: &Sheet, broker: &BrokerView, right: Point, width: f64) -> Vec<Shape> {
    // This detail shows which nodes are controllers and coordinators.
    if !sheet.style.details.has(Detail::Offices) {
        return Vec::new();
    }

    let is_controller = broker.controller.is_some() && broker.controller == sheet.shown.view.active_controller;
    // Builds the badges from two texts. The coordinator's is outlined, and the controller's is filled.
    let badges = |[coordinator, controller]: [&str; 2]| {
        let badge = |text: &str, is_filled| Badge {
            is_filled,
            ..sheet.badge(text, Ink::Soft)
        };
        let mut badges = Vec::new();
        if broker.coordinates {
            badges.push(badge(coordinator, false));
        }
        if is_controller {
            badges.push(badge(controller, true));
        }
        badges
    };
    let fits = |badges: &Vec<Badge>| badges.iter().map(|badge| badge.width() + BADGE_GAP).sum::<f64>() <= width;
    let variants = [["coordinator", "controller"], ["coord.", "ctrl"]].map(badges);

    let mut shapes = Vec::new();
    let mut x = right.x;
    for badge in variants.into_iter().find(fits).unwrap_or_default() {
        x -= badge.width() + BADGE_GAP;
        shapes.extend(badge.shapes(Point::new(x, right.y)));
    }
    shapes
}
