//! What is wrong, on the thing that it is about. [`TroubleMark`] has the words.

use partitura_scene::trouble_marks::TroubleMark;
use yew::{Html, classes, html};

/// A sign and a few words, in red or amber; nothing without a mark.
pub fn trouble_badge(mark: Option<&TroubleMark>) -> Html {
    let Some(mark) = mark else { return Html::default() };
    html! {
        <span class={classes!("trouble-badge", mark.severity.class())} title={mark.sentence.clone()}>
            <i aria-hidden="true">{ mark.severity.sign() }</i>{ &mark.label }
        </span>
    }
}
