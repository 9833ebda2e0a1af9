//! A consumer: its partitions, its lag, its load, and when the lag is gone.

use super::drains;
use super::label::{brief, grouped};
use super::layout::Captions;
use super::warmth::{Warmth, load};
use crate::process::ProcessStatus;
use crate::real_clients::{client_name, consumer_name};
use crate::trouble_marks::trouble_ink;
use partitura_draw::{Ink, Label, Rect};
use partitura_engine::base::NodeId;
use partitura_engine::observe::{ConsumerView, Drain, Drains, GroupView};
use partitura_lesson::Detail;
use partitura_run::trouble::{Severity, Trouble};

/// A consumer with at least this lag is marked.
pub const LAG_TO_WATCH: u64 = 100;

/// A consumer of the shown group, in the column right of the brokers.
#[derive(Debug, Clone, PartialEq)]
pub struct ConsumerBox {
    /// The number in its name and in its `NodeId`.
    pub number: u8,
    /// Beside its rows, or on the bench.
    pub rect: Rect,
    /// Marks at rows that it owns elsewhere.
    pub also: Vec<Rect>,
    /// Name, partitions, lag, state.
    pub labels: Vec<Label>,
    /// Centre of the light that is on while it processes a record.
    pub light: Option<(f64, f64)>,
    /// It processes a record now, so its light is on.
    pub busy: bool,
    /// Its lag is at least [`LAG_TO_WATCH`].
    pub behind: bool,
    /// How bad its worst trouble is.
    pub severity: Option<Severity>,
    /// Owns no partition.
    pub idle: bool,
    /// Decides the style of the box.
    pub status: ProcessStatus,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

impl ConsumerBox {
    pub(super) fn new(
        view: &ConsumerView,
        captions: &Captions,
        group: &GroupView,
        rect: Rect,
        also: Vec<Rect>,
    ) -> Self {
        let (number, status) = (number(view), ProcessStatus::from_consumer(view));
        let gone = status.is_gone();
        let idle = view.owned.is_empty() && view.owned_elsewhere == 0 && !gone;
        let behind = view.lag >= LAG_TO_WATCH && !gone;
        let troubles = &captions.troubles;
        let of_group = troubles
            .iter()
            .find(|trouble| trouble.is_of_group && trouble.is_fault());
        let severity = troubles
            .of_consumer(number)
            .or(of_group)
            .map(|trouble| trouble.severity);
        // A lag of 0 is no good news during a fault: the records may not get as far as the log.
        let lag_tone = match severity {
            Some(severity) => trouble_ink(severity),
            None if behind => Ink::Warn,
            None if troubles.worst().is_some_and(Trouble::is_fault) => Ink::Soft,
            None => Ink::Ok,
        };
        let pad = if rect.w >= 90.0 { 12.0 } else { 6.0 };
        let (left, right, space) = (rect.x + pad, rect.right() - pad, rect.w - 2.0 * pad);
        let name = |y: f64, size: f64, space: f64| {
            let ink = if gone { Ink::Soft } else { Ink::Text };
            let long = Label::new(
                left,
                rect.y + y,
                size,
                ink,
                consumer_name(view.client_id.as_deref(), view.node),
            )
            .strong();
            // In a narrow column, all consumers have their short names.
            let long = if long.width() <= space {
                long
            } else {
                long.size(size.min(11.0))
            };
            let is_long = rect.w >= 90.0 && long.width() <= space;
            if is_long { long } else { long.text(format!("c{number}")) }
        };
        let lag = |y: f64, size: f64| {
            let long = Label::new(left, rect.y + y, size, lag_tone, format!("lag {}", grouped(view.lag)));
            let long = long.mono().strong().detail(Detail::Lag.name());
            let short = long
                .clone()
                .text(format!("lag {}", brief(view.lag)))
                .size(size.min(11.0));
            // A smaller font is better than a number without its last digits.
            let small = short.clone().size(10.0);
            long.or(short.or(small, space), space)
        };
        let soft = |y: f64, text: &str| Label::new(left, rect.y + y, 11.0, Ink::Soft, text);
        let owns = owns(view);
        let partitions = owns.replace("owns ", "");
        let owned = |y: f64| soft(y, &owns).or(soft(y, &partitions), space);
        let drains = || view.owned.iter().filter_map(|owned| captions.drain(owned.partition));
        let when = drains::last(drains().map(|drain| drain.when));
        let asked = view.heat_permille.filter(|_| !idle).map(|_| {
            let (warmth, load) = (Warmth::from_permille(view.heat_permille), load(view.heat_permille));
            let heat = soft(0.0, &load)
                .ink(warmth.tone())
                .strong_if(warmth.is_hot())
                .detail(Detail::Load.name());
            heat.clone().text(format!("load {load}")).or(heat, space)
        });
        // Its state, if that is unusual.
        let notice = |y: f64| {
            let label = |words: String| soft(y, &words).ink(status.tone()).strong_if(gone);
            Some(label(status.notice()?).or(label(status.short_notice()?), space))
        };
        let owned_or_notice = |y: f64| notice(y).unwrap_or_else(|| owned(y));
        let mut labels = Vec::with_capacity(4);
        let mut light = None;
        match rect.h {
            h if gone && h >= 33.0 => {
                let lines = match h {
                    70.0.. => [22.0, 40.0, 61.0],
                    50.0.. => [16.0, 30.0, 45.0],
                    _ => [14.0, 28.0, 0.0],
                };
                labels.push(name(lines[0], if h >= 70.0 { 12.5 } else { 11.5 }, space));
                labels.extend(notice(lines[1]));
                if h >= 50.0 {
                    let again = |text| soft(lines[2], text).ink(Ink::Focus);
                    labels.push(again("start again…").or(again("again…"), space));
                }
                // Its partitions have no other owner while it stands beside them.
                let unread = soft(82.0, "not read now");
                let is_unread = h >= 88.0 && !view.owned.is_empty() && unread.width() <= space;
                labels.extend(is_unread.then_some(unread));
            }
            h if h >= 70.0 => {
                let second = if h < 88.0 { owned_or_notice(40.0) } else { owned(40.0) };
                labels.extend([name(22.0, 12.5, space - 14.0), second, lag(61.0, 13.0)]);
                let wide = space >= 80.0;
                let state = Some(soft(0.0, view.state).detail(Detail::Group.name()));
                let told = notice(0.0);
                let state = told.clone().or(state.filter(|state| wide || state.width() <= space));
                let drain = drains::line(when).filter(|_| wide);
                let drain = drain.map(|text| soft(0.0, &text).ink(Ink::Warn).detail(Detail::Lag.name()));
                // The drain comes and goes, so it is last: then nothing moves. Without a line of its own, it is beside
                // the lag.
                let (below, has_line) = match (h, asked) {
                    (124.0.., asked @ Some(_)) => ([state, asked, drain], wide),
                    (106.0.., None) => ([state, drain, None], wide),
                    (106.0.., asked) => ([state, asked, None], false),
                    (88.0.., asked) => ([told.or(asked).or(state), None, None], false),
                    _ => ([None, None, None], false),
                };
                if !has_line {
                    beside(&mut labels, when, right);
                }
                for (line, label) in below.into_iter().enumerate() {
                    let y = rect.y + 80.0 + 18.0 * line as f64;
                    labels.extend(label.map(|label| label.at(left, y).fit(space)));
                }
                light = wide.then_some((right - 3.0, rect.y + 18.0));
            }
            h if h >= 50.0 => {
                labels.extend([name(16.0, 12.0, space), owned_or_notice(30.0), lag(45.0, 11.5)]);
                beside(&mut labels, when, right);
            }
            h if h >= 33.0 => {
                let second = match status {
                    ProcessStatus::Running | ProcessStatus::Slow(_) => idle.then(|| owned(28.0)),
                    _ => notice(28.0),
                };
                let has_lag = second.is_none();
                labels.extend([name(14.0, 11.0, space), second.unwrap_or_else(|| lag(28.0, 10.5))]);
                beside(&mut labels, when, right);
                // The partitions are beside the name, if nothing else is.
                let what = soft(14.0, &partitions).at(right, rect.y + 14.0).end();
                let is_free = labels.get(2).is_none_or(|drain| drain.at.y > what.at.y);
                let has_space = is_free && labels[0].width() + 6.0 + what.width() <= space;
                labels.extend(Some(what).filter(|_| has_lag && has_space));
            }
            h if h >= 13.0 => {
                let y = h / 2.0 + 3.6;
                let mut tail = lag(y, 10.0).text(brief(view.lag)).at(right, rect.y + y).end();
                if let Some(word) = status.sign().or(idle.then_some("idle")) {
                    tail = tail.text(word).ink(status.tone()).strong_if(false);
                    tail.mono = false;
                }
                let name = name(y, 10.0, space - tail.width() - 4.0);
                let has_space = name.width() + 4.0 + tail.width() <= space;
                labels.push(name);
                labels.extend(has_space.then_some(tail));
            }
            _ => {}
        }
        let mut title = title(view, &drains().copied().collect::<Vec<_>>());
        if let Some(member) = group.member_list.iter().find(|member| member.consumer == number) {
            title += &format!(" Member id {}.", member.id);
            if let Some(instance) = &member.instance_id {
                title += &format!(" Static: group.instance.id {instance}.");
            }
        }
        Self {
            number,
            rect,
            also,
            labels,
            light,
            busy: view.busy,
            behind,
            severity,
            idle,
            status,
            title,
        }
    }
}

/// Adds when the lag is gone, in the longest words that fit: beside the lag, which is the last label, or beside the
/// name.
fn beside(labels: &mut Vec<Label>, when: Drains, right: f64) {
    let words = [drains::line(when), drains::brief(when), drains::short(when)];
    let lines = [labels.last().cloned(), labels.first().cloned()];
    for line in lines.into_iter().flatten() {
        for text in words.iter().flatten() {
            let size = line.size.min(11.0);
            let drain = Label::new(right, line.at.y, size, Ink::Warn, text.as_str())
                .end()
                .detail(Detail::Lag.name());
            if line.bounds().right() + 6.0 <= drain.bounds().x {
                return labels.push(drain);
            }
        }
    }
}

fn title(view: &ConsumerView, drains: &[Drain]) -> String {
    let (number, owns, status) = (number(view), owns(view), ProcessStatus::from_consumer(view));
    let real = view
        .client_id
        .as_ref()
        .map(|id| format!(", the real client {}", client_name(id)))
        .unwrap_or_default();
    let mut title = format!("Consumer {number}{real}: {owns}, lag {}, ", grouped(view.lag));
    match status {
        ProcessStatus::Stalled => title += "stalled",
        _ => title += view.state,
    }
    if let Some(generation) = view.generation.filter(|_| !status.is_gone()) {
        title += &format!(", generation {generation}");
    }
    title.push('.');
    if let Some(meaning) = status.consumer_meaning() {
        title += &format!(" {meaning}");
    }
    if let ProcessStatus::Slow(us) = status {
        title += &format!(" Slowed to {} ms per record (set by you).", us / 1_000);
    }
    for drain in drains.iter().filter(|drain| drain.when != Drains::Empty) {
        title += &format!(" P{}: {}.", drain.partition, drains::said(drain));
    }
    if view.heat_permille.is_some() && !view.owned.is_empty() {
        title += &format!(" Load: {} of what it can process.", load(view.heat_permille));
    }
    title
}

/// The number in a consumer's `NodeId`; 0 for any other kind of node.
pub fn number(view: &ConsumerView) -> u8 {
    match view.node {
        NodeId::Consumer(number) => number,
        _ => 0,
    }
}

/// `owns P0 P1`, `owns P0–P7`, `owns nothing`.
pub(super) fn owns(view: &ConsumerView) -> String {
    let rows = own_rows(view);
    match rows.as_slice() {
        [] if view.owned_elsewhere > 0 => format!("owns {} elsewhere", view.owned_elsewhere),
        [] => "owns nothing".to_owned(),
        [first, .., last] if rows.len() > 3 && last - first + 1 == rows.len() => format!("owns P{first}–P{last}"),
        rows => rows
            .iter()
            .fold("owns".to_owned(), |text, row| format!("{text} P{row}")),
    }
}

/// Ascending.
fn own_rows(consumer: &ConsumerView) -> Vec<usize> {
    let mut rows: Vec<usize> = consumer.owned.iter().map(|owned| owned.partition as usize).collect();
    rows.sort_unstable();
    rows.dedup();
    rows
}
