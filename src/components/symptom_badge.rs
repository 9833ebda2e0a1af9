//! A badge that shows a symptom on the affected element. [`SymptomMark`] has its text.

use partitura_scene::symptom_marks::SymptomMark;
use yew::{Html, classes, html};

/// Renders a symptom as a symbol and a short label, in red or amber. Renders nothing for `None`.
pub fn symptom_badge(mark: Option<&SymptomMark>) -> Html {
    let Some(mark) = mark else { return Html::default() };
    html! {
        <span class={classes!("symptom-badge", mark.severity.class())} title={mark.sentence.clone()}>
            <i aria-hidden="true">{ mark.severity.symbol() }</i>{ &mark.label }
        </span>
    }
}
