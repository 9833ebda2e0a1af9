//! The list of a record's attempts, above the picture of *Flow*.

use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::focus::focus_picture;
use crate::components::icon::Icon;
use crate::context::{Pace, use_run};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use partitura_format::clock_ms;
use partitura_run::controls::intent::Intent;
use partitura_run::{RecordName, Side};
use partitura_scene::views::flow::attempts::{Attempt, AttemptResult, RecordAttempts};
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct AttemptListProps {
    pub side: Side,
    pub name: RecordName,
}

/// Lists each attempt to process the record `name`, with its topic and result. A dead letter gets a *Redrive* button.
#[partitura_component::component]
pub(super) fn AttemptList(AttemptListProps { side, name }: &AttemptListProps) -> Html {
    let context = use_run(Pace::Panel);
    let shown = context.shown(*side);
    let page = context.read();
    let run = page.run(*side);
    let record = RecordAttempts::from_run(run, &shown.own_view(run), name);

    // Both buttons vanish when they are pressed, so each hands the focus back to the picture.
    let close = context.callback(|context, ()| {
        focus_picture();
        context.change(|page| {
            page.layout.record = None;
            page.is_touched = true;
        });
    });
    let redrive = record.state.redrive().map(|command| {
        let onclick = context.callback_of(*side, move |context, _| {
            focus_picture();
            context.execute(Intent::Act(command.clone()));
        });
        let redrive = button("quiet", "redrive-this").title("Send this dead letter back");
        redrive.on(onclick).text("Redrive")
    });
    // A click opens the list without giving it the focus, so Escape is caught at the window.
    use_effect_with(context.clone(), {
        let close = close.clone();
        move |_| {
            let options = EventListenerOptions::run_in_capture_phase();
            let listener = EventListener::new_with_options(&window(), "keydown", options, move |event| {
                let is_covered = matches!(document().query_selector("dialog[open], .menu"), Ok(Some(_)));
                if event
                    .dyn_ref::<KeyboardEvent>()
                    .is_some_and(|event| event.key() == "Escape")
                    && !is_covered
                {
                    // On the page, Escape would also end a presentation.
                    event.stop_propagation();
                    close.emit(());
                }
            });
            move || drop(listener)
        }
    });

    let label = format!("Attempts of {}", name.label());
    let rows: Vec<TableRow> = record.attempts.iter().map(row).collect();
    html! {
        <section class="record-attempts" tabindex="0" role="group" aria-label={label} data-testid="attempts">
            <header>
                <h2>{ name.label() }</h2>
                { redrive }
                { button("ghost square", "").label("Close").on(close.reform(drop)).icon(Icon::Close) }
                <p data-testid="attempts-state">{ record.state.to_string() }</p>
            </header>
            if !rows.is_empty() {
                <DataTable ruled=true head={headings(["Time", "Topic", "Result"])} {rows} />
            }
            if record.is_cut_off { <p>{ "Later attempts are not listed." }</p> }
        </section>
    }
}

fn row(attempt: &Attempt) -> TableRow {
    let tone = if attempt.result == AttemptResult::Processed {
        "processed"
    } else {
        "failed"
    };
    TableRow::new([
        TableCell::heading(clock_ms(attempt.at_us)).class("mono"),
        TableCell::new(&attempt.topic),
        TableCell::new(attempt.result.text()).class(tone),
    ])
    .test_id("attempt")
}
