//! The bands of two regions.

use super::card::{Card, CardTone};
use super::scene::CardTrees;
use super::{service, topics};
use crate::palette::Palette;
use partitura_engine::base::{NodeId, System};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::Region;
use partitura_run::format::capitalised;

/// A region: its own topic, and the copy of the other one's. `east` is the world of the run.
pub(super) fn band(region: Region, east: &World, palette: &Palette) -> Option<CardTrees> {
    let world = east.region(region)?;
    let (own, figures) = (world.mirrored()?, east.mirrored_from(region)?);
    let is_up = (1..=world.setup().brokers).any(|number| world.is_there(NodeId::Broker(number)));
    let mut trees = Vec::new();
    if figures.written > 0 || own.rate() > 0 || region == Region::East {
        let (mut producers, mut topic) = (topics::producers(own), topics::with_readers(own, palette));
        topic.is_down = !is_up;
        topic.lines.clear();
        let other = format!("not in {}", region.other().name());
        topic.count(
            if is_up { CardTone::Plain } else { CardTone::Bad },
            figures.not_copied,
            &other,
        );
        if region == Region::West {
            set_apart(&mut topic);
        }
        producers.next.push(topic);
        trees.push(producers);
    }
    if world.mirror().is_some() {
        let mut mirror = service::card(System::Mirror, "MirrorMaker", world);
        mirror.say(CardTone::Plain, &format!("fetches from {}", region.other().name()));
        let (mut copy, from) = (
            topics::with_readers(world.mirror_copy()?, palette),
            east.mirrored_from(region.other())?,
        );
        copy.is_down = !is_up;
        copy.lines.clear();
        copy.count(CardTone::Bad, from.aborted_copied, "aborted in the source");
        for group in copy.next.iter_mut().take(1) {
            // The card of the source counts these, because it knows both regions.
            group.lines.retain(|(_, text)| !text.ends_with("never read"));
            group.count(CardTone::Warn, from.processed_twice, "processed in both regions");
        }
        if region == Region::East {
            set_apart(&mut copy);
        }
        mirror.next.push(copy);
        trees.push(mirror);
    }
    trees.iter_mut().for_each(|tree| place_in(region, tree));
    let switch = (
        if is_up { "Lose the region" } else { "Bring it back" },
        Command::Region { region, is_up: !is_up },
    );
    Some(CardTrees {
        id: region.name(),
        title: format!("Region {}", capitalised(region.name())),
        note: if is_up { "" } else { "down" },
        actions: vec![switch, ("Fail over to here", Command::Failover(region))],
        trees,
    })
}

/// A group has a card for each of the two topics. Its name in a lesson is that of the card with the records of east.
fn set_apart(topic_of_west: &mut Card) {
    topic_of_west
        .next
        .iter_mut()
        .for_each(|group| group.id.push_str(" of west"));
}

/// Commands reach only the processes of east, and only its parts have the names of the setup.
fn place_in(region: Region, card: &mut Card) {
    if region == Region::West {
        card.switch = None;
        card.actions.clear();
        card.id.insert_str(0, "west ");
    }
    card.next.iter_mut().for_each(|next| place_in(region, next));
}
