//! A model answer as three points. The candidate ticks those that they have made.

use super::parts::prose;
use super::shortcut::use_shortcut;
use partitura_lesson::practice::{InterviewQuestion, MadePoints};
use yew::prelude::*;

pub const TITLE: &str = "You could say this. Tick the points that you made.";

#[derive(PartialEq, Properties)]
pub struct PointsProps {
    pub question: InterviewQuestion,
    pub made: MadePoints,
    pub on_change: Callback<MadePoints>,
}

/// The three points of a model answer, each with a checkbox. `made` says which of them the user's own answer has made.
#[partitura_component::component]
pub fn Points(
    PointsProps {
        question,
        made,
        on_change,
    }: &PointsProps,
) -> Html {
    // Each key clicks the checkbox that gets its ref.
    let boxes = [use_shortcut("1"), use_shortcut("2"), use_shortcut("3")];
    let point = |(index, (text, node)): (usize, (&str, NodeRef))| {
        let mut toggled = *made;
        toggled.0[index] ^= true;
        html! {
            <label class="practice-point">
                <input
                    ref={node} type="checkbox" checked={made.0[index]} onchange={on_change.reform(move |_| toggled)}
                />
                <span>{ prose(text) }</span><kbd translate="no" aria-hidden="true">{ index + 1 }</kbd>
            </label>
        }
    };
    html! {
        <>
            { for question.points().into_iter().zip(boxes).enumerate().map(point) }
            { table(&question.table) }
        </>
    }
}

/// The comparison below an answer. The first row has the headings.
fn table(rows: &[Vec<String>]) -> Html {
    let Some((headings, rows)) = rows.split_first() else {
        return Html::default();
    };
    let row = |cells: &Vec<String>| html! { <tr>{ for cells.iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <table class="data-table practice-table">
            <thead><tr>{ for headings.iter().map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}
