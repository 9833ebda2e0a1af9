//! Draws a still picture for a page that has no run, such as that of a design.

use crate::choices::Choices;
use crate::details::ShownDetails;
use crate::drawing::{DrawingRequest, ViewState};
use crate::shown::ShownRun;
use crate::style::Style;
use crate::views::DrawnView;
use partitura_draw::StaticPicture;
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run, Side};

/// Plays a challenge's design and draws it in the view *System*, for a viewport of `size` CSS pixels. A large design
/// overflows the viewport. `None` if the plan cannot be played.
#[must_use]
pub fn design_picture(plan: Plan, size: (f64, f64)) -> Option<StaticPicture> {
    let mut playback = Playback::new(Run::open(plan).ok()?).without_scouts();
    playback.open_challenge(false);
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
    still_picture(&playback, ViewId::System, ShownDetails::Free, size)
}

/// Draws the present moment of `playback` in `view`, for a viewport of `size` CSS pixels. `None` if the view is a table.
#[must_use]
pub fn still_picture(
    playback: &Playback,
    view: ViewId,
    details: ShownDetails,
    size: (f64, f64),
) -> Option<StaticPicture> {
    let may_point = true; // The highlights of a lesson step are drawn.
    let shown = ShownRun::from_playback(playback, Side::Left, may_point, &ShownRun::default());
    let request = DrawingRequest {
        run: playback.run(),
        style: Style {
            details,
            ..Style::from_playback(playback)
        },
        shown: &shown,
        size,
        choices: &Choices::default(),
        wants_description: true,
    };
    let drawing = DrawnView::of(view)?.draw(request, &mut ViewState::default());
    Some(drawing.still())
}
