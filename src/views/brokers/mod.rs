//! The view *Brokers*: partitions as rows, brokers as columns, replicas as cells, records in flight above them.

mod failover;
mod flights;
mod parts;
mod picture;
mod rolling;

use super::ViewProps;
use crate::context::{MenuOf, Pace, RunContext, use_run};
use crate::panel::events::show_causes_by_id;
use flights::FlightHandle;
use partitura_run::Side;
use partitura_scene::views::brokers::{Captions, Counts};
use picture::BrokersPicture;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// The canvas of each side. The frame loop draws the records in flight on them, without Yew.
#[derive(Default, Clone, PartialEq, Store)]
pub struct FlightCanvases(pub [FlightHandle; 2]);

impl FlightCanvases {
    pub fn clear(&self) {
        self.0.iter().for_each(FlightHandle::clear);
    }
}

#[component]
pub fn BrokersView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let canvases = use_store_value::<FlightCanvases>();
    let rows_page = use_state(|| 0);
    let (page, shown) = (context.read(), context.shown(side));
    let beside = page.playback.is_comparing().then(|| Counts {
        computes: !page.layout.is_presenting,
        ..Counts::from_view(&context.shown(side.other()).view)
    });
    let on_menu = context.callback_of(side, |context, (target, x, y)| {
        context.change(|page| page.layout.menu = Some((MenuOf::Thing(target), (x, y))));
    });
    // A slide has no bar that leads back.
    let on_inside = (!page.layout.is_presenting).then(|| context.callback_of(side, RunContext::open_view));
    let selected = page.layout.selected.filter(|_| page.layout.side == side);
    let captions = Captions::for_brokers(&shown, &page.playback, side, selected, *rows_page);
    // After the use of a control, another broker may matter than the one that the story points at.
    let is_story = page.playback.control_use().is_none();
    let highlights = if is_story {
        shown.pointed.ringed.clone()
    } else {
        Vec::new()
    };
    html! {
        <BrokersPicture
            view={shown.view.clone()}
            palette={shown.palette.clone()}
            captions={Rc::new(captions)}
            on_next_page={move |()| rows_page.set(*rows_page + 1)}
            {highlights}
            labels={shown.pointed.labels.clone()}
            pointed={shown.pointed.clone()}
            {selected}
            {on_inside}
            {on_menu}
            on_why={context.callback_of(side, show_causes_by_id)}
            flights={canvases.0[side as usize].clone()}
            {beside}
            summary={if side == Side::Left { "stage-summary" } else { "stage-summary-right" }}
        />
    }
}
