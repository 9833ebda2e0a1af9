//! Draws the names of records, and the highlight rings and labels of a lesson step. Each text is placed where it covers
//! no other.

use super::Hotspot;
use super::sheet::Sheet;
use crate::palette::record_of;
use crate::target::Target;
use partitura_draw::{Ink, Rect, Shape, TagLayout, Tile};
use std::mem::take;

impl Sheet<'_> {
    pub(super) fn draw_marks(&mut self) {
        if !self.has_own_marks {
            self.draw_labels();
        }
        let names = self
            .drawing
            .tiles
            .iter()
            .filter_map(|tile| Some(tile.callout.as_ref()?.0));
        let labels = self.drawing.labels.iter().filter_map(Shape::text_bounds);
        self.drawing.before_dots.extend(names.chain(labels));
        self.note_records();
        let is_selected = |hotspot: &&Hotspot| {
            hotspot.click.target.is_some() && hotspot.click.target == self.request.choices.selected
        };
        let selected = self.drawing.hotspots.iter().find(is_selected);
        self.drawing
            .hints
            .extend(selected.map(|hotspot| Ink::Focus.stroke(2.0).rect(hotspot.rect, 9.0)));
    }

    fn draw_labels(&mut self) {
        let pointed = &self.shown.pointed;
        let drawing = &mut self.drawing;
        // In a picture without replicas, a partition stands for its leader.
        for name in pointed.marks.iter().filter_map(|mark| mark.name.as_ref()) {
            let partition = name
                .strip_prefix("leader of ")
                .map(|index| format!("partition {index}"));
            let bounds_of = |name: &str| {
                drawing
                    .targets
                    .iter()
                    .find(|(other, _)| other == name)
                    .map(|(_, rect)| *rect)
            };
            let stand_in = partition
                .filter(|_| bounds_of(name).is_none())
                .and_then(|name| bounds_of(&name));
            drawing.targets.extend(stand_in.map(|rect| (name.clone(), rect)));
        }
        let marks = pointed.ringed_now();
        if marks.is_empty() && self.notes.is_empty() && !drawing.tiles.iter().any(Tile::is_named) {
            return;
        }
        let texts = drawing.layers.iter().flat_map(|layer| layer.shapes.iter());
        let named = drawing.tiles.iter().filter(|tile| tile.is_named());
        let taken = texts
            .filter_map(Shape::text_bounds)
            .chain(named.map(|tile| tile.rect.inset(-3.0)));
        let mut label_layout = TagLayout::new(
            Rect::new(0.0, 2.0, drawing.size.0, drawing.size.1 - 2.0),
            taken.collect(),
        )
        .avoiding(take(&mut self.kept_clear));
        drawing.tiles.iter_mut().for_each(|tile| label_layout.name(tile));
        for (near, text) in self.notes.drain(..) {
            drawing.labels.extend(label_layout.label(near, &text));
        }
        for (name, label) in marks {
            let own = drawing.targets.iter().filter(|(other, _)| other == name);
            let Some(rect) = own.map(|(_, rect)| *rect).reduce(|all, rect| all.union(&rect)) else {
                drawing.missing.push(name.to_owned());
                continue;
            };
            drawing.labels.push(Ink::Focus.stroke(2.0).rect(rect.inset(-3.0), 12.0));
            drawing.labels.extend(
                label
                    .into_iter()
                    .flat_map(|text| label_layout.tied_label(rect.inset(-2.0), text)),
            );
        }
    }

    /// Registers the records as targets that a step can highlight. A highlighted key gets the bounds of its first
    /// record.
    fn note_records(&mut self) {
        let pointed = self.shown.pointed.clone();
        if !pointed.is_marking && pointed.marks.is_empty() {
            return;
        }
        let tiles = self.drawing.tiles.iter();
        let records: Vec<_> = tiles.filter_map(|tile| Some((record_of(tile)?, tile.rect))).collect();
        for target in &pointed.targets {
            if let Some((_, rect)) = records
                .iter()
                .find(|((subject, _), _)| *target == Target::Key(*subject))
            {
                self.target(*target, *rect);
            }
        }
        records
            .iter()
            .for_each(|(id, rect)| self.target(Target::Record(*id), *rect));
        let hidden = self
            .named
            .iter()
            .filter(|(id, _)| records.iter().all(|(other, _)| other != id));
        let hidden = hidden.filter_map(|(id, _)| Target::Record(*id).mark_name(&self.shown.palette));
        self.drawing.missing.extend(hidden);
    }
}
