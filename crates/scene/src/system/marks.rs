//! The troubles of each topic and group, on their cards.

use super::card::Card;
use super::scene::SystemScene;
use crate::trouble_marks::TroubleMark;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::sim::Focus;
use partitura_run::trouble::{Trouble, TroubleArea, TroubleKind, Troubles};
use std::rc::Rc;

impl SystemScene {
    /// Marks the cards. `troubles_of` returns the troubles of a topic and a group of the run.
    pub fn with_troubles(mut self, shown: Focus, troubles_of: &dyn Fn(Focus) -> Rc<Troubles>) -> Self {
        for topic in shown.topics() {
            let (name, troubles) = (&topic.topic().name, troubles_of(topic));
            let of_producers = troubles.of_producers().map(|trouble| TroubleMark {
                sentence: troubles.summed_up(trouble),
                ..trouble.into()
            });
            self.mark(
                &format!("producers of {name}"),
                "",
                of_producers.map(TroubleMark::spelled_out),
            );
            // Waiting records are on the card of the producers, and a lag is on that of its group.
            let is_of_topic = |trouble: &&Trouble| {
                !trouble.partitions.is_empty()
                    && trouble.kind != TroubleKind::RecordsWait
                    && trouble.kind.area() != TroubleArea::Reading
            };
            self.mark(name, "topic", troubles.iter().find(is_of_topic).map(Into::into));
            for group in topic.groups() {
                self.mark(
                    group.group().name(),
                    "group",
                    troubles_of(group).of_group().map(Into::into),
                );
            }
        }
        let troubles = troubles_of(shown);
        // The state of a broker is on its card already.
        let is_more = |kind| matches!(kind, TroubleKind::DiskLimited | TroubleKind::NetworkSlow);
        for (card, number) in self.brokers.iter_mut().zip(1..) {
            let node = NodeId::from(BrokerId(number));
            let mut own = troubles.iter().filter(|trouble| trouble.nodes.contains(&node));
            card.mark = own.find(|trouble| is_more(trouble.kind)).map(Into::into);
        }
        let has_no_card = |trouble: &&Trouble| {
            use TroubleKind::{ControllerDown, NetworkCut, NoController, ProcessDown, RegionDown};
            matches!(
                trouble.kind,
                NoController | ControllerDown | NetworkCut | ProcessDown | RegionDown
            )
        };
        self.mark = troubles
            .iter()
            .find(has_no_card)
            .map(|trouble| TroubleMark::from(trouble).spelled_out());
        self
    }

    fn mark(&mut self, id: &str, kind: &str, mark: Option<TroubleMark>) {
        let Some(mark) = mark else { return };
        let mut cards: Vec<&mut Card> = self.bands.iter_mut().flat_map(|band| &mut band.trees).collect();
        while let Some(card) = cards.pop() {
            if card.id == id && card.kind == kind {
                card.mark = Some(mark.clone());
            }
            cards.extend(&mut card.next);
        }
    }
}
