//! The headings of the columns. A click on one leads to the view that has more about it.

use super::layout::Layout;
use super::output::Output;
use super::{Flow, sources};
use crate::drawing::Slot;
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::SymptomMark;
use partitura_draw::{Ink, Point, Rect, Shape};
use partitura_lesson::ViewId;
use partitura_run::controls::stage::StageTab;
use partitura_run::derived::symptom::{Symptom, SymptomArea};

const GAP: f64 = 6.0;
/// The space between a name and the edge of its field.
const NAME_GAP: f64 = 4.0;

/// The heading of a column.
struct Head {
    /// The name by which tests find the heading, such as `keys`.
    id: &'static str,
    left: f64,
    right: f64,
    /// What the column has, such as `Topic`.
    kind: String,
    /// The name of the topic or the group, which is set off in bold. It stays if not both fit.
    name: String,
    /// The destination of a click, and a description of what it shows.
    leads: Option<(ViewId, &'static str)>,
    /// The slot in which the stage has a field for the name.
    field: Option<Slot>,
}

impl Head {
    fn new(id: &'static str, left: f64, right: f64, kind: impl Into<String>) -> Self {
        Self {
            id,
            left,
            right,
            kind: kind.into(),
            name: String::new(),
            leads: None,
            field: None,
        }
    }

    /// Adds the heading to `shapes`, and returns the x at which it ends. It is a kind and a name, like `Topic orders`.
    fn draw(self, sheet: &mut Sheet, line: Rect, shapes: &mut Vec<Shape>) -> f64 {
        let y = line.centre().y;
        let width = self.right - self.left;
        let mut kind = sheet.text(self.left, y, Ink::Faint, &self.kind);
        let mut name = sheet.text(self.left, y, Ink::Soft, &self.name).strong();
        // If not both fit, the name is kept rather than the kind. If neither fits, the name is truncated.
        if kind.width() + name.width() <= width {
            name.at.x += kind.width();
        } else if (name.width() <= width && !name.text.is_empty()) || kind.width() > width {
            kind.text.clear();
            name = name.fit(width);
        } else {
            name.text.clear();
        }

        let mut right = if name.text.is_empty() {
            kind.bounds()
        } else {
            name.bounds()
        }
        .right();
        let field = self.field.filter(|_| sheet.has_name_fields());
        let has_field = field.is_some();
        if let Some(slot) = field {
            let x = kind.bounds().right() + NAME_GAP;
            let field = sheet.name_slot(slot, &self.name, x, y, self.right);
            name = name.text(&self.name).fit(field.right() - x - NAME_GAP);
            name.at.x = x;
            right = field.right();
        }
        // `leads` is the view that a click opens. The preview on the start page has no such links.
        let is_clickable = !sheet.request.choices.is_preview && right > self.left && !has_field;
        if is_clickable && let Some((view, about)) = self.leads {
            let description = format!("{}: {about}", format!("{} {}", self.kind, self.name).trim());
            let bounds = Rect::new(self.left, y - 0.7 * sheet.font, right - self.left, 1.4 * sheet.font);
            sheet.hotspot(format!("head-{}", self.id), bounds, description, Click::to(view.into()));
            if !sheet.style.is_simplified && right + sheet.font <= self.right {
                let chevron = sheet.text(right + 2.0, y, Ink::Faint, "›");
                sheet.drawing.hints.push(Shape::Text(chevron));
            }
        }
        shapes.extend(
            [kind, name]
                .into_iter()
                .filter(|label| !label.text.is_empty())
                .map(Shape::Text),
        );
        right
    }
}

/// Returns a short label for how the producers choose a partition, such as `hash mod 6`.
pub(super) fn partitioner(sheet: &Sheet, flow: &Flow) -> String {
    if sources::is_keyless(sheet, flow) {
        "no key".to_owned()
    } else if sheet.focus.real_producers().next().is_some() {
        // A real client chooses its partitions itself, by a rule that is not known here.
        "partitioner".to_owned()
    } else {
        format!("hash mod {}", flow.view.routing.partitions)
    }
}

/// Draws the headings from left to right: the keys, the hash, the topic, the group and the output.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout, output: Option<&Output>) {
    let mut shapes = Vec::new();
    let mut left = layout
        .producers
        .as_ref()
        .map_or(0.0, |card| card.rect.right() + 2.0 * GAP);
    if flow.has_keys {
        let text = partitioner(sheet, flow);
        // The name of the partitioner is centred above the gate through which the keys pass.
        let hash_left = layout.gate.centre().x - sheet.text(0.0, 0.0, Ink::Faint, &text).width() / 2.0;
        let keys = Head {
            leads: Some((ViewId::Keys, "Where any key goes, and your own keys")),
            ..Head::new("keys", layout.keys.x, hash_left - GAP, "Keys")
        };
        keys.draw(sheet, layout.head, &mut shapes);
        left = Head::new("hash", hash_left, layout.cards.x, text).draw(sheet, layout.head, &mut shapes) + GAP;
    }

