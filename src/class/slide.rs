//! A slide between the lessons of the ready-made class: a task, with the QR code and the URL of the assignment.

use crate::browser::has_full_screen;
use crate::context::{address, article};
use crate::dialogs::share::qr::{code, local_address_warning};
use crate::keyboard::KeyPress;
use crate::slides::toggle_full_screen;
use gloo::events::{EventListener, EventListenerOptions};
use partitura_exam::ready_class::{PARTS, address_of};
use partitura_exam::{ClassPage, title_of};
use partitura_run::plan::handout::QrPicture;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct ClassSlideProps {
    /// The index of the slide's part in `PARTS`.
    pub index: usize,
}

/// Renders the slide for part `index` of the ready-made class, with the QR code of the students' page. Arrow keys turn
/// the slides.
#[partitura_component::component]
pub(super) fn ClassSlide(&ClassSlideProps { index }: &ClassSlideProps) -> Html {
    let index = index.min(PARTS.len() - 1);
    use_effect_with(index, |&index| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&gloo::utils::window(), "keydown", options, move |event| {
            press(event, index);
        });
        move || drop(listener)
    });
    let part = &PARTS[index];
    let link = article::address_of(ClassPage::STUDENT);
    html! {
        <main class="slide class-slide" data-testid="class-slide">
            <div>
                { QrPicture::new(&link).as_ref().map(code) }
                <section>
                    <h1>{ part.title }</h1>
                    if let Some(id) = part.id { <h2>{ title_of(id) }</h2> }
                    <p>{ part.slide }</p>
                    <p class="mono" translate="no" data-testid="address">{ link.split_once("://").map_or(&*link, |(_, rest)| rest) }</p>
                    { local_address_warning() }
                </section>
            </div>
            <footer class="slide-foot">
                if index > 0 { <a class="ghost" href={address_of(index - 1)}>{ "Back" }</a> }
                if index + 1 < PARTS.len() { <a class="ghost" href={address_of(index + 1)}>{ "Next (Page Down)" }</a> }
                <p>{ format!("Part {} of {}", index + 1, PARTS.len()) }</p>
                if has_full_screen() {
                    <button type="button" class="ghost" onclick={|_| toggle_full_screen()}>{ "Full screen (F)" }</button>
                }
                <a class="ghost" href={ClassPage::Ready.to_string()}>{ "Leave (Esc)" }</a>
            </footer>
        </main>
    }
}

/// Handles a key press on a slide. Page Down does nothing on the last slide, so that an extra press does not hide the
/// homework.
fn press(event: &Event, index: usize) {
    let Some(key) = KeyPress::plain_for_page(event) else {
        return;
    };
    match key.as_str() {
        "PageDown" | "ArrowRight" => address::open_fragment(&address_of((index + 1).min(PARTS.len() - 1))),
        "PageUp" | "ArrowLeft" => address::open_fragment(&address_of(index.saturating_sub(1))),
        // The start button of a remote control sends F5.
        "f" | "F5" => toggle_full_screen(),
        "Escape" => address::open_fragment(&ClassPage::Ready.to_string()),
        _ => return,
    }
    event.prevent_default();
}
