//! Which key goes to which partition, and how often. It is counted, so it holds for any partitioner.

use super::grown;
use super::meter::Meter;
use partitura_engine::base::{KeyId, Micros};
use partitura_engine::sim::Focus;

/// The key of the records of a route.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RouteKey {
    /// The subject itself.
    Own,
    /// The subject with a salt or a second part: `ad-1#3`.
    Part(KeyId),
    /// Too many keys to tell them apart.
    Many,
    /// The records have no key.
    None,
}

/// The records of one subject that have one key and go to one partition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Route {
    /// `None` for all subjects beyond [`Routes::SUBJECTS`] together.
    pub subject: Option<KeyId>,
    /// The key that the partitioner got.
    pub key: RouteKey,
    /// The partition that it chose.
    pub partition: u16,
    /// Records per second of virtual time; 0 if they have stopped.
    pub per_s: f64,
}

#[derive(Debug, Clone, Copy)]
struct CountedRoute {
    to: (u16, RouteKey),
    /// The route's records in the window of the meter.
    weight: f32,
    /// No record has taken it since the rule for keys changed.
    is_stale: bool,
    /// Partitions were added after its first record.
    is_old: bool,
}

#[derive(Debug, Clone, Default)]
struct SubjectRoutes {
    subject: Option<KeyId>,
    /// Sorted by `to`.
    routes: Vec<CountedRoute>,
    has_stale: bool,
}

/// The routes of the shown topic.
#[derive(Debug, Clone, Default)]
pub struct Routes {
    meter: Meter<2_000>,
    /// The first entry is for all subjects without one of their own.
    subjects: Vec<SubjectRoutes>,
    /// By the subject's index in the dictionary: its place in `subjects`, or 0.
    places: Vec<u8>,
    /// How many of the workload's subjects were looked at.
    known: usize,
    has_many_parts: bool,
}

impl Routes {
    /// Subjects with routes of their own: the first of the workload, and a few that a person sends.
    pub const SUBJECTS: usize = 56;
    const OF_THE_WORKLOAD: usize = 48;
    /// Keys of one subject that are told apart.
    pub const PARTS: u32 = 32;
    /// A route of an earlier rule is forgotten below this weight.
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

    /// A small number for a subject that has routes of its own.
    pub fn place_of(&self, subject: KeyId) -> Option<usize> {
        let place = self.places.get(subject.index()).copied().unwrap_or(0);
        (place > 0).then_some(place.into())
    }

    pub(super) fn prepare(&mut self, world: Focus) {
        self.has_many_parts = world.key_rule().keys_of_each() > Self::PARTS;
        grown(&mut self.subjects, 0);
        let known = world.known_keys();
        for subject in known.iter().take(Self::OF_THE_WORKLOAD).skip(self.known) {
            self.admit(*subject);
        }
        self.known = known.len();
    }

    fn admit(&mut self, subject: KeyId) -> usize {
        if let Some(place) = self.place_of(subject) {
            return place;
        }
        let place = self.subjects.len();
        if place > Self::SUBJECTS {
            return 0;
        }
        *grown(&mut self.places, subject.index()) = place as u8;
        grown(&mut self.subjects, place).subject = Some(subject);
        place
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

    /// The rate or the shares of the subjects have changed.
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

    /// Adds a route. A key that has moved to another partition takes its weight along.
    #[cold]
    fn begin(&mut self, to: (u16, RouteKey)) -> usize {
        let is_one_key = matches!(to.1, RouteKey::Own | RouteKey::Part(_));
        let moved = |route: &CountedRoute| is_one_key && route.is_old && route.to.1 == to.1;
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

    /// The subject keeps its rate, while its old routes hand it over to the new ones.
    #[cold]
    fn take_from_stale(&mut self, index: usize) {
        const HANDED_OVER: f32 = 0.15;
        self.routes[index].is_stale = false;
        let mut taken = 0.0;
        for route in self.routes.iter_mut().filter(|route| route.is_stale) {
            taken += route.weight * HANDED_OVER;
            route.weight *= 1.0 - HANDED_OVER;
        }
        self.routes[index].weight += taken;
        // With one key for each subject, or with none, the first record shows that the old keys are out of use.
        let key = self.routes[index].to.1;
        let is_only = matches!(key, RouteKey::Own | RouteKey::None);
        let is_over = |route: &CountedRoute| {
            let is_replaced = is_only && route.to.1 != key;
            route.is_stale && (is_replaced || route.weight < Routes::MIN_WEIGHT)
        };
        self.routes[index].weight += self.routes.iter().filter(|r| is_over(r)).map(|r| r.weight).sum::<f32>();
        self.routes.retain(|route| !is_over(route));
        self.has_stale = self.routes.iter().any(|route| route.is_stale);
    }
}
