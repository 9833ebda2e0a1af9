//! The handout of an assignment for a teacher: its link, its QR code, and its worksheet.

use crate::components::code_block::code_block;
use crate::context::article;
use crate::dialogs::share::qr::QrOffer;
use partitura_exam::{Assignment, ClassPage};
use partitura_run::plan::link::Task;
use yew::prelude::*;

/// Renders what a teacher hands out for an assignment: its link and QR code, and links to its worksheet and answers.
pub(super) fn view(assignment: &Assignment) -> Html {
    // Returns the URL fragment of a page, with the whole assignment encoded in it.
    let address = |page: fn(String) -> ClassPage| page(assignment.to_string()).to_string();
    let link = article::address_of(&address(ClassPage::Assignment));
    let task = Task {
        title: "Scan to open the assignment".to_owned(),
        text: format!("Or type {link}"),
    };
    html! {
        <section class="practice-box class-hand-out on-screen">
            <div>
                <h2>{ "The link for your students" }</h2>
                { code_block(&link) }
                <p class="practice-buttons">
                    <a class="strong" href={address(ClassPage::Assignment)}>{ "Open it" }</a>
                    <a class="quiet" href={address(ClassPage::Worksheet)}>{ "Worksheet" }</a>
                    <a class="quiet" href={address(ClassPage::Answers)}>{ "Answers" }</a>
                    <a class="quiet" href={ClassPage::Mark.to_string()}>{ "Mark a class" }</a>
                </p>
            </div>
            <div class="stack"><QrOffer {link} {task} /></div>
        </section>
    }
}
