//! Projections: state derived from a run's events, for the timeline, the panel and the views.

pub(crate) mod captions;
pub mod clients;
pub(crate) mod failed_records;
mod fetches;
pub mod harm;
pub mod important_events;
pub mod keyless;
mod lasting;
pub mod milestones;
pub(crate) mod open_gesture;
pub mod other_brokers;
pub(crate) mod press;
pub mod reading;
pub mod reason;
pub(crate) mod rebalance;
pub mod requests;
pub mod round_trips;
pub mod streams;
pub mod system;
pub mod traffic;
pub(crate) mod watch;

pub use watch::refusals::Refusals;

use crate::RecordName;
use crate::derived::headline::Headline;
use crate::derived::history::{History, Mark};
use crate::derived::milestone::Load;
use crate::derived::why::Labels;
use crate::time::landmark::{Landmark, Landmarks};
use captions::Captions;
use clients::ClientActivity;
use failed_records::{FailedRecords, Reader};
use fetches::Fetches;
use harm::HarmWatch;
use important_events::{ImportantEvents, mark_of};
use keyless::KeylessRecords;
use lasting::LastingConditions;
use milestones::Milestones;
use open_gesture::OpenGesture;
use other_brokers::OtherBrokerHistories;
use partitura_engine::base::{BrokerId, BrokerIds, EventId, GroupId, KeyId, Micros, NodeId, Offset, ShortMap};
use partitura_engine::command::Region;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{Event, Fact, MarkKind};
use partitura_format::counted;
use partitura_lesson::Step;
use press::Press;
use reading::ProcessedRecords;
use reason::RebalanceReasons;
use rebalance::RebalanceWatch;
use requests::ServiceRequests;
use round_trips::RoundTrips;
use streams::StreamActivity;
use system::SystemTraffic;
use traffic::Traffic;
use watch::SymptomWatch;

/// The loss of a partition's leadership by a broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LeaderChange {
    /// The old leader.
    pub from: BrokerId,
    /// The time at which the controller chose the new leader, or removed the old one if there is no new leader yet.
    pub at_us: Micros,
}

/// The state that is derived from a run's events for the timeline, the panel and the views. All of it has a bounded
/// size.
#[derive(Debug, Clone, Default)]
pub struct Projections {
    /// Throughput, lag and marks, for the timeline.
    pub history: History,
    /// The records that the shown group has processed, for the panel *Read*.
    pub reading: ProcessedRecords,
    /// The last important events, for the panel *Events*.
    pub important_events: ImportantEvents,
    /// The milestones, for the stage's headline and for the holds.
    pub milestones: Milestones,
    /// The harm to the records of the shown topic and group.
    pub harm: HarmWatch,
    /// What happened to the failed records of the shown group.
    pub retries: FailedRecords,
    /// How records move from their keys to the consumers, for the view *Flow*.
    pub traffic: Traffic,
    /// What the clients of all topics have sent and read, for the view *Clients*.
    pub clients: ClientActivity,
    /// The distances between the brokers, and the waits of the last writes, for the picture *Regions*.
    pub round_trips: RoundTrips,
    /// The last requests to the service, for the views *Outbox* and *Schemas*.
    pub requests: ServiceRequests,
    /// The outcomes of the last messages of RabbitMQ, SQS and Pulsar, for the view *Other brokers*.
    pub other_brokers: OtherBrokerHistories,
    /// What the stream applications did with their last records, for the views *Windows* and *Join*.
    pub streams: StreamActivity,
    /// How records move between all parts of the run, for the view *System*.
    pub system: SystemTraffic,
    /// Why each rebalance began, for the view *Groups*.
    pub reasons: RebalanceReasons,
    /// The moments that *Previous* jumps back to.
    pub landmarks: Landmarks,
    /// The history that symptom detection needs, for all topics and groups.
    pub watch: SymptomWatch,
    /// The last batch of the shown topic that its leader dropped as a duplicate.
    pub dropped_duplicate: Option<DroppedDuplicate>,
    /// The captions of the lesson.
    pub captions: Captions,
    /// The records of all topics that were sent without a key.
    pub keyless: KeylessRecords,
    pub(crate) rebalance: RebalanceWatch,
    pub(crate) press: Option<Press>,
    pub(crate) open_gesture: Option<OpenGesture>,
    /// The last check of the run's state for milestones.
    pub(crate) checked_us: Option<Micros>,
    /// What the last milestone about the load has said.
    pub(crate) told_load: Option<Load>,
    /// The last election of each partition, because the trace forgets old events.
    elections: ShortMap<u16, Event>,
    leader_changes: ShortMap<u16, LeaderChange>,
    /// The highest high watermark of each replica of the shown topic, because a crash resets it to a checkpoint.
    high_watermarks: ShortMap<(NodeId, u16), Offset>,
    fenced: Vec<BrokerId>,
    /// Records that were acknowledged and then lost.
    lost: u64,
    fetches: Fetches,
    lasting: LastingConditions,
    headline: Option<Headline>,
    absorbed: EventId,
    /// The group that `reading` and `retries` are about.
    group: GroupId,
    topic: Option<partitura_engine::base::TopicId>,
}

