//! A lesson on the page: its questions and texts, the line above the picture, and the editor.

pub mod announcement;
pub mod attempts;
pub mod caption;
pub mod control;
pub mod editor;
pub mod takeover;
pub mod text;
pub mod verdict;
mod why;

pub use text::LessonText;

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::context::{Pace, use_run};
use editor::Editor;
use yew::prelude::*;

/// The panel left of the picture, with the text of the lesson and the task or the editor.
#[partitura_component::component]
pub fn TextPanel() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let is_folded = page.layout.is_text_folded;
    let playback = &page.playback;
    let phase = [playback.is_asking(), playback.awaits_result(), playback.is_at_summary()];
    let text = (playback.step_number(), phase);
    // Each step, and each phase of a step, has another text, which is read from its top.
    use_effect_with((!is_folded).then_some(text), |text| {
        if text.is_some() {
            scroll_to_top();
        }
    });
    // A link far down on the start page leads to the top of its run.
    use_effect_with((), |()| scroll_to_top());
    if is_folded {
        let unfold = button("ghost", "fold-reader").title("Open the text").folded();
        let unfold = unfold.on(context.on_change(|page, _| page.layout.is_text_folded = false));
        return html! {
            <aside class="panel left rail" aria-label="Lesson, closed">
                if page.has_text() { { unfold.html(html! { <>{ icon_svg(Icon::FoldRight) }<span>{ "Lesson" }</span></> }) } }
            </aside>
        };
    }
    html! {
        <aside class="panel left" aria-label="The lesson">
            if page.playback.mode().is_editor() { <Editor /> } else { <Task /> }
            <LessonText />
            if !page.playback.mode().is_editor() { <announcement::Announcement /> }
        </aside>
    }
}

/// Scrolls the lesson text to the top, and the window too, because in the workbench on a phone the whole page scrolls.
fn scroll_to_top() {
    if let Ok(Some(body)) = gloo::utils::document().query_selector(".lesson-body") {
        body.set_scroll_top(0);
    }
    gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Shows the task that came with a shared link, if there is one.
#[partitura_component::component]
pub fn Task() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    html! {
        if let Some(task) = page.task() {
            <section class="task" aria-label="Your task" tabindex="0" data-testid="task">
                <p class="eyebrow">{ "Your task" }</p>
                <h2>{ &page.playback.run().scenario().title }</h2>
                <p>{ &task.text }</p>
            </section>
        }
    }
}
