//! The workload of a topic: its rate, its keys and subjects (the entities that records are about), and the commands
//! that change them.

use crate::apps::command::AppCommand;
use crate::apps::producer_app::ListedRecord;
use crate::apps::workload::{
    Burst, KeyDistribution, KeyGenerator, KeyRule, KeySampler, Rate, SendLimit, Subjects, TrafficStreams,
};
use crate::base::{Dictionary, EventId, KeyId, Micros, NodeId, TopicIndex};
use crate::command::CommandFact;
use crate::log::timestamp_from_millis;
use crate::setup::{DEFAULT_KEYS, Limits, Scope, Setting, TopicSetup};
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, Focus, World};
use crate::trace::Fact;
use std::collections::BTreeSet;
use std::sync::Arc;
use tiny_sort::stable::sort_by_key;

/// The current state of a topic's workload.
#[derive(Debug, Clone)]
pub(crate) struct Source {
    pub(crate) subjects: Subjects,
    /// Rate outside of bursts.
    per_second: u32,
    /// That rate at the start of the run.
    first_per_second: u32,
    /// Bursts of the workload. A command that sets the rate ends them.
    bursts: Vec<Burst>,
    /// The last rate sent to the producers; `None` before they start.
    last_sent_rate: Option<u32>,
    keys: Vec<KeyId>,
    /// All keys since the start, in the order of their first use.
    known: Vec<KeyId>,
    /// The subjects that only records sent by hand have, and that the key rule applies to.
    salted_by_hand: Vec<KeyId>,
    /// How records get their keys.
    keying: KeyGenerator,
    /// One sampler for each producer.
    samplers: Vec<Option<Arc<KeySampler>>>,
}

impl Source {
    /// Creates the initial state of a topic's workload, and adds its keys to the dictionary.
    pub(crate) fn new(topic: &TopicSetup, dictionary: &mut Dictionary) -> Self {
        let workload = &topic.workload;
        let keys: Vec<KeyId> = workload.keys.iter().filter_map(|key| dictionary.key(key)).collect();
        // A topic without producers may have inherited a rate.
        let Rate { per_second, bursts } = if topic.producers > 0 {
            workload.rate.clone()
        } else {
            Rate::default()
        };
        let mut source = Self {
            subjects: Subjects::default(),
            per_second,
            first_per_second: per_second,
            bursts,
            last_sent_rate: None,
            known: keys.clone(),
            salted_by_hand: Vec::new(),
            keys,
            keying: KeyGenerator::default(),
            samplers: Vec::new(),
        };
        // Build the key sampler of each producer.
        source.sample(topic);
        source
    }

    /// Continues the workload of a deleted topic of the same name, at its last rate. The new records must not reuse the
    /// sequence numbers of old ones, which a group or another region may know.
    pub(crate) fn continue_from(&mut self, old: Self) {
        self.subjects = old.subjects;
        self.per_second = old.per_second;
        self.first_per_second = old.first_per_second;
        self.bursts = old.bursts;
    }

    fn sample(&mut self, topic: &TopicSetup) {
        let own = &topic.workload;
        let split = KeySampler::split(
            &self.keys,
            own.distribution,
            &own.weights,
            own.subjects,
            topic.producers,
        );
        self.samplers = split.into_iter().map(|sampler| sampler.map(Arc::new)).collect();
    }

    /// The rate at a moment: that of the running burst that began last, or else the rate outside of bursts.
    fn rate_at(&self, now: Micros) -> u32 {
        let running = self
            .bursts
            .iter()
            .filter(|burst| (burst.from_us..burst.until_us).contains(&now));
        running
            .max_by_key(|burst| burst.from_us)
            .map_or(self.per_second, |burst| burst.per_second)
    }
}

/// Adds the keys that are not in the list yet.
fn add_new(list: &mut Vec<KeyId>, keys: &[KeyId]) {
    let mut seen = BTreeSet::new();
    seen.extend(list.iter().copied());
    list.extend(keys.iter().filter(|key| seen.insert(**key)));
}

