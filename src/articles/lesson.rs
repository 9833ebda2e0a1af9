//! The article of a lesson. The lesson is played for it, so its answers and pictures are those of the run.

use super::{Article, preview, rendered, step};
use crate::components::header::header;
use crate::lesson::text::prose;
use partitura_draw::StaticPicture;
use partitura_handbook::lesson_address;
use partitura_lesson::Scenario;
use partitura_run::controls::intent::Intent;
use partitura_scene::lesson::still::StepPictures;
use yew::html;

/// The article of a built-in lesson, and the picture for its preview.
pub(super) fn article(id: &str) -> Result<(Article, StaticPicture), String> {
    let lesson = Scenario::built_in(id).ok_or("its file has a mistake.")?;
    let mut pictures = StepPictures::new(lesson.clone())?;
    let mut sections = Vec::new();
    let mut previews = Vec::new();
    // Play each step. A step whose view has no static picture adds no preview.
    for (number, step) in lesson.steps.iter().enumerate() {
        pictures.execute(Intent::GoToStep(number));
        sections.push(step::played(step, &mut pictures)?);
        previews.extend(pictures.picture(preview::PICTURE_SIZE));
    }
    if pictures.playback().has_summary_next() {
        pictures.execute(Intent::NextStep);
        sections.push(step::summary(&pictures)?);
    }
    let question = lesson.question.as_ref().unwrap_or(&lesson.title);
    let titles = html! {
        <>
            <h1>{ question }</h1>
            <p class="article-lead">{ &lesson.title }{ ". " }{ prose(&lesson.summary, &lesson.glossary) }</p>
        </>
    };
    let is_brand_heading = false;
    let page = html! { <>{ header("lesson-top", is_brand_heading, titles) }<main>{ for sections }</main></> };
    let article = Article {
        fragment: lesson_address(id, None),
        revision: lesson.revision,
        title: format!("{} · Kafka lesson", lesson.title),
        description: format!("{question} {}", lesson.summary),
        preview: id.to_owned(),
        html: rendered(page),
    };
    // Take the second picture if there is one, because the first step often only sets the scene.
    let preview = previews
        .into_iter()
        .take(2)
        .next_back()
        .ok_or("no step has a picture.")?;
    Ok((article, preview.with_caption(question)))
}
