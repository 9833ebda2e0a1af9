//! More partitions or consumers than fit: the worst ones are drawn, and the rest is summed up.

use super::consumer_box::number;
use super::grid::{Counts, Grid};
use super::label::brief;
use super::layout::Captions;
use crate::target::Target;
use crate::trouble_marks::trouble_ink;
use crate::worst_first::{PartitionHealth, rank};
use partitura_draw::{Ink, Label, Rect};
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionView};
use partitura_run::format::counted;
use partitura_run::trouble::Troubles;
use std::borrow::Cow;
use std::cmp::Reverse;

impl PartitionHealth {
    fn tone(self) -> Ink {
        match self {
            Self::Troubled(severity, _) => trouble_ink(severity),
            Self::Fine => Ink::Soft,
        }
    }

    /// `12 × no leader`, `106 fine`.
    fn counted(self, count: usize) -> String {
        match self {
            Self::Troubled(_, kind) => format!("{count} × {}", kind.label()),
            Self::Fine => format!("{count} fine"),
        }
    }
}

/// The part of a view that is drawn.
pub(super) struct Excerpt<'v> {
    /// With the partitions in the order of their rows.
    pub(super) view: Cow<'v, ClusterView>,
    /// The partitions without a row, the worst first.
    other_partitions: Vec<(PartitionHealth, &'v PartitionView)>,
    other_consumers: Vec<&'v ConsumerView>,
    troubles: &'v Troubles,
}

impl<'v> Excerpt<'v> {
    /// Chooses as many partitions and consumers as `shown` has. What [`Captions::pinned`] names comes first.
    pub(super) fn new(whole: &'v ClusterView, captions: &'v Captions, shown: Counts) -> Self {
        let troubles = &*captions.troubles;
        let (mut other_partitions, mut other_consumers) = (Vec::new(), Vec::new());
        if whole.partitions.len() <= shown.partitions && whole.consumers.len() <= shown.consumers {
            return Self {
                view: Cow::Borrowed(whole),
                other_partitions,
                other_consumers,
                troubles,
            };
        }
        let mut partitions: Vec<&PartitionView> = whole.partitions.iter().collect();
        if partitions.len() > shown.partitions {
            let health = |partition| (PartitionHealth::new(partition, troubles), partition);
            let mut ranked: Vec<_> = partitions.into_iter().map(health).collect();

            ranked.sort_by_cached_key(|(_, partition)| {
                let is_pinned = (
                    captions.pinned.contains(&Target::Partition(partition.index)),
                    captions
                        .pinned
                        .iter()
                        .any(|target| target.partition() == Some(partition.index)),
                );
                (Reverse(is_pinned), rank(partition, troubles))
            });
            let first = captions.page % ranked.len().div_ceil(shown.partitions) * shown.partitions;
            let first = first.min(ranked.len() - shown.partitions);
            let page = ranked.drain(first..first + shown.partitions);
            partitions = page.map(|(_, partition)| partition).collect();
            other_partitions = ranked;
        }
        let has_row = |index: u16| partitions.iter().any(|partition| partition.index == index);
        let mut consumers: Vec<&ConsumerView> = whole.consumers.iter().collect();
        consumers.sort_by_cached_key(|consumer| {
            let is_pinned = captions.pinned.contains(&Target::Consumer(number(consumer)));
            let owns_a_row = consumer.owned.iter().any(|owned| has_row(owned.partition));
            Reverse((
                is_pinned,
                owns_a_row,
                is_troubled(consumer, troubles),
                consumer.owned.is_empty(),
            ))
        });
        for (place, consumer) in std::mem::take(&mut consumers).into_iter().enumerate() {
            let is_elsewhere = !consumer.owned.is_empty() && !consumer.owned.iter().any(|one| has_row(one.partition));
            let is_shown = place < shown.consumers
                && (!is_elsewhere || captions.pinned.contains(&Target::Consumer(number(consumer))));
            if is_shown { &mut consumers } else { &mut other_consumers }.push(consumer);
        }
        consumers.sort_by_key(|consumer| number(consumer));
        let replicas = whole.replicas.iter().filter(|replica| has_row(replica.partition));
        let view = ClusterView {
            now_us: whole.now_us,
            brokers: whole.brokers.clone(),
            broker_ids: whole.broker_ids.clone(),
            replicas: replicas.cloned().collect(),
            partitions: partitions.iter().copied().cloned().collect(),
            controllers: whole.controllers.clone(),
            active_controller: whole.active_controller,
            cuts: whole.cuts.clone(),
            producers: whole.producers.clone(),
            consumers: consumers.into_iter().cloned().collect(),
            group: whole.group.clone(),
            groups: whole.groups.clone(),
        };
        Self {
            view: Cow::Owned(view),
            other_partitions,
            other_consumers,
            troubles,
        }
    }

