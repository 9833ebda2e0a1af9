//! What is around each page of the practice and the cheat sheet: the header, and the title of the window.

use gloo::utils::document;
use partitura_lesson::practice::{PracticePage, PracticeSection};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PracticeFrameProps {
    pub section: PracticeSection,
    pub children: Html,
}

#[component]
pub fn PracticeFrame(props: &PracticeFrameProps) -> Html {
    use_effect_with(props.section, |section| {
        let usual = document().title();
        document().set_title(match section {
            PracticeSection::Practice => "Kafka interview practice · Partitura",
            PracticeSection::CheatSheet => "Kafka cheat sheet · Partitura",
        });
        move || document().set_title(&usual)
    });
    // The logo of the start page, which `index.html` has.
    let logo = use_memo((), |()| {
        document()
            .query_selector("#start .start-brand svg")
            .ok()??
            .clone_node_with_deep(true)
            .ok()
    });
    let link = |page: PracticePage, text: &'static str| {
        let current = (page.section() == props.section).then_some("page");
        html! { <a href={page.to_string()} aria-current={current}>{ text }</a> }
    };
    html! {
        <div class="practice">
            <header>
                <a class="start-brand" href="#">{ (*logo).clone().map(Html::VRef) }{ "Partitura" }</a>
                <nav aria-label="Before an interview">
                    { link(PracticePage::Home, "Practice") }
                    { link(PracticePage::CheatSheet(None), "Cheat sheet") }
                </nav>
            </header>
            { props.children.clone() }
        </div>
    }
}
