//! Draws the names of records, and the highlight rings and labels of a lesson step. Each text is placed where it covers
//! no other.

use super::Hotspot;
use super::sheet::Sheet;
use crate::palette::record_of;
use crate::target::Target;
use partitura_draw::{Ink, Rect, Shape, TagLayout, Tile, Travel};
use partitura_run::derived::milestone::MilestoneStep;
use std::mem::take;
use tiny_sort::stable::sort_by;

const MIN_TAG_FONT: f64 = 12.0;

impl Sheet<'_> {
    /// Draws what lies on top of a finished view: names, the step's labels, captions, and the ring of the selection.
    pub(super) fn draw_marks(&mut self) {
        // Place the captions first, so that the names and labels can avoid them. Those may still have to cover one, so
        // the captions are then placed again, around them.
        let mut captions = self.place_captions(&[]);
        self.draw_labels(&Vec::from_iter(captions.iter().map(|caption| caption.frame)));
        let names = self
            .drawing
            .tiles
            .iter()
            .filter_map(|tile| tile.callout.as_ref().map(|(frame, _)| *frame));
        let tags = Vec::from_iter(names.chain(self.drawing.labels.iter().filter_map(Shape::text_bounds)));
        if !tags.is_empty() {
            captions = self.place_captions(&tags);
        }
        self.draw_captions(captions);
        self.note_records();

        // Draw a ring around the element that the user has selected.
        let is_selected = |hotspot: &&Hotspot| {
            hotspot.click.target.is_some() && hotspot.click.target == self.request.choices.selected
        };
        let selected = self.drawing.hotspots.iter().find(is_selected);
        self.drawing
            .hints
            .extend(selected.map(|hotspot| Ink::Focus.stroke(2.0).rect(hotspot.rect, 9.0)));
    }

    /// Leaves the name (callout) of a record on only one of its tiles, if it has tiles in several strips. The followed
    /// tile keeps it, or else the one whose movement began last, or else the first.
    pub(super) fn keep_last_callouts(&mut self) {
        // The picture has no record in a strip, and none that is followed.
        if self.stored_records.is_empty() && self.run.legs().is_empty() {
            return;
        }

        // Only a followed tile has a schedule. It gets a negative age, so that it sorts first.
        let age_ms = |tile: &Tile| match tile.schedule() {
            Some(_) => -1.0,
            None => tile.travel.as_ref().map_or(0.0, Travel::age_ms),
        };
        let mut tiles = Vec::from_iter(self.drawing.tiles.iter_mut().filter(|tile| tile.is_named()));
        sort_by(&mut tiles, |a, b| age_ms(a).total_cmp(&age_ms(b)));
        let followed = tiles.iter().filter(|tile| age_ms(tile) < 0.0);
        let followed = Vec::from_iter(followed.map(|tile| (record_of(tile), tile.title.clone())));
        let has_retry_topics = !self.focus.group().side_roles().is_empty();
        let is_stage = self.style.stage_tab.is_some();
        let all_milestones = &self.run.projections().milestones;
        let mut seen = Vec::new();
        for tile in tiles {
            let name = (record_of(tile), tile.title.clone());
            if !seen.contains(&name) {
                seen.push(name);
                // The crosses of the failed attempts go with the name.
                let milestones = record_of(tile).into_iter().flat_map(|id| all_milestones.of_record(id));
                if (has_retry_topics || is_stage) && tile.timer.is_none() {
                    tile.failures = milestones
                        .filter(|one| one.step() == Some(MilestoneStep::Failed))
                        .count();
                }
            } else if has_retry_topics || followed.contains(&name) {
                // A followed or retried record moves on, and its highlight frame shows where it is now. So its other
                // tiles lose the frame along with the name.
                tile.title = None;
            } else {
                // An empty title keeps the frame, without a callout.
                tile.title = Some(String::new());
            }
        }
    }

    /// Places the names of records, and the step's rings and labels. They cover `captions` only if they must.
    fn draw_labels(&mut self, captions: &[Rect]) {
        let pointed = &self.shown.pointed;
        let mut marks = pointed.ringed_now();
        // An element whose own shapes carry the step's label needs no ring.
        marks.retain(|(name, _)| !self.unmarked.iter().any(|other| other == name));
        let has_tags = !marks.is_empty() || !self.notes.is_empty() || self.drawing.tiles.iter().any(Tile::is_named);
        let taken = if has_tags { self.taken_space() } else { Vec::new() };
        let drawing = &mut self.drawing;

        // In a picture without replicas, a mark of `leader of 3` falls back to the bounds of `partition 3`.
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
            if let Some(partition) = partition
                && bounds_of(name).is_none()
                && let Some(rect) = bounds_of(&partition)
            {
                drawing.targets.push((name.clone(), rect));
            }
        }

        let mut ringed = Vec::new();
        for (name, label) in marks {
            let parts = drawing.targets.iter().filter(|(other, _)| other == name);
            match parts.map(|(_, rect)| *rect).reduce(|all, rect| all.union(&rect)) {
                Some(rect) => ringed.push((rect, label)),
                None => drawing.missing.push(name.to_owned()),
            }
        }
        // A label on another marked element would seem to be about that.
        self.kept_clear.extend(ringed.iter().map(|(rect, _)| *rect));

        let font = self.min_font.max(MIN_TAG_FONT);
        // A label never covers the texts in `taken`, and if possible none of the areas that the view keeps clear, no
        // caption and no key name. It keeps its position from the last frame unless another is much better.
        let mut label_layout = TagLayout::new(Rect::new(0.0, 2.0, drawing.size.0, drawing.size.1 - 2.0), font, taken)
            .avoiding(take(&mut self.kept_clear))
            .sparing([captions, &self.named_cells].concat())
            .continuing(take(&mut self.state.tags));
        // Place the names of the records, then the view's notes, then the step's rings with their labels.
        drawing.tiles.iter_mut().for_each(|tile| label_layout.name(tile));
        for (near, text) in self.notes.drain(..) {
            drawing.labels.extend(label_layout.label(near, &text));
        }
        for (rect, label) in &ringed {
            let tags = label
                .iter()
                .flat_map(|text| label_layout.tied_label(rect.inset(-2.0), text));
            drawing.labels.extend(tags);
        }
        self.state.tags = label_layout.finish();
        // The rings lie behind the captions, which they would cross.
        let ring = |(rect, _): &(Rect, _)| Ink::Focus.stroke(2.0).rect(rect.inset(-3.0), 12.0);
        self.layer("rings", ringed.iter().map(ring).collect());
    }

    /// Registers the records as targets that a step can highlight. A highlighted key gets the bounds of its first
    /// record.
    fn note_records(&mut self) {
        let pointed = self.shown.pointed.clone();
        // Targets are needed only if the step highlights something, or its author is picking something to highlight.
        if !pointed.is_marking && pointed.marks.is_empty() {
            return;
        }
        let tiles = self.drawing.tiles.iter();
        let mut records: Vec<_> = tiles.filter_map(|tile| Some((record_of(tile)?, tile.rect))).collect();
        records.extend(self.stored_records.iter().map(|(record, rect)| (record.id, *rect)));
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

        // Report the highlighted or followed records that the picture lacks.
        let hidden = self
            .named
            .iter()
            .filter(|(id, _)| records.iter().all(|(other, _)| other != id));
        let hidden = hidden.filter_map(|(id, _)| Target::Record(*id).mark_name(&self.shown.palette));
        self.drawing.missing.extend(hidden);
    }
}
