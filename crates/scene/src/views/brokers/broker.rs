//! Draws a broker's column with its name, state, session, load, and roles as coordinator or controller.

use super::{Cluster, descriptions};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::Session;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::symbols::{self, Badge};
use partitura_draw::{Ink, Label, PathData, Point, Rect, Shape, around, text_at};
use partitura_engine::base::Micros;
use partitura_engine::observe::BrokerView;
use partitura_engine::wire::KafkaVersion;
use partitura_format::{percent_rounded, seconds_down};
use partitura_lesson::{Detail, IntendedSymptom};
use partitura_run::symptom::{Severity, SymptomKind};

// The padding of the header, as a share of its width and in pixels.
const PADDING_SHARE: f64 = 0.06;
const MAX_PADDING: f64 = 16.0;

// The name grows with the header, as long as it fits.
const NAME_SHARE: f64 = 0.3;
const NAME_WIDTH_EMS: f64 = 5.2;
const MIN_NAME_FONT: f64 = 11.0;
const MAX_NAME_FONT: f64 = 19.0;
const STATUS_FONT_STEP: f64 = 5.0;
const MIN_STATUS_FONT: f64 = 10.0;

// A tall header shows the latest heartbeats as a pulse.
const MIN_HEADER_FOR_PULSE: f64 = 72.0;
const PULSE_TOP_SHARE: f64 = 0.63;
const PULSE_HEIGHT_SHARE: f64 = 0.25;
const PULSE_STROKE: f64 = 1.8;

// A large session ring has space for the unit of its countdown.
const RADIUS_FOR_UNIT: f64 = 22.0;

// The load gauge. Its track is longer than the capacity, so that it can show overload.
const GAUGE_GAP: f64 = 6.0;
const GAUGE_MARGIN: f64 = 4.0;
const GAUGE_HEIGHT: f64 = 5.0;
const MIN_GAUGE_WIDTH: f64 = 20.0;
const MAX_SHOWN_LOAD: f64 = 1.5;
const CAPACITY_MARK_WIDTH: f64 = 1.2;
const CAPACITY_MARK_HEIGHT: f64 = 10.0;

// The role badges on the column's upper edge.
const BADGES_SHARE: f64 = 0.9;
const BADGES_SHARE_WITH_HEARTBEATS: f64 = 0.7;
const BADGES_INSET_SHARE: f64 = 0.05;
const BADGE_GAP: f64 = 3.0;
const BADGE_RISE: f64 = 3.0;