/// A batch that an idempotent producer retried, and that the leader dropped as a duplicate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DroppedDuplicate {
    /// The time at which the leader dropped the duplicate.
    pub at_us: Micros,
    /// The index of the batch's partition.
    pub partition: u16,
    /// The base offset of the original batch in the log.
    pub offset: Offset,
}

impl Projections {
    /// The headline of the last notable event, if any.
    pub fn headline(&self) -> Option<&Headline> {
        self.headline.as_ref()
    }

    /// Processes the events since the last call. `yours` says whether the user caused them, `steps` are the lesson's
    /// steps, and `lesson_records` lists the records that the lesson points at.
    pub fn absorb(&mut self, focus: Focus, yours: bool, steps: &[Step], lesson_records: &[RecordName]) {
        let topic = focus.topic_id();
        let labels = Labels {
            names: focus.world().names(),
            topic,
        };

        // The shown topic can change when a topic is created or re-created during the run, so reset its projections.
        if self.topic.is_some() && topic != self.topic {
            *self = Self {
                absorbed: self.absorbed,
                fenced: std::mem::take(&mut self.fenced),
                fetches: std::mem::take(&mut self.fetches),
                watch: std::mem::take(&mut self.watch),
                clients: std::mem::take(&mut self.clients),
                requests: std::mem::take(&mut self.requests),
                other_brokers: std::mem::take(&mut self.other_brokers),
                streams: std::mem::take(&mut self.streams),
                system: std::mem::take(&mut self.system),
                keyless: std::mem::take(&mut self.keyless),
                history: self.history.only_marks(),
                ..Self::default()
            };
        }
        self.topic = topic;

        // The shown group can change during the run, too.
        if self.group != focus.group().consumer.group {
            self.group = focus.group().consumer.group.clone();
            self.reading = ProcessedRecords::default();
            self.retries = FailedRecords::default();
            self.harm = HarmWatch::default();
            self.rebalance = RebalanceWatch::default();
            self.checked_us = None;
            self.open_gesture = None;
            self.traffic.forget_group();
        }

        let group = focus.group_key(&self.group);
        // The last event that may have lost records. Counting them reads the logs, so it is done once, at the end.
        let mut may_lose = None;
        self.traffic.prepare(focus, lesson_records);
        self.system.trails.expect(lesson_records, focus.dictionary());
        // A step's clip is the part of the run that it plays. Only clips that overlap the new events can get captions.
        let from_us = focus
            .trace()
            .since(self.absorbed)
            .next()
            .map_or(Micros::MAX, |event| event.at);
        let is_near = |(_, step): &(usize, &Step)| from_us <= step.until_us() && step.at_us <= focus.world().now();
        let clips: Vec<(usize, &Step)> = steps.iter().enumerate().filter(is_near).collect();

        for event in focus.trace().since(self.absorbed) {
            // Count a real client's fetches, and skip its events about partitions that do not exist.
            if focus.setup().serves_clients && !self.absorb_real(event, focus) {
                continue;
            }
            self.watch.absorb(event, focus.world());
            self.clients.absorb(event, focus.world());
            // About three in ten events are messages, which the remaining projections ignore.
            let is_message = matches!(event.fact, Fact::Sent(_));
            if !is_message {
                self.absorb_of_all(event, focus.world());
            }

            let is_in_clip = |(_, step): &&(usize, &Step)| (step.at_us..=step.until_us()).contains(&event.at);
            if is_message && clips.is_empty() {
                continue;
            }
            // Whether the event is about the shown topic, its clients or groups, or the cluster as a whole.
            let is_concerned = focus.concerns(event);
            // A step can show an action for another topic, so actions always count.
            if is_concerned || matches!(event.fact, Fact::Commanded(_)) {
                for clip in clips.iter().filter(is_in_clip) {
                    self.captions.absorb(event, focus, topic, *clip);
                }
            }
            if !is_concerned {
                continue;
            }

            let headline = Headline::from_event(event, focus, topic);
            if headline
                .as_ref()
                .is_some_and(|new| new.replaces(self.headline.as_ref()))
            {
                self.headline = headline;
            }
            self.absorb_of_shown(event, focus, group);
            self.note_marks(event, &labels, yours);
            match event.fact {
                Fact::LeaderElected { partition, .. } | Fact::LeaderLost { partition, .. }
                    if Some(partition.topic) == topic =>
                {
                    self.note_election(partition.index, event);
                    may_lose = Some(*event);
                }
                // The log of a new leader counts from the moment at which it learns of its election.
                Fact::BecameLeader { partition, .. } if Some(partition.topic) == topic => may_lose = Some(*event),
                Fact::Truncated { .. } | Fact::DiskLost | Fact::UnflushedLost { .. } => may_lose = Some(*event),
                Fact::BrokerFenced { broker, .. } if !self.fenced.contains(&broker) => self.fenced.push(broker),
                Fact::DuplicateDropped {
                    partition, base_offset, ..
                } if Some(partition.topic) == topic => {
                    self.dropped_duplicate = Some(DroppedDuplicate {
                        at_us: event.at,
                        partition: partition.index,
                        offset: base_offset,
                    });
                }
                Fact::BrokerUnfenced { broker } => self.note_return(event, broker, labels.names.brokers),
                _ => {}
            }
        }

        // A second region is a separate `World`, so its events are not in the trace above.
        self.system.absorb_west(focus.world());
        if let Some(event) = may_lose {
            self.count_lost(focus, &event);
        }
        self.absorbed = focus.trace().count();
    }

