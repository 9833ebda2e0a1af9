//! What is wrong, on the thing that it is about. [`SymptomMark`] has the words.

use partitura_scene::symptom_marks::SymptomMark;
use yew::{Html, classes, html};

/// A sign and a few words, in red or amber; nothing without a mark.
pub fn symptom_badge(mark: Option<&SymptomMark>) -> Html {
    let Some(mark) = mark else { return Html::default() };
    html! {
        <span class={classes!("trouble-badge", mark.severity.class())} title={mark.sentence.clone()}>
            <i aria-hidden="true">{ mark.severity.symbol() }</i>{ &mark.label }
        </span>
    }
}
