//! The handbook in the page. `partitura_handbook` turns its Markdown into HTML.

pub mod chapter;
mod figure;
pub mod files;

use crate::context::library::{Loaded, use_loaded};
use crate::site::{FilesMissing, SiteFrame, SiteSection, waiting};
use chapter::ChapterText;
use partitura_handbook::HandbookAddress;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct HandbookProps {
    pub address: HandbookAddress,
}

#[partitura_component::component]
pub fn Handbook(HandbookProps { address }: &HandbookProps) -> Html {
    html! {
        <SiteFrame section={SiteSection::Handbook}>
            <ChapterPage key={address.chapter.as_str()} address={address.clone()} />
        </SiteFrame>
    }
}

/// Fetches and shows a chapter. It fetches only once, so each chapter needs its own Yew `key`.
#[partitura_component::component]
fn ChapterPage(HandbookProps { address }: &HandbookProps) -> Html {
    let id = address.chapter.clone();
    match use_loaded(true, move || files::load(id.clone())) {
        Loaded::Waiting => waiting("Loading the handbook …"),
        Loaded::Failed(problem, retry) => html! { <FilesMissing what="The handbook" {problem} {retry} /> },
        Loaded::Ready(files) => html! { <ChapterText {files} address={address.clone()} /> },
    }
}
