//! Counts how often each key goes to each partition. The counts come from actual records, so they hold for any
//! partitioner.

use super::grown;
use super::meter::Meter;
use partitura_engine::base::{KeyId, Micros};
use partitura_engine::sim::Focus;

/// The key that records were partitioned by, in relation to their subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RouteKey {
    /// The key is the record's subject.
    Own,
    /// The subject with a salt or a second part: `ad-1#3`.
    Part(KeyId),
    /// Any of several keys, when there are too many to track separately.
    Many,
    /// The records have no key.
    None,
}

impl RouteKey {
    /// Classifies the `key` of a record about `subject`.
    pub fn new(subject: KeyId, key: Option<KeyId>) -> Self {
        match key {
            None => Self::None,
            Some(key) if key == subject => Self::Own,
            Some(key) => Self::Part(key),
        }
    }

    /// Returns the key that is hashed for a record about `subject`, if there is exactly one.
    pub fn hashed(self, subject: KeyId) -> Option<KeyId> {
        match self {
            Self::Own => Some(subject),
            Self::Part(key) => Some(key),
            Self::Many | Self::None => None,
        }
    }
}

/// The records of one subject that have one key and go to one partition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Route {
    /// The subject of the records. `None` stands for all subjects beyond the first [`Routes::SUBJECTS`].
    pub subject: Option<KeyId>,
    /// The key that the partitioner got.
    pub key: RouteKey,
    /// The partition that the partitioner chose.
    pub partition: u16,
    /// The rate in records per second of virtual time, or 0 if the records have stopped.
    pub per_s: f64,
}

#[derive(Debug, Clone, Copy)]
struct CountedRoute {
    to: (u16, RouteKey),
    /// The weighted number of the route's records in the window of the rate meter.
    weight: f32,
    /// Whether no record has taken this route since the key rule changed.
    is_stale: bool,
    /// Whether partitions were added after the route's first record.
    is_old: bool,
}

#[derive(Debug, Clone, Default)]
struct SubjectRoutes {
    subject: Option<KeyId>,
    /// The subject's routes, sorted by partition and key.
    routes: Vec<CountedRoute>,
    has_stale: bool,
}

/// Counts how often each key of the shown topic goes to each partition.
#[derive(Debug, Clone, Default)]
pub struct Routes {
    meter: Meter<2_000>,
    /// The routes of each subject. The first entry is shared by all subjects that have no entry of their own.
    subjects: Vec<SubjectRoutes>,
    /// Maps a subject's dictionary index to its index in `subjects`, or to 0 if it has no entry there.
    subject_indexes: Vec<u8>,
    /// The number of the workload's subjects seen so far.
    known: usize,
    has_many_parts: bool,
}

impl Routes {
    /// The maximum number of subjects tracked separately: the first ones of the workload, and a few that the user
    /// sends.
    pub const SUBJECTS: usize = 56;
    const OF_THE_WORKLOAD: usize = 48;
    /// The maximum number of keys per subject that are tracked separately.
    pub const PARTS: u32 = 32;
    /// The weight below which a route from an earlier key rule is dropped.
    const MIN_WEIGHT: f32 = 0.1;

    /// All routes, by subject and then by partition.
    pub fn all(&self, now: Micros) -> impl Iterator<Item = Route> {
        let per_record = self.meter.per_record(now);
        self.subjects.iter().flat_map(move |of| {
            of.routes.iter().map(move |route| Route {
                subject: of.subject,
                key: route.to.1,
                partition: route.to.0,
                per_s: f64::from(route.weight) * per_record,
            })
        })
    }

    /// Returns the index of a subject among those that are tracked separately, from 1, or `None` if it is not one of
    /// them.
    pub fn index_of(&self, subject: KeyId) -> Option<usize> {
        let index = self.subject_indexes.get(subject.index()).copied().unwrap_or(0);
        (index > 0).then_some(index.into())
    }

    pub(super) fn prepare(&mut self, focus: Focus) {
        self.has_many_parts = focus.key_rule().keys_per_subject() > Self::PARTS;
        grown(&mut self.subjects, 0);
        let known = focus.known_keys();
        for subject in known.iter().take(Self::OF_THE_WORKLOAD).skip(self.known) {
            self.admit(*subject);
        }
        self.known = known.len();
    }

    fn admit(&mut self, subject: KeyId) -> usize {
        if let Some(index) = self.index_of(subject) {
            return index;
        }
        let index = self.subjects.len();
        if index > Self::SUBJECTS {
            return 0;
        }
        *grown(&mut self.subject_indexes, subject.index()) = index as u8;
        grown(&mut self.subjects, index).subject = Some(subject);
        index
    }

