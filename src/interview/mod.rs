//! The path before an interview: the page before its lessons, and the one after them.

mod guesses;
mod plan;
mod result;

pub use guesses::GuessRecorder;

use crate::site::{SiteFrame, SiteSection};
use partitura_lesson::practice::PathPage;
use partitura_library::lesson_address;
use plan::PathPlan;
use result::PathResult;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct InterviewPathProps {
    pub page: PathPage,
}

#[component]
pub fn InterviewPath(props: &InterviewPathProps) -> Html {
    html! {
        <SiteFrame section={SiteSection::Interview}>
            if props.page == PathPage::Plan { <PathPlan /> } else { <PathResult /> }
        </SiteFrame>
    }
}

/// The address of a lesson that leads to the next one of the path. `step` counts from 1.
fn on_the_path(lesson: &str, step: Option<usize>) -> String {
    lesson_address(lesson, step) + ";path=interview"
}
