//! The data of the view at one moment.

use super::card::Card;
use super::operations::{self, Lamp};
use super::{groups, other_brokers, regions, service, topics};
use crate::palette::Palette;
use crate::trouble_marks::TroubleMark;
use partitura_engine::sim::{Command, Focus};
use partitura_engine::trace::Region;

/// The content of the view *System*.
#[derive(Debug, Clone, PartialEq)]
pub struct SystemScene {
    /// From top to bottom: the regions, and then all else.
    pub bands: Vec<CardTrees>,
    /// Empty for a run without alerts.
    pub lamps: Vec<Lamp>,
    /// One card for each broker.
    pub brokers: Vec<Card>,
    /// The worst trouble that may have no card, beside the heading of the brokers.
    pub mark: Option<TroubleMark>,
    /// Whether a lesson needs the brokers.
    pub brokers_matter: bool,
    /// The parts that the open step points at, each with its label.
    pub pointed: Vec<(String, Option<String>)>,
}

/// Trees of cards that belong together: a region, or all of a run with one region.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct CardTrees {
    /// The name of its region; empty for a run with one region.
    pub id: &'static str,
    /// Empty for a run with one region.
    pub title: String,
    /// The line beside the title; may be empty.
    pub note: &'static str,
    /// The buttons beside the title: the text, and the command of a click.
    pub actions: Vec<(&'static str, Command)>,
    /// The first card of each tree, where its records come from.
    pub trees: Vec<Card>,
}

impl SystemScene {
    /// `pointed` has the ids of the cards that the open step points at, each with its label.
    pub fn from_world(shown: Focus, palette: &Palette, pointed: Vec<(String, Option<String>)>) -> Self {
        let world = shown.world();
        let mut trees: Vec<Card> = world.topics().filter_map(|topic| tree(topic, palette)).collect();
        trees.extend(
            service::registry(world)
                .into_iter()
                .chain(other_brokers::migration(world)),
        );
        let mut bands: Vec<CardTrees> = Region::ALL
            .into_iter()
            .filter_map(|region| regions::band(region, world, palette))
            .collect();
        if !trees.is_empty() {
            bands.push(CardTrees {
                trees,
                ..CardTrees::default()
            });
        }
        Self {
            bands,
            lamps: operations::lamps(shown),
            brokers: operations::brokers(shown),
            mark: None,
            brokers_matter: operations::matter(shown),
            pointed,
        }
    }

    /// Hides the counters of what is late, lost or repeated. While a question is open, one of them could be its answer.
    pub fn hide_counters(&mut self) {
        let trees = self.bands.iter_mut().flat_map(|band| &mut band.trees);
        trees.chain(&mut self.brokers).for_each(Card::hide_counters);
    }
}

/// The tree in which a topic has its readers. `None` if another tree or a region shows all of it.
fn tree(topic: Focus, palette: &Palette) -> Option<Card> {
    let (name, setup) = (&topic.topic().name, topic.setup());
    if setup.systems.regions.concerns(name) {
        None
    } else if *name == setup.systems.service_topic {
        service::service(topic, palette)
    } else if setup.groups.iter().any(|group| group.application.output_topic == *name) {
        topic
            .groups()
            .any(groups::is_used)
            .then(|| topics::with_readers(topic, palette))
    } else {
        let mut producers = topics::producers(topic);
        producers.next.push(topics::with_readers(topic, palette));
        if topic.beside_other_brokers().topic().name == *name {
            producers.next.extend(other_brokers::all(&topic, palette));
        }
        if let [kafka, _, ..] = &mut producers.next[..] {
            kafka.title = "Kafka".to_owned();
        }
        Some(producers)
    }
}

#[cfg(test)]
mod tests;
