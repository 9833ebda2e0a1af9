//! One shape in each of the recent drawings, and its blend.

use super::FrameShape;
use super::numbers::{Dimension, for_each_number};
use crate::{Point, Rect, Scale, Shape, Transit};
use std::ops::Range;
use std::rc::Rc;

/// How much faster than its weight a shape appears. Otherwise the background would show through a cross-fade.
const FADE_GAIN: f64 = 1.5;
/// A thing that appears or disappears within this share of an end of its route has started or arrived there.
const NEAR_END: f64 = 0.3;
/// A shape keeps to its route until the drawings in which it is under way have less than the inverse of this weight.
const SHIFT_GAIN: f64 = 8.0;
/// The time without a change after which a shape counts as still, in microseconds. It must be longer than a blend.
const STILL_US: u64 = 1_000_000;

/// A shape in one drawing.
#[derive(Debug, PartialEq)]
pub(super) struct Version {
    pub(super) shape: Rc<Shape>,
    pub(super) numbers: Vec<f64>,
    pub(super) transit: Option<Transit>,
}

/// Which versions of a shape make a frame. Paths that differ in their number of boxes have no mean.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Blend {
    #[default]
    Mean,
    Newest,
    Median,
}

/// A shape over time.
#[derive(Debug, Clone)]
pub(super) struct Track {
    pub(super) id: u64,
    /// The id of the innermost group around the shape, or of its layer.
    pub(super) group: u64,
    /// What a shape must share with this one to continue it: its groups and its structure.
    pub(super) class: u64,
    /// The id of the strip in whose scale the shape lies.
    pub(super) strip: Option<u64>,
    pub(super) blend: Blend,
    /// The shape in each drawing. A shape that has not changed shares its version with the drawing before.
    pub(super) versions: Vec<Option<Rc<Version>>>,
    /// The time of the last drawing in which the shape has appeared, changed or been missing.
    pub(super) changed_us: u64,
}

/// The scale of a strip over time.
#[derive(Debug, Clone)]
pub(super) struct StripTrack {
    pub(super) id: u64,
    /// The groups around the strip, and its own.
    pub(super) class: u64,
    pub(super) scales: Vec<Option<Scale>>,
    /// The time of the last drawing in which the strip has appeared, changed or been missing.
    pub(super) changed_us: u64,
}

/// Keeps the entries of the `kept` drawings. Returns whether any of them is set.
fn keep<T>(entries: &mut Vec<Option<T>>, kept: Range<usize>) -> bool {
    entries.truncate(kept.end);
    entries.drain(..kept.start);
    entries.iter().any(Option::is_some)
}

impl StripTrack {
    pub(super) fn keep(&mut self, kept: Range<usize>) -> bool {
        keep(&mut self.scales, kept)
    }

    /// Updates `changed_us` for the last drawing, which is that of `at_us`.
    pub(super) fn note_change(&mut self, at_us: u64) {
        if !matches!(&self.scales[..], [.., Some(before), Some(now)] if before == now) {
            self.changed_us = at_us;
        }
    }

    /// Returns the strip's scale in a frame: the mean of its scales in the recent drawings, which have these `weights`.
    /// Drawings that lack the strip do not count.
    pub(super) fn blended(&self, weights: &[f64]) -> Scale {
        let mean = |number: fn(&Scale) -> f64| {
            let drawn = self.scales.iter().zip(weights);
            let drawn = drawn.filter_map(|(scale, weight)| Some((number(scale.as_ref()?), *weight)));
            let (weighted_sum, total_weight) = drawn
                .fold((0.0, 0.0), |(weighted_sum, total_weight), (value, weight)| {
                    (weighted_sum + value * weight, total_weight + weight)
                });
            weighted_sum / total_weight
        };
        Scale {
            clip: Rect::new(
                mean(|scale| scale.clip.x),
                mean(|scale| scale.clip.y),
                mean(|scale| scale.clip.w),
                mean(|scale| scale.clip.h),
            ),
            origin: mean(|scale| scale.origin),
            pitch: mean(|scale| scale.pitch),
        }
    }
}