impl<'w> Focus<'w> {
    /// The subjects (the entities that records are about) for which the workload generates records, ordered by rank.
    #[must_use]
    pub fn keys(self) -> &'w [KeyId] {
        &self.world().sources[self.topic].keys
    }

    /// All keys since the start: those of the setup, then those that commands added, in the order of their first use. A
    /// key never changes its index.
    #[must_use]
    pub fn known_keys(self) -> &'w [KeyId] {
        &self.world().sources[self.topic].known
    }

    /// The current rule for the keys of records.
    #[must_use]
    pub fn key_rule(self) -> &'w KeyRule {
        self.world().sources[self.topic].keying.rule()
    }

    /// How the workload currently spreads its records over the keys.
    #[must_use]
    pub fn distribution(self) -> KeyDistribution {
        self.topic().workload.distribution
    }

    /// The highest rate that the scenario asks of the topic's producers outside of bursts, in records per second.
    #[must_use]
    pub fn highest_scripted_rate(self) -> u32 {
        let mut highest = self.sources[self.topic].first_per_second;
        for (_, command) in self.setup.commands_for(self.topic) {
            if let Command::Rate(per_second) = command {
                highest = highest.max(*per_second);
            }
        }
        highest
    }

    /// The current target rate of the topic's producers together, in records per second.
    #[must_use]
    pub fn rate(self) -> u32 {
        self.sources[self.topic].rate_at(self.now)
    }
}

impl World {
    /// Gives a topic's producers their listed records, their keys and their limits.
    pub(crate) fn configure_producers(&mut self, topic: TopicIndex) {
        let setup = self.setup.clone();
        let TopicSetup {
            workload,
            producers,
            producers_start_us,
            ..
        } = &setup.topics[topic];
        // Listed records are those that the scenario spells out one by one. Each goes to the producer of its subject.
        let mut listed_by_producer = vec![Vec::new(); usize::from(*producers).max(1)];
        let dictionary = Arc::make_mut(&mut self.dictionary);
        for event in workload.listed.iter().filter(|event| event.at_us >= self.now) {
            // An event is dropped if the dictionary is full.
            if let (Some(subject), Some(value)) = (dictionary.key(&event.key), dictionary.value(&event.value)) {
                let at = event.at_us.max(*producers_start_us);
                let timestamp = event.timestamp_ms.map(timestamp_from_millis);
                let record = ListedRecord {
                    subject,
                    value,
                    timestamp,
                };
                listed_by_producer[KeySampler::producer_of(subject, *producers)].push((at, record));
            }
        }

        self.make_keys(topic, &workload.key);
        let limits = self.resolve_limits(&workload.limits);
        for (index, (number, mut listed)) in setup.producers_of(topic).zip(listed_by_producer).enumerate() {
            let application = &mut self.nodes.producer_apps[usize::from(number) - 1];
            sort_by_key(&mut listed, |(at, _)| *at);
            // A producer's number depends on the other topics, so it is not part of the name.
            let streams = TrafficStreams::new(setup.traffic_seed(&format!("topic {} producer {index}", topic.0)));
            application.configure(
                (workload, index),
                self.sources[topic].keying.clone(),
                streams,
                &limits,
                listed,
            );
        }
    }

    /// Schedules the start of a topic's producers, and its bursts.
    pub(crate) fn start_producers(&mut self, topic: TopicIndex, cause: EventId) {
        if self.setup.topics[topic].producers == 0 {
            return;
        }
        // In a secured cluster, the producers start only once their ACLs have reached the brokers.
        let ready_us = self.grant_acls(&|setup| setup.permissions_of_producers(topic), cause);
        let at = self.setup.topics[topic].producers_start_us.max(ready_us);
        for node in self.setup.producers_of(topic).map(NodeId::Producer) {
            self.queue.push(at, QueuedEvent::Start { node, cause });
        }
        // Each `Rate` event tells the producers the rate that applies at its time.
        self.queue.push(at, QueuedEvent::Rate(topic));
        for burst in &self.sources[topic].bursts {
            self.queue.push(burst.from_us.max(self.now), QueuedEvent::Rate(topic));
            self.queue.push(burst.until_us.max(self.now), QueuedEvent::Rate(topic));
        }
    }

