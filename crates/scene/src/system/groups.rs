//! The cards of the groups that read a topic, and of what their applications do.

use super::card::{Card, CardTone};
use super::topics;
use crate::destination::Destination;
use crate::palette::Palette;
use partitura_engine::apps::application::{MigrationSide, Operation};
use partitura_engine::apps::consumer_app::Store;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::NodeId;
use partitura_engine::observe::GroupView;
use partitura_engine::sim::Focus;
use partitura_run::format::{counted, grouped, lasted, short_moment};
use std::collections::BTreeMap;

/// The most counts on a card, and the most windows.
const COUNTS: usize = 4;
const WINDOWS: usize = 3;

/// Whether a group has consumers, or has had some.
pub(super) fn is_used(group: Focus) -> bool {
    group.own_apps().next().is_some() || group.reads().processed > 0
}

/// The groups and the share groups of a topic.
pub(super) fn cards(topic: Focus, palette: &Palette) -> Vec<Card> {
    let view = topic.view();
    let is_mirrored = topic.mirrored().is_some();
    let shown = topic
        .groups()
        .zip(&view.groups)
        .filter(|(group, _)| is_mirrored || is_used(*group));
    let mut cards: Vec<Card> = shown.map(|(group, view)| one(group, view, palette)).collect();
    for group in topic.share_groups() {
        let mut card = Card::new(&group.id, "share group", &group.id);
        card.inside = Some(Destination::flow(topic));
        let counts = &topic.writes().share;
        card.show(group.partitions.iter().map(|partition| partition.lag).sum(), "waiting");
        card.say(
            CardTone::Plain,
            &format!("{} processed", grouped(counts.processed - counts.processed_again)),
        );
        card.count(CardTone::Warn, counts.out_of_order, "out of order");
        card.count(CardTone::Warn, counts.processed_again, "processed again");
        card.is_fed = topic.rate() > 0;
        cards.push(card);
    }
    cards
}

fn one(group: Focus, view: &GroupView, palette: &Palette) -> Card {
    let (name, application) = (group.group().name(), &group.group().application);
    let mut card = Card::new(name, "group", name);
    card.inside = Some(Destination::flow(group));
    let consumers: Vec<u8> = group.own_apps().map(|(number, _)| number).collect();
    let running = consumers
        .iter()
        .filter(|number| group.is_running(NodeId::Consumer(**number)))
        .count();
    let (effects, lag) = (
        group.effects(),
        view.partitions.iter().map(|partition| partition.lag).sum(),
    );
    if running == 0 {
        card.is_down = true;
        card.say(
            if consumers.is_empty() {
                CardTone::Plain
            } else {
                CardTone::Bad
            },
            "no consumer runs",
        );
    }
    // An idle group in the other region has no lag that matters.
    if !consumers.is_empty() {
        card.show(lag, "lag");
    }
    card.is_fed = running > 0 && (lag > 0 || group.rate() > 0);
    match application.stream.operation {
        Operation::Count => count(&mut card, group),
        Operation::Join => join(&mut card, group),
        operation => {
            let verb = if operation == Operation::Repartition {
                "written again by key"
            } else {
                "processed"
            };
            // Each region has a card of its own.
            let here = group.sink();
            card.say(CardTone::Plain, &format!("{} {verb}", grouped(here.applied)));
            card.count(CardTone::Warn, here.repeated, "processed again");
            // Without keys no order is promised, and a replay goes back on purpose.
            if here.repeated == 0 && group.topic().workload.key != KeyRule::None {
                card.count(CardTone::Warn, group.reads().out_of_order, "out of order");
            }
        }
    }
    card.count(CardTone::Bad, effects.lost, "never read");
    troubles(&mut card, group);
    if let Some((migration, _)) = group
        .migration()
        .filter(|_| group.beside_other_brokers().group().name() == name)
    {
        let is_in_charge = migration.step().in_charge() == MigrationSide::Kafka;
        card.say(
            if is_in_charge { CardTone::Good } else { CardTone::Plain },
            if is_in_charge {
                "has the effects"
            } else {
                "in the shadow"
            },
        );
    }
    if let Some(first) = consumers.first().filter(|_| !group.setup().systems.regions.is_west) {
        let node = NodeId::Consumer(*first);
        card.switch = Some(super::card::status_of(node, &group).switch(node));
    }
    let output = group
        .topics()
        .find(|topic| topic.topic().name == application.output_topic);
    card.next.extend(output.map(|output| topics::alone(output, palette)));
    card
}