/// The positions of the name and the status, as shares of the header's height.
const LINES: [f64; 2] = [0.32, 0.7];
const LINES_ABOVE_PULSE: [f64; 2] = [0.27, 0.5];

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, broker: &BrokerView) {
    let view = cluster.view;
    let grid = &cluster.grid;
    let Some(rect) = cluster.column(broker.id).map(|index| grid.columns[index]) else {
        return;
    };

    let status = ProcessStatus::from_broker(broker, view);
    let id = view.broker_ids.of(broker.id);
    let mut symptoms = cluster.symptoms.iter();
    let disk = symptoms.find(|one| one.kind == SymptomKind::DiskLimited && one.nodes.contains(&broker.id.into()));
    let disk = disk.map(|symptom| symptom.severity);
    let ink = match status {
        ProcessStatus::Running => disk.map(severity_ink),
        ProcessStatus::Stopped if sheet.shown.intended.has(IntendedSymptom::Stopped) => Some(Ink::Soft),
        status => Some(status.ink()),
    };

    let mut shapes = match ink {
        Some(ink) if !status.runs() || status == ProcessStatus::CutOff => symbols::dead_card(rect, ink),
        symptom => symbols::card(rect, false, symptom),
    };
    let state = match (status, disk) {
        (ProcessStatus::Paused, _) => Some("frozen".to_owned()),
        (ProcessStatus::Running, Some(Severity::Fault)) => Some("disk full".to_owned()),
        (ProcessStatus::Running, Some(Severity::Warning)) => Some("slow disk".to_owned()),
        _ => status.notice(),
    };

    let header = grid.header;
    let ring = grid.ring(rect);
    let pad = (rect.w * PADDING_SHARE).clamp(2.0, MAX_PADDING);
    let left = ring.map_or(rect.x, |(centre, radius)| centre.x + radius) + pad;
    let space = rect.right() - pad / 2.0 - left;
    let has_pulse = ring.is_some() && header >= MIN_HEADER_FOR_PULSE;
    let size = (header * NAME_SHARE)
        .min(space / NAME_WIDTH_EMS)
        .clamp(MIN_NAME_FONT, MAX_NAME_FONT)
        .floor();
    let [name_y, status_y] = if has_pulse { LINES_ABOVE_PULSE } else { LINES }.map(|share| rect.y + header * share);
    let name = |text: String| text_at(left, name_y, size, text).strong();
    let name = name(format!("Broker {id}")).or(name(format!("B{id}")).or(name(id.to_string()), space), space);
    shapes.push(ink.unwrap_or(Ink::Text).text(name));

    let line = |text: &str| text_at(left, status_y, (size - STATUS_FONT_STEP).max(MIN_STATUS_FONT), text);
    let shows_load = sheet.shown.details.has(Detail::Load) && status.runs();
    let load = if shows_load { broker.heat_permille } else { None };
    let version = match sheet.world.version_of(broker.id.into()) {
        Some(version) if sheet.world.uses_versions() => Some(KafkaVersion::name(version)),
        _ => None,
    };
    // The second line has room for one fact. A fault comes first.
    if let Some(word) = state {
        let is_fenced = !broker.unfenced
            && (sheet.shown.details.has(Detail::Sync) || sheet.shown.details.has(Detail::Heartbeats))
            && !matches!(
                status,
                ProcessStatus::Starting | ProcessStatus::Fenced | ProcessStatus::Removed
            );
        let short = line(&word).strong().or(line(&status.simple_label()).strong(), space);
        let whole = if let Some(version) = version {
            let both = |word: &str| line(&format!("{version}, {word}")).strong();
            both(&word).or(both(&status.simple_label()).or(short, space), space)
        } else if is_fenced {
            line(&format!("{word}, fenced")).strong().or(short, space)
        } else {
            short
        };
        shapes.push(ink.unwrap_or(Ink::Soft).text(whole));
    } else if let Some(version) = version {
        shapes.push(Ink::Text.text(line(&format!("Kafka {version}")).or(line(version), space)));
    } else if let Some(permille) = load {
        shapes.extend(load_gauge(permille, &line(""), space));
    } else if let Some(rack) = &broker.rack {
        shapes.push(Ink::Soft.text(line(&descriptions::rack(rack)).fit(space)));
    }

    if sheet.shown.details.has(Detail::Offices) {
        shapes.extend(role_badges(cluster, broker, rect));
    }
    sheet.layer(format!("broker-{}", broker.id.0), shapes);

    // A starting broker has no session, unless that of its previous process is still running out.
    let has_session = status != ProcessStatus::Starting || broker.unfenced;
    if let Some((centre, radius)) = ring
        && has_session
    {
        let session = Session::of(broker, view, sheet.world);
        let mut shapes = session_ring(sheet, session, centre, radius);
        let bounds = Rect::new(
            left,
            rect.y + header * PULSE_TOP_SHARE,
            space - pad / 2.0,
            header * PULSE_HEIGHT_SHARE,
        );
        let ink = if session.is_heard { Ink::Ok } else { Ink::Bad };
        if has_pulse {
            shapes.push(ink.stroke(PULSE_STROKE).path(pulse(broker, view.now_us, bounds)));
        }
        sheet.layer(format!("session-{}", broker.id.0), shapes);
        sheet.keep_clear(around(centre, 2.0 * radius, 2.0 * radius));
    }

    sheet.target(Target::Broker(broker.id), rect);
    let head = Rect { h: header, ..rect };
    let click = Click::on(Target::Broker(broker.id));
    sheet.hotspot(
        format!("broker-B{}", broker.id.0),
        head,
        descriptions::of_broker(view, broker),
        click,
    );
}

fn session_ring(sheet: &Sheet, session: Session, centre: Point, radius: f64) -> Vec<Shape> {
    // The countdown could reveal the answer to an open question.
    let may_tell =
        sheet.shown.details.has(Detail::Countdown) && !(sheet.playback.is_lesson() && sheet.playback.is_asking());
    let countdown = may_tell.then(|| match radius {
        RADIUS_FOR_UNIT.. => seconds_down(session.left_us),
        _ => session.left_us.div_ceil(1_000_000).to_string(),
    });
    symbols::session(centre, radius, session.left, session.state, countdown.as_deref())
}

