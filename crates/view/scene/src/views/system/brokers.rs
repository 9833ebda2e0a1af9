//! Draws the brokers in a strip below the map. A lesson shows the strip only if its step highlights a broker.

use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::symptom_marks::severity_ink;
use crate::target::{SystemPart, Target};
use partitura_draw::{Ink, Rect, symbols, text_at};
use partitura_format::counted;
use partitura_lesson::ViewId;

/// The width of the button to the right of the brokers, including its margins, in pixels.
const BUTTON_W: f64 = 36.0;

/// Returns the height of the broker strip in pixels, or 0 if the strip is hidden.
pub(super) fn height(sheet: &Sheet) -> f64 {
    let is_marked = sheet
        .shown
        .pointed
        .targets
        .iter()
        .any(|target| matches!(target, Target::Broker(_)));
    if sheet.style.details.is_unrestricted() || is_marked {
        38.0
    } else {
        0.0
    }
}

/// Draws a card for each broker in `strip`, and outside lessons and challenges a button to add or restart brokers.
pub(super) fn draw(sheet: &mut Sheet, strip: Rect) {
    // A hidden strip has no height.
    if strip.h == 0.0 {
        return;
    }

    let view = sheet.shown.view.clone();
    let symptoms = sheet.shown.marked_symptoms();
    let focus = sheet.focus;
    // In a challenge, the number of brokers is part of the design, so no action may change it.
    let has_button = sheet.style.details.is_unrestricted() && sheet.run.scenario().challenge.is_none();
    let button_w = if has_button { BUTTON_W } else { 0.0 };
    // The cards share the width, up to 18 em each, and are centred together with the button.
    let pitch = ((strip.w - 14.0 - button_w) / view.brokers.len().max(1) as f64).min(18.0 * sheet.font);
    let left = (strip.w - button_w - pitch * view.brokers.len() as f64) / 2.0;

    // The leader of each partition. Only the topics of the setup count, and not Kafka's own.
    let image = focus.authoritative_image();
    let topics = image.topics.keys().filter(|topic| focus.is_listed(**topic));
    let partitions = topics.flat_map(|topic| image.partitions_of(*topic));
    let leaders: Vec<_> = partitions.filter_map(|(_, state)| state.leader).collect();

    let mut shapes = Vec::new();
    for (index, broker) in view.brokers.iter().enumerate() {
        let rect = Rect::new(
            left + index as f64 * pitch + 3.0,
            strip.y + 6.0,
            pitch - 6.0,
            strip.h - 12.0,
        );
        let status = ProcessStatus::from_broker(broker, &view);
        let id = view.broker_ids.of(broker.id);
        let state = if status == ProcessStatus::Running {
            let leads = leaders.iter().filter(|leader| **leader == broker.id).count();
            format!("leads {}", counted(leads as u64, "partition"))
        } else {
            status.broker_text(broker)
        };

        let symptom = symptoms.of_broker(broker.id).map(|symptom| symptom.severity);
        let has_crashed = status.is_gone() && !matches!(status, ProcessStatus::Stopped | ProcessStatus::Removed);
        shapes.extend(symbols::card(rect, has_crashed, symptom.map(severity_ink)));
        let text = |text: String| text_at(rect.centre().x, rect.centre().y, sheet.small_font(), text).middle();
        // The label is the longest of three that fits: with the state, without it, or only the id.
        let short = text(format!("Broker {id}")).or(text(id.to_string()), rect.w - 6.0);
        shapes.push(
            symptom
                .map_or(Ink::Soft, severity_ink)
                .text(text(format!("Broker {id}: {state}")).or(short, rect.w - 6.0)),
        );

        let name = format!("broker {}", broker.id.0);
        sheet.target(Target::Broker(broker.id), rect);
        sheet.part(
            &name,
            rect,
            format!("Broker {id}: {state}."),
            Click::to(ViewId::Brokers.into()),
        );
    }

    if has_button {
        let x = left + view.brokers.len() as f64 * pitch + 3.0;
        let rect = Rect::new(x, strip.y + 6.0, button_w - 6.0, strip.h - 12.0);
        let is_down = false;
        shapes.extend(symbols::card(rect, is_down, None));
        shapes.push(Ink::Soft.text(text_at(rect.centre().x, rect.centre().y, sheet.font, "+".to_owned()).middle()));
        let description = "Add a broker, or restart all brokers.".to_owned();
        sheet.part(
            "all brokers",
            rect,
            description,
            Click::on(Target::System(SystemPart::Brokers, None)),
        );
    }
    sheet.layer("brokers", shapes);
}
