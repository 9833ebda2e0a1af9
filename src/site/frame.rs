//! What is around each page without a run: the header, and the title of the window.

use crate::components::button::button;
use crate::components::icon::Icon;
use crate::context::{Pace, use_run};
use crate::search;
use gloo::utils::document;
use partitura_lesson::practice::PracticeSection;
use yew::prelude::*;

partitura_words::table! {
    /// A part of the site: its address, its name in the header, and the title of the window.
    pub enum SiteSection: [&'static str; 3] {
        Interview = ["#interview", "Interview", "Before a Kafka interview"],
        Practice = ["#practice", "Practice", "Kafka interview practice"],
        CheatSheet = ["#cheat-sheet", "Cheat sheet", "Kafka cheat sheet"],
        Handbook = ["#handbook", "Handbook", "Kafka handbook"],
    }
}

impl From<PracticeSection> for SiteSection {
    fn from(section: PracticeSection) -> Self {
        match section {
            PracticeSection::Practice => Self::Practice,
            PracticeSection::CheatSheet => Self::CheatSheet,
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct SiteFrameProps {
    pub section: SiteSection,
    pub children: Html,
}

#[component]
pub fn SiteFrame(props: &SiteFrameProps) -> Html {
    use_effect_with(props.section, |section| {
        let ([.., title], usual) = (section.row(), document().title());
        document().set_title(&format!("{title} · Partitura"));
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
    let link = |section: SiteSection| {
        let ([address, name, _], current) = (section.row(), (section == props.section).then_some("page"));
        html! { <a href={address} aria-current={current}>{ name }</a> }
    };
    let search = button("ghost", "open-search").label("Search").title("Search (/)");
    let search = search.on(use_run(Pace::Still).callback(|context, _| search::open(context)));
    html! {
        <div class="practice">
            <header>
                <a class="start-brand" href="#">{ (*logo).clone().map(Html::VRef) }{ "Partitura" }</a>
                <nav aria-label="More ways">{ for SiteSection::ALL.into_iter().map(link) }</nav>
                { search.icon(Icon::Search) }
            </header>
            { props.children.clone() }
        </div>
    }
}
