//! Draws the database that the consumers write to, with the duplicates that it stored again or ignored.

use super::FlowScene;
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::FlowDatabase;
use partitura_draw::symbols::{cylinder_paths, striped_records};
use partitura_draw::{Ink, PathData, Point, Rect, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;

impl FlowScene {
    pub(super) fn draw_database(&mut self, FlowDatabase { effects, sent }: &FlowDatabase) {
        let columns = self.columns;
        let (body, lines) = self.tail_box();
        let left = body.x;
        let y = body.centre().y;
        let x = body.centre().x;
        let bow = 0.1 * body.w;
        let [side, whole] = cylinder_paths(body, bow, body.y);
        let level = (effects.applied as f64 / (*sent).max(1) as f64).min(1.0);
        let [filled, _] = cylinder_paths(body, bow, body.bottom() - level * body.h);
        let text = |y: f64, size: f64, text: String| text_at(x, y, size, text).middle().fit(body.w + 8.0);
        let mut shapes = vec![
            Ink::Edge.stroke(1.5).path(lines),
            Ink::Panel.fill().path(side),
            Ink::Ok.fill().faded(0.2).path(filled),
            Ink::Soft.stroke(1.5).path(whole),
            Ink::Text.text(
                text(
                    y + 4.0,
                    if columns.is_narrow { 13.0 } else { 19.0 },
                    grouped(effects.applied),
                )
                .strong(),
            ),
            Ink::Soft.text(
                text_at(x, y + 23.0, 11.5, format!("stored, of {} sent", grouped(*sent)))
                    .middle()
                    .or(text(y + 23.0, 11.5, "stored".to_owned()), body.w),
            ),
        ];
        let length = |records: u64| (body.w - 8.0) * records as f64 / (records as f64 + 40.0);
        if effects.repeated > 0 {
            // The duplicates are drawn on top of the database.
            let width = length(effects.repeated);
            let top = body.y - bow - 16.0;
            let ink = intended_symptom_ink(IntendedSymptom::Repeated, self.model.intended);
            shapes.extend(striped_records(
                Rect::new(x - width / 2.0, top, width, 16.0),
                effects.repeated,
                ink,
            ));
            let count = grouped(effects.repeated);
            let label = text_at(x, top - 11.0, 12.0, format!("{count} stored twice"))
                .strong()
                .middle();
            shapes.push(ink.text(label.or(text(top - 11.0, 11.0, format!("{count} twice")), body.w + 8.0)));
        }
        if effects.ignored > 0 {
            let width = length(effects.ignored);
            let top = body.bottom() + bow + 18.0;
            let from = Point::new(left - 8.0, top + 8.0);
            let tip = Point::new(x - width / 2.0 - 4.0, top + 8.0);
            let mut away = PathData::rounded(&[Point::new(from.x, y + 6.0), from, tip], 10.0);
            away.add_arrow(from, tip, 4.0);
            shapes.push(Ink::Warn.stroke(1.5).path(away));
            shapes.extend(striped_records(
                Rect::new(x - width / 2.0, top, width, 16.0),
                effects.ignored,
                Ink::Warn,
            ));
            let count = grouped(effects.ignored);
            let label = text_at(x, top + 28.0, 12.0, format!("{count} duplicates ignored"))
                .strong()
                .middle();
            shapes.push(Ink::Warn.text(label.or(text(top + 28.0, 11.0, format!("{count} ignored")), body.w + 8.0)));
        }
        self.add_layer("database", shapes);
    }
}
