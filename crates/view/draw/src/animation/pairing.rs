//! Finds out which shape of the earlier drawings each shape of a new one continues.
//!
//! Two shapes can only be a pair if they lie in the same layer and groups, and have the same structure. Among several
//! such shapes, one that has stayed where it was is paired first.

use super::numbers::{for_each_number, structure};
use super::track::{Blend, StripTrack, Track, Version};
use super::{Animation, Transition};
use crate::{Ink, Layer, Outline, Placement, Point, Scale, Shape, Transit, id_of};
use std::mem::take;
use std::ops::Range;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The distance within which a shape has not moved, in pixels.
const SAME_PLACE: f64 = 0.5;
/// The longest scroll between two drawings, as a share of the strip's width or in cells, whichever is more.
const MAX_SCROLL_SHARE: f64 = 0.3;
const MAX_SCROLL_CELLS: f64 = 3.0;
/// The zooms between two drawings that are not a jump, as the ratio of the new pitch to the old.
const SMOOTH_ZOOM: Range<f64> = 0.5..2.0;

/// Where a shape lies among the layers and groups.
#[derive(Clone, Copy, Default)]
struct Context<'d> {
    /// The ids of the layer and of all groups, as one value.
    path: u64,
    group: u64,
    strip: Option<u64>,
    blend: Blend,
    transit: Option<&'d Transit>,
}

pub(super) struct Pairing<'a> {
    animation: &'a mut Animation,
    width: f64,
    transition: Transition,
    /// The shapes of the new drawing, each as a track without earlier versions.
    new: Vec<Track>,
    has_changed: bool,
}

