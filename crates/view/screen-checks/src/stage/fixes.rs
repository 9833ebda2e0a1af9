//! Checks the rows of *Compare the fixes* against their own runs, as a user plays them.

use super::Session;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{Micros, Offset, SECOND};
use partitura_engine::observe::PartitionProgress;
use partitura_lesson::Speed;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{Fix, FixOutcome, FixTrend, StageTab, compare_fixes};
use partitura_run::playback::Playback;
use partitura_scene::stage::counters;

/// How long a row is played on, to see where it leads.
const PLAYED_ON_US: Micros = 300 * SECOND;

impl Session {
    /// Presses *Compare the fixes*, and checks the rows of `fixes`. The session's own run stays as it is.
    pub(super) fn compare_fixes(&mut self, fixes: &[Fix]) -> Result<(), String> {
        self.playback.execute(Intent::CompareFixes(true));
        let (plan, at_us) = self.playback.before_fixes().expect("invariant table-is-open");
        let selection = self.playback.run().selection().clone();
        // The page's worker makes the table like this.
        let mut run = Run::open_headless(plan.clone())?;
        run.select(&selection);
        run.advance_to(at_us, || true);
        let outcomes = compare_fixes(&mut run).map_or_default(|table| table.outcomes);

        let mut playback = Playback::at(Run::open(plan)?, None, Some(0)).without_scouts();
        playback.show(&selection);
        playback.open_stage(self.playback.link().stage.expect("invariant session-is-on-the-stage"));
        for outcome in outcomes.iter().filter(|outcome| fixes.contains(&outcome.fix)) {
            self.coverage.entry("stage: fixes").or_default().applied += 1;
            let name = outcome.fix.row();
            let located = |problem| self.located(&format!("the row “{name}” {problem}"));
            check_counters(&mut playback, outcome, at_us + Fix::PLAYED_US).map_err(located)?;
            let played = outcome.fix.applied_to(&mut run).expect("invariant row-was-played");
            check_trend(played, &outcome.trend).map_err(located)?;
        }
        self.playback.execute(Intent::CompareFixes(false));
        Ok(())
    }
}

/// Presses a row, and checks that it stops at `end_us` with the counters that it has promised.
fn check_counters(playback: &mut Playback, outcome: &FixOutcome, end_us: Micros) -> Result<(), String> {
    playback.execute(Intent::PlayFix(outcome.fix));
    playback.execute(Intent::Speed(Speed::Permille(10_000)));
    let mut wall_us = 0;
    while (playback.is_playing() || playback.seek().is_some()) && playback.run().now() <= end_us {
        wall_us += 100_000;
        playback.frame(wall_us, || true);
    }
    if playback.run().now() != end_us {
        return Err(format!("stops at {} µs, and not at {end_us}", playback.run().now()));
    }
    for counter in counters(playback.run(), StageTab::Keys) {
        let promised = match counter.id {
            "lag" => outcome.lag,
            "out-of-order" => outcome.out_of_order,
            "at-source" => outcome.at_source,
            _ => continue,
        };
        if counter.value != promised {
            return Err(format!(
                "has {promised} {}, but plays to {}",
                counter.label, counter.value
            ));
        }
    }
    Ok(())
}

/// Plays a run that has just got its fix, and checks that its lag goes where `trend` says.
pub(super) fn check_trend(mut run: Run, trend: &FixTrend) -> Result<(), String> {
    run.advance_to(run.now() + Fix::PLAYED_US, || true);
    // The first minutes can have a turn in them, as when clients find new partitions, or a consumer reads records again.
    play_and_check(&mut run, trend).or_else(|problem| play_and_check(&mut run, trend).map_err(|_| problem))
}

fn play_and_check(run: &mut Run, trend: &FixTrend) -> Result<(), String> {
    let before = run.focus().progress();
    run.advance_to(run.now() + PLAYED_ON_US, || true);
    let after = run.focus().progress();

    // Records without a key stick to one partition after the other, so a lag that grows moves on.
    let moves_on = matches!(trend, FixTrend::Grows(_)) && *run.focus().key_rule() == KeyRule::None;

    for progress in &after {
        // A consumer works on one partition while its others wait, so only their sum tells.
        let is_read_with = |other: &&PartitionProgress| {
            let has_same_owner = progress.owner.is_some() && other.owner == progress.owner;
            other.partition == progress.partition || has_same_owner || moves_on
        };
        let together = Vec::from_iter(after.iter().filter(is_read_with));
        let at_first = Vec::from_iter(together.iter().filter_map(|one| before.get(usize::from(one.partition))));
        let earlier: u64 = at_first.iter().map(|one| one.waiting).sum();
        let later: u64 = together.iter().map(|one| one.waiting).sum();
        // A consumer that loses its position has more to read, although nothing has come.
        let end_of = |all: &[&PartitionProgress]| -> u64 { all.iter().filter_map(|one| Some(one.end?.0)).sum() };
        let arrived = end_of(&together).saturating_sub(end_of(&at_first));
        // At a load that equals the capacity, a lag wanders by about the root of the records that have come.
        let per_s: f64 = together.iter().map(|one| one.rates.in_per_s).sum();
        let chance = 10 + (3.0 * (per_s * (PLAYED_ON_US / SECOND) as f64).sqrt()) as u64;

        // Compaction and retention cut a growing lag back.
        let id = run
            .focus()
            .topic_id()
            .map(|topic| topic.partition_at(progress.partition));
        let log = id.and_then(|id| run.world().log_of(id));
        let is_cut_back = log.is_some_and(|log| log.may_have_removed(Offset::ZERO));

        let is_right = match trend {
            FixTrend::Grows(partitions) if partitions.contains(&progress.partition) => later > earlier || is_cut_back,
            FixTrend::Grows(partitions) if together.iter().any(|one| partitions.contains(&one.partition)) => true,
            FixTrend::Grows(_) | FixTrend::Stays => later <= earlier + chance || arrived == 0,
            FixTrend::Drains | FixTrend::KeepsUp => later < earlier.max(chance),
        };
        if !is_right {
            let index = progress.partition;
            return Err(format!(
                "says “{trend}”, but the lag of P{index}'s consumer goes from {earlier} to {later}"
            ));
        }
    }
    Ok(())
}
