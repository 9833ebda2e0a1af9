//! The names of records, and the rings and labels of a step. Each text finds a place where it covers no other.

use super::Drawing;
use super::sheet::Sheet;
use crate::lesson::marks::MarkPlace;
use crate::palette::record_of;
use crate::shown::ShownRun;
use crate::views::brokers::{Tagged, Target};
use partitura_draw::{Ink, Rect, Shape, TagPlaces};

impl Drawing {
    /// The places of the things that a step marks, as far as the page needs them now.
    pub fn mark_places(&self, shown: &ShownRun) -> Vec<MarkPlace> {
        let pointed = &shown.pointed;
        pointed.places(|| {
            // A drawing has no copies, so a partition stands for its leader.
            let leaders = self.targets.iter().filter_map(|(name, rect)| {
                let index = name.strip_prefix("partition ").filter(|_| !pointed.is_marking)?;
                Some((format!("leader of {index}"), *rect))
            });
            let records = pointed.tile_places(&self.tiles, &shown.palette);
            leaders.chain(self.targets.iter().cloned()).chain(records).collect()
        })
    }
}

impl Sheet<'_> {
    pub(super) fn draw_marks(&mut self) {
        let marks = self.marks();
        let drawing = &mut self.drawing;
        let texts = drawing.layers.iter().flat_map(|layer| layer.shapes.iter());
        let texts = texts.filter_map(Shape::text_bounds);
        let named = drawing.tiles.iter().filter(|tile| tile.is_named());
        let taken = texts.chain(named.map(|tile| tile.rect.inset(-3.0))).collect();
        let mut places = TagPlaces::new(Rect::new(0.0, 2.0, drawing.size.0, drawing.size.1 - 2.0), taken);
        drawing.tiles.iter_mut().for_each(|tile| places.name(tile));
        for (name, label) in marks {
            let own = drawing.targets.iter().filter(|(other, _)| *other == name);
            let Some(rect) = own.map(|(_, rect)| *rect).reduce(|all, rect| all.union(&rect)) else {
                drawing.missing.push(name);
                continue;
            };
            drawing.labels.push(Ink::Focus.stroke(2.0).rect(rect.inset(-3.0), 12.0));
            drawing
                .labels
                .extend(label.into_iter().flat_map(|text| places.label(rect.inset(-2.0), &text)));
        }
        let is_drawn = |id| drawing.tiles.iter().any(|tile| record_of(tile) == Some(id));
        for ((subject, sequence), _) in self.named.iter().filter(|(id, _)| !is_drawn(*id)) {
            let subject = self.shown.palette.text(*subject);
            drawing.missing.push(format!("record {subject}:{sequence}"));
        }
    }

    /// What the step marks now, each once, by the name that a lesson writes and with its label.
    fn marks(&self) -> Vec<(String, Option<String>)> {
        let pointed = &self.shown.pointed;
        let parts = pointed
            .parts
            .iter()
            .map(|(name, label)| (format!("part {name}"), label.clone()));
        let others = pointed.ringed.iter().filter_map(|target| {
            let name = match *target {
                Target::Partition(index) | Target::Leader(index) => format!("partition {index}"),
                Target::Consumer(number) => format!("consumer {number}"),
                Target::Broker(id) => format!("broker {}", id.0),
                Target::Group => "group".to_owned(),
                Target::Producers => "producers".to_owned(),
                // A key has its colour.
                _ => return None,
            };
            let label = pointed
                .labels
                .iter()
                .find(|(tagged, _)| *tagged == Tagged::Thing(*target));
            Some((name, label.map(|(_, text)| text.clone())))
        });
        let mut marks: Vec<(String, Option<String>)> = Vec::new();
        for (name, label) in parts.chain(others) {
            match marks.iter_mut().find(|(other, _)| *other == name) {
                Some((_, known)) => *known = known.take().or(label),
                None => marks.push((name, label)),
            }
        }
        marks
    }
}
