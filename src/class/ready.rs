//! The ready class, with the notes for its teacher.

use crate::site::{heading, print_button};
use partitura_exam::ClassPage;
use partitura_exam::ready_class::{PARTS, assignment};
use yew::prelude::*;

pub(super) fn view() -> Html {
    html! {
        <main>
            { heading("A class of 45 minutes") }
            <p class="practice-lead practice-links">
                { "Students need a phone or a laptop, and no account. Open their link on the projector, too. Or " }
                <a href={ClassPage::Compose(String::new()).to_string()}>{ "make your own assignment" }</a>{ "." }
            </p>
            { super::hand_out::view(&assignment()) }
            <h2>{ "Notes for the teacher" }</h2>
            <ol class="class-notes">
                for part in &PARTS {
                    <li>
                        <h3>{ part.title }{ " " }<small>{ format!("{} min", part.minutes) }</small></h3><p>{ part.notes }</p>
                    </li>
                }
            </ol>
            <p class="practice-buttons on-screen">{ print_button() }</p>
        </main>
    }
}