    /// Cancels the rest of the scenario's script. A running burst still ends at its time.
    pub(crate) fn hold_script(&mut self) {
        self.script_held_us.get_or_insert(self.now);
        for source in &mut self.sources {
            source.bursts.retain(|burst| burst.from_us <= self.now);
        }
    }

    /// Gives a topic without keys the default ones, so that a rate has something to send. `address` is the topic's name
    /// in the command that sets the rate.
    pub(crate) fn ensure_keys(&mut self, topic: TopicIndex, address: Option<&str>) {
        if self.sources[topic].keys.is_empty()
            && let Ok(keys) = Setting::OWN_KEYS.command(DEFAULT_KEYS)
        {
            self.execute(&match address {
                Some(name) => keys.given_to(name),
                None => keys,
            });
        }
    }

    pub(crate) fn set_rate(&mut self, topic: TopicIndex, per_second: u32, cause: EventId) {
        self.sources[topic].per_second = per_second.min(Limits::MAX_RATE);
        self.sources[topic].bursts.clear();
        self.tell_rate(topic, cause);
    }

    pub(crate) fn resample(&mut self, topic: TopicIndex, cause: EventId) {
        self.sources[topic].sample(&self.setup.topics[topic]);
        self.tell_rate(topic, cause);
    }

    /// Sends the current rate to the producers if it has changed: when they start, and when a burst begins or ends.
    pub(crate) fn follow_rate(&mut self, topic: TopicIndex) {
        let per_second = self.sources[topic].rate_at(self.now);
        if self.sources[topic].last_sent_rate != Some(per_second)
            && self.now >= self.setup.topics[topic].producers_start_us
        {
            let name = self.on_topic(topic).address(Scope::Topic).map(str::to_owned);
            let named = name.map_or(0, |name| self.note_address(&name));
            let cause = self.note(CommandFact::Rate(per_second), named);
            self.tell_rate(topic, cause);
        }
    }

    /// Sends each producer its keys and its rate. Does nothing before the producers start.
    fn tell_rate(&mut self, topic: TopicIndex, cause: EventId) {
        if self.now < self.setup.topics[topic].producers_start_us {
            return;
        }
        let per_second = self.sources[topic].rate_at(self.now);
        self.sources[topic].last_sent_rate = Some(per_second);
        for (number, sampler) in self.setup.producers_of(topic).zip(self.sources[topic].samplers.clone()) {
            let source = sampler.and_then(|sampler| Some((sampler.clone(), sampler.interval(per_second)?)));
            self.send_app_command(NodeId::Producer(number), AppCommand::SetSource(source), cause);
        }
    }

    fn tell_producers(&mut self, topic: TopicIndex, command: &AppCommand, cause: EventId) {
        for number in self.setup.producers_of(topic) {
            self.send_app_command(NodeId::Producer(number), command.clone(), cause);
        }
    }

    /// Sets the rule for keys. Refuses a rule that needs too many keys, and records that in the trace.
    pub(crate) fn set_key_rule(&mut self, topic: TopicIndex, rule: &KeyRule, cause: EventId) {
        if self.make_keys(topic, rule) {
            let keying = self.sources[topic].keying.clone();
            self.tell_producers(topic, &AppCommand::SetKeying(keying), cause);
        }
    }

    /// Sets the subjects (the entities that records are about) for which a topic's workload generates records.
    pub(crate) fn set_keys(&mut self, topic: TopicIndex, keys: &[String], cause: EventId) {
        self.sources[topic].keys = keys.iter().filter_map(|key| self.intern_key(key)).collect();
        let source = &mut self.sources[topic];
        add_new(&mut source.known, &source.keys);
        let rule = source.keying.rule().clone();
        if rule.keys_per_subject() > 0 {
            self.set_key_rule(topic, &rule, cause);
        }
        self.resample(topic, cause);
    }