    /// Updates the projections that cover all topics.
    #[inline(never)]
    fn absorb_of_all(&mut self, event: &Event, world: &World) {
        self.requests.absorb(event, world);
        self.other_brokers.absorb(event);
        self.streams.absorb(event, world);
        self.system.absorb(event, Region::East, world);
        if let Fact::RecordSent {
            key, subject, sequence, ..
        } = event.fact
        {
            self.keyless.add((subject, sequence), key.is_some());
        }
    }

    /// Updates the projections of the shown topic and group.
    #[inline(never)]
    fn absorb_of_shown(&mut self, event: &Event, focus: Focus, group: Option<KeyId>) {
        let topic = self.topic;
        // Skip the consumers of other groups, which process the same records.
        if !matches!(event.node, NodeId::Consumer(_)) || focus.is_of_group(event) {
            let is_out_of_order = self.reading.absorb(event);
            self.traffic.absorb(event, focus, topic, is_out_of_order);
            let named = self.traffic.named.all();
            self.milestones
                .follow_records(event, focus, named, self.open_gesture.is_some());
            self.harm.absorb(event, focus, named, is_out_of_order);
            self.rebalance.absorb(event, focus, group);
            if let Some(open) = &mut self.open_gesture {
                open.absorb(event, focus, named);
            }
            if let NodeId::Consumer(number) = event.node
                && let Some(app) = focus.consumer_app(number)
            {
                let reader = Reader {
                    role: app.role(),
                    worker_order: app.has_workers().then_some(app.config().application.worker_order),
                };
                self.retries.absorb(event, reader);
            }
        }
        self.milestones.absorb(event, focus);
        self.important_events.absorb(event, topic);
        match event.fact {
            Fact::HighWatermarkMoved { partition, to } if Some(partition.topic) == topic => {
                let highest = self
                    .high_watermarks
                    .or_insert_with((event.node, partition.index), || to);
                *highest = to.max(*highest);
            }
            Fact::Truncated { partition, to, .. } if Some(partition.topic) == topic => {
                let highest = self
                    .high_watermarks
                    .or_insert_with((event.node, partition.index), || Offset::ZERO);
                *highest = to.min(*highest);
            }
            Fact::DiskLost => self.high_watermarks.retain(|(node, _), _| *node != event.node),
            _ => {}
        }
        self.round_trips.absorb(event, focus, topic);
        self.reasons.absorb(event, focus.trace());
        if let Some(landmark) = Landmark::from_fact(&event.fact, topic, group) {
            self.landmarks.note(landmark, event.at);
        }
        if let Fact::BatchAcknowledged { records, .. } = event.fact {
            self.history.acknowledged(event.at, records);
        }
    }

