//! The lines at which readers must stop: the high watermark, and the last stable offset.

use super::layout::PlacedLog;
use crate::drawing::Sheet;
use crate::target::Target;
use partitura_draw::{Ink, PathData, Rect, Shape, symbols, text_at};
use partitura_lesson::Detail;

/// Draws the last stable offset as a thick line, and shades the area `behind` it.
pub(super) fn last_stable(behind: Rect) -> [Shape; 2] {
    let line = PathData::lines(&[(behind.x, behind.y), (behind.x, behind.bottom())]);
    [
        Ink::Warn.fill().faded(0.14).rect(behind, 0.0),
        Ink::Warn.stroke(4.0).flat().path(line),
    ]
}

/// Draws the last stable offset and the high watermark of `log`, where they hold records back. Only one gets a label.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    // Each is a border between two columns, or `None` if it holds no records back.
    let [stable, high_watermark] = log.replica.lines;
    let mut shapes = Vec::new();
    let row = log.lane.union(&log.foot);
    if let Some(border) = stable {
        shapes.extend(last_stable(log.span(border..log.end(), log.lane)));
    }
    if let Some(border) = high_watermark {
        // `true` selects the thick line, for a high watermark that limits the consumers.
        shapes.push(symbols::watermark(log.border(border), (row.y, row.bottom()), true));
    }

    // A lesson that has not explained the high watermark shows only its line.
    let explained_watermark = if sheet.style.details.has(Detail::Watermark) {
        high_watermark
    } else {
        None
    };
    let stable_label = stable.map(|border| (border, "last stable offset", Ink::Warn));
    let watermark_label = explained_watermark.map(|border| (border, "high watermark", Ink::Ok));
    if log.foot.h > 0.0
        && let Some((border, name, ink)) = stable_label.or(watermark_label)
    {
        let label = |x: f64| text_at(x, log.foot.centre().y, sheet.font, name);
        let x = log.border(border);
        let width = label(0.0).width();
        // The label goes right of its line, or left of it if there is no space.
        shapes.push(ink.text(if x + width + 5.0 <= row.right() {
            label(x + 5.0)
        } else {
            label(x - 5.0).end()
        }));
    }

    // A lesson can point at the high watermark of the replica that consumers read, even if no line is drawn.
    if log.topic.is_shown && log.replica.is_read {
        let (partition, _) = log.replica.id;
        let x = log.border(high_watermark.unwrap_or(log.end()));
        sheet.target(
            Target::HighWatermark(partition.index),
            Rect::new(x - 3.0, row.y, 6.0, row.h),
        );
    }
    sheet.layer(format!("lines-{}", log.id), shapes);
}

#[cfg(test)]
mod tests {
    use crate::choices::Choices;
    use crate::details::ShownDetails;
    use crate::drawing::ViewState;
    use crate::drawing::tests::with_request;
    use crate::playing::{WIDE, open};
    use crate::views::DrawnView;
    use partitura_engine::base::SECOND;
    use partitura_lesson::{Detail, Details, ViewId};

    #[test]
    fn a_step_points_at_the_line_of_the_high_watermark_also_without_its_label() {
        let playback = open("acknowledged-invisible", 15 * SECOND);
        assert!(
            playback
                .run()
                .focus()
                .leader_of(0)
                .is_some_and(|leader| leader.high_watermark() < leader.log().end())
        );
        let target = |details: Details| {
            let drawing = with_request(&playback, WIDE, &Choices::default(), |mut request| {
                request.style.details = ShownDetails::Chosen(details);
                DrawnView::of(ViewId::Log)
                    .unwrap()
                    .draw(request, &mut ViewState::default())
            });
            drawing.bounds_of("high watermark of 0").unwrap()
        };
        assert_eq!(target(Details::NONE), target(Details::from_iter([Detail::Watermark])));
    }
}