    /// The last row, which sums up what has no place; `None` if the grid has no such row.
    pub(super) fn summary(&self, grid: &Grid) -> Option<SummaryRow> {
        let rect = grid.summary?;
        let has_marks = rect.h >= 40.0;
        let (left, right) = (
            rect.x + 10.0,
            grid.columns.last().map_or(rect.right(), Rect::right) - 6.0,
        );
        let y = rect.y + if has_marks { 18.0 } else { rect.h / 2.0 + 4.0 };
        let mut labels = Vec::new();
        let mut words = Vec::new();
        if let Some((worst, _)) = self.other_partitions.first() {
            words.push(counted(self.other_partitions.len() as u64, "more partition"));
            let kinds = self.other_partitions.chunk_by(|a, b| a.0 == b.0);
            match worst {
                PartitionHealth::Fine => words.push("all fine".to_owned()),
                PartitionHealth::Troubled(..) => words.extend(kinds.map(|kind| kind[0].0.counted(kind.len()))),
            }
            let label = |words: &[String]| Label::new(left, y, 11.5, worst.tone(), words.join(" · "));
            let fits = (1..=words.len()).rev().map(|count| label(&words[..count]));
            let fits = fits.into_iter().find(|label| label.width() <= right - left);
            labels.push(fits.unwrap_or_else(|| label(&words[..1]).fit(right - left)));
        }
        if !self.other_consumers.is_empty() {
            let count = self.other_consumers.len() as u64;
            let lag: u64 = self.other_consumers.iter().map(|consumer| consumer.lag).sum();
            let troubled = self
                .other_consumers
                .iter()
                .filter(|consumer| is_troubled(consumer, self.troubles))
                .count();
            let (tone, state) = match troubled {
                0 => (Ink::Soft, format!("lag {}", brief(lag))),
                _ => (Ink::Warn, format!("{troubled} in trouble")),
            };
            let space = grid.group.w - 10.0;
            let line = |y: f64, text: &str| Label::new(grid.group.x + 6.0, y, 11.5, tone, text);
            let name = counted(count, "more consumer");
            labels.push(line(y, &name).or(line(y, &format!("+{count}")), space));
            labels.extend(has_marks.then(|| line(y + 16.0, &state).fit(space)));
            words.extend([name, state]);
        }
        let pitch = ((right - left) / self.other_partitions.len().max(1) as f64).min(14.0);
        let mark = |(place, (health, _)): (usize, &(PartitionHealth, _))| {
            // Colour is never the only sign: trouble is higher.
            let height = if *health == PartitionHealth::Fine { 5.0 } else { 12.0 };
            let mark = Rect::new(left + pitch * place as f64, y + 19.0 - height, pitch * 0.75, height);
            (health.tone(), mark)
        };
        let marks = self.other_partitions.iter().enumerate().filter(|_| has_marks);
        Some(SummaryRow {
            rect,
            labels,
            marks: marks.map(mark).collect(),
            title: format!("Shows the next partitions. Not drawn now: {}.", words.join(", ")),
            has_pages: !self.other_partitions.is_empty(),
        })
    }
}

fn is_troubled(consumer: &ConsumerView, troubles: &Troubles) -> bool {
    troubles.of_consumer(number(consumer)).is_some()
}

/// The partitions and consumers that have no place of their own.
#[derive(Debug, Clone, PartialEq)]
pub struct SummaryRow {
    /// Below the last row, as wide as the picture.
    pub rect: Rect,
    /// How many there are, and how they are doing.
    pub labels: Vec<Label>,
    /// A mark for each partition, the worst first, with its colour.
    pub marks: Vec<(Ink, Rect)>,
    /// Text for screen readers.
    pub title: String,
    /// Whether a click shows the next partitions.
    pub has_pages: bool,
}
