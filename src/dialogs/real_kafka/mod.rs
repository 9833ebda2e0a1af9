//! The dialog *Export to a real Kafka*: the files of a design, each to copy or to download.

use crate::browser::save;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::dialog::Dialog;
use crate::context::RunContext;
use partitura_engine::setup::Setup;
use partitura_export::{DesignFile, cluster_files, design_files};
use partitura_run::Run;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct RealKafkaState {
    /// The files of the design. Empty while the dialog is closed.
    files: Rc<[DesignFile]>,
    /// The index of the file that is shown.
    shown: usize,
}

/// Opens the dialog with the design that the run has now.
pub fn open(context: &RunContext) {
    let files = files_of(context.read().panel_run());
    show(context, files);
}

/// Opens the dialog with any design.
pub fn open_with(context: &RunContext, design: &Setup) {
    show(context, design_files(design));
}

fn files_of(run: &Run) -> Vec<DesignFile> {
    cluster_files(&run.design(), &run.dynamic_configs())
}

fn show(context: &RunContext, files: Vec<DesignFile>) {
    let files = files.into();
    context.dispatch().set(RealKafkaState { files, shown: 0 });
}

fn download(file: &DesignFile) {
    // With `text/plain`, some browsers add `.txt` to the name.
    save(&file.name, "application/octet-stream", file.text.as_str());
}

/// The dialog that shows the files of a design for a real Kafka, to copy or to download. It is closed while there are
/// no files.
#[partitura_component::component]
pub fn RealKafkaDialog() -> Html {
    let (state, dispatch) = use_store::<RealKafkaState>();
    let Some(file) = state.files.get(state.shown) else {
        return Html::default();
    };
    let choice = |(index, file): (usize, &DesignFile)| {
        let show = dispatch.reduce_mut_callback(move |state| state.shown = index);
        button("ghost mono", "")
            .pressed(index == state.shown)
            .on(show)
            .text(file.name.clone())
    };
    let shown_file = file.clone();
    let all = state.files.clone();
    let save_one = button("quiet", "download-file").on(Callback::from(move |_| download(&shown_file)));
    let save_all = button("quiet", "download-files").on(Callback::from(move |_| all.iter().for_each(download)));
    let on_close = dispatch.set_callback(|()| RealKafkaState::default());
    html! {
        <Dialog title="Export to a real Kafka" class="real-kafka" id="real-kafka" {on_close}>
            <p>
                { "Put the files into one folder, and run " }<code translate="no">{ "docker compose up" }</code>
                { " there. Comments say what your application must do itself." }
            </p>
            <div class="real-kafka-parts">
                <div class="real-kafka-files" role="group" aria-label="Files">
                    { for state.files.iter().enumerate().map(choice) }
                    { save_all.text(format!("Download all {}", state.files.len())) }
                </div>
                <section aria-label={file.name.clone()}>
                    <div class="real-kafka-about"><span>{ &file.about }</span>{ save_one.text("Download") }</div>
                    { code_block(&file.text) }
                </section>
            </div>
        </Dialog>
    }
}