    /// Creates the keys of a rule, for the subjects of the generated and the listed records. Returns `false` if the
    /// dictionary has no capacity for them.
    fn make_keys(&mut self, topic: TopicIndex, rule: &KeyRule) -> bool {
        let dictionary = Arc::make_mut(&mut self.dictionary);
        let mut subjects = Vec::new();
        // Only a rule with salted or compound keys needs to know the subjects.
        if rule.keys_per_subject() > 0 {
            let listed = self.setup.topics[topic].workload.listed.iter();
            let listed: Vec<KeyId> = listed.filter_map(|event| dictionary.key(&event.key)).collect();
            subjects.clone_from(&self.sources[topic].keys);
            add_new(&mut subjects, &listed);
            add_new(&mut subjects, &self.sources[topic].salted_by_hand);
        }
        match KeyGenerator::new(rule, &subjects, dictionary) {
            Ok(keying) => {
                self.sources[topic].keying = keying;
                // If the rule spreads a subject over several keys, the groups count by key from now on.
                self.count_partials(topic);
                true
            }
            Err(keys) => {
                let refused = Fact::KeyRuleRefused { keys };
                let no_cause = 0;
                self.trace.record(self.now, NodeId::User, no_cause, refused);
                false
            }
        }
    }

    /// Makes the groups of a topic count by key, if its rule spreads a subject over several keys.
    pub(crate) fn count_partials(&mut self, topic: TopicIndex) {
        if self.sources[topic].keying.rule().spreads() {
            self.trace.statistics.count_partials(topic);
        }
    }

    /// Sets the send limits of the applications.
    pub(crate) fn set_send_limits(&mut self, topic: TopicIndex, limits: &[SendLimit], cause: EventId) {
        let limits = self.resolve_limits(limits);
        self.tell_producers(topic, &AppCommand::SetLimits(limits), cause);
    }

    /// Replaces the subjects of limits by their ids. Adds unknown subjects to the dictionary.
    fn resolve_limits(&mut self, limits: &[SendLimit]) -> Arc<[(KeyId, u32)]> {
        let resolve = |limit: &SendLimit| Some((self.intern_key(&limit.subject)?, limit.per_second));
        limits.iter().take(SendLimit::MAX).filter_map(resolve).collect()
    }

    /// Allocates the next sequence number of a subject, for a record of the console producer. Returns 1 for a topic
    /// that is not in the setup.
    pub(crate) fn next_sequence(&mut self, topic: &str, subject: KeyId, is_key: bool) -> u32 {
        let Some(topic) = self.setup.find_topic(topic) else {
            return 1;
        };
        let source = &mut self.sources[topic];
        if is_key {
            add_new(&mut source.known, &[subject]);
        }
        let last = source.subjects.last(subject);
        *last += 1;
        *last
    }

    /// Has the topic's producer for this key send one record. Returns the reason if it cannot.
    pub(crate) fn send_by_hand(
        &mut self,
        topic: TopicIndex,
        key: Option<&str>,
        value: &str,
        partition: Option<u16>,
        cause: EventId,
    ) -> Result<(), &'static str> {
        // Every record needs a subject, even without a key.
        let subject = self
            .intern_key(key.unwrap_or("(no key)"))
            .ok_or("the run has too many keys")?;
        let key = key.map(|_| subject);
        let value = Arc::make_mut(&mut self.dictionary).value(value);
        add_new(&mut self.sources[topic].known, key.as_slice());

        let keying = &self.sources[topic].keying;
        // The key rule creates the salted keys of its subjects in advance, so a new subject needs the rule applied
        // again.
        if key.is_some() && partition.is_none() && keying.lacks_keys_of(subject, &self.dictionary) {
            let rule = keying.rule().clone();
            self.sources[topic].salted_by_hand.push(subject);
            self.set_key_rule(topic, &rule, cause);
        }

        let index = KeySampler::producer_of(subject, self.setup.topics[topic].producers);
        if let Some(producer) = self.setup.producers_of(topic).nth(index) {
            if !self.is_alive(NodeId::Producer(producer)) {
                return Err("the producer of that key does not run");
            }
            let send = AppCommand::Send {
                key,
                subject,
                value,
                partition,
            };
            self.send_app_command(NodeId::Producer(producer), send, cause);
        }
        Ok(())
    }
}
