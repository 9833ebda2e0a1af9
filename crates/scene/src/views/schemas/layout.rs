//! The layout of the *Schemas* view: the registry on top, and below it the service, the topic and the reader.

use super::fields::Slots;
use super::model::SchemasModel;
use crate::drawing::Sheet;
use partitura_draw::Rect;
use partitura_engine::wire::Schema;

const MARGIN: f64 = 7.0;
/// The minimum height of the picture, in pixels. With less, the field names would not fit.
const MIN_HEIGHT: f64 = 206.0;

pub(super) struct SchemasLayout {
    pub(super) registry: Rect,
    pub(super) service: Rect,
    /// The gate of the service's serializer.
    pub(super) gate: Rect,
    /// The bin for the records that could not be sent.
    pub(super) bin: Rect,
    pub(super) lane: Rect,
    pub(super) reader: Rect,
    /// The field slots of the records in the topic's lane.
    pub(super) slots: Slots,
    /// The height of a card's title.
    pub(super) title: f64,
    /// The space between the edge of a card and its content.
    pub(super) padding: f64,
}

impl SchemasLayout {
    pub(super) fn new(sheet: &mut Sheet, model: &SchemasModel) -> Self {
        let width = sheet.size.0;
        let height = sheet.size.1.max(MIN_HEIGHT);
        let is_narrow = sheet.is_narrow();
        if height > sheet.size.1 {
            sheet.grow_to(height);
        }
        let title = 1.9 * sheet.font;
        let padding = (0.011 * width).clamp(4.0, 12.0);
        let side = if is_narrow { 0.12 } else { 0.2 } * width;
        let registry = Rect::new(side, MARGIN, width - 2.0 * side, 0.39 * height);
        let top = registry.bottom() + (0.05 * height).max(12.0);
        let card = |x: f64, w: f64| Rect::new(x, top, w, height - MARGIN - top);
        let (own, readers) = if is_narrow { (0.255, 0.28) } else { (0.18, 0.21) };
        let service = card(MARGIN, own * width);
        let reader = card(width - MARGIN - readers * width, readers * width);
        let below = 0.28 * service.h;
        let record_bounds = Rect::new(
            0.0,
            top + title + padding,
            0.058 * width,
            service.h - title - below - 2.0 * padding,
        );

        let records = model
            .reader
            .waiting
            .iter()
            .chain(&model.reader.read)
            .map(|(_, schema)| *schema);
        let schemas: Vec<Schema> = records.chain([model.writer.schema, model.reader.schema]).collect();
        let slots = Slots::new(&schemas, record_bounds);
        let gate_x = service.right() + record_bounds.w + 2.0 * padding;
        let gate_width = (0.014 * width).max(7.0);
        let lane_x = gate_x + gate_width + padding;
        let lane = Rect::new(
            lane_x,
            record_bounds.y - padding,
            reader.x - lane_x,
            record_bounds.h + 2.0 * padding,
        );
        Self {
            registry,
            service,
            gate: Rect::new(gate_x, lane.y - gate_width, gate_width, lane.h + gate_width),
            bin: Rect::new(
                service.right() + 6.0,
                lane.bottom() + 6.0,
                1.5 * record_bounds.w + padding,
                below - 6.0,
            ),
            lane,
            reader,
            slots,
            title,
            padding,
        }
    }

    /// Returns the bounds of a client's schema cache, at the bottom of its card.
    pub(super) fn cache(&self, card: Rect) -> Rect {
        let top = self.lane.bottom() + 2.0;
        Rect::new(
            card.x + self.padding,
            top,
            card.w - 2.0 * self.padding,
            card.bottom() - self.padding - top,
        )
    }
}
