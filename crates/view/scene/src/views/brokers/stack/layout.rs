//! The layout of the stack: a shelf for each broker, below a line with the producers and the controller.

use super::MAX_BROKERS;
use crate::drawing::{ProducerCard, Sheet};
use crate::views::brokers::partition::PartitionRow;
use partitura_draw::{Point, Rect};
use partitura_engine::observe::BrokerView;
use partitura_lesson::Detail;

/// The range of the distance between two shelves, in multiples of the font size.
const MIN_PITCH_EMS: f64 = 2.9;
const MAX_PITCH_EMS: f64 = 12.0;
/// The share of that distance that lies between two shelves. The producer's ribbon runs there.
const GAP_SHARE: f64 = 0.25;
const STRIP_SHARE: f64 = 0.76;
const MAX_STRIP_HEIGHT: f64 = 76.0;
/// The height for each shelf, in multiples of the font size, from which the cards above have two lines.
const EMS_FOR_TALL_CARDS: f64 = 8.5;
/// The width of a broker's buttons beside its name, in multiples of the font size, and their height below it.
const BUTTONS_EMS: f64 = 7.2;
const BUTTONS_HEIGHT: f64 = 34.0;
/// The share of any unused height that goes above the stack.
const TOP_MARGIN_SHARE: f64 = 0.45;

/// The widths that differ between a narrow and a wide picture, in multiples of the font size.
struct Spacing {
    margin: f64,
    /// From the left edge to the shelves, where the producer's ribbon comes down.
    trunk: f64,
    /// The crown, left of a broker's name. A narrow picture has it on the shelf's corner.
    crown: f64,
    name: f64,
    /// Right of the strips, where the followers fetch.
    fetch: f64,
    ring: f64,
    /// The distance between two wires to the controller.
    wire: f64,
    card: f64,
    /// The part of the producers' card that shows their buffer.
    buffer: f64,
}

impl Spacing {
    const NARROW: Self = Self {
        margin: 0.3,
        trunk: 1.3,
        crown: 0.4,
        name: 5.7,
        fetch: 1.2,
        ring: 2.1,
        wire: 0.55,
        card: 6.0,
        buffer: 7.5,
    };
    const WIDE: Self = Self {
        margin: 1.1,
        trunk: 3.0,
        crown: 3.8,
        name: 8.2,
        fetch: 3.0,
        ring: 4.2,
        wire: 1.5,
        card: 11.4,
        buffer: 18.0,
    };
}

/// The row of one broker.
pub(super) struct Shelf<'v> {
    pub(super) broker: &'v BrokerView,
    pub(super) frame: Rect,
    /// The space for the broker's name and role.
    pub(super) name: Rect,
    pub(super) strip: Rect,
    /// The space for the broker's buttons on the stage.
    pub(super) buttons: Option<Rect>,
}

/// The bounds of the stack's parts.
pub(super) struct Layout<'v> {
    pub(super) producers: ProducerCard,
    /// The part of that card that shows the records in the producers, if they are drawn.
    pub(super) buffer: Option<Rect>,
    /// The space between the cards of the producers and the controller.
    pub(super) head: Rect,
    /// The controller's card, if heartbeats are drawn.
    pub(super) controller: Option<Rect>,
    pub(super) shelves: Vec<Shelf<'v>>,
    /// The height of the space between two shelves.
    pub(super) gap: f64,
    /// The x at which the producer's ribbon comes down.
    pub(super) trunk_x: f64,
    /// The x of the line along which the followers fetch.
    pub(super) fetch_x: f64,
    /// The diameter of a session's ring, at the right end of a shelf.
    pub(super) ring: f64,
    pub(super) wire_pitch: f64,
    /// The column of the consumer. It has no width if consumers are not drawn.
    pub(super) card: Rect,
}

