//! Renders the output of the console's commands.

use partitura_console::{OutputKind, OutputPart, Stream};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ConsoleOutputProps {
    pub parts: Rc<Vec<OutputPart>>,
}

#[partitura_component::component]
pub fn ConsoleOutput(props: &ConsoleOutputProps) -> Html {
    html! {
        <pre translate="no" class="console-output" role="log" aria-label="Output" tabindex="0">
            for part in props.parts.iter() {
                <span key={part.number} class={class_of(part.kind)}>{ AttrValue::from(part.text.clone()) }</span>
            }
        </pre>
    }
}

fn class_of(kind: OutputKind) -> &'static str {
    match kind {
        OutputKind::Printed(Stream::Out | Stream::Clear) => "console-out",
        OutputKind::Printed(Stream::Err) => "console-err",
        OutputKind::Printed(Stream::Usage) => "console-usage",
        OutputKind::Printed(Stream::Note) => "console-note",
        OutputKind::Printed(Stream::Echo) => "console-echo",
        OutputKind::Choices => "console-choices",
    }
}
