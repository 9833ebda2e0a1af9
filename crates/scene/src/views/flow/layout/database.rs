//! Draws the database that the consumers write to, with the duplicates that it stored again or ignored.

use super::FlowScene;
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::FlowDatabase;
use partitura_draw::symbols::{cylinder_paths, striped_records};
use partitura_draw::{Ink, PathData, Point, Rect, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

// The cylinder and its two lines of text.
const BOW_SHARE: f64 = 0.1;
const COUNT_DROP: f64 = 4.0;
const NARROW_COUNT_FONT: f64 = 13.0;
const COUNT_FONT: f64 = 19.0;
const CAPTION_DROP: f64 = 23.0;
const CAPTION_FONT: f64 = 11.5;
const TEXT_OVERHANG: f64 = 8.0;

// The piles of duplicates above and below it.
const PILE_MARGIN: f64 = 8.0;
const RECORDS_AT_HALF_LENGTH: f64 = 40.0;
const PILE_HEIGHT: f64 = 16.0;
const LABEL_RISE: f64 = 11.0;
const LABEL_DROP: f64 = 28.0;
const LABEL_FONT: f64 = 12.0;
const SHORT_LABEL_FONT: f64 = 11.0;
const IGNORED_GAP: f64 = 18.0;

// The arrow to the ignored duplicates.
const ARROW_INSET: f64 = 8.0;
const ARROW_HEAD: f64 = 4.0;
const ARROW_DROP: f64 = 6.0;
const ARROW_BEND: f64 = 10.0;

impl FlowScene {
    pub(super) fn draw_database(&mut self, FlowDatabase { effects, sent }: &FlowDatabase) {
        let columns = self.columns;
        let (body, lines) = self.tail_box();
        let left = body.x;
        let y = body.centre().y;
        let x = body.centre().x;
        let bow = BOW_SHARE * body.w;
        let [side, whole] = cylinder_paths(body, bow, body.y);
        let level = (effects.applied as f64 / (*sent).max(1) as f64).min(1.0);
        let [filled, _] = cylinder_paths(body, bow, body.bottom() - level * body.h);

        let text = |y: f64, size: f64, text: String| text_at(x, y, size, text).middle().fit(body.w + TEXT_OVERHANG);
        let mut shapes = vec![
            Ink::Edge.stroke(1.5).path(lines),
            Ink::Panel.fill().path(side),
            Ink::Ok.fill().faded(0.2).path(filled),
            Ink::Soft.stroke(1.5).path(whole),
            Ink::Text.text(
                text(
                    y + COUNT_DROP,
                    if columns.is_narrow {
                        NARROW_COUNT_FONT
                    } else {
                        COUNT_FONT
                    },
                    grouped(effects.applied),
                )
                .strong(),
            ),
            Ink::Soft.text(
                text_at(
                    x,
                    y + CAPTION_DROP,
                    CAPTION_FONT,
                    format!("stored, of {} sent", grouped(*sent)),
                )
                .middle()
                .or(text(y + CAPTION_DROP, CAPTION_FONT, "stored".to_owned()), body.w),
            ),
        ];

        let length = |records: u64| (body.w - PILE_MARGIN) * records as f64 / (records as f64 + RECORDS_AT_HALF_LENGTH);
        if effects.repeated > 0 {
            // The duplicates are drawn on top of the database.
            let width = length(effects.repeated);
            let top = body.y - bow - PILE_HEIGHT;
            let ink = intended_symptom_ink(IntendedSymptom::Repeated, self.model.intended);
            shapes.extend(striped_records(
                Rect::new(x - width / 2.0, top, width, PILE_HEIGHT),
                effects.repeated,
                ink,
            ));
            let count = grouped(effects.repeated);
            let label = text_at(x, top - LABEL_RISE, LABEL_FONT, format!("{count} stored twice"))
                .strong()
                .middle();
            shapes.push(ink.text(label.or(
                text(top - LABEL_RISE, SHORT_LABEL_FONT, format!("{count} twice")),
                body.w + TEXT_OVERHANG,
            )));
        }

        // Ignored duplicates turn away in front of the database, and collect below it.
        if effects.ignored > 0 {
            let width = length(effects.ignored);
            let top = body.bottom() + bow + IGNORED_GAP;
            let from = Point::new(left - ARROW_INSET, top + PILE_HEIGHT / 2.0);
            let tip = Point::new(x - width / 2.0 - ARROW_HEAD, top + PILE_HEIGHT / 2.0);
            let mut away = PathData::rounded(&[Point::new(from.x, y + ARROW_DROP), from, tip], ARROW_BEND);
            away.add_arrow(from, tip, ARROW_HEAD);
            shapes.push(Ink::Warn.stroke(1.5).path(away));
            shapes.extend(striped_records(
                Rect::new(x - width / 2.0, top, width, PILE_HEIGHT),
                effects.ignored,
                Ink::Warn,
            ));
            let count = grouped(effects.ignored);
            let label = text_at(x, top + LABEL_DROP, LABEL_FONT, format!("{count} duplicates ignored"))
                .strong()
                .middle();
            shapes.push(Ink::Warn.text(label.or(
                text(top + LABEL_DROP, SHORT_LABEL_FONT, format!("{count} ignored")),
                body.w + TEXT_OVERHANG,
            )));
        }
        self.add_layer("database", shapes);
    }
}
