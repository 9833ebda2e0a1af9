//! UI helpers shared by the practice pages and the cheat sheet.

use crate::components::svg::px;
use crate::context::address;
use partitura_draw::{StaticPicture, svg_elements};
use partitura_lesson::Span;
use partitura_lesson::practice::{self, PracticePage, QuestionBank};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders a text, with Kafka names between backticks as inline code.
pub fn prose(text: &str) -> Html {
    let span = |span| match span {
        Span::Code(name) => html! { <code translate="no">{ name }</code> },
        Span::Text(shown) | Span::Emphasis(shown) | Span::Term { shown, .. } => shown.into(),
    };
    practice::prose(text).0.into_iter().map(span).collect()
}

/// Opens a page by its address, so that the browser can go back.
pub fn go_to(page: &PracticePage) {
    address::open_fragment(&page.to_string());
}

#[derive(PartialEq, Properties)]
pub struct ChoiceListProps<T: PartialEq> {
    pub label: AttrValue,
    /// The values, each with its text.
    pub options: Vec<(T, String)>,
    pub chosen: T,
    pub on_choose: Callback<T>,
}

/// A drop-down list with a label.
#[partitura_component::component]
pub fn ChoiceList<T: Clone + PartialEq + 'static>(props: &ChoiceListProps<T>) -> Html {
    let options = props.options.clone();
    let on_choose = props.on_choose.clone();
    let onchange = move |event: Event| {
        let index = usize::try_from(event.target_unchecked_into::<HtmlSelectElement>().selected_index());
        if let Some((value, _)) = index.ok().and_then(|index| options.get(index)) {
            on_choose.emit(value.clone());
        }
    };
    html! {
        <label>
            { &props.label }
            <select class="field" {onchange}>
                for (value, text) in &props.options {
                    <option selected={*value == props.chosen}>{ text }</option>
                }
            </select>
        </label>
    }
}

/// The options of a [`ChoiceList`] of the subjects: all of them, or the id of one.
pub fn subject_options(bank: &QuestionBank) -> Vec<(Option<String>, String)> {
    let subjects = bank
        .subjects
        .iter()
        .map(|one| (Some(one.id.clone()), one.title.clone()));
    [(None, "All subjects".to_owned())]
        .into_iter()
        .chain(subjects)
        .collect()
}

/// Renders a still picture at the width of the page. Its description for screen readers begins with `title`.
pub fn picture(picture: &StaticPicture, title: &str) -> Html {
    html! {
        <svg
            class="drawing-picture practice-picture" role="img" aria-label={format!("{title}. {}", picture.description)}
            viewBox={format!("0 0 {} {}", px(picture.size.0), px(picture.size.1))}
        >
            { Html::from_html_unchecked(svg_elements(&picture.shapes, None).into()) }
        </svg>
    }
}
