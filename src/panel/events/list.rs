//! Lists the events, newest first. Each has a button that explains its causes.

use crate::components::button::choice;
use crate::components::icon::{Icon, icon_svg};
use partitura_engine::base::EventId;
use partitura_scene::panel::events::{EventFilter, EventRow};
use std::rc::Rc;
use yew::{Callback, Html, Properties, html};

#[derive(PartialEq, Properties)]
pub struct EventListProps {
    /// The events, the newest first.
    pub rows: Rc<[EventRow]>,
    pub filter: EventFilter,
    /// The only element whose events are listed, as text. `None` if the list covers the whole cluster.
    pub about: Option<String>,
    /// Called when the user changes the filter.
    pub on_filter: Callback<EventFilter>,
    /// Called when the user returns to the events of the whole cluster.
    pub on_all: Callback<()>,
    /// Called when the user asks for the causes of an event.
    pub on_why: Callback<EventId>,
}

/// The list of the run's events, with its filter. `about` names the selected element to which the list is limited.
#[partitura_component::component]
pub fn EventList(props: &EventListProps) -> Html {
    let filters = [("Important", EventFilter::Important), ("All", EventFilter::All)];
    let filters = filters.map(|(name, filter)| (name, props.filter == filter, props.on_filter.reform(move |_| filter)));
    html! {
        <div class="panel-body events" data-testid="events-panel">
            { choice("Which events", "events", &filters) }
            if let Some(about) = &props.about {
                <p class="about">
                    <span>{ "Events of " }<strong>{ about.clone() }</strong></span>
                    <button
                        type="button"
                        class="ghost square"
                        aria-label="Show all events"
                        title="Show all events"
                        onclick={props.on_all.reform(|_| ())}
                    >
                        { icon_svg(Icon::Close) }
                    </button>
                </p>
            }
            if props.rows.is_empty() {
                <p class="empty">{ "No events yet. Press Play." }</p>
            }
            <ol class="event-rows" tabindex="0" aria-label="Events, the newest first">
                { for props.rows.iter().map(|row| event(row, &props.on_why)) }
            </ol>
            <p class="hint">{ "Pick an event to see why it happened." }</p>
        </div>
    }
}

fn event(row: &EventRow, on_why: &Callback<EventId>) -> Html {
    let id = row.id;
    html! {
        <li key={id}>
            <button type="button" class="event" title="Why?" onclick={on_why.reform(move |_| id)}>
                <span class="event-time mono">{ row.moment.clone() }</span>
                <span class="event-who">{ row.who.clone() }</span>
                <span class="event-what">{ row.what.clone() }</span>
            </button>
        </li>
    }
}
