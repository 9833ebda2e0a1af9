//! The article of a chapter of the handbook.

use super::{Article, rendered};
use crate::handbook::chapter::ChapterText;
use crate::handbook::files;
use crate::site::frame::{SiteSection, frame};
use futures::executor::block_on;
use partitura_format::shortened;
use partitura_handbook::HandbookAddress;
use partitura_scene::lesson::live;
use std::rc::Rc;
use yew::html;

/// Search engines show about this many characters of a description.
const DESCRIPTION: usize = 160;

/// Renders the handbook chapter `id` as an article. An empty id gives the table of contents.
pub(super) fn article(id: &str) -> Result<Article, String> {
    let files = Rc::new(block_on(files::load(id.to_owned()))?);
    let address = HandbookAddress::new(id, "");
    let first_paragraph = files
        .chapter
        .sections
        .iter()
        .find_map(|section| section.text.lines().next());
    // The search needs the app, so a placeholder reserves its space.
    let search = html! { <span class="ghost"></span> };
    Ok(Article {
        fragment: address.to_string(),
        revision: partitura_lesson::Revision::FIRST,
        title: format!("{} · Kafka handbook", files.chapter.title()),
        description: shortened(first_paragraph.unwrap_or_default(), DESCRIPTION),
        // The link preview is the picture of the first lesson that the chapter refers to, or else the site's.
        preview: files
            .moments
            .first()
            .map_or(live::LESSON, |moment| &moment.lesson)
            .to_owned(),
        html: rendered(frame(
            SiteSection::Handbook,
            search,
            html! { <ChapterText {files} {address} /> },
        )),
    })
}
