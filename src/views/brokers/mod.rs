//! The view *Brokers*: partitions as rows, brokers as columns, replicas as cells, records in flight above them.

mod flights;
mod parts;
mod picture;

use super::ViewProps;
use crate::context::{MenuOf, Pace, RunContext, use_run};
use flights::FlightHandle;
use partitura_run::Side;
use partitura_scene::brokers::Counts;
use picture::BrokersPicture;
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
    html! {
        <BrokersPicture
            view={shown.view.clone()}
            palette={shown.palette.clone()}
            captions={shown.captions.clone()}
            highlights={shown.pointed.targets.clone()}
            labels={shown.pointed.labels.clone()}
            selected={page.layout.selected.filter(|_| page.layout.side == side)}
            {on_inside}
            {on_menu}
            flights={canvases.0[side as usize].clone()}
            {beside}
            summary={if side == Side::Left { "stage-summary" } else { "stage-summary-right" }}
        />
    }
}