impl Scale {
    /// Whether the two differ only by rounding errors.
    fn is_like(&self, other: &Self) -> bool {
        let numbers = |one: &Self| [one.origin, one.pitch, one.clip.y, one.clip.h];
        numbers(self)
            .into_iter()
            .zip(numbers(other))
            .all(|(own, other)| (own - other).abs() < 1e-6)
    }
}

/// Returns what `number` of a shape in the scale `from` is in the scale `to`.
fn rescaled(number: f64, dimension: Dimension, from: &Scale, to: &Scale) -> f64 {
    match dimension {
        Dimension::X => to.origin + (number - from.origin) * to.pitch / from.pitch,
        Dimension::Y => to.clip.y + (number - from.clip.y) * to.clip.h / from.clip.h,
        Dimension::Width => number * to.pitch / from.pitch,
        Dimension::Height => number * to.clip.h / from.clip.h,
        Dimension::Other => number,
    }
}

/// A version of a shape that is part of a frame.
struct Share<'t> {
    version: &'t Rc<Version>,
    weight: f64,
    scale: Option<&'t Scale>,
}

impl Track {
    pub(super) fn keep(&mut self, kept: Range<usize>) -> bool {
        keep(&mut self.versions, kept)
    }

    /// Updates `changed_us` for the last drawing, which is that of `at_us`.
    pub(super) fn note_change(&mut self, at_us: u64) {
        if !matches!(&self.versions[..], [.., Some(before), Some(now)] if Rc::ptr_eq(before, now)) {
            self.changed_us = at_us;
        }
    }

    /// The shape in the last drawing that has it.
    pub(super) fn last(&self) -> Option<&Rc<Version>> {
        self.versions.iter().flatten().next_back()
    }

    /// Returns the shape in the frame of `at_us`, or `None` if it is invisible. It is the mean of its versions in the
    /// recent drawings, which have these `weights`. `strip` is the strip that it lies in, with its scale in this frame.
    pub(super) fn blended(
        &self,
        at_us: u64,
        weights: &[f64],
        strip: Option<(&StripTrack, Scale)>,
    ) -> Option<FrameShape> {
        // If neither the shape nor its strip has changed for a while, there is nothing to blend.
        let changed_us = strip.map_or(0, |(strip, _)| strip.changed_us).max(self.changed_us);
        if at_us >= changed_us + STILL_US {
            // A shape that the last drawing lacks has faded out by now.
            return self.versions.last()?.as_ref().map(|version| FrameShape {
                id: self.id,
                group: self.group,
                strip: self.strip,
                shape: version.shape.clone(),
                opacity: 1.0,
                other_inks: None,
                clip: strip.and_then(|(strip, _)| Some((*strip.scales.last()?)?.clip)),
                is_still: true,
            });
        }

        // A share is a version of the shape that has weight in this frame.
        let share = |(index, &weight): (usize, &f64)| {
            let version = self.versions[index].as_ref()?;
            let scale = strip.and_then(|(strip, _)| strip.scales[index].as_ref());
            (weight > 0.0).then_some(Share { version, weight, scale })
        };
        let mut shares = Vec::from_iter(weights.iter().enumerate().filter_map(share));
        // The total weight of the drawings that have the shape. It is below 1 while the shape fades in or out.
        let presence: f64 = shares.iter().map(|share| share.weight).sum();
        // Texts and colours cannot be averaged. They come from the version at which half of the weight is reached.
        let mut weight_so_far = 0.0;
        let median = shares.iter().position(|share| {
            weight_so_far += share.weight;
            weight_so_far >= 0.5 * presence
        })?;
        let main = match self.blend {
            Blend::Mean => median,
            Blend::Newest => {
                shares.drain(..shares.len() - 1);
                0
            }
            Blend::Median => {
                shares = vec![shares.swap_remove(median)];
                0
            }
        };
        let total: f64 = shares.iter().map(|share| share.weight).sum();
        shares.iter_mut().for_each(|share| share.weight /= total);
        let main = &shares[main];
        let opacity = opacity(&main.version.shape, presence);
        if opacity <= 0.0 {
            return None;
        }

        let scale = strip.map(|(_, scale)| scale);
        // `shift` keeps a travelling shape on its route. The main version is reused unless something differs from it.
        let shift = self.shift(weights, &shares).unwrap_or_default();
        let mut shape = main.version.shape.clone();
        let is_same = |share: &Share| Rc::ptr_eq(share.version, main.version) && share.scale == main.scale;
        let is_in_scale = main.scale.zip(scale).is_none_or(|(own, scale)| own.is_like(&scale));
        if !shares.iter().all(is_same) || !is_in_scale || shift != Point::default() {
            // Each number is the weighted mean of its versions, converted to the frame's scale, plus the shift.
            let mut index = 0;
            for_each_number(Rc::make_mut(&mut shape), &mut |dimension, number| {
                *number = match dimension {
                    Dimension::X => shift.x,
                    Dimension::Y => shift.y,
                    _ => 0.0,
                };
                for share in &shares {
                    let value = share.version.numbers[index];
                    let scales = share.scale.zip(scale.as_ref());
                    *number += share.weight * scales.map_or(value, |(from, to)| rescaled(value, dimension, from, to));
                }
                index += 1;
            });
        }

        // While the colours change, the frame also gets the heaviest version in other colours, to mix them in.
        let in_other_inks = || shares.iter().filter(|share| share.version.shape.inks() != shape.inks());
        let heaviest = in_other_inks().max_by(|a, b| a.weight.total_cmp(&b.weight));
        let other_weight = || in_other_inks().map(|share| share.weight).sum::<f64>();
        let other_inks = heaviest.map(|other| (other.version.shape.clone(), other_weight()));
        Some(FrameShape {
            id: self.id,
            group: self.group,
            strip: self.strip,
            other_inks,
            shape,
            opacity,
            clip: scale.map(|scale| scale.clip),
            is_still: false,
        })
    }

