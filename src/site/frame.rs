//! The frame around each page without a run: the header and the window title.

use crate::components::button::button;
use crate::components::header::header;
use crate::components::icon::Icon;
use crate::context::title::use_title;
use crate::context::{Pace, use_run};
use crate::search;
use partitura_lesson::practice::PracticeSection;
use yew::prelude::*;

partitura_format::table! {
    /// A part of the site: its address, its name in the header, and the title of the window.
    pub enum SiteSection: [&'static str; 3] {
        Interview = ["#interview", "Study plan", "A study plan for a Kafka interview"],
        Practice = ["#practice", "Flashcards", "Flashcards for Kafka interview practice"],
        OnCall = ["#practice;incident", "On call", "On call: find out why a Kafka consumer lags"],
        Mock = ["#practice;mock", "Mock interview", "A mock interview on Kafka"],
        CheatSheet = ["#cheat-sheet", "Cheat sheet", "Kafka cheat sheet"],
        Handbook = ["#handbook", "Handbook", "Kafka handbook"],
        Class = ["#class", "Class", "Kafka in class"],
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

#[partitura_component::component]
pub fn SiteFrame(props: &SiteFrameProps) -> Html {
    let [.., title] = props.section.row();
    use_title(title);
    let search = button("ghost", "open-search").label("Search").title("Search (/)");
    let search = search.on(use_run(Pace::Still).callback(|context, _| search::open(context)));
    frame(props.section, search.icon(Icon::Search), props.children.clone())
}

/// Renders `page` below the site header. `open` is the current section, and `search` is the button at the end of the
/// header.
pub fn frame(open: SiteSection, search: Html, page: Html) -> Html {
    let link = |section: SiteSection| {
        let [address, name, _] = section.row();
        let current = (section == open).then_some("page");
        html! { <a href={address} aria-current={current}>{ name }</a> }
    };
    let links =
        html! { <><nav aria-label="More ways">{ for SiteSection::ALL.into_iter().map(link) }</nav>{ search }</> };
    html! { <div class="practice">{ header("", false, links) }{ page }</div> }
}
