//! The table of the drawn views.

use super::{
    brokers, clients, controllers, disks, flow, groups, join, log, other_brokers, outbox, regions, schemas, security,
    system, windows,
};
use crate::details::ShownDetails;
use crate::drawing::{Drawing, DrawingRequest, LegendEntry, Sheet, ViewState, shared_symbols};
use partitura_engine::sim::World;
use partitura_lesson::ViewId;

/// A view that is a drawing. The others are tables and forms.
#[allow(missing_docs)] // Plain data.
pub struct DrawnView {
    pub id: ViewId,
    /// A description of what the view shows, for its tooltip and for screen readers.
    pub about: &'static str,
    /// Whether a run has the components that the view shows.
    pub applies: fn(&World) -> bool,
    draw: fn(&mut Sheet),
    /// Returns the legend entries that only this view has.
    legend: fn(ShownDetails) -> Vec<LegendEntry>,
}

/// All drawn views.
pub const DRAWN_VIEWS: &[DrawnView] = &[
    DrawnView {
        id: ViewId::Flow,
        about: "From keys through partitions to consumers",
        applies: |_| true,
        draw: flow::draw,
        legend: |_| flow::legend(),
    },
    DrawnView {
        id: ViewId::Brokers,
        about: "A row for each partition, and a column for each broker",
        applies: |_| true,
        draw: brokers::draw,
        legend: brokers::legend,
    },
    DrawnView {
        id: ViewId::System,
        about: "The map of all parts, from the producers to the last reader",
        applies: |_| true,
        draw: system::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Log,
        about: "The records in each log, with their segments, their transactions and their readers",
        applies: |_| true,
        draw: log::draw,
        legend: |_| log::legend(),
    },
    DrawnView {
        id: ViewId::Groups,
        about: "Who has owned which partition over time, and each rebalance",
        applies: |_| true,
        draw: groups::draw,
        legend: |_| groups::legend(),
    },
    DrawnView {
        id: ViewId::Disks,
        about: "What each broker has in its memory and on its disk",
        applies: |_| true,
        draw: disks::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Clients,
        about: "What follows from who a client is: its quota, its transactional id, and its zone",
        applies: |_| true,
        draw: clients::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Outbox,
        about: "The rows of the service's database, and their events in the topic",
        applies: |world| world.database().is_some(),
        draw: outbox::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Schemas,
        about: "The fields of the records, and whether they fit the registry and the reader",
        applies: |world| world.service().is_some() && world.registry().is_some(),
        draw: schemas::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Regions,
        about: "The logs of each region, and the records that travel between them",
        applies: regions::applies,
        draw: regions::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::OtherBrokers,
        about: "The same jobs in Kafka's log and in another broker",
        applies: other_brokers::applies,
        draw: other_brokers::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Windows,
        about: "A bucket for each window of a count, and the records that come too late",
        applies: windows::applies,
        draw: windows::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Join,
        about: "Which consumer has the row or the count of a key, and which one gets its records",
        applies: join::applies,
        draw: join::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Controllers,
        about: "The controllers with their metadata logs, and the brokers that fetch from the active one",
        applies: |world| world.controllers().count() > 1,
        draw: controllers::draw,
        legend: |_| Vec::new(),
    },
    DrawnView {
        id: ViewId::Security,
        about: "The gates that each application must pass: TLS, authentication, and authorization by ACLs",
        applies: |world| world.setup().broker.is_secured,
        draw: security::draw,
        legend: |_| Vec::new(),
    },
];

impl DrawnView {
    /// Looks up the drawn view with this id. `None` for a view that is a table or a form.
    pub fn of(id: ViewId) -> Option<&'static Self> {
        DRAWN_VIEWS.iter().find(|view| view.id == id)
    }

    /// Draws the view at the requested moment. `state` is what it has kept from its last drawing.
    pub fn draw(&self, request: DrawingRequest, state: &mut ViewState) -> Drawing {
        let mut sheet = Sheet::new(request, state);
        (self.draw)(&mut sheet);
        sheet.finish()
    }
}

/// Returns the legend of `view` for these details, followed by the symbols that all views share.
pub fn legend(view: ViewId, details: ShownDetails) -> Vec<LegendEntry> {
    let own = DrawnView::of(view).into_iter().flat_map(|view| (view.legend)(details));
    own.chain(shared_symbols()).collect()
}
