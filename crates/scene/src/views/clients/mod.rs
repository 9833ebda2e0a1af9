//! The view *Clients*: what follows from who a client is. It has three pictures: the quota of its `client.id`, the
//! holder of its `transactional.id`, and the traffic between its zone and the others.

mod quotas;
mod sheet;
#[cfg(test)]
mod tests;
mod transactional_ids;
mod zones;

use crate::choices::ClientsPicture;
use crate::marks::MarkPlace;
use crate::shown::ShownRun;
use crate::trouble_marks::TroubleMark;
use partitura_draw::Shape;
use partitura_run::Side;
use partitura_run::playback::Playback;
use sheet::Sheet;

/// One picture at one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct ClientsScene {
    /// Which picture it is.
    pub picture: ClientsPicture,
    /// Width and height in pixels. It is higher than its place if it has many rows.
    pub size: (f64, f64),
    /// The bands and lines, at the back.
    pub bands: Vec<Shape>,
    /// The records that have just travelled over the bands. Reduced motion leaves them out.
    pub parcels: Vec<Shape>,
    /// All other shapes.
    pub shapes: Vec<Shape>,
    /// What the open step points at.
    pub labels: Vec<Shape>,
    /// All that a step can mark.
    pub targets: Vec<MarkPlace>,
    /// The picture in words, in whole sentences.
    pub sentences: Vec<String>,
    /// The worst trouble of the run.
    pub mark: Option<TroubleMark>,
}

impl ClientsScene {
    /// The scene for a place of that size in pixels. Without a `picture`, the run chooses one.
    pub fn new(
        playback: &Playback,
        side: Side,
        shown: &ShownRun,
        picture: Option<ClientsPicture>,
        size: (f64, f64),
    ) -> Self {
        let run = playback.runs().or_left(side);
        let picture = picture.unwrap_or_else(|| ClientsPicture::from_setup(run.focus().setup()));
        let scene = Self {
            picture,
            size,
            bands: Vec::new(),
            parcels: Vec::new(),
            shapes: Vec::new(),
            labels: Vec::new(),
            targets: Vec::new(),
            sentences: Vec::new(),
            mark: TroubleMark::from_worst(&shown.marked_troubles()),
        };
        let mut sheet = Sheet::new(scene, run, shown, playback.speed());
        match picture {
            ClientsPicture::Quotas => quotas::draw(&mut sheet),
            ClientsPicture::TransactionalIds => transactional_ids::draw(&mut sheet),
            ClientsPicture::Zones => zones::draw(&mut sheet),
        }
        sheet.scene
    }
}