    #[inline(never)]
    fn note_marks(&mut self, event: &Event, labels: &Labels, yours: bool) {
        if let Some(mark) = mark_of(event, labels, yours) {
            self.history.mark(mark);
        }
        if let Some((kind, label)) = self.lasting.begins(event) {
            self.mark(event, kind, label);
        }
    }

    /// Counts the records that a real client has fetched. Returns `false` if the event is a real client's, and names a
    /// partition that does not exist.
    fn absorb_real(&mut self, event: &Event, focus: Focus) -> bool {
        if let Some(fetch) = self.fetches.absorb(event, focus.world()) {
            self.system.fetched(event, &fetch, focus.world());
            if fetch.group == focus.group && Some(fetch.partition.topic) == self.topic {
                self.traffic.fetched(event, &fetch, focus.world());
            }
        }
        let exists = |id| focus.authoritative_image().partitions.contains_key(&id);
        !event.node.is_external() || event.fact.partition().is_none_or(exists)
    }

    /// The last `LeaderElected` or `LeaderLost` event of that partition of the shown topic; `None` before the first.
    pub fn election(&self, partition: u16) -> Option<&Event> {
        self.elections.get(&partition)
    }

    /// The last change of that partition's leader; `None` while it has its first one.
    pub fn leader_change(&self, partition: u16) -> Option<LeaderChange> {
        self.leader_changes.get(&partition).copied()
    }

    /// The offset below which the replica of that partition on `broker` has known its records to be committed.
    pub fn known_high_watermark(&self, broker: BrokerId, partition: u16) -> Offset {
        let highest = self.high_watermarks.get(&(broker.into(), partition));
        highest.copied().unwrap_or(Offset::ZERO)
    }

    fn note_election(&mut self, partition: u16, event: &Event) {
        let from = match self.elections.insert(partition, *event).map(|last| last.fact) {
            Some(Fact::LeaderElected { leader, .. }) => Some(leader),
            // After a time without a leader, the old leader is still the one from before that.
            _ => self.leader_change(partition).map(|change| change.from),
        };
        if let Some(from) = from {
            self.leader_changes
                .insert(partition, LeaderChange { from, at_us: event.at });
        }
    }

    /// Adds a timeline marker when a fenced broker returns. The first unfencing at the start of a run gets none.
    fn note_return(&mut self, event: &Event, broker: BrokerId, ids: &BrokerIds) {
        if let Some(index) = self.fenced.iter().position(|fenced| *fenced == broker) {
            self.fenced.swap_remove(index);
            self.mark(event, MarkKind::Stable, format!("broker {} is back", ids.of(broker)));
        }
    }

    fn count_lost(&mut self, focus: Focus, event: &Event) {
        let lost = focus.ledger().outcomes.lost;
        if lost > self.lost {
            self.landmarks.note(Landmark::Loss, event.at);
            self.mark(
                event,
                MarkKind::Symptom,
                format!("{} lost", counted(lost - self.lost, "record")),
            );
        }
        self.lost = lost;
    }

    fn mark(&mut self, event: &Event, kind: MarkKind, label: String) {
        self.history.mark(Mark {
            at_us: event.at,
            kind,
            label,
            event: Some(*event),
        });
    }
}
