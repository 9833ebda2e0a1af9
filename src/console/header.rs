//! The top of the console: examples, and buttons for the keys that a phone does not have.

use super::state::ConsoleMsg;
use crate::components::button::button;
use partitura_console::{Prompt, examples};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ConsoleHeaderProps {
    pub prompt: Prompt,
    /// The topic in the picture.
    pub topic: AttrValue,
    pub is_large: bool,
    pub send: Callback<ConsoleMsg>,
}

/// Renders the console's header: example commands, and buttons for the keys that a phone does not have.
#[partitura_component::component]
pub fn ConsoleHeader(props: &ConsoleHeaderProps) -> Html {
    let example = |(name, line): (&'static str, String)| {
        let example = button("quiet", "").title(line.clone());
        example
            .on(props.send.reform(move |_| ConsoleMsg::Example(line.clone())))
            .text(name)
    };
    let message_button = |class, msg: fn() -> ConsoleMsg| button(class, "").on(props.send.reform(move |_| msg()));
    let size = if props.is_large { "Smaller" } else { "Larger" };
    html! {
        <header>
            <h2>{ "Console" }</h2>
            if props.prompt == Prompt::Command {
                <div class="console-examples">{ for examples(&props.topic).map(example) }</div>
                { message_button("ghost", || ConsoleMsg::Complete).title("Completes the word").text("Tab") }
            }
            if props.prompt == Prompt::Record {
                { message_button("ghost", || ConsoleMsg::EndInput).title("Ends the input").text("Ctrl-D") }
            }
            if props.prompt != Prompt::Command {
                { message_button("ghost", || ConsoleMsg::Interrupt).title("Ends the command").text("Ctrl-C") }
            }
            { message_button("ghost console-larger", || ConsoleMsg::Resize).text(size) }
            { message_button("ghost", || ConsoleMsg::Close).text("Close") }
        </header>
    }
}