impl<'v> Layout<'v> {
    /// Lays out the stack for the partition in `row`. A shelf is a broker's row, with its name and its replica's strip.
    /// The sheet grows if the shelves do not fit.
    pub(super) fn new(sheet: &mut Sheet<'v>, row: &PartitionRow) -> Self {
        let (width, height) = sheet.size;
        let font = sheet.font;
        let spacing = if sheet.is_narrow() {
            Spacing::NARROW
        } else {
            Spacing::WIDE
        };
        let view = &*sheet.shown.view;
        let details = sheet.style.details;
        let has_shelf =
            |broker: &&BrokerView| view.brokers.len() <= MAX_BROKERS || row.partition.replicas.contains(&broker.id);
        let brokers = Vec::from_iter(view.brokers.iter().filter(has_shelf));
        let count = brokers.len().max(1) as f64;

        // From the top: the cards, and then the shelves. `pitch` is the height of a shelf with the gap above it.
        let margin = spacing.margin * font;
        let head_height = ProducerCard::height(font, height >= EMS_FOR_TALL_CARDS * font * count);
        let top_margin = sheet.controls_height() + margin.min(0.015 * height);
        let bottom_margin = 0.75 * font;
        let free_height = height - head_height - top_margin - bottom_margin;
        // A tenth of a pitch stays free below the last shelf.
        let pitch = (free_height / (count + 0.1))
            .clamp(MIN_PITCH_EMS * font, MAX_PITCH_EMS * font)
            .floor();
        let unused_height = (free_height - count * pitch).max(0.0);
        let top = (top_margin + TOP_MARGIN_SHARE * unused_height).floor();
        let gap = (GAP_SHARE * pitch).round();
        sheet.grow_to(top + head_height + count * pitch + bottom_margin);

        // From the right: the consumer's card, a heartbeat wire from each broker to the controller, the rings that show
        // the brokers' sessions, and the line along which the followers fetch. The strips get the rest.
        let has_consumers = !details.is_close_up() || details.has(Detail::Lag);
        let has_heartbeats = details.has(Detail::Heartbeats) && !(has_consumers && sheet.is_narrow());
        let card_width = if has_consumers { spacing.card * font } else { 0.0 };
        let card = Rect::new(
            width - margin - card_width,
            top + head_height,
            card_width,
            count * pitch,
        );
        let wire_pitch = spacing.wire * font;
        let wires_width = if has_heartbeats { count * wire_pitch } else { 0.0 };
        let padding_ems = if has_consumers || has_heartbeats { 0.6 } else { 0.4 };
        let right = card.x - wires_width - padding_ems * font;
        let ring = if has_heartbeats {
            (spacing.ring * font).min(pitch - gap - 4.0)
        } else {
            0.0
        };
        let strips_right = right - ring - (spacing.fetch + 0.4) * font;
        // The trunk is the space left of the shelves, in which the producer's ribbon comes down.
        let left = margin + spacing.trunk * font;

        let (is_stage, is_narrow) = (sheet.style.stage_tab.is_some(), sheet.is_narrow());
        // Inside a shelf, from the left: the space for the crown, the broker's name, and the strip.
        let shelf = |(index, broker): (usize, &'v BrokerView)| {
            let frame = Rect::new(left, card.y + gap + pitch * index as f64, right - left, pitch - gap);
            let mut name = Rect::new(left + spacing.crown * font, frame.y, spacing.name * font, frame.h);
            // A narrow picture has the buttons below the name, if the shelf is high enough.
            let mut buttons = None;
            if is_stage && !is_narrow {
                buttons = Some(Rect::new(name.right(), frame.y, BUTTONS_EMS * font, frame.h));
            } else if is_stage && frame.h >= 2.6 * font + BUTTONS_HEIGHT {
                name.h -= BUTTONS_HEIGHT;
                buttons = Some(Rect::new(
                    frame.x + 2.0,
                    name.bottom(),
                    name.right() - frame.x - 4.0,
                    BUTTONS_HEIGHT - 2.0,
                ));
            }
            let strip_left = buttons.map_or(0.0, |buttons| buttons.right()).max(name.right());
            let strip_height = (STRIP_SHARE * frame.h).min(MAX_STRIP_HEIGHT).round();
            Shelf {
                broker,
                frame,
                name,
                buttons,
                strip: Rect::new(
                    strip_left,
                    frame.centre().y - strip_height / 2.0,
                    strips_right - strip_left,
                    strip_height,
                ),
            }
        };

        let mut producers = ProducerCard::new(sheet, Point::new(margin, top), head_height);
        let buffer = Rect::new(
            producers.rect.right(),
            top + 3.0,
            spacing.buffer * font,
            head_height - 6.0,
        );
        // Beside the controller, a narrow picture has space for either the buffer or the count of lost records.
        let has_space = !(sheet.is_narrow() && has_heartbeats && row.lost > 0);
        let buffer = (details.has(Detail::Buffer) && has_space).then_some(buffer);
        producers.rect.w += buffer.map_or(0.0, |buffer| buffer.w);
        let controller_width = font * if sheet.is_narrow() { 7.4 } else { 11.0 };
        let controller = Rect::new(card.x - controller_width, top, controller_width, head_height);
        let head_right = if has_heartbeats { controller.x } else { width - margin };
        Self {
            head: Rect::new(
                producers.rect.right(),
                top,
                head_right - producers.rect.right(),
                head_height,
            ),
            producers,
            buffer,
            controller: has_heartbeats.then_some(controller),
            shelves: brokers.into_iter().enumerate().map(shelf).collect(),
            gap,
            trunk_x: margin + 0.4 * spacing.trunk * font,
            fetch_x: strips_right + 0.8 * spacing.fetch * font,
            ring,
            wire_pitch,
            card,
        }
    }

    /// How far the outline of the ISR is from its shelves.
    pub(super) fn isr_margin(&self) -> f64 {
        (0.2 * self.gap).clamp(2.0, 7.0).floor()
    }

    /// The centre line of the gap above a shelf.
    pub(super) fn ribbon_y(&self, shelf: &Shelf) -> f64 {
        shelf.frame.y - self.gap / 2.0 - 1.0
    }
}
