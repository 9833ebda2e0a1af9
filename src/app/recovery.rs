//! Tells `static/panic/dialog.js` where a reload continues. The app cannot say that once it has panicked.

use crate::browser::set_recovery;
use crate::context::{Pace, PageState, use_run};
use partitura_run::plan::link::Link;
use partitura_run::playback::Mode;
use yew::prelude::*;

/// Updates the link at which a reload continues after a panic. Runs after each intent.
#[hook]
pub(super) fn use_recovery() {
    let context = use_run(Pace::Still);
    let page = context.read();
    let changes = (page.counts.intents, page.playback.is_lesson(), page.layout.view);
    use_effect_with(changes, {
        let context = context.clone();
        move |_| {
            let page = context.read();
            let fragment = link(&page).and_then(|link| link.to_fragment().ok());
            let label = match page.playback.is_lesson() {
                true => "Reload this step",
                false => "Reload this run",
            };
            set_recovery(&fragment.map_or_default(|text| format!("#{text}")), label);
        }
    });
}

/// Returns the link at which a reload continues after a panic: the start of the open step, or else the start of the run
/// with all of the user's changes. `None` if the current URL is enough: the editor saves its draft itself, and a live
/// run is on its server.
fn link(page: &PageState) -> Option<Link> {
    let playback = &page.playback;
    let layout = &page.layout;
    if layout.is_at_start || matches!(playback.mode(), Mode::Editor(_) | Mode::Live(_)) {
        return None;
    }
    if playback.is_lesson() && !playback.has_left_lesson() {
        // A lesson reloads without the user's changes. The link names a step, if there is one, and no time.
        let step = playback.step().map(|_| playback.step_number());
        return Some(Link {
            origin: page.origin.clone(),
            path: layout.path,
            ..Link::from_plan(&playback.run().plan().unchanged(), step, None)
        });
    }
    Some(Link {
        at_us: None,
        control: None,
        ..page.link()
    })
}