    /// Counts a record, and returns the key of its route.
    #[inline]
    pub(super) fn add(&mut self, at_us: Micros, subject: KeyId, key: Option<KeyId>, partition: u16) -> RouteKey {
        let factor = self.meter.add(at_us);
        self.scale(factor);
        let index = self.admit(subject);
        let key = match key {
            None => RouteKey::None,
            Some(_) if index == 0 => RouteKey::Many,
            Some(key) if key == subject => RouteKey::Own,
            Some(_) if self.has_many_parts => RouteKey::Many,
            Some(key) => RouteKey::Part(key),
        };
        self.subjects[index].add((partition, key));
        key
    }

    /// Makes the rates adapt quickly after a change in the workload's rate or in the distribution of its subjects.
    pub(super) fn load_changed(&mut self, now: Micros) {
        let factor = self.meter.forget(now);
        self.scale(factor);
    }

    pub(super) fn rule_changed(&mut self, now: Micros) {
        self.load_changed(now);
        for of in &mut self.subjects {
            of.has_stale = true;
            of.routes.iter_mut().for_each(|route| route.is_stale = true);
        }
    }

    pub(super) fn partitions_changed(&mut self) {
        let routes = self.subjects.iter_mut().flat_map(|of| &mut of.routes);
        routes.for_each(|route| route.is_old = true);
    }

    #[inline]
    fn scale(&mut self, factor: f32) {
        if factor < 1.0 {
            let routes = self.subjects.iter_mut().flat_map(|of| &mut of.routes);
            routes.for_each(|route| route.weight *= factor);
        }
    }
}

impl SubjectRoutes {
    #[inline]
    fn add(&mut self, to: (u16, RouteKey)) {
        let index = match self.routes.binary_search_by_key(&to, |route| route.to) {
            Ok(index) => index,
            Err(_) => self.begin(to),
        };
        self.routes[index].weight += 1.0;
        if self.has_stale {
            self.take_from_stale(index);
        }
    }

    /// Adds the route `to` a partition with a key, and returns its index. If the key has moved from another partition,
    /// the new route replaces the old one, and inherits its weight: its share of the recent records.
    #[cold]
    fn begin(&mut self, to: (u16, RouteKey)) -> usize {
        let (_, key) = to;
        // A single key moves only if partitions were added after its route began, which `is_old` says.
        let is_one_key = matches!(key, RouteKey::Own | RouteKey::Part(_));
        let moved = |route: &CountedRoute| {
            let (_, route_key) = route.to;
            is_one_key && route.is_old && route_key == key
        };
        let before = self.routes.iter().position(moved);
        let weight = before.map_or(0.0, |index| self.routes.remove(index).weight);
        let index = self.routes.partition_point(|route| route.to < to);
        let route = CountedRoute {
            to,
            weight,
            is_stale: false,
            is_old: false,
        };
        self.routes.insert(index, route);
        index
    }

    /// Moves weight from the subject's stale routes to the route at `index`, so that the subject's total rate stays the
    /// same.
    #[cold]
    fn take_from_stale(&mut self, index: usize) {
        // A route is stale if no record has taken it since the key rule changed. It hands over this share per call.
        const HANDED_OVER: f32 = 0.15;
        self.routes[index].is_stale = false;
        let mut taken = 0.0;
        for route in self.routes.iter_mut().filter(|route| route.is_stale) {
            taken += route.weight * HANDED_OVER;
            route.weight *= 1.0 - HANDED_OVER;
        }
        self.routes[index].weight += taken;
        // Drop the stale routes that are over, and take the rest of their weight. An unsalted key or no key at all
        // replaces the old keys at once. With several keys for a subject, old ones may still be in use, so they fade.
        let (_, key) = self.routes[index].to;
        let is_only_key = matches!(key, RouteKey::Own | RouteKey::None);
        let is_over = |route: &CountedRoute| {
            let (_, route_key) = route.to;
            let is_replaced = is_only_key && route_key != key;
            route.is_stale && (is_replaced || route.weight < Routes::MIN_WEIGHT)
        };
        self.routes[index].weight += self.routes.iter().filter(|r| is_over(r)).map(|r| r.weight).sum::<f32>();
        self.routes.retain(|route| !is_over(route));
        self.has_stale = self.routes.iter().any(|route| route.is_stale);
    }
}
