//! The *Log* view. Below its picture are the files of the selected replica, and the commands for the producers.

use super::ViewProps;
use super::drawing::DrawingView;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::context::{Pace, use_run};
use partitura_engine::sim::Command;
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use partitura_scene::views::log::files::{HEADS, rows};
use partitura_scene::views::log::writers::{LogWriter, writers};
use yew::prelude::*;

#[partitura_component::component]
pub fn LogView(&ViewProps { side }: &ViewProps) -> Html {
    let has_tools = use_run(Pace::Controls).read().has_picture_tools();
    html! {
        <div class="drawing" data-testid="logs">
            <DrawingView view={ViewId::Log} {side} />
            if has_tools { <LogTools {side} /> }
        </div>
    }
}

/// The tools below the view *Log*: buttons for the commands that each writer accepts, and a table of the files of the
/// selected replica.
#[partitura_component::component]
fn LogTools(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let page = context.read();
    let focus = page.run(side).focus();
    let opened = page
        .layout
        .replica
        .and_then(|(partition, broker)| focus.replica_at(broker, partition));
    let row = |line: &[String; 4]| TableRow::new(line.iter().map(TableCell::new));
    let files = opened.map(|replica| Vec::from_iter(rows(replica.log()).iter().map(row)));
    let command = |(text, command): (String, Command)| {
        let act = context.callback_of(side, move |context, _| context.execute(Intent::Act(command.clone())));
        button("quiet", "").on(act).text(text)
    };
    let commands = |LogWriter { name, commands, .. }| {
        let id = format!("commands-{name}");
        html! { <p data-testid={id}><b>{ name }</b>{ for commands.into_iter().map(command) }</p> }
    };
    html! {
        <div class="log-tools" data-screen-only="">
            { for writers(focus).into_iter().filter(|writer| !writer.commands.is_empty()).map(commands) }
            if let Some(rows) = files { <DataTable test_id="files" head={headings(HEADS)} {rows} /> }
        </div>
    }
}
