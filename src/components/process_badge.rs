//! The state of a process, and the button that changes it. [`ProcessStatus`] has the labels of both.

use super::button::button;
use partitura_engine::sim::Command;
use partitura_scene::process::{ProcessStatus, ProcessSwitch};
use yew::{AttrValue, Callback, Html, Properties, classes, html};

#[derive(PartialEq, Properties)]
pub struct ProcessBadgeProps {
    pub status: ProcessStatus,
    /// Whether the badge says how the process ended: `crashed` instead of `down`.
    #[prop_or_default]
    pub detailed: bool,
}

/// A coloured badge that names the state of a process.
#[partitura_component::component]
pub fn ProcessBadge(&ProcessBadgeProps { status, detailed }: &ProcessBadgeProps) -> Html {
    let label = if detailed {
        status.label()
    } else {
        status.simple_label()
    };
    html! { <span class={classes!("process-badge", status.badge_class())}>{ label }</span> }
}

#[derive(PartialEq, Properties)]
pub struct ProcessButtonProps {
    pub switch: ProcessSwitch,
    /// The button's name for screen readers, which says which process it controls.
    pub label: AttrValue,
    /// The kind of button: `quiet` or `ghost`.
    pub class: AttrValue,
    pub on_command: Callback<Command>,
}

/// Starts, resumes or kills a process.
#[partitura_component::component]
pub fn ProcessButton(props: &ProcessButtonProps) -> Html {
    let command = props.switch.command.clone();
    button(&props.class, "")
        .screen_only()
        .label(&props.label)
        .on(props.on_command.reform(move |_| command.clone()))
        .text(props.switch.label)
}
