//! Fetches what one page of the handbook shows.

use super::figure::figure;
use crate::context::library;
use futures::future::{try_join, try_join_all};
use partitura_handbook::{Chapter, HandbookStep};
use partitura_lesson::Scenario;
use tiny_sort::stable::sort;
use yew::Html;

#[derive(PartialEq)]
pub struct ChapterFiles {
    /// The requested chapter, or the table of contents if it does not exist.
    pub chapter: Chapter,
    /// The next chapter in reading order.
    pub next: Option<Chapter>,
    pub moments: Vec<HandbookStep>,
    /// The lessons that `moments` link to.
    pub lessons: Vec<Scenario>,
    /// The pictures, each with the anchor of its heading.
    pub figures: Vec<(String, Html)>,
}

/// Fetches the chapter `id`, the next chapter, and the lessons that it links to.
pub async fn load(id: String) -> Result<ChapterFiles, String> {
    // The empty id names the table of contents. A moment is a lesson step that is listed below a heading of a chapter.
    let (contents, moments) = try_join(library::chapter(""), library::moments()).await?;
    let ids = contents.linked_chapters();
    // The chapter itself and the one after it. Neither is found if `id` is unknown.
    let wanted = ids.iter().skip_while(|known| **known != id).take(2);
    let moments: Vec<HandbookStep> = moments.0.into_iter().filter(|moment| moment.chapter == id).collect();
    let mut lessons: Vec<&str> = moments.iter().map(|moment| moment.lesson.as_str()).collect();
    sort(&mut lessons);
    lessons.dedup();
    let chapters = try_join_all(wanted.map(|id| library::chapter(id)));
    let (chapters, lessons) = try_join(chapters, library::lessons(lessons)).await?;
    let mut chapters = chapters.into_iter();
    let figures = moments
        .iter()
        .filter_map(|step| Some((step.heading.clone(), figure(step, &lessons)?)));
    Ok(ChapterFiles {
        figures: figures.collect(),
        // An unknown id falls back to the table of contents.
        chapter: chapters.next().unwrap_or(contents),
        next: chapters.next(),
        moments,
        lessons,
    })
}
