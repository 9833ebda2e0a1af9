//! The table of the pictures.

use super::sheet::Sheet;
use crate::views::{controllers, join, other_brokers, outbox, regions, schemas, security, system, windows};
use partitura_engine::sim::World;
use partitura_run::view_id::ViewId;

/// A picture of the view *System*.
pub struct Picture {
    /// Its view, which has its name.
    pub view: ViewId,
    /// What it shows, as a tooltip and for screen readers.
    pub about: &'static str,
    /// Whether a run has the parts that it shows.
    pub applies: fn(&World) -> bool,
    pub(super) draw: fn(&mut Sheet),
}

/// All pictures, the map first.
pub const PICTURES: &[Picture] = &[
    Picture {
        view: ViewId::System,
        about: "The map of all parts, from the producers to the last reader",
        applies: |_| true,
        draw: system::draw,
    },
    Picture {
        view: ViewId::Outbox,
        about: "Each row of the service's database beside its event",
        applies: |world| world.database().is_some(),
        draw: outbox::draw,
    },
    Picture {
        view: ViewId::Schemas,
        about: "The fields of the records, and whether they fit the registry and the reader",
        applies: |world| world.service().is_some() && world.registry().is_some(),
        draw: schemas::draw,
    },
    Picture {
        view: ViewId::Regions,
        about: "The logs of each region, and the records that travel between them",
        applies: regions::applies,
        draw: regions::draw,
    },
    Picture {
        view: ViewId::OtherBrokers,
        about: "The same jobs in Kafka's log and in another broker",
        applies: other_brokers::applies,
        draw: other_brokers::draw,
    },
    Picture {
        view: ViewId::Windows,
        about: "A bucket for each window of a count, and the records that come too late",
        applies: windows::applies,
        draw: windows::draw,
    },
    Picture {
        view: ViewId::Join,
        about: "Which consumer has the row or the count of a key, and which one gets its records",
        applies: join::applies,
        draw: join::draw,
    },
    Picture {
        view: ViewId::Controllers,
        about: "The controllers with their metadata logs, and the brokers that fetch from the active one",
        applies: |world| world.controllers().count() > 1,
        draw: controllers::draw,
    },
    Picture {
        view: ViewId::Security,
        about: "The gates that each producer must pass: TLS, the password and the ACL",
        applies: |world| world.setup().broker.is_secured,
        draw: security::draw,
    },
];

impl Picture {
    /// The picture of a view; the map for a view without one.
    pub fn of(view: ViewId) -> &'static Self {
        let own = PICTURES.iter().find(|picture| picture.view == view);
        own.unwrap_or(&PICTURES[0])
    }
}
