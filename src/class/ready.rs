//! The page of the ready-made 45-minute class, with notes for the teacher.

use super::worksheet::answers;
use crate::interview::SpokenAnswer;
use crate::site::{heading, print_button};
use partitura_exam::ClassPage;
use partitura_exam::ready_class::{GOALS, PARTS, PREREQUISITES, address_of, assignment};
use partitura_lesson::CORE_LESSONS;
use yew::prelude::*;

/// Renders the page. Each part of the class links to its presentation. A core lesson also shows its model answer, and a
/// challenge shows its best known design.
pub(super) fn view() -> Html {
    html! {
        <main>
            { heading("A class of 45 minutes") }
            <p class="practice-buttons on-screen">
                <a class="strong" href={address_of(0)}>{ "Present this class" }</a>
                <a class="quiet" href={ClassPage::Compose(String::new()).to_string()}>{ "Make your own assignment" }</a>
            </p>
            <p class="practice-lead">
                { "Page Down, or a remote control, leads from the QR code through six lessons to the homework. " }
                { "Page Up goes back." }
            </p>
            { super::hand_out::view(&assignment()) }
            <h2>{ "Learning goals" }</h2>
            <ul class="practice-bullets">for goal in GOALS { <li>{ goal }</li> }</ul>
            <h2>{ "Prerequisites" }</h2>
            <p>{ PREREQUISITES }</p>
            <h2>{ "Notes for the teacher" }</h2>
            <ol class="class-notes">
                for (index, part) in PARTS.iter().enumerate() {
                    <li>
                        <h3 class="practice-links">
                            <a href={address_of(index)}>{ part.title }</a>{ " " }<small>{ format!("{} min", part.minutes) }</small>
                        </h3>
                        <p>{ part.notes }</p>
                        if let Some(lesson) = part.id.filter(|id| CORE_LESSONS.contains(id)) {
                            <p><b>{ "The answer that students should be able to give:" }</b></p>
                            <SpokenAnswer {lesson} />
                        }
                        { part.id.and_then(answers) }
                    </li>
                }
            </ol>
            <p class="practice-buttons on-screen">{ print_button() }</p>
        </main>
    }
}
