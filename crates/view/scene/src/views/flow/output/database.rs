//! The database that the consumers write to, with the duplicates that it stored again or ignored.

use crate::drawing::{CaptionStyle, Sheet};
use partitura_draw::symbols::{cylinder_paths, striped_records};
use partitura_draw::{Ink, PathData, Point, Rect, Shape};
use partitura_engine::observe::EffectMetrics;
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

/// The curve of the cylinder's ends, as a share of its width.
const BOW_SHARE: f64 = 0.1;
/// The number of duplicates whose pile is half as wide as the database.
const RECORDS_AT_HALF_WIDTH: f64 = 40.0;
/// The space around the arrow that leads the ignored duplicates past the database.
const ARROW_GAP: f64 = 7.0;

/// The effects of the processed records.
pub(in crate::views::flow) struct Database {
    effects: EffectMetrics,
    /// The number of records sent, at which the database is drawn as full.
    sent: u64,
}

impl Database {
    pub(super) fn new(sheet: &Sheet) -> Self {
        let mut effects = sheet.focus.effects();
        // The stage counts what a replay repeats apart, as no harm.
        if sheet.style.stage_tab.is_some() {
            let replayed = sheet.run.projections().harm.replayed(sheet.focus);
            effects.repeated = effects.repeated.saturating_sub(replayed);
        }
        // The duplicates would give away the answer.
        if sheet.style.hides_results {
            effects.repeated = 0;
            effects.ignored = 0;
        }
        Self {
            effects,
            sent: sheet.focus.writes().sent,
        }
    }

    pub(super) fn description(&self) -> String {
        let EffectMetrics {
            applied,
            repeated,
            ignored,
            ..
        } = self.effects;
        let [applied, repeated, ignored] = [applied, repeated, ignored].map(grouped);
        format!(
            "The database has stored {applied} records, {repeated} of them twice. It has ignored {ignored} duplicates."
        )
    }

    /// Draws the cylinder in `body`, filled to the share of the sent records that it has stored, and the duplicates.
    pub(super) fn shapes(&self, sheet: &mut Sheet, body: Rect) -> Vec<Shape> {
        let Point { x, y } = body.centre();
        let font = sheet.font;
        // How far the cylinder's curved ends bulge above and below `body`.
        let bow = BOW_SHARE * body.w;
        let [side, whole] = cylinder_paths(body, bow, body.y);
        let level = (self.effects.applied as f64 / self.sent.max(1) as f64).min(1.0);
        let [filled, _] = cylinder_paths(body, bow, body.bottom() - level * body.h);
        let line = |y: f64, ink: Ink, text: String| sheet.text(x, y, ink, text).middle();
        let of_sent = line(y + 1.2 * font, Ink::Soft, format!("of {} sent", grouped(self.sent)));
        let mut shapes = vec![
            Ink::Panel.fill().path(side),
            Ink::Ok.fill().faded(0.2).path(filled),
            Ink::Soft.stroke(1.5).path(whole),
            Shape::Text(line(y, Ink::Text, grouped(self.effects.applied)).strong()),
            Shape::Text(of_sent.or(line(y + 1.2 * font, Ink::Soft, "stored".to_owned()), body.w)),
        ];

        // A pile is a bar of duplicates. It approaches the database's width as they grow, and never exceeds it.
        let pile = |records: u64, top: f64| {
            let width = body.w * records as f64 / (records as f64 + RECORDS_AT_HALF_WIDTH);
            Rect::new(x - width / 2.0, top, width, font)
        };
        let repeated_ink = sheet.shown.ink_of(IntendedSymptom::Repeated);
        // Writes the count with the first of `words` that has space.
        let mut caption_count = |records: u64, y: f64, ink: Ink, words: [&str; 2]| {
            let labels = words.map(|word| {
                sheet
                    .text(x, y, ink, format!("{} {word}", grouped(records)))
                    .strong()
                    .middle()
            });
            sheet.caption(CaptionStyle::Plain, labels);
        };

        // The duplicates that were stored lie on top of the database.
        if let records @ 1.. = self.effects.repeated {
            let pile = pile(records, body.y - bow - font);
            shapes.extend(striped_records(pile, records, repeated_ink));
            caption_count(records, pile.y - 0.8 * font, repeated_ink, ["stored twice", "twice"]);
        }

        // Ignored duplicates turn away in front of the database, and collect below it.
        if let records @ 1.. = self.effects.ignored {
            let pile = pile(records, body.bottom() + bow + ARROW_GAP);
            let corner = Point::new(body.x - ARROW_GAP, pile.centre().y);
            let tip = Point::new(pile.x - 4.0, corner.y);
            let mut arrow = PathData::rounded(&[Point::new(corner.x, y + ARROW_GAP), corner, tip], ARROW_GAP);
            arrow.add_arrow(corner, tip, 4.0);
            shapes.push(Ink::Warn.stroke(1.5).path(arrow));
            shapes.extend(striped_records(pile, records, Ink::Warn));
            caption_count(
                records,
                pile.bottom() + 0.8 * font,
                Ink::Warn,
                ["duplicates ignored", "ignored"],
            );
        }
        shapes
    }
}