fn troubles(card: &mut Card, group: Focus) {
    // While the service is down, the mark of the card says so.
    if !group.is_sink_down() {
        card.count(CardTone::Bad, group.reads().retries.failed_attempts, "failed attempts");
    }
    for (_, app) in group.own_apps() {
        if app.waits_for_schema() {
            card.say(CardTone::Bad, "waits for the registry");
        }
        if let Some((read, all)) = app.restore_progress() {
            card.bar = Some(read * 100 / all.max(1));
            card.say(CardTone::Warn, "rebuilds its state");
        }
    }
    let stream = group.stream();
    if stream.refusal.is_some() {
        card.say(CardTone::Bad, "its topics are not co-partitioned");
    }
    if stream.restored > 0 && card.bar.is_none() {
        let text = format!(
            "rebuilt from {} in {}",
            counted(stream.restored, "record"),
            lasted(stream.restore_us)
        );
        card.say(CardTone::Good, &text);
    }
}

/// The last windows, or else the counts of the first keys. A key in several stores has several counts.
fn count(card: &mut Card, group: Focus) {
    let running = || {
        group
            .own_apps()
            .filter(|(number, _)| group.is_there(NodeId::Consumer(*number)))
    };
    let stores = || running().flat_map(|(_, app)| app.stores());
    let config = &group.group().application.stream;
    let mut counts: BTreeMap<i64, Vec<u64>> = BTreeMap::new();
    for ((start, subject), count) in stores().flat_map(|store| store.counts.iter()) {
        let place = if config.window_us > 0 {
            *start
        } else {
            subject.index() as i64
        };
        counts.entry(place).or_default().push((*count).into());
    }
    if config.window_us > 0 {
        let time = stores().map(|store| store.stream_time).min().unwrap_or(0);
        for (start, counts) in counts
            .iter()
            .skip(counts.len().saturating_sub(WINDOWS))
            .filter(|(start, _)| **start >= 0)
        {
            let (from, sum) = (start.cast_unsigned(), grouped(counts.iter().sum()));
            let is_closed = (from + config.window_us + config.grace_us).cast_signed() <= time;
            let (from, to) = (short_moment(from), short_moment(from + config.window_us));
            card.say(
                CardTone::Plain,
                &format!("{from} to {to}: {sum}, {}", if is_closed { "closed" } else { "open" }),
            );
        }
        return card.count(CardTone::Bad, group.stream().late, "too late, not counted");
    }
    for (index, counts) in counts.iter().take(COUNTS) {
        let key = group.dictionary().key_at(*index as usize);
        let parts: Vec<String> = counts.iter().copied().map(grouped).collect();
        let tone = if parts.len() > 1 {
            CardTone::Warn
        } else {
            CardTone::Plain
        };
        card.say(
            tone,
            &format!(
                "{}: {}",
                key.map_or("", |key| group.dictionary().key_text(key)),
                parts.join(" | ")
            ),
        );
    }
    let cached: usize = stores().map(Store::cached).sum();
    if cached > 0 {
        card.say(
            CardTone::Plain,
            &format!("{} only in its cache", counted(cached as u64, "count")),
        );
    }
    card.count(CardTone::Bad, group.stream().incomplete, "dropped: no key");
    if stores().next().is_some() && stores().all(|store| store.is_restored) {
        let (counted, processed) = (
            group.counts(None).sum::<u64>() + group.stream().incomplete,
            group.effects().applied,
        );
        card.count(CardTone::Bad, counted.saturating_sub(processed), "counted twice");
        card.count(
            CardTone::Bad,
            processed.saturating_sub(counted),
            "missing in the counts",
        );
    }
}

fn join(card: &mut Card, group: Focus) {
    let stream = group.stream();
    if group.group().application.stream.table == group.topic().name {
        card.id.push_str(" as a table");
        for (number, app) in group.own_apps().take(COUNTS) {
            let rows: u64 = app.stores().iter().map(|store| store.total(None)).sum();
            card.say(
                CardTone::Plain,
                &format!("consumer {number} knows {}", counted(rows, "row")),
            );
        }
    } else if stream.refusal.is_none() {
        card.say(CardTone::Plain, &format!("{} joined", grouped(stream.joined)));
        card.count(CardTone::Bad, stream.unjoined, "without their row");
    }
}
