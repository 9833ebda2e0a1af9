//! Decides whether a design falls behind in any group of the system, not only the shown one.

use super::bottleneck::BROKER_LIMIT_PERMILLE;
use super::{Bottleneck, BottleneckCause, HotKey};
use crate::Run;
use partitura_engine::observe::{LagTrend, PartitionProgress};
use partitura_engine::sim::Focus;
use partitura_format::two_digits_rounded;

impl Run {
    /// Returns the bottleneck behind a growing lag or behind brokers at their limit, or `None` if there is neither. The
    /// shown group is checked first.
    pub fn bottleneck(&self) -> Option<Bottleneck> {
        let shown = self.focus();
        let is_growing =
            |progress: &PartitionProgress| progress.has_started() && progress.rates.trend == Some(LagTrend::Grows);
        let grows = |focus: &Focus| focus.progress().iter().any(is_growing);
        let all = [shown].into_iter().chain(self.world().topics().flat_map(Focus::groups));
        let mut of_groups = all.filter(grows).filter_map(Bottleneck::from_focus);
        // The largest backlog of a group can shrink while another one grows.
        let of_group = of_groups.find(|found| found.cause != BottleneckCause::CatchingUp);
        of_group.or_else(|| self.bottleneck_of_brokers())
    }

    /// Returns the bottleneck of the first topic that the brokers hold back, if the busiest broker is at its write
    /// limit.
    fn bottleneck_of_brokers(&self) -> Option<Bottleneck> {
        let limits = &self.world().setup().broker;
        // A limit of 0 is no limit.
        if limits.records_per_s == 0 && limits.bytes_per_s == 0 {
            return None;
        }
        let max_load_permille = self
            .focus()
            .view()
            .brokers
            .iter()
            .filter_map(|broker| broker.heat_permille)
            .max();
        if max_load_permille? < BROKER_LIMIT_PERMILLE {
            return None;
        }
        let mut of_topics = self.world().topics().filter_map(Bottleneck::from_focus);
        of_topics.find(|found| found.cause == BottleneckCause::Brokers)
    }
}

impl Bottleneck {
    /// Returns `This design falls behind: …` without a full stop. If several groups have consumers, the sentence names
    /// the lagging group.
    pub fn headline(&self, run: &Run) -> String {
        let setup = run.world().setup();
        let has_several = setup.groups.iter().filter(|group| group.consumers > 0).count() > 1;
        let at_group = match setup.groups.get(self.group.0) {
            Some(group) if has_several && self.cause != BottleneckCause::Brokers => format!(" at {}", group.name()),
            _ => String::new(),
        };
        let cause = self.with_measured_rates(run).unwrap_or_else(|| self.sentence.clone());
        format!("This design falls behind{at_group}: {cause}")
    }

    /// Describes a hot key by the rates of its partition, which the picture shows, too. The key's own rate and the
    /// consumer's capacity are so close to those that they would read as a contradiction.
    fn with_measured_rates(&self, run: &Run) -> Option<String> {
        let HotKey { key, partition } = self.hot_key.as_ref()?;
        let rates = run
            .world()
            .on(self.topic, self.group)
            .progress()
            .get(usize::from(*partition))?
            .rates;
        if rates.trend != Some(LagTrend::Grows) {
            return None;
        }
        let [arriving, processed] = [rates.in_per_s, rates.out_per_s].map(two_digits_rounded);
        Some(format!(
            "{key} is hot. P{partition} gets {arriving} a second, and {processed} are processed"
        ))
    }
}