/// Combines two ids into one.
fn combined(first: u64, second: u64) -> u64 {
    (first.rotate_left(23) ^ second).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

impl<'a> Pairing<'a> {
    pub(super) fn new(animation: &'a mut Animation, width: f64, transition: Transition) -> Self {
        Self {
            animation,
            width,
            transition,
            new: Vec::new(),
            has_changed: false,
        }
    }

    /// Adds an entry for the drawing `layers` to each track. Returns whether it differs from the drawing before.
    ///
    /// A track is one shape over time. The tracks are rebuilt in the new painting order, with the vanished ones among
    /// them.
    pub(super) fn add(mut self, layers: &[Layer]) -> bool {
        // Collect the new shapes in `self.new`. Each strip counts as missing from this drawing until `collect` finds
        // it.
        self.animation
            .strips
            .iter_mut()
            .for_each(|strip| strip.scales.push(None));
        for layer in layers {
            let id = id_of(&layer.id);
            let context = Context {
                path: id,
                group: id,
                ..Context::default()
            };
            self.collect(&layer.shapes, context);
        }

        let old = take(&mut self.animation.tracks);
        // For each new shape, the index of the old track that it continues, if any.
        let partners = self.partners(&old);
        let mut is_continued = vec![false; old.len()];
        partners.iter().flatten().for_each(|index| is_continued[*index] = true);

        // Merge the old tracks into the new order, from back to front. A vanished shape fades out behind the first one
        // that was in front of it. `extend(track, shape)` appends a track, which has vanished if the shape is `None`.
        // An entry of `old` becomes `None` once it is appended, and `next_old` is the first that is left.
        let mut old = Vec::from_iter(old.into_iter().map(Some));
        let mut next_old = 0;
        for (new, partner) in take(&mut self.new).into_iter().zip(partners) {
            // First come the vanished tracks that are furthest back.
            while let Some(false) = is_continued.get(next_old) {
                self.extend(old[next_old].take(), None);
                next_old += 1;
            }
            // The partner may have moved in the order. It takes along the vanished shapes right behind it.
            if let Some(partner) = partner {
                let first_vanished = is_continued[..partner]
                    .iter()
                    .rposition(|continues| *continues)
                    .map_or(0, |index| index + 1);
                (first_vanished..partner).for_each(|index| self.extend(old[index].take(), None));
            }
            self.extend(partner.and_then(|index| old[index].take()), Some(new));
            // Skip the tracks that are appended already.
            while old.get(next_old).is_some_and(Option::is_none) {
                next_old += 1;
            }
        }
        // All that are left have vanished.
        old.into_iter().for_each(|track| self.extend(track, None));
        self.has_changed
    }

    /// Appends the track `old` with the version of `new` added, or whichever of the two exists.
    fn extend(&mut self, old: Option<Track>, mut new: Option<Track>) {
        let mut version = new.as_mut().and_then(|new| new.versions.pop()?);
        let Some(mut track) = old.or(new) else { return };
        track.versions.resize(self.animation.times_us.len(), None);
        let before = track.versions.last().cloned().flatten();
        // An unchanged shape shares its `Rc` with the drawing before, which is how a track knows that it is still.
        if before == version {
            version = before;
        } else {
            self.has_changed = true;
        }
        track.versions.push(version);
        self.animation.tracks.push(track);
    }

    fn next_id(&mut self) -> u64 {
        self.animation.count += 1;
        self.animation.count
    }

    /// Adds `shapes` to the new tracks, and descends into their groups. `outer` says where they lie. Its `path` is a
    /// hash of the ids of the layer and the groups around them, and only shapes with the same path can be paired.
    fn collect<'d>(&mut self, shapes: &'d [Shape], outer: Context<'d>) {
        for shape in shapes {
            let Shape::Group(group) = shape else {
                self.collect_one(shape.clone(), outer);
                continue;
            };
            let mut context = Context {
                path: combined(outer.path, group.id),
                group: group.id,
                ..outer
            };
            match &group.placement {
                Placement::Layout => {}
                Placement::Route(transit) => context.transit = Some(transit),
                Placement::Band => context.blend = Blend::Newest,
                Placement::Squares => context.blend = Blend::Median,
                Placement::Strip(scale) => {
                    let id = self.add_strip(context.path, *scale);
                    // A strip that has jumped has a new id, so its shapes cross-fade instead of moving.
                    context.path = combined(context.path, id);
                    context.strip = Some(id);
                }
            }
            self.collect(&group.shapes, context);
        }
    }

    /// Adds a track for a shape that is not a group, unless it paints nothing. The track's `class` is a hash of the
    /// groups around the shape and of its structure. It can only continue an earlier track of the same class.
    fn collect_one(&mut self, mut shape: Shape, context: Context) {
        let mut numbers = Vec::new();
        for_each_number(&mut shape, &mut |_, number| numbers.push(*number));
        let is_empty = match &shape {
            Shape::Painted(Outline::Path(path), _) => path.is_empty(),
            Shape::Text(label) => label.text.is_empty(),
            _ => false,
        };
        if is_empty {
            return;
        }

        // A path with a box for each of many records gains boxes as its log grows. So only its colours identify it.
        let structure = if context.blend == Blend::Mean {
            structure(&shape)
        } else {
            id_of(shape.inks().map(|ink| ink.map(Ink::token)))
        };
        let version = Version {
            shape: Rc::new(shape),
            numbers,
            transit: context.transit.cloned(),
        };
        let id = self.next_id();
        self.new.push(Track {
            id,
            group: context.group,
            class: combined(context.path, structure),
            strip: context.strip,
            blend: context.blend,
            versions: vec![Some(Rc::new(version))],
            changed_us: 0,
        });
    }

    /// Adds the scale of a strip (the picture of a log), and returns the id of its track. A strip that has scrolled or
    /// zoomed too far to animate gets a new track. A scale puts an offset at `x = origin + offset * pitch`, and shows
    /// the part within `clip`. `class` identifies the strip between drawings.
    fn add_strip(&mut self, class: u64, scale: Scale) -> u64 {
        let continues = |strip: &&mut StripTrack| {
            // The strip must be in the previous drawing, and still unclaimed in this one.
            let [.., Some(before), None] = strip.scales[..] else {
                return false;
            };
            // Measure the scroll at the right edge, where the newest record is. A zoom moves the old ones a long way.
            let end_offset = (scale.clip.right() - scale.origin) / scale.pitch;
            let end_offset_before = (before.clip.right() - before.origin) / before.pitch;
            // A short log grows to the right instead of scrolling.
            let growth = (scale.clip.w - before.clip.w).max(0.0);
            let scrolled = (end_offset - end_offset_before) * scale.pitch - growth;
            // The limit is a share of the width or a few cells, whichever is more, with one pixel of tolerance.
            let max_scroll = (MAX_SCROLL_SHARE * scale.clip.w).max(MAX_SCROLL_CELLS * scale.pitch) + 1.0;
            strip.class == class && scrolled.abs() <= max_scroll && SMOOTH_ZOOM.contains(&(scale.pitch / before.pitch))
        };
        if self.transition == Transition::Step
            && let Some(strip) = self.animation.strips.iter_mut().find(continues)
        {
            // Replace the placeholder for this drawing. The entry before it is that of the previous drawing.
            strip.scales.pop();
            self.has_changed |= strip.scales.last() != Some(&Some(scale));
            strip.scales.push(Some(scale));
            return strip.id;
        }

        let id = self.next_id();
        // A new track is missing from all earlier drawings.
        let mut scales = vec![None; self.animation.times_us.len()];
        scales.push(Some(scale));
        self.animation.strips.push(StripTrack {
            id,
            class,
            scales,
            changed_us: 0,
        });
        id
    }

    /// Returns, for each new shape, the index in `old` of the track that it continues. With `None`, the shape fades in.
    fn partners(&self, old: &[Track]) -> Vec<Option<usize>> {
        let mut partners = vec![None; self.new.len()];
        if self.transition == Transition::OtherView {
            return partners;
        }

        // Only tracks of one class (the same groups and structure) can pair. The old ones are numbered first, and the
        // stable sort keeps them first. So each class splits into its `earlier` tracks and its `later` ones.
        let mut by_class = Vec::from_iter(old.iter().chain(&self.new).map(|track| track.class).zip(0..));
        sort_by_key(&mut by_class, |(class, _)| *class);
        for class in by_class.chunk_by(|(a, _), (b, _)| a == b) {
            let (earlier, later) = class.split_at(class.partition_point(|(_, index)| *index < old.len()));
            let mut earlier = Vec::from_iter(
                earlier
                    .iter()
                    .filter_map(|&(_, index)| Candidate::new(index, &old[index])),
            );
            let later = later.iter().map(|(_, index)| index - old.len());
            let mut later = Vec::from_iter(later.filter_map(|index| Candidate::new(index, &self.new[index])));

            // Pairs each new shape with the first old one that fits, and removes both from the candidates.
            let mut pair_if = |is_pair: &dyn Fn(&Candidate, &Candidate) -> bool| {
                later.retain(|new| {
                    let found = earlier
                        .iter()
                        .position(|old| is_pair(old, new) && self.can_move(old, new));
                    partners[new.index] = found.map(|position| earlier.remove(position).index);
                    found.is_none()
                });
            };
            // The surest pairs come first: the same place and colours, then the same place, then the same text.
            pair_if(&|old, new| old.distance(new) < SAME_PLACE && old.version.shape.inks() == new.version.shape.inks());
            pair_if(&|old, new| old.distance(new) < SAME_PLACE);
            pair_if(
                &|old, new| matches!((&*old.version.shape, &*new.version.shape), (Shape::Text(a), Shape::Text(b)) if a.text == b.text),
            );

            // The rest pair by order or by distance. A shape that is already fading out takes part only in a strip.
            earlier.retain(|old| old.is_drawn || old.is_in_strip);
            // If none has come or gone, the order tells more than the distance, because a whole layout can shift.
            let is_in_order = earlier.len() == later.len();
            while let Some((old_position, new_position)) = next_pair(&earlier, &later, is_in_order) {
                let old = earlier.remove(old_position);
                let new = later.remove(new_position);
                partners[new.index] = self.can_move(&old, &new).then_some(old.index);
            }
        }
        partners
    }

    /// Whether `old` may glide to `new`. Otherwise the two cross-fade.
    fn can_move(&self, old: &Candidate, new: &Candidate) -> bool {
        let max_move = Animation::MAX_MOVE_SHARE * self.width;
        if let (Some(from), Some(to)) = (&old.version.transit, &new.version.transit) {
            // A thing that travels its route again has not come back along it.
            let is_onward = (0.5 * from.distance..from.distance + max_move).contains(&to.distance);
            let stays = from.has_arrived() && to.has_arrived() && old.distance(new) <= max_move;
            return old.is_drawn && (stays || (is_onward && self.transition == Transition::Step));
        }
        // A shape that is fading out can only come back where it was.
        let max_move = if old.is_drawn { max_move } else { SAME_PLACE };
        let mut numbers = old.version.numbers.iter().zip(&new.version.numbers);
        new.is_in_strip || numbers.all(|(old, new)| (old - new).abs() <= max_move)
    }
}

