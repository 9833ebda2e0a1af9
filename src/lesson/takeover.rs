//! Replaces the static HTML article of a lesson with the app, keeping the reader's step and guesses.
//! `src/articles/step.rs` writes the markup that is read here.

use super::text::typed_number;
use crate::context::{Pace, PageState, article, use_run};
use gloo::utils::document;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Hands over from the static article to the app, and draws nothing itself. The article's picture covers the app's
/// until the run has caught up.
#[partitura_component::component]
pub fn Takeover() -> Html {
    let context = use_run(Pace::Controls);
    let has_repeated_actions = use_state(|| false);
    let is_seeking = context.read().playback.is_seeking();
    use_effect_with((*has_repeated_actions, is_seeking), move |_| {
        let Some(article) = article::element() else { return };
        // The first pass repeats the reader's actions in the app. The next ones run after the app has drawn their
        // result.
        if !*has_repeated_actions {
            context.change(|page| follow_reader(page, &article));
            return has_repeated_actions.set(true);
        }
        // This attribute hides all of the article but its picture. The reading position is copied once, before that.
        if !article.has_attribute("data-taken") {
            keep_reading_position(&article);
        }
        let page = context.read();
        // While the run catches up with the lesson, the article's picture stays. Otherwise the article can go.
        if is_seeking && page.playback.is_lesson() && !page.layout.is_presenting {
            let _ = article.set_attribute("data-taken", "");
        } else {
            article.remove();
        }
    });
    Html::default()
}

fn find(inside: &Element, selector: &str) -> Option<Element> {
    inside.query_selector(selector).ok()?
}

/// Repeats in the app what the reader has done in the article: their guesses, and the step that they have turned to.
fn follow_reader(page: &mut PageState, article: &Element) {
    let count = page.playback.run().scenario().steps.len();
    // The markup counts steps from 1.
    let section = |step: usize| find(article, &format!("[data-step='{}']", step + 1));
    let turned_to = article
        .get_attribute("data-turned-to")
        .and_then(|step| step.parse::<usize>().ok());
    let open = turned_to.map_or(page.playback.step_number(), |step| step.saturating_sub(1));
    // The open step is visited last, so that the app ends up there. `open == count` stands for the summary, which is
    // reached from the final step.
    let visited_last = open.min(count.saturating_sub(1));
    for step in (0..count).filter(|step| *step != visited_last).chain([visited_last]) {
        // Visit each step that has a guess, answer it, and skip to the end of its clip.
        let guess = section(step).and_then(|section| guess_in(&section));
        if step != page.playback.step_number() && (guess.is_some() || step == visited_last) {
            page.execute(Intent::GoToStep(step));
        }
        if let Some(guess) = guess
            && page.playback.is_asking()
        {
            page.execute(Intent::Answer(guess));
            page.execute(Intent::FinishClip);
        } else if guess.is_some() && page.playback.awaited_button().is_some() {
            // This step has a button that plays its clip instead of a question, and the reader has pressed it.
            page.execute(Intent::FinishClip);
        }
    }
    if open == count && page.playback.has_summary_next() {
        page.execute(Intent::FinishClip);
        page.execute(Intent::NextStep);
    }
}

fn guess_in(section: &Element) -> Option<GivenAnswer> {
    let input = |selector| find(section, selector)?.dyn_into::<HtmlInputElement>().ok();
    match input("input:checked")?.value().as_str() {
        "number" => typed_number(&input("[type=number]")?).or(Some(GivenAnswer::Pass)),
        value => Some(value.parse().map_or(GivenAnswer::Pass, GivenAnswer::Choice)),
    }
}

/// Copies the reading state from the static article to the app: an expanded *Why?*, a half-typed number and the scroll
/// position.
fn keep_reading_position(article: &Element) -> Option<()> {
    let article_text = find(article, "[data-open] .lesson-body")?;
    let app_text = document().query_selector("#app .lesson-body").ok()??;
    if let Some(why) = find(&article_text, ".why[open]").and(find(&app_text, ".why")) {
        let _ = why.set_attribute("open", "");
    }
    let field = |inside| find(inside, "[type=number]")?.dyn_into::<HtmlInputElement>().ok();
    if let Some((typed, field)) = field(&article_text).zip(field(&app_text)) {
        field.set_value(&typed.value());
        if typed.matches(":focus") == Ok(true) {
            let _ = field.focus();
        }
    }
    app_text.set_scroll_top(article_text.scroll_top());
    Some(())
}
