//! The headings of the columns.

use super::FlowScene;
use crate::destination::Destination;
use crate::drawing::Click;
use crate::symptom_marks::SymptomMark;
use crate::views::flow::columns::Columns;
use crate::views::flow::model::{FlowModel, FlowOutput};
use partitura_draw::{Ink, Point, Rect, text_on_baseline};
use partitura_lesson::ViewId;
use partitura_run::symptom::{Symptom, SymptomArea};

/// The heading of a column. A click leads to the view that has more about it.
struct ColumnHead {
    /// The name by which tests find the heading, such as `keys`.
    name: &'static str,
    /// The heading's left edge and its width.
    span: (f64, f64),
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
            let (left, width) = head.span;
            let leads = head.leads.filter(|_| !self.model.is_preview);
            // Text is narrower than its estimated width, and a heading may extend into the gap after it.
            let label = text_on_baseline(left, 16.0, 12.0, head.text).fit(1.15 * width);
            let right = left + 0.93 * label.width();
            if let Some((destination, about)) = leads {
                self.hints
                    .push(Ink::Faint.text(text_on_baseline(right + 7.0, 16.0, 12.0, "›")));
                let rect = Rect::new(left - 3.0, 0.0, (right + 14.0 - left).max(24.0), Columns::HEAD);
                let said = format!("{}: {about}", label.text);
                self.add_hotspot(format!("head-{}", head.name), Click::to(destination), rect, said, None);
            }
            shapes.push(Ink::Faint.text(label));
            if let Some(mark) = head.mark {
                let badge = mark.badge_within(left + width - right - 12.0);
                let at = Point::new(right + 16.0, Columns::HEAD / 2.0);
                shapes.extend(badge.shapes(at));
                self.add_hotspot(mark.id(), Click::NOTHING, badge.frame(at), mark.sentence, None);
            }
        }
        self.add_layer("heads", shapes);
    }
}

fn heads(model: &FlowModel) -> Vec<ColumnHead> {
    let columns = &model.columns;
    let head = |name, (left, right): (f64, f64), text: String, leads: Option<(ViewId, &'static str)>| ColumnHead {
        name,
        span: (left, right - left),
        text,
        leads: leads.map(|(view, about)| (Destination::View(view), about)),
        mark: None,
    };
    let to_keys = Some((ViewId::Keys, "Where any key goes, and your own keys"));
    let sources = if model.senders.is_empty() { "Keys" } else { "Producers" };
    let mut heads = Vec::new();
    match (model.has_keys, columns.is_narrow) {
        (true, false) => {
            heads.push(head(
                "keys",
                (columns.keys, columns.gate.0 - 40.0),
                sources.to_owned(),
                to_keys,
            ));
            heads.push(head(
                "hash",
                (columns.gate.0 - 34.0, columns.lane.0 - 4.0),
                model.partitioner(),
                None,
            ));
        }
        (true, true) => heads.push(head(
            "keys",
            (columns.keys, columns.lane.0 - 2.0),
            sources.to_owned(),
            to_keys,
        )),
        (false, false) => heads.push(head(
            "keys",
            (columns.keys, columns.lane.0 - 4.0),
            "Producers".to_owned(),
            to_keys,
        )),
        (false, true) => {}
    }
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
    heads.push(ColumnHead {
        mark,
        ..head("lanes", columns.lane, topic, to_brokers)
    });
    let (name, notice) = &model.group;
    let (kind, leads) = match model.is_shared {
        true => ("Share group", (ViewId::Queue, "The share group beside a work queue")),
        false => (
            "Group",
            (ViewId::Groups, "Who owned which partition when, and each rebalance"),
        ),
    };
    let has_space = columns.card.1 - columns.card.0 >= 165.0;
    let group = match notice {
        Some(notice) if has_space => format!("{kind} {notice}"),
        None if has_space => format!("{kind} {name}"),
        _ if columns.is_narrow => "Group".to_owned(),
        _ => "Consumers".to_owned(),
    };
    let left = if columns.is_narrow {
        columns.lane.1
    } else {
        columns.card.0
    };
    heads.push(head("consumers", (left, columns.card.1), group, Some(leads)));
    if let Some(tail) = &model.tail {
        let text = match (tail, columns.is_narrow) {
            (FlowOutput::Sum(_), _) => "Total",
            (FlowOutput::Database(_), _) => "Database",
            (FlowOutput::Service { .. }, _) => "Service",
            (FlowOutput::Order(_), true) => "Read",
            (FlowOutput::Order(_), false) => "Read in this order",
        };
        heads.push(head(
            "tail",
            (super::tail::left_edge(model), columns.tail.1),
            text.to_owned(),
            None,
        ));
    }
    heads
}
