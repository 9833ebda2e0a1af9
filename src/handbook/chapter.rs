//! Renders a chapter with the list of its headings, and links to related lesson steps below each heading.

use super::files::ChapterFiles;
use crate::browser::{focus, is_framed};
use crate::components::icon::{Icon, icon_svg};
use crate::context::article;
use gloo::utils::{document, window};
use partitura_format::shortened;
use partitura_handbook::lesson_address;
use partitura_handbook::{Chapter, HandbookAddress, HandbookStep, Section};
use partitura_lesson::question_of;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ChapterTextProps {
    pub files: Rc<ChapterFiles>,
    pub address: HandbookAddress,
}

/// Renders a handbook chapter, and scrolls to the heading in `address`. Says so if that chapter or heading does not
/// exist.
#[partitura_component::component]
pub fn ChapterText(ChapterTextProps { files, address }: &ChapterTextProps) -> Html {
    let chapter = &files.chapter;
    let heading = chapter
        .sections
        .iter()
        .find(|section| section.anchor == address.heading);
    let shown = HandbookAddress::new(&chapter.id, heading.map_or("", |section| &section.anchor));
    // If the page was loaded as a static article, this component now replaces it.
    use_effect_with(shown, |shown| match article::element() {
        // The reader may have scrolled the static article, so its scroll position is kept.
        Some(article) => {
            let top = window().scroll_y().unwrap_or(0.0);
            article.remove();
            focus(&element_id(shown));
            window().scroll_to_with_x_and_y(0.0, top);
        }
        None => show_heading(shown),
    });
    // An unknown chapter falls back to the table of contents, which is the chapter with the empty id.
    let problem = if chapter.id != address.chapter {
        Some(format!(
            "There is no chapter “{}”. Choose one below.",
            shortened(&address.chapter, 60)
        ))
    } else {
        let missing = heading.is_none().then(|| shortened(&address.heading, 60));
        missing.map(|heading| format!("This chapter has no heading “{heading}”."))
    };
    html! {
        <main class={classes!("handbook", chapter.id.is_empty().then_some("handbook-contents"))}>
            if !chapter.id.is_empty() { { headings(chapter) } }
            <article>
                if let Some(problem) = problem { <p class="practice-problem" role="alert">{ problem }</p> }
                { for chapter.sections.iter().map(|one| section(one, files)) }
                if let Some(next) = &files.next {
                    <a class="quiet handbook-next" href={HandbookAddress::new(&next.id, "").to_string()}>
                        { "Next chapter: " }{ next.title() }
                    </a>
                }
            </article>
        </main>
    }
}

/// Returns the element id of a heading. The id equals the URL fragment, so that a browser finds the heading in a static
/// article by itself.
fn element_id(address: &HandbookAddress) -> String {
    address.to_string().split_off(1)
}

fn show_heading(address: &HandbookAddress) {
    focus(&element_id(address));
    match document().get_element_by_id(&element_id(address)) {
        // Scrolling into view would scroll the page around a frame, too.
        Some(heading) if !address.heading.is_empty() && is_framed() => {
            window().scroll_by_with_x_and_y(0.0, heading.get_bounding_client_rect().top());
        }
        Some(heading) if !address.heading.is_empty() => heading.scroll_into_view(),
        _ => window().scroll_to_with_x_and_y(0.0, 0.0),
    }
}

fn headings(chapter: &Chapter) -> Html {
    let link = |section: &Section| {
        let address = HandbookAddress::new(&chapter.id, &section.anchor);
        let href = address.to_string();
        // Scrolls on click, too, because the URL may already name this heading although the user has scrolled away.
        html! { <a {href} onclick={move |_| show_heading(&address)}>{ &section.title }</a> }
    };
    html! {
        <nav aria-label="This chapter">
            <a href={HandbookAddress::default().to_string()}>{ "← All chapters" }</a>
            { for chapter.sections.iter().filter(|section| section.level == 2).map(link) }
        </nav>
    }
}

/// Renders a section: its heading, its figures, links to the lesson steps that show it (*moments*), and its text.
fn section(section: &Section, files: &ChapterFiles) -> Html {
    let address = HandbookAddress::new(&files.chapter.id, &section.anchor);
    let moments = files.moments.iter().filter(|moment| moment.heading == section.anchor);
    let moments: Vec<Html> = moments.filter_map(|one| moment(one, files)).collect();
    let figures = files.figures.iter().filter(|(heading, _)| *heading == section.anchor);
    html! {
        <section>
            <@{format!("h{}", section.level)} id={element_id(&address)} tabindex="-1">
                <a href={address.to_string()}>{ &section.title }</a>
            </@>
            { for figures.map(|(_, figure)| figure.clone()) }
            if !moments.is_empty() { <ul class="handbook-moments" aria-label="See it happen">{ for moments }</ul> }
            <div class="handbook-text">{ Html::from_html_unchecked(section.html.clone().into()) }</div>
        </section>
    }
}

fn moment(HandbookStep { lesson, step, .. }: &HandbookStep, files: &ChapterFiles) -> Option<Html> {
    let file = files.lessons.iter().find(|file| file.id == *lesson)?;
    let title = &file.steps.get(step.checked_sub(1)?)?.title;
    let question = question_of(lesson)?;
    Some(html! {
        <li>
            <a href={lesson_address(lesson, Some(*step))}>
                { icon_svg(Icon::Play) }<b>{ title }</b>{ " " }<span>{ format!("Step {step} of “{question}”") }</span>
            </a>
        </li>
    })
}