/// A shape that has no partner yet.
struct Candidate<'t> {
    index: usize,
    version: &'t Version,
    /// Whether the last drawing has the shape.
    is_drawn: bool,
    is_in_strip: bool,
}

impl<'t> Candidate<'t> {
    fn new(index: usize, track: &'t Track) -> Option<Self> {
        Some(Self {
            index,
            version: track.last()?,
            is_drawn: track.versions.last()?.is_some(),
            is_in_strip: track.strip.is_some(),
        })
    }

    fn distance(&self, other: &Self) -> f64 {
        let position = |candidate: &Self| Point::new(candidate.version.numbers[0], candidate.version.numbers[1]);
        position(self).distance(position(other))
    }
}

/// Returns the positions of the two shapes to pair next: the first ones if `is_in_order`, and otherwise the nearest.
fn next_pair(earlier: &[Candidate], later: &[Candidate], is_in_order: bool) -> Option<(usize, usize)> {
    let mut pairs = (0..earlier.len()).flat_map(|old| (0..later.len()).map(move |new| (old, new)));
    if is_in_order {
        return pairs.next();
    }
    let distance = |&(old, new): &(usize, usize)| earlier[old].distance(&later[new]);
    pairs.min_by(|a, b| distance(a).total_cmp(&distance(b)))
}
