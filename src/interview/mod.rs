//! The path before an interview: the page before its lessons, and the one after them.

mod plan;
mod result;

use crate::site::{SiteFrame, SiteSection};
use partitura_lesson::practice::PathPage;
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
