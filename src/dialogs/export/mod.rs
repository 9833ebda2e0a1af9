//! Saves a whole run as *Metrics as CSV* or *Trace as JSON Lines*. The worker writes the file, and a dialog shows the
//! progress.

use crate::browser::save;
use crate::components::dialog::Dialog;
use crate::context::{PageState, RunContext};
use crate::worker::JobWorker;
use futures::future::{AbortHandle, Abortable};
use partitura_run::headless::export::ExportFormat;
use partitura_worker_jobs::{ExportJob, Job, JobReply};
use web_sys::Blob;
use web_sys::js_sys::Array;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store};

#[derive(Default, Clone)]
struct ExportState {
    /// Stops the export that is under way, and with it its worker.
    abort: Option<AbortHandle>,
    /// The name of the file that is being written.
    name: Option<String>,
    /// The progress from 0 to 1, or `None` while the worker starts.
    progress: Option<f64>,
}

impl Store for ExportState {
    fn new(_: &yewdux::Context) -> Self {
        Self::default()
    }

    fn should_notify(&self, old: &Self) -> bool {
        (&self.name, self.progress) != (&old.name, old.progress)
    }
}

impl ExportState {
    fn end(&mut self) {
        std::mem::take(self).abort.iter().for_each(AbortHandle::abort);
    }
}

/// Saves a file for each run on the page.
pub fn start(context: &RunContext, format: ExportFormat) {
    let context = context.clone();
    let state = context.dispatch::<ExportState>();
    let (abort, registration) = AbortHandle::new_pair();
    state.reduce_mut(|state| {
        // Cancel any export that is still running.
        state.end();
        state.abort = Some(abort);
    });
    spawn_local(async move {
        // `Err` means that the export was cancelled.
        if let Ok(outcome) = Abortable::new(write_files(&context, format), registration).await {
            state.reduce_mut(ExportState::end);
            outcome.unwrap_or_else(|problem| context.say(problem));
        }
    });
}

/// Has a worker produce the file of each run piece by piece, updates the progress, and saves the file.
async fn write_files(context: &RunContext, format: ExportFormat) -> Result<(), String> {
    let state = context.dispatch::<ExportState>();
    let lesson_file = context.lesson_file().await?;
    let jobs = jobs(&context.read(), &lesson_file, format);
    for (name, job) in jobs {
        state.reduce_mut(|state| {
            state.name = Some(name.clone());
            state.progress = None;
        });
        let mut worker = JobWorker::start().await?;
        let pieces = Array::new();
        let mut job = Job::StartExport(job);
        while let JobReply::Piece { text, progress } = worker.run(job).await? {
            // The browser can keep a Blob on disk.
            pieces.push(gloo::file::Blob::new(text.as_str()).as_ref());
            state.reduce_mut(|state| state.progress = Some(progress));
            job = Job::ContinueExport;
        }
        let file = Blob::new_with_blob_sequence(&pieces).map_err(|_| "The browser has no space for this file.")?;
        save(&name, format.media_type(), gloo::file::Blob::from(file));
    }
    Ok(())
}

/// The name of each file, and what the worker needs to write it.
fn jobs(page: &PageState, lesson_file: &str, format: ExportFormat) -> Vec<(String, ExportJob)> {
    let playback = &page.playback;
    let extension = format.extension();
    let jobs = playback.runs().iter().map(|(side, run)| {
        let id = &run.scenario().id;
        let name = match playback.is_comparing() {
            true => format!("{id}-{}.{extension}", side.word()),
            false => format!("{id}.{extension}"),
        };
        let job = ExportJob::new(run, page.origin.as_deref(), lesson_file, playback.furthest(), format);
        (name, job)
    });
    jobs.collect()
}

/// Shows the progress of the running export, if there is one. Closing the dialog cancels it.
#[partitura_component::component]
pub fn ExportDialog() -> Html {
    let (state, dispatch) = use_store::<ExportState>();
    html! {
        if let Some(name) = &state.name {
            <Dialog
                title={format!("Writing {name}")}
                class="wide-content"
                closing="Cancel"
                ignores_backdrop=true
                on_close={dispatch.reduce_mut_callback(ExportState::end)}
            >
                <progress aria-label="Progress" value={state.progress.map(|progress| progress.to_string())} />
            </Dialog>
        }
    }
}
