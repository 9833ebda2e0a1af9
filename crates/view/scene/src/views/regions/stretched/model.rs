//! The replicas of one partition, each in its site, and the latencies of the last writes.

use crate::drawing::Sheet;
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::log::Log;
use partitura_engine::observe::{Flight, FlightKind};
use partitura_run::derived::projections::round_trips::RoundTrips;
use partitura_run::derived::projections::traffic::{RecordId, Sample};

/// The maximum number of sites that are drawn, one for each corner of a triangle.
pub(super) const MAX_SITES: usize = 3;

/// One partition of a cluster with several racks.
pub(super) struct Stretched<'w> {
    pub(super) partition: u16,
    /// The sites of the partition's replicas, in the order of the assignment.
    pub(super) sites: Vec<Site<'w>>,
    /// The index of the leader in `sites`.
    pub(super) leader: Option<usize>,
    /// The unacknowledged records, the oldest first. Only the most recently sent are known.
    pub(super) unanswered: Vec<Sample>,
    pub(super) round_trips: &'w RoundTrips,
    /// The latency of a link that is not impaired.
    near_us: Micros,
}

/// A rack, with the broker that has a replica of the partition.
pub(super) struct Site<'w> {
    pub(super) rack: &'w str,
    pub(super) broker: BrokerId,
    pub(super) log: &'w Log,
    pub(super) is_down: bool,
    pub(super) is_in_sync: bool,
    /// The fraction of the broker's session timeout that is left, while it is down and not fenced yet.
    pub(super) session_left: Option<f64>,
    /// The number of records in flight from the leader, and the fraction of the distance that they have covered.
    pub(super) incoming: Option<(u32, f64)>,
}

/// How long a write has waited for its acknowledgement.
pub(super) struct Wait {
    pub(super) id: RecordId,
    pub(super) us: Micros,
    pub(super) is_over: bool,
}

impl<'w> Stretched<'w> {
    /// Builds the model for the first partition of the shown topic, with a site for each replica. Returns `None` until
    /// the partition exists.
    pub(super) fn from_sheet(sheet: &Sheet<'w>) -> Option<Self> {
        let focus = sheet.focus;
        let projections = sheet.run.projections();
        let partition = sheet.shown.view.partitions.first()?;
        let id = focus.topic_id()?.partition_at(partition.index);
        let mut brokers = partition.replicas.clone();
        if let Some(index) = brokers.iter().position(|broker| Some(*broker) == partition.leader) {
            // Only the first `MAX_SITES` replicas are drawn, and the leader must be among them.
            brokers.swap(index, index.min(MAX_SITES - 1));
        }

        // The replication messages of this partition that are in the network now.
        let mut flights = Vec::new();
        focus.flights(&mut flights);
        flights.retain(|flight| flight.kind == FlightKind::Replicate && flight.partition == id);
        let site = |broker: &BrokerId| {
            let is_down = !focus.is_alive((*broker).into());
            let flight = flights.iter().find(|flight| flight.to == (*broker).into());
            Some(Site {
                rack: focus.world().zone_of((*broker).into())?,
                broker: *broker,
                log: focus.world().replica_at(*broker, id)?.log(),
                is_down,
                is_in_sync: partition.isr.contains(broker),
                session_left: if is_down { session_left(sheet, *broker) } else { None },
                incoming: if is_down {
                    None
                } else {
                    flight.map(|flight| progress(flight, sheet.now))
                },
            })
        };
        let sites: Vec<Site> = brokers.iter().take(MAX_SITES).filter_map(site).collect();
        if sites.is_empty() {
            return None;
        }

        // The unacknowledged records are the most recently sent ones. Level 0 of the samples has every record, newest
        // first.
        let sent = projections
            .traffic
            .sent
            .newest(0)
            .filter(|sample| sample.partition == partition.index);
        let mut unanswered: Vec<Sample> = sent
            .take(projections.traffic.unacknowledged(partition.index) as usize)
            .copied()
            .collect();
        unanswered.reverse();
        Some(Self {
            partition: partition.index,
            leader: sites.iter().position(|site| Some(site.broker) == partition.leader),
            sites,
            unanswered,
            round_trips: &projections.round_trips,
            near_us: focus.setup().network.broker.latency_us,
        })
    }

    /// The one-way latency between two sites.
    pub(super) fn latency_us(&self, one: usize, other: usize) -> Micros {
        match self
            .round_trips
            .added_delay_us(self.sites[one].broker, self.sites[other].broker)
        {
            // The base latency is left out if it is below a millisecond, because it would only make the number hard to
            // read.
            added_us if added_us > self.near_us && self.near_us < 1_000 => added_us,
            added_us => added_us + self.near_us,
        }
    }

    /// All pairs of sites, as indexes in `sites`.
    pub(super) fn pairs(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        (0..self.sites.len()).flat_map(|other| (0..other).map(move |one| (one, other)))
    }

    /// The latency of the longest link.
    pub(super) fn farthest_us(&self) -> Micros {
        let all = self.pairs().map(|(one, other)| self.latency_us(one, other));
        all.max().unwrap_or(0)
    }

    /// Returns the latencies of the last acknowledged writes, followed by the wait so far of the oldest unacknowledged
    /// one.
    pub(super) fn waits(&self, now: Micros) -> Vec<Wait> {
        let over = self.round_trips.writes(self.partition).map(|write| Wait {
            id: write.id,
            us: write.waited_us,
            is_over: true,
        });
        let open = self.unanswered.first().map(|sample| Wait {
            id: sample.id,
            us: now.saturating_sub(sample.at_us),
            is_over: false,
        });
        over.chain(open).collect()
    }
}

/// Returns the number of records in `flight`, and the fraction of the distance that they have covered.
fn progress(flight: &Flight, now: Micros) -> (u32, f64) {
    let whole_us = flight.arrives_us.saturating_sub(flight.sent_us).max(1);
    (
        flight.records,
        now.saturating_sub(flight.sent_us) as f64 / whole_us as f64,
    )
}

/// Returns the fraction of a broker's session timeout that is left, or `None` if it has no session.
fn session_left(sheet: &Sheet, broker: BrokerId) -> Option<f64> {
    let world = sheet.run.world();
    let active = world.active_controller()?;
    let heard_us = world
        .controllers()
        .find(|one| one.number() == active)?
        .heard_us(broker)?;
    let left =
        1.0 - sheet.now.saturating_sub(heard_us) as f64 / world.setup().controller.broker_session_timeout_us as f64;
    (left > 0.0).then_some(left)
}