    /// Returns how far a travelling shape must be moved from the mean of its positions, which would cut the corners of
    /// its route, to its mean distance along the route. `weights` has the weight of each drawing in this frame.
    fn shift(&self, weights: &[f64], shares: &[Share]) -> Option<Point> {
        let first = self
            .versions
            .iter()
            .flatten()
            .find_map(|version| version.transit.as_ref())?;

        // Compute the mean distance along the route, and the weight of the drawings in which the shape is under way.
        // The drawings that lack the shape count, too, so that it starts and stops as smoothly as all else.
        // They assume its nearest known distance, or an end of the route if it appeared or vanished near that end.
        let appears_at_start = first.is_departing || first.distance < NEAR_END * first.route.length();
        let mut assumed_distance = if appears_at_start { 0.0 } else { first.distance };
        let mut assumed_arrival = !appears_at_start && first.has_arrived();
        let mut mean_distance = 0.0;
        let mut weight_under_way = 0.0;
        for (version, weight) in self.versions.iter().zip(weights) {
            let transit = version.as_ref().and_then(|version| version.transit.as_ref());
            let distance = transit.map_or(assumed_distance, |transit| transit.distance);
            let has_arrived = transit.map_or(assumed_arrival, Transit::has_arrived);
            mean_distance += weight * distance;
            weight_under_way += if has_arrived { 0.0 } else { *weight };
            if let Some(transit) = transit {
                let length = transit.route.length();
                let is_near_end = distance > (1.0 - NEAR_END) * length;
                assumed_distance = if is_near_end { length } else { distance };
                assumed_arrival = has_arrived;
            }
        }

        // A shape that has arrived moves with the layout, and not along its route. So the shift fades out, but the gain
        // keeps it at full strength until little weight is under way.
        let strength = (SHIFT_GAIN * weight_under_way).min(1.0);
        let mut shift = Point::default();
        for share in shares {
            if let Some(transit) = &share.version.transit {
                let from = transit.route.at(transit.distance);
                let to = transit.route.at(mean_distance);
                shift.x += strength * share.weight * (to.x - from.x);
                shift.y += strength * share.weight * (to.y - from.y);
            }
        }
        Some(shift)
    }
}

/// Returns the opacity of a shape whose drawings have the weight `presence` together.
fn opacity(shape: &Shape, presence: f64) -> f64 {
    match shape {
        // A text is gone before its successor appears. The inverse of the smoothstep makes each half an even fade.
        Shape::Text(_) if presence < 1.0 - 1e-9 => 2.0 * ((2.0 * presence - 1.0).asin() / 3.0).sin(),
        _ => (FADE_GAIN * presence).min(1.0),
    }
}
