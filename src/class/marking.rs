//! *Mark a class*: takes the students' submissions, and sends their runs to one Web Worker per core.

use crate::browser::save;
use crate::components::button::button;
use crate::components::file_button::{file_button, listed};
use crate::components::form::{checkbox, note};
use crate::context::{Pace, address, files, use_run};
use crate::site::{heading, problem};
use crate::worker::{JobWorker, worker_count};
use futures::future::try_join_all;
use partitura_exam::{ClassPage, FORGERY, MarkSheet, Marking};
use partitura_format::counted;
use std::cell::RefCell;
use web_sys::{File, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Dispatch, Store, use_store};

/// The state of marking a class. It stays in memory while a run is watched, and is never persisted, because it has
/// students' names.
#[derive(Clone, Default, PartialEq, Store)]
struct Class {
    marking: Marking,
    is_playing: bool,
    /// Why the runs have stopped.
    problem: Option<String>,
    hides_names: bool,
}

fn add(store: &Dispatch<Class>, source: &str, text: &str) {
    store.reduce_mut(|class| class.marking.add(source, text));
    play(store.clone());
}

/// Starts to simulate the lessons whose answers are not known yet, and the designs that have no marks yet. Does nothing
/// if that is already under way.
fn play(store: Dispatch<Class>) {
    if !store.get().is_playing {
        store.reduce_mut(|class| {
            class.is_playing = true;
            class.problem = None;
        });
        spawn_local(async move {
            let problem = play_all(&store).await.err();
            store.reduce_mut(|class| {
                class.is_playing = false;
                class.problem = problem;
            });
        });
    }
}

/// Simulates each lesson to find its answers, and each design to mark it, on workers. Includes those that are added
/// meanwhile.
async fn play_all(store: &Dispatch<Class>) -> Result<(), String> {
    loop {
        let lessons = store.get().marking.unsolved();
        let designs = store.get().marking.unplayed();
        let count = worker_count().min(lessons.len() + designs.len());
        if count == 0 {
            return Ok(());
        }

        // The workers share both queues. Each takes the next job when it is free.
        let lessons = RefCell::new(lessons.into_iter());
        let designs = RefCell::new(designs.into_iter());
        let next_lesson = || lessons.borrow_mut().next();
        let next_design = || designs.borrow_mut().next();
        let work = async |_| {
            let mut worker = JobWorker::start().await?;
            while let Some(revision) = next_lesson() {
                let (lesson, solutions) = worker.solve(revision).await?;
                store.reduce_mut(|class| class.marking.solve(lesson, solutions));
            }
            while let Some((challenge, file)) = next_design() {
                let marks = worker.mark(challenge, &file).await?;
                store.reduce_mut(|class| class.marking.mark(challenge, &file, marks));
            }
            Ok::<(), String>(())
        };
        try_join_all((0..count).map(work)).await?;
    }
}

/// Adds the submissions in the chosen files, and starts to mark them.
async fn add_files(store: Dispatch<Class>, chosen: Vec<File>) {
    let mut texts = Vec::new();
    for file in chosen {
        texts.push((file.name(), text_of(&file).await));
    }
    store.reduce_mut(|Class { marking, .. }| {
        for (name, text) in texts {
            match text {
                Ok(text) => marking.add(&name, &text),
                Err(why) => marking.problems.push(format!("{name} is not marked: {why}.")),
            }
        }
    });
    play(store);
}

/// The links in a file are ASCII, so other bytes around them do not matter.
async fn text_of(file: &web_sys::File) -> Result<String, String> {
    if file.size() > Marking::MAX_FILE_BYTES as f64 {
        return Err(Marking::TOO_LARGE.to_owned());
    }
    Ok(partitura_format::decode_lossy(&files::bytes_of(file).await?))
}

#[derive(PartialEq, Properties)]
pub(super) struct MarkingPageProps {
    /// The link with a student's submission, if the page was opened with one.
    pub link: Option<String>,
}

/// The teacher's page: takes submissions from a link, from pasted text or from files, and shows their marks.
#[partitura_component::component]
pub(super) fn MarkingPage(props: &MarkingPageProps) -> Html {
    let context = use_run(Pace::Still);
    let (class, store) = use_store::<Class>();
    use_effect_with((props.link.clone(), store.clone()), |(link, store)| {
        if let Some(link) = link {
            add(store, "The link", link);
            // The URL contains a student's name, and may be shown on a projector.
            address::redirect(&ClassPage::Mark.to_string());
        }
    });
    // Pasted text is taken at once, and the field is emptied for the next paste.
    let oninput = context.callback(|context, event: InputEvent| {
        let field = event.target_unchecked_into::<HtmlTextAreaElement>();
        add(&context.dispatch(), "The pasted text", &field.value());
        field.set_value("");
    });
    let on_files = context.callback(|context, chosen| spawn_local(add_files(context.dispatch(), chosen)));
    let ondrop = on_files.reform(|event: DragEvent| {
        event.prevent_default();
        listed(files::dropped(&event))
    });
    let marking = &class.marking;
    let hide = store.reduce_mut_callback_with(|class, hides| class.hides_names = hides);
    let csv = context.callback(|context, _| {
        save(
            "marks.csv",
            "text/csv",
            &*MarkSheet::new(&context.dispatch::<Class>().get().marking).csv(),
        );
    });
    let forget = store.reduce_mut_callback(|class| class.marking = Marking::default());
    let jobs_left = marking.unsolved().len() + marking.unplayed().len();
    let status = match counted(marking.submissions.len() as u64, "hand-in") {
        all if jobs_left == 0 => format!("{all} marked."),
        all => format!("{all}. Still to play: {jobs_left}."),
    };
    let allows_multiple = true;
    html! {
        <main class="marking" {ondrop}>
            { heading("Mark a class") }
            <p class="practice-lead">{ FORGERY }{ " Nothing is sent to a server, or stored: save the CSV." }</p>
            <label class="on-screen">
                { "Paste the links of Hand in, with any text around them, or drop their files here." }
                <textarea class="field" rows="2" autocorrect="off" autocapitalize="off" {oninput} />
            </label>
            <div class="practice-buttons on-screen">
                { file_button("Choose files", allows_multiple, &on_files) }
                if !marking.submissions.is_empty() {
                    { button("strong", "").disabled(jobs_left > 0).on(csv).text("Save as CSV") }
                    { button("quiet", "").on(forget).text("Another class") }
                    { checkbox("Hide the names", class.hides_names, &hide) }
                }
            </div>
            if class.hides_names && !marking.problems.is_empty() {
                { problem("Some entries are not marked. Show the names to see which.") }
            } else {
                { for marking.problems.iter().cloned().map(problem) }
            }
            if let Some(why) = &class.problem {
                { problem(why.clone()) }
                { button("strong", "").on(Callback::from(move |_| play(store.clone()))).text("Try again") }
            }
            if !marking.submissions.is_empty() {
                <h2 aria-live="polite" data-testid="marked">{ status }</h2>
                { note("● a right guess, ○ a wrong one, ✓ met, ✗ not met, – no answer. A wrong guess counts like a right one.") }
                { note("The numbers are those of the questions and requirements below, where you see the common mistakes.") }
                { note("Click a framed ✗ to play the first run that has failed, without the name.") }
                { super::sheet::view(&context, marking, class.hides_names) }
            }
        </main>
    }
}
