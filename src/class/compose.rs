//! The page on which a teacher chooses the parts of an assignment. They are stored in the URL, so a bookmark keeps the
//! choice.

use crate::components::button::button;
use crate::components::form::SelectField;
use crate::components::icon::Icon;
use crate::context::address;
use crate::site::heading;
use partitura_exam::{Assignment, ClassPage, title_of};
use partitura_lesson::SUBJECTS;
use partitura_lesson::challenge::CHALLENGES;
use yew::prelude::*;

fn show(parts: String) {
    address::redirect(&ClassPage::Compose(parts).to_string());
}

/// Renders the page on which a teacher adds, reorders and removes the lessons and challenges of an assignment.
pub(super) fn view(assignment: &Assignment) -> Html {
    let menu = |label: &'static str, parts: Vec<(&str, String)>| {
        let not_added = parts.into_iter().filter(|(id, _)| !assignment.0.contains(id));
        let options: Vec<_> = [("", "Choose …".to_owned())]
            .into_iter()
            .chain(not_added)
            .map(|(id, title)| (id.to_owned(), title))
            .collect();
        // An assignment is written as the ids of its parts, separated by commas. `show` puts that text into the URL.
        let before = assignment.to_string();
        html! { <SelectField {label} {options} value="" on_choose={move |id| show(format!("{before},{id}"))} /> }
    };
    let row = |(index, id): (usize, &&str)| {
        // A button that applies `change` to the parts. It is disabled if that changes nothing.
        let edit_button = |label: &str, change: fn(&mut Vec<&'static str>, usize)| {
            let mut changed = assignment.clone();
            change(&mut changed.0, index);
            let button = button("quiet", "")
                .label(format!("{label}: {}", title_of(id)))
                .disabled(changed == *assignment);
            button.on(Callback::from(move |_| show(changed.to_string())))
        };
        html! {
            <li>
                <span>{ format!("{}. {}", index + 1, title_of(id)) }</span>
                { edit_button("Up", |parts, index| parts.swap(index, index.saturating_sub(1))).text("Up") }
                { edit_button("Remove", |parts, index| _ = parts.remove(index)).icon(Icon::Close) }
            </li>
        }
    };
    let lessons = SUBJECTS.iter().flat_map(|subject| subject.lessons);
    html! {
        <main>
            { heading("Your own assignment") }
            <p class="practice-lead">
                { "Students hand in their first guess at each question, and their design for each challenge." }
            </p>
            <div class="stack-row">
                { menu("Add a lesson", lessons.map(|one| (one.id, format!("{}: {}", one.term, one.question))).collect()) }
                { menu("Add a challenge", CHALLENGES.map(|(id, _)| (id, title_of(id))).into()) }
            </div>
            if !assignment.0.is_empty() {
                <ol class="class-parts">{ for assignment.0.iter().enumerate().map(row) }</ol>
                { super::hand_out::view(assignment) }
            }
        </main>
    }
}
