//! Compares the fixes for a hot key. Each is played from the same moment, on a clone of the run.

use super::fix_trend::FixTrend;
use super::keys::{KeyLoad, consumer_speed};
use super::{Effect, KeyChange, StageChange};
use crate::controls::busiest_key::busiest_key;
use crate::derived::capacity::ConsumerCapacity;
use crate::{ActionOrigin, Run};
use partitura_engine::base::{Limits, Micros, SECOND};
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::trace::Fact;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The partitions of a key are those to which it is sent in this last part of a fix's time. By then the producers have the fix.
const ROUTES_US: Micros = 15 * SECOND;

partitura_format::table! {
    /// A fix for a hot key, with its name.
    #[derive(Serialize, Deserialize)]
    #[allow(missing_docs)] // The names say it.
    pub enum Fix: &'static str {
        Nothing = "Nothing",
        MoreConsumers = "Twice the consumers",
        MorePartitions = "Twice the partitions",
        FasterConsumers = "Twice as fast",
        NoKey = "No key",
        TwoSalts = "2 salts",
        FourSalts = "4 salts",
        EightSalts = "8 salts",
        CompoundKey = "Compound key",
        Throttle = "Throttle",
    }
}

/// The fixes for one key, compared.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixTable {
    /// The hot key.
    pub key: String,
    /// The records per second that come in, and that all consumers can process, if they cannot keep up even together.
    pub overload: Option<(u32, u32)>,
    /// The records that were out of order before any fix. Each outcome includes them.
    pub out_of_order_before: u64,
    #[allow(missing_docs)] // Plain data.
    pub outcomes: Vec<FixOutcome>,
}

/// What a fix has led to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FixOutcome {
    #[allow(missing_docs)] // Plain data.
    pub fix: Fix,
    /// The records that the group has yet to process at the end.
    pub lag: u64,
    /// Where that lag goes from there.
    pub trend: FixTrend,
    /// The records of the whole run that were processed after a later one about the same thing.
    pub out_of_order: u64,
    /// The partitions that get the records about the hot key at the end, and so must be read for its total.
    pub partitions: u64,
    /// The records that wait in front of `send()`.
    pub at_source: u64,
}

impl Fix {
    /// How long each fix is played.
    pub const PLAYED_US: Micros = 20 * SECOND;

    /// Returns the change that applies the fix to the busiest key of `run`. `None` if the fix changes nothing.
    pub(crate) fn change(self, run: &Run) -> Result<Option<StageChange>, String> {
        let focus = run.focus();
        let (_, index) = hot_key(run)?;
        let set = |setting, value: f64| StageChange::Set(setting, value.to_string());
        let twice = |count: u16, max: u16| f64::from((2 * count).clamp(1, max));
        Ok(Some(match self {
            Self::Nothing => return Ok(None),
            Self::MoreConsumers => set(
                Setting::CONSUMERS,
                twice(focus.desired_consumers().into(), Limits::MAX_CONSUMERS.into()),
            ),
            Self::MorePartitions => set(
                Setting::PARTITIONS,
                twice(focus.partition_count(), Limits::MAX_PARTITIONS),
            ),
            Self::FasterConsumers => {
                let speed = consumer_speed(focus).ok_or("These consumers keep up with any rate.")?;
                // The setting is in milliseconds, with at most three decimals.
                set(Setting::PROCESSING_MS, (0.5e6 / speed).round() / 1e3)
            }
            Self::NoKey => StageChange::Keyless(true),
            Self::TwoSalts => StageChange::Key(index, KeyChange::Salts(2)),
            Self::FourSalts => StageChange::Key(index, KeyChange::Salts(4)),
            Self::EightSalts => StageChange::Key(index, KeyChange::Salts(8)),
            Self::CompoundKey => StageChange::Key(index, KeyChange::Compound(true)),
            Self::Throttle => StageChange::Key(index, KeyChange::Throttle(true)),
        }))
    }

    /// Returns a clone of `run` with the fix applied. `None` if the running system cannot take it.
    pub fn applied_to(self, run: &mut Run) -> Option<Run> {
        let mut run = run.fork();
        match self.change(&run).ok()?.map(|change| change.effect(&run)) {
            Some(Ok(Effect::Live(commands))) => run.act_together(&commands, ActionOrigin::Menu, 0).ok()?,
            Some(_) => return None,
            None => {}
        }
        // An action holds a lesson's script. Doing nothing must hold it, too, or the script would count as its effect.
        run.hold_script_now().ok()?;
        Some(run)
    }

    /// Plays the fix on a clone of `run`. `None` if the running system cannot take it.
    fn play(self, run: &mut Run, key: &str) -> Option<FixOutcome> {
        let was_behind = run.focus().progress().iter().any(|one| one.rates.trend.is_some());
        let mut run = self.applied_to(run)?;
        let end_us = run.now() + Self::PLAYED_US;

        let mut partitions = BTreeSet::new();
        run.advance_to(end_us - ROUTES_US, || true);
        play_and_find_partitions(&mut run, end_us, key, &mut partitions);
        let [lag, out_of_order, at_source] = [Metric::UNPROCESSED, Metric::OUT_OF_ORDER, Metric::BACKLOG]
            .map(|metric| metric.read(run.focus(), None, None));
        Some(FixOutcome {
            fix: self,
            lag,
            trend: FixTrend::play_on(run, was_behind),
            out_of_order,
            partitions: partitions.len() as u64,
            at_source,
        })
    }
}

/// Plays `run` to `end_us`, and adds the partitions of the shown topic that get a record about `key` on the way.
fn play_and_find_partitions(run: &mut Run, end_us: Micros, key: &str, partitions: &mut BTreeSet<u16>) {
    let (topic, hot) = (run.focus().topic_id(), run.world().dictionary().find_key(key));
    let mut has_arrived = false;
    // The trace forgets old events, so it is read after each slice.
    while !has_arrived {
        let seen = run.world().trace().count();
        has_arrived = run.advance_to(end_us, || false);
        for event in run.world().trace().since(seen) {
            if let Fact::RecordSent { partition, subject, .. } = event.fact
                && (Some(partition.topic), Some(subject)) == (topic, hot)
            {
                partitions.insert(partition.index);
            }
        }
    }
}

/// Returns the name of the key that the fixes are for, and its index among the named keys.
fn hot_key(run: &Run) -> Result<(String, usize), String> {
    let focus = run.focus();
    let find = || {
        let name = focus.dictionary().key_text(busiest_key(focus)?.0).to_string();
        let index = KeyLoad::new(focus)?.named.iter().position(|key| key.name == name)?;
        Some((name, index))
    };
    find().ok_or_else(|| "This run has no key that a fix could be for.".to_owned())
}

/// Plays each fix that `run` can take, from its present moment.
///
/// # Errors
/// A sentence, if the run has no key that a fix could be for.
pub fn compare_fixes(run: &mut Run) -> Result<FixTable, String> {
    let (key, _) = hot_key(run)?;
    let outcomes = Vec::from_iter(Fix::ALL.into_iter().filter_map(|fix| fix.play(run, &key)));
    let focus = run.focus();
    let consumers = f64::from(focus.desired_consumers());
    let capacity = ConsumerCapacity::of_group(focus).map(|capacity| (capacity.total() * consumers) as u32);
    let overload = capacity
        .filter(|capacity| *capacity < focus.rate())
        .map(|capacity| (focus.rate(), capacity));
    Ok(FixTable {
        key,
        overload,
        out_of_order_before: Metric::OUT_OF_ORDER.read(focus, None, None),
        outcomes,
    })
}
