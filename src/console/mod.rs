//! The console: a terminal with Kafka's tools, below the run. The crate `console` runs its commands.

mod field;
mod header;
mod output;
mod state;

use crate::context::{Pace, RunContext, address, files, use_run};
use field::CommandField;
use gloo::file::futures::read_as_bytes;
use header::ConsoleHeader;
use output::ConsoleOutput;
use partitura_console::DroppedFile;
use partitura_format::decode_lossy;
use partitura_lesson::Speed;
use partitura_run::controls::intent::Intent;
use state::{ConsoleMsg, ConsoleState};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::prelude::*;

#[derive(Default, Clone, PartialEq, Store)]
struct ConsoleSwitch {
    is_open: bool,
    /// The number of requests to open the console. Each one moves the focus to the input field.
    openings: u64,
}

/// Opens the console, and plays the run at real-time speed, as a cluster behind a terminal would run.
pub fn open(context: &RunContext) {
    context.change(|page| {
        page.playback.enter_workbench();
        page.layout.is_text_folded = true;
        page.layout.is_panel_folded = true;
        page.execute(Intent::Speed(Speed::Permille(1_000)));
        page.play();
    });
    context.dispatch().reduce_mut(|switch: &mut ConsoleSwitch| {
        switch.is_open = true;
        switch.openings += 1;
    });
}

/// The console. It stays mounted while closed, so that its output, files and history survive *Close*.
#[partitura_component::component]
pub fn Console() -> Html {
    let context = use_run(Pace::Controls);
    let switch = use_store_value::<ConsoleSwitch>();
    let redraw = use_force_update();
    let state = use_mut_ref(ConsoleState::default);
    let send = use_callback(context.clone(), {
        let state = state.clone();
        move |msg, context| {
            if state.borrow_mut().update(msg, context) {
                redraw.force_update();
            }
        }
    });
    use_console_address(&context);
    // `openings` counts the requests to open the console. Each moves the focus to the input field.
    use_effect_with((switch.openings, send.clone()), |(openings, send)| {
        if *openings > 0 {
            send.emit(ConsoleMsg::Opened);
        }
    });
    // After each render, the running command continues, because the run may have advanced.
    use_effect({
        let send = send.clone();
        move || send.emit(ConsoleMsg::Drawn)
    });

    let state = state.borrow();
    let window = &state.console.window;
    let parts = use_memo(window.output.revision(), |_| {
        window.output.parts().cloned().collect::<Vec<_>>()
    });
    if !switch.is_open {
        return Html::default();
    }
    let prompt = window.terminal.prompt();
    let topic = AttrValue::from(context.read().playback.run().focus().topic().name.clone());
    let ondrop = {
        let send = send.clone();
        move |event| read_dropped_files(&event, &send)
    };
    html! {
        <section
            class={classes!("console", state.is_large.then_some("large"))}
            aria-label="Console"
            ondragover={|event: DragEvent| event.prevent_default()}
            {ondrop}
        >
            <ConsoleHeader {prompt} {topic} is_large={state.is_large} send={&send} />
            <div class="console-screen" translate="no" ref={&state.screen} onclick={send.reform(|_| ConsoleMsg::ScreenClicked)}>
                <ConsoleOutput {parts} />
                <CommandField {prompt} field={state.field.clone()} send={&send} />
            </div>
        </section>
    }
}

/// Opens the console if the URL is `#console`, once its run is on the screen. The URL is then replaced by the link of
/// that run.
#[hook]
fn use_console_address(context: &RunContext) {
    let opened_runs = context.read().counts.focus_changes;
    let context = context.clone();
    use_effect_with(opened_runs, move |_| {
        if address::is_console() {
            open(&context);
            context.write_address();
        }
    });
}

/// Reads each file that was dropped on the console, and sends it to the console as a message.
fn read_dropped_files(event: &DragEvent, send: &Callback<ConsoleMsg>) {
    event.prevent_default();
    let Some(files) = files::dropped(event).map(gloo::file::FileList::from) else {
        return;
    };
    let send = send.clone();
    spawn_local(async move {
        for file in files.iter() {
            let content = if file.size() > DroppedFile::MAX_BYTES {
                DroppedFile::TooLarge
            } else {
                let bytes = read_as_bytes(file).await;
                bytes.map_or(DroppedFile::Unreadable, |bytes| DroppedFile::Text(decode_lossy(&bytes)))
            };
            send.emit(ConsoleMsg::File(file.name(), content));
        }
    });
}
