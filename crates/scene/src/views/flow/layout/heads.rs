//! The headings of the columns.

use super::FlowScene;
use crate::destination::Destination;
use crate::drawing::Click;
use crate::symptom_marks::SymptomMark;
use crate::views::flow::columns::{Columns, Span};
use crate::views::flow::model::{FlowModel, FlowOutput};
use partitura_draw::{Ink, Point, Rect, text_on_baseline};
use partitura_lesson::ViewId;
use partitura_run::symptom::{Symptom, SymptomArea};

const BASELINE: f64 = 16.0;
const FONT: f64 = 12.0;
const GAP: f64 = 4.0;
const MAX_OVERFLOW: f64 = 1.15;
const ACTUAL_WIDTH_SHARE: f64 = 0.93;
const WIDTH_FOR_GROUP_NAME: f64 = 165.0;

// Distances before the gate.
const KEYS_END: f64 = 40.0;
const HASH_START: f64 = 34.0;

// The chevron and the symptom badge after a heading.
const CHEVRON_GAP: f64 = 7.0;
const HOTSPOT_PAD: f64 = 3.0;
const CHEVRON_END: f64 = 14.0;
const MIN_HOTSPOT_WIDTH: f64 = 24.0;
const BADGE_MARGIN: f64 = 12.0;
const BADGE_OFFSET: f64 = 16.0;

/// The heading of a column. A click leads to the view that has more about it.
struct ColumnHead {
    /// The name by which tests find the heading, such as `keys`.
    name: &'static str,
    span: Span,
    text: String,
    /// The destination of a click, and a description of what it shows.
    leads: Option<(Destination, &'static str)>,
    /// The worst symptom that has no shape in the picture, such as a broker that is down.
    mark: Option<SymptomMark>,
}

impl FlowScene {
    pub(super) fn draw_heads(&mut self) {
        let mut shapes = Vec::new();
        for head in heads(&self.model) {
            let left = head.span.left;
            let width = head.span.width();
            let leads = if self.model.is_preview { None } else { head.leads };
            // Text is narrower than its estimated width, and a heading may extend into the gap after it.
            let label = text_on_baseline(left, BASELINE, FONT, head.text).fit(MAX_OVERFLOW * width);
            let right = left + ACTUAL_WIDTH_SHARE * label.width();
            if let Some((destination, about)) = leads {
                self.hints
                    .push(Ink::Faint.text(text_on_baseline(right + CHEVRON_GAP, BASELINE, FONT, "›")));
                let rect = Rect::new(
                    left - HOTSPOT_PAD,
                    0.0,
                    (right + CHEVRON_END - left).max(MIN_HOTSPOT_WIDTH),
                    Columns::HEAD,
                );
                let said = format!("{}: {about}", label.text);
                self.add_hotspot(format!("head-{}", head.name), Click::to(destination), rect, said, None);
            }
            shapes.push(Ink::Faint.text(label));
            if let Some(mark) = head.mark {
                let badge = mark.badge_within(left + width - right - BADGE_MARGIN);
                let at = Point::new(right + BADGE_OFFSET, Columns::HEAD / 2.0);
                shapes.extend(badge.shapes(at));
                self.add_hotspot(mark.id(), Click::NOTHING, badge.frame(at), mark.sentence, None);
            }
        }
        self.add_layer("heads", shapes);
    }
}

fn heads(model: &FlowModel) -> Vec<ColumnHead> {
    let mut heads = source_heads(model);
    heads.extend([topic_head(model), group_head(model)]);
    heads.extend(model.tail.as_ref().map(|tail| output_head(model, tail)));
    heads
}

fn head(name: &'static str, span: Span, text: String, leads: Option<(ViewId, &'static str)>) -> ColumnHead {
    ColumnHead {
        name,
        span,
        text,
        leads: leads.map(|(view, about)| (Destination::View(view), about)),
        mark: None,
    }
}

fn source_heads(model: &FlowModel) -> Vec<ColumnHead> {
    let columns = &model.columns;
    let to_keys = Some((ViewId::Keys, "Where any key goes, and your own keys"));
    let sources = if model.senders.is_empty() { "Keys" } else { "Producers" };
    let keys_head = |text: &str, right| head("keys", Span::new(columns.keys, right), text.to_owned(), to_keys);
    let right = columns.lane.left - GAP;

    match (model.has_keys, columns.is_narrow) {
        (true, false) => vec![
            keys_head(sources, columns.gate.left - KEYS_END),
            head(
                "hash",
                Span::new(columns.gate.left - HASH_START, right),
                model.partitioner(),
                None,
            ),
        ],
        (true, true) => vec![keys_head(sources, columns.lane.left - GAP / 2.0)],
        (false, false) => vec![keys_head("Producers", right)],
        (false, true) => Vec::new(),
    }
}

fn topic_head(model: &FlowModel) -> ColumnHead {
    let columns = &model.columns;
    let to_brokers = Some((ViewId::Brokers, "The brokers that hold these partitions"));
    let topic = if columns.is_narrow {
        "Partitions".to_owned()
    } else {
        format!("Partitions of {}", model.topic)
    };
    let has_no_shape = |symptom: &&Symptom| {
        matches!(symptom.kind.area(), SymptomArea::Cluster | SymptomArea::Systems)
            || symptom.partitions.is_empty() && symptom.nodes.is_empty()
    };
    let mark = model.symptoms.iter().find(has_no_shape).map(SymptomMark::from);
    ColumnHead {
        mark,
        ..head("lanes", columns.lane, topic, to_brokers)
    }
}

fn group_head(model: &FlowModel) -> ColumnHead {
    let columns = &model.columns;
    let (kind, leads) = match model.is_shared {
        true => ("Share group", (ViewId::Queue, "The share group beside a work queue")),
        false => (
            "Group",
            (ViewId::Groups, "Who owned which partition when, and each rebalance"),
        ),
    };

    let has_space = columns.card.width() >= WIDTH_FOR_GROUP_NAME;
    let group = match model.group_notice {
        Some(notice) if has_space => format!("{kind} {notice}"),
        None if has_space => format!("{kind} {}", model.group_name),
        _ if columns.is_narrow => "Group".to_owned(),
        _ => "Consumers".to_owned(),
    };
    let left = if columns.is_narrow {
        columns.lane.right
    } else {
        columns.card.left
    };
    head("consumers", Span::new(left, columns.card.right), group, Some(leads))
}

fn output_head(model: &FlowModel, tail: &FlowOutput) -> ColumnHead {
    let columns = &model.columns;
    let text = match (tail, columns.is_narrow) {
        (FlowOutput::Sum(_), _) => "Total",
        (FlowOutput::Database(_), _) => "Database",
        (FlowOutput::Service { .. }, _) => "Service",
        (FlowOutput::Order(_), true) => "Read",
        (FlowOutput::Order(_), false) => "Read in this order",
    };
    let span = Span::new(super::tail::left_edge(model), columns.tail.right);
    head("tail", span, text.to_owned(), None)
}
