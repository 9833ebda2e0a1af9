//! The study plan for an interview: the page before its lessons, and the pages after them.

mod answer;
mod plan;
mod result;
mod say;

pub use answer::SpokenAnswer;

use crate::site::{SiteFrame, SiteSection};
use partitura_lesson::practice::PathPage;
use plan::PathPlan;
use result::PathResult;
use say::PathSay;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct InterviewPathProps {
    pub page: PathPage,
}

#[partitura_component::component]
pub fn InterviewPath(props: &InterviewPathProps) -> Html {
    html! {
        <SiteFrame section={SiteSection::Interview}>
            { match props.page {
                PathPage::Plan => html! { <PathPlan /> },
                PathPage::Result => html! { <PathResult /> },
                PathPage::Say => html! { <PathSay /> },
            } }
        </SiteFrame>
    }
}
