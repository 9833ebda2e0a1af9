//! The panel *Events*: what happened, and why.

mod list;
mod why;

use super::settings::show_setting;
use super::tabs;
use crate::browser::focus;
use crate::context::{Pace, PanelTab, RunContext, use_run};
use list::EventList;
use partitura_engine::base::EventId;
use partitura_engine::trace::Event;
use partitura_run::controls::intent::Intent;
use partitura_scene::panel::about::target_name;
use partitura_scene::panel::events::{EventFilter, Explanation, event_rows, explain, find};
use partitura_scene::target::Target;
use std::rc::Rc;
use why::WhyPanel;
use yew::{Html, html};
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct EventsState {
    filter: EventFilter,
    /// The causes shown instead of the event list, with the value of `counts.focus_changes` for which they are valid.
    explained: Option<(u64, Rc<Explanation>)>,
}

/// Opens the panel with the causes of an event.
pub fn show_causes(context: &RunContext, event: &Event) {
    let explained = context.change(|page| {
        page.open_tab(PanelTab::Events);
        (page.counts.focus_changes, Rc::new(explain(page.panel_run(), event)))
    });
    context
        .dispatch()
        .reduce_mut(|state: &mut EventsState| state.explained = Some(explained));
}

/// Opens the panel with the causes of the event that has this id.
pub fn show_causes_by_id(context: &RunContext, id: EventId) {
    let event = find(context.read().panel_run(), id);
    match event {
        Some(event) => show_causes(context, &event),
        None => context.say("This event is gone. A long run forgets its oldest events."),
    }
}

/// Opens the panel with all events of one element of the picture.
pub fn show_events_of(context: &RunContext, target: Target) {
    context.dispatch().set(EventsState {
        filter: EventFilter::All,
        explained: None,
    });
    context.change(|page| {
        page.layout.selected = Some(target);
        page.open_tab(PanelTab::Events);
    });
}

fn show_all(context: &RunContext) {
    context
        .dispatch()
        .reduce_mut(|state: &mut EventsState| state.explained = None);
    context.change(|page| page.layout.selected = None);
}

/// The tab *Events*: the list of events, or the causes of the one that the user has picked.
#[partitura_component::component]
pub(super) fn EventsPanel() -> Html {
    let context = use_run(Pace::Panel);
    let (state, dispatch) = use_store::<EventsState>();
    let page = context.read();
    let explained = state.explained.clone();
    // The counter rises when another run or topic is shown, which makes the explanation stale.
    if let Some((_, explanation)) = explained.filter(|(valid_for, _)| *valid_for == page.counts.focus_changes) {
        let on_close = dispatch.reduce_mut_callback(|state| {
            state.explained = None;
            focus(&tabs::id(PanelTab::Events));
        });
        return html! {
            <WhyPanel
                {explanation}
                {on_close}
                on_go={context.on_intent().reform(Intent::GoTo)}
                on_setting={context.callback(show_setting)}
            />
        };
    }
    let selected = page.layout.selected;
    let shown = context.shown(page.layout.side);
    html! {
        <EventList
            rows={event_rows(page.panel_run(), state.filter, selected)}
            filter={state.filter}
            about={selected.map(|target| target_name(target, &shown.view.broker_ids))}
            on_filter={dispatch.reduce_mut_callback_with(|state, filter| state.filter = filter)}
            on_all={context.callback(|context, ()| show_all(context))}
            on_why={context.callback(show_causes_by_id)}
        />
    }
}
