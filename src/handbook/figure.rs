//! The picture of a lesson step in a chapter.

use partitura_draw::svg_elements;
use partitura_handbook::HandbookStep;
use partitura_lesson::Scenario;
use partitura_scene::lesson::still::StepPictures;
use yew::prelude::*;

/// The chapter that has pictures. A lesson is played for each picture, and most lessons would delay the text.
const CHAPTER: &str = "hot-partitions";
const LESSONS: [&str; 2] = ["hot-partition", "salting"];
/// A compromise between a phone and a column of text, in CSS pixels. The picture is scaled to fit.
const SIZE: (f64, f64) = (440.0, 280.0);

/// Draws the last frame of `step`. Returns `None` if the handbook only links to that step.
pub(super) fn figure(step: &HandbookStep, lessons: &[Scenario]) -> Option<Html> {
    // Only a few lessons of one chapter have figures.
    if step.chapter != CHAPTER || !LESSONS.contains(&&*step.lesson) {
        return None;
    }
    let lesson = lessons.iter().find(|lesson| lesson.id == step.lesson)?;
    let mut pictures = StepPictures::new(lesson.clone()).ok()?;
    // The handbook counts steps from 1, and `play` from 0.
    pictures.play(step.step.checked_sub(1)?);
    let picture = pictures.picture(SIZE).ok()?;

    let (width, height) = picture.size;
    // Without a theme, the colours are CSS variables, so they follow the theme of the page.
    let shapes = svg_elements(&picture.shapes, None);
    let svg = format!(r#"<svg class="drawing-picture" viewBox="0 0 {width:.0} {height:.0}">{shapes}</svg>"#);
    Some(html! {
        <div class="handbook-figure" role="img" aria-label={picture.description}>
            { Html::from_html_unchecked(svg.into()) }
        </div>
    })
}