    // The group's heading gets at least five ems, even if its cards are narrower.
    let group_left = layout.cards.x.min(layout.cards.right() - 5.0 * sheet.font);
    // While records wait for `send()`, their count is drawn in the place of the topic's heading.
    if flow.send_backlog() == 0 {
        let kind = if flow.is_close_up && flow.view.partitions.len() == 1 {
            "Log"
        } else {
            "Topic"
        };
        let topic = Head {
            name: sheet.focus.topic().name.clone(),
            leads: Some((ViewId::Brokers, "The brokers that hold these partitions")),
            field: Some(Slot::TopicName),
            ..Head::new("lanes", left.max(layout.strips.x), group_left - GAP, format!("{kind} "))
        };
        let end = topic.draw(sheet, layout.head, &mut shapes) + sheet.font + GAP;
        draw_symptom(
            sheet,
            flow,
            Point::new(end, layout.head.centre().y),
            group_left - GAP - end,
        );
    }

    let output_left = output.map(|_| Output::boxes(sheet, layout).x);
    // In a close-up, and with several groups, each card has the name of its group instead.
    if !flow.is_close_up && flow.groups.len() == 1 {
        let right = output_left.map_or(sheet.size.0, |left| left - GAP);
        let head = Head {
            field: flow.load.as_ref().map(|_| Slot::GroupName),
            ..group(sheet, flow, group_left, right)
        };
        head.draw(sheet, layout.head, &mut shapes);
    }
    if let Some((output, left)) = output.zip(output_left) {
        let head = Head::new("tail", left, sheet.size.0, output.heading(sheet));
        head.draw(sheet, layout.head, &mut shapes);
    }
    sheet.layer("heads", shapes);
    add_slots(sheet, flow, layout);
}

/// Keeps the places above the headings free for the controls of the stage.
fn add_slots(sheet: &mut Sheet, flow: &Flow, layout: &Layout) {
    /// The widths of the controls of these things, in pixels.
    const TOPIC_WIDTH: f64 = 190.0;
    const GROUP_WIDTH: f64 = 380.0;
    const SERVICE_WIDTH: f64 = 260.0;
    if sheet.has_controls(StageTab::Keys) {
        let group_left = layout.output.right() - GROUP_WIDTH;
        let topic_left = layout.strips.x.min(group_left - TOPIC_WIDTH - 2.0 * GAP);
        if flow.load.is_some() {
            sheet.slot_above(Slot::NewKey, layout.keys.x, layout.keys.right());
        }
        sheet.slot_above(Slot::Topic, topic_left, topic_left + TOPIC_WIDTH);
        sheet.slot_above(Slot::Group, group_left, layout.output.right());
    } else if sheet.has_controls(StageTab::Consumers) {
        sheet.slot_above(Slot::Group, layout.strips.x, layout.output.right());
    } else if sheet.has_controls(StageTab::Retries) {
        let service_left = layout.output.right() - SERVICE_WIDTH;
        let left = layout.producers.as_ref().map_or(layout.keys.x, |card| card.rect.x);
        sheet.slot_above(Slot::Producer, left, service_left - GAP);
        sheet.slot_above(Slot::Service, service_left, layout.output.right());
    }
}

/// Returns the heading of the consumers: the name of their group or share group.
fn group(sheet: &Sheet, flow: &Flow, left: f64, right: f64) -> Head {
    if let Some(group) = &flow.share_group {
        return Head {
            name: group.id.clone(),
            ..Head::new("consumers", left, right, "Share group ")
        };
    }

    if sheet.focus.group().is_stand_in {
        return Head::new("consumers", left, right, "No group");
    }
    Head {
        name: flow.view.group.id.clone(),
        leads: Some((ViewId::Groups, "Who owned which partition when, and each rebalance")),
        ..Head::new("consumers", left, right, "Group ")
    }
}

/// Draws a badge for the worst symptom that has no shape in the picture, such as a broker that is down.
fn draw_symptom(sheet: &mut Sheet, flow: &Flow, left: Point, width: f64) {
    let has_no_shape = |symptom: &&Symptom| {
        matches!(symptom.kind.area(), SymptomArea::Cluster | SymptomArea::Systems)
            || (symptom.partitions.is_empty() && symptom.nodes.is_empty())
    };
    if let Some(mark) = flow.symptoms.iter().find(has_no_shape).map(SymptomMark::from) {
        let badge = mark.badge_within(width, sheet.font);
        // The tabs of the stage have a badge for it, too.
        if badge.width() > width && sheet.style.stage_tab.is_some() {
            return;
        }
        // A badge that is too wide moves to the left, and one that would cross the top edge moves down.
        let left = Point::new(
            left.x + (width - badge.width()).min(0.0),
            left.y.max(badge.frame(left).h / 2.0),
        );
        sheet.layer("trouble", badge.shapes(left).to_vec());
        sheet.hotspot(mark.id(), badge.frame(left), mark.sentence, Click::NOTHING);
    }
}