/// Draws a broker's recent heartbeats as on a heart monitor: a line that ends now, with a spike for each. The line of a
/// silent broker is flat.
fn pulse(broker: &BrokerView, now_us: Micros, bounds: Rect) -> PathData {
    const SPAN_US: f64 = 12_000_000.0;
    /// The corners of a spike, as (pixels to the right of the heartbeat, fraction of the height upwards).
    const SPIKE: [(f64, f64); 4] = [(-HALF_WIDTH, 0.0), (-1.5, PEAK), (1.5, -0.28), (HALF_WIDTH, 0.0)];
    const HALF_WIDTH: f64 = 4.0;
    const PEAK: f64 = 0.72;

    let base = bounds.y + bounds.h * PEAK;
    let mut line = vec![(bounds.x, base)];
    for sent_us in broker.heartbeats_us.iter().rev() {
        let age = now_us.saturating_sub(*sent_us) as f64 / SPAN_US;
        let x = bounds.right() - HALF_WIDTH - age * (bounds.w - 2.0 * HALF_WIDTH);
        if line.last().is_some_and(|(last, _)| *last <= x - HALF_WIDTH) {
            line.extend(SPIKE.map(|(right, up)| (x + right, base - up * bounds.h)));
        }
    }
    line.push((bounds.right(), base));
    PathData::lines(&line)
}

/// Draws a broker's write load relative to its capacity, at the position of `line`. A stroke marks the capacity.
fn load_gauge(permille: u32, line: &Label, space: f64) -> Vec<Shape> {
    let ink = descriptions::load_ink(permille);
    let metric = percent_rounded(permille.into());
    let label = line
        .clone()
        .text(format!("load {metric}"))
        .or(line.clone().text(metric), space);

    // The track starts after the widest label, so that it does not move as the load changes.
    let taken = line.clone().text("load 100 %").width() + GAUGE_GAP;
    let y = label.bounds().centre().y;
    let track = Rect::new(
        line.at.x + taken,
        y - GAUGE_HEIGHT / 2.0,
        space - taken - GAUGE_MARGIN,
        GAUGE_HEIGHT,
    );
    let mut shapes = vec![ink.text(label)];
    if track.w >= MIN_GAUGE_WIDTH {
        let full = track.w / MAX_SHOWN_LOAD;
        let w = (full * f64::from(permille) / 1_000.0).min(track.w);
        shapes.extend([
            Ink::Line.fill().rect(track, GAUGE_HEIGHT / 2.0),
            ink.fill().rect(Rect { w, ..track }, GAUGE_HEIGHT / 2.0),
            Ink::Text.fill().rect(
                around(Point::new(track.x + full, y), CAPACITY_MARK_WIDTH, CAPACITY_MARK_HEIGHT),
                0.0,
            ),
        ]);
    }
    shapes
}

/// Draws badges for a broker's other roles, coordinator and active controller, on the upper edge of its column. The
/// labels are abbreviated if they do not fit.
fn role_badges(cluster: &Cluster, broker: &BrokerView, column: Rect) -> Vec<Shape> {
    let is_active_controller = broker.controller.is_some() && broker.controller == cluster.view.active_controller;
    let badges = |coordinator: &'static str, controller: &'static str| {
        let mut badges = Vec::new();
        if broker.coordinates {
            badges.push(Badge::new(coordinator, Ink::Soft));
        }
        if is_active_controller {
            badges.push(Badge {
                is_filled: true,
                ..Badge::new(controller, Ink::Soft)
            });
        }
        badges
    };

    let share = if cluster.grid.parts.heartbeats {
        BADGES_SHARE_WITH_HEARTBEATS
    } else {
        BADGES_SHARE
    };
    let fits =
        |badges: &Vec<Badge>| badges.iter().map(|badge| badge.width() + BADGE_GAP).sum::<f64>() <= column.w * share;
    let candidates = [badges("coordinator", "controller"), badges("coord.", "ctrl")];

    let mut shapes = Vec::new();
    let mut x = column.right() - BADGES_INSET_SHARE * column.w;
    for badge in candidates.into_iter().find(fits).unwrap_or_default() {
        x -= badge.width() + BADGE_GAP;
        shapes.extend(badge.shapes(Point::new(x, column.y - BADGE_RISE)));
    }
    shapes
}
