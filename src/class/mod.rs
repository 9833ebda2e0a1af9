//! The pages for teaching a class: the ready-made class, an assignment, its worksheet, and the marking. Their rules are
//! in `partitura_exam`.

mod assignment;
mod compose;
mod hand_out;
mod marking;
mod ready;
mod sheet;
mod slide;
mod worksheet;

use crate::site::{SiteFrame, SiteSection, problem};
use assignment::AssignmentPage;
use marking::MarkingPage;
use partitura_exam::{Assignment, ClassPage};
use worksheet::Worksheet;
use yew::prelude::*;

/// Renders one of the pages for teaching a class. `parts` in an address lists the lessons and challenges of an
/// assignment.
pub fn view(page: &ClassPage) -> Html {
    // The page's address. As a Yew key, it resets a component when another assignment is opened.
    let key = page.to_string();
    let if_valid = |parts: &str, show: &dyn Fn(Assignment) -> Html| match Assignment::parse(parts) {
        Ok(assignment) => html! {
            <>
                for text in Assignment::merge_notes(parts) { <p class="class-note on-screen">{ text }</p> }
                { show(assignment) }
            </>
        },
        Err(why) => {
            html! { <main>{ problem(format!("This link is damaged, or made by another version: {why}.")) }</main> }
        }
    };
    let has_answers = matches!(page, ClassPage::Answers(_));
    let page = match page {
        ClassPage::Ready => ready::view(),
        // A slide has no site frame around it.
        ClassPage::Slide(index) => return html! { <slide::ClassSlide index={*index} /> },
        ClassPage::Compose(parts) => if_valid(parts, &|assignment| compose::view(&assignment)),
        ClassPage::Worksheet(parts) | ClassPage::Answers(parts) => if_valid(
            parts,
            &|assignment| html! { <Worksheet key={&*key} {assignment} {has_answers} /> },
        ),
        ClassPage::Assignment(parts) => if_valid(
            parts,
            &|named| html! { <AssignmentPage key={&*key} {named} work_key={Assignment::key(parts)} /> },
        ),
        ClassPage::Mark => html! { <MarkingPage link={None::<String>} /> },
        // The address itself contains the student's submission.
        ClassPage::HandIn(_) => html! { <MarkingPage link={Some(key)} /> },
    };
    html! { <SiteFrame section={SiteSection::Class}>{ page }</SiteFrame> }
}
