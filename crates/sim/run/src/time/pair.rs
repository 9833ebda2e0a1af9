//! Plays two runs in step. Callers always find both at the same virtual time.

use crate::Run;
use partitura_engine::base::Micros;

/// The longest stretch of virtual time by which one run leads before the other follows. A quiet run can skip a long
/// stretch, but a busy run must process the same stretch within one frame.
const STRIDE_US: Micros = 20_000;

/// Plays both runs until `target` (inclusive), as long as `may_go_on` returns `true`. On return, both are at the same
/// virtual time. Returns whether they have reached `target`.
///
/// The left run goes first, for one time slice or one stride, whichever is shorter. The right run then follows to the
/// same time. The division into slices does not affect the result of either run.
pub(crate) fn run(left: &mut Run, right: &mut Run, target: Micros, mut may_go_on: impl FnMut() -> bool) -> bool {
    loop {
        let stop = left.now().saturating_add(STRIDE_US).min(target);
        let is_there = left.advance_to(stop, || false);
        right.advance_to(left.now(), || true);
        if is_there && stop == target {
            return true;
        }
        if !may_go_on() {
            return false;
        }
    }
}

/// Plays the next step of either run. The other run follows to the same time. Returns `false` if
/// neither run has any events left.
pub(crate) fn step(left: &mut Run, right: &mut Run) -> bool {
    // The run whose next event is earlier goes first. A previous step may have left events that are due now.
    let is_right_first = match (left.next_at(), right.next_at()) {
        (Some(l), Some(r)) => r < l,
        (left, _) => left.is_none(),
    };
    let (first, second) = if is_right_first { (right, left) } else { (left, right) };
    if !first.step() && !second.step() {
        return false;
    }
    let now = first.now().max(second.now());
    first.advance_to(now, || true);
    second.advance_to(now, || true);
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Plan;
    use partitura_engine::base::SECOND;
    use partitura_engine::setup::Setting;
    use partitura_lesson::Scenario;
    use std::rc::Rc;

    fn plan(name: &str, value: &str) -> Plan {
        let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        plan.set(Setting::named(name).unwrap(), value).unwrap();
        plan
    }

    fn digest(run: &Run) -> (Micros, u64) {
        (run.now(), run.world().trace().digest())
    }

    #[test]
    fn two_runs_in_step_equal_the_same_runs_alone_and_stay_at_the_same_time() {
        // The right run has ten times as many records, and the left run has quiet stretches.
        let plans = [plan("rate", "100"), plan("rate", "1000")];
        let [mut left, mut right] = plans.clone().map(|plan| Run::open(plan).unwrap());
        let mut frames = 0;
        while !run(&mut left, &mut right, 3 * SECOND, || false) {
            assert_eq!(left.now(), right.now());
            frames += 1;
        }
        assert!(frames > 100, "in slices");
        let alone = plans.map(|plan| {
            let mut alone = Run::open(plan).unwrap();
            alone.advance_to(3 * SECOND, || true);
            digest(&alone)
        });
        assert_eq!([digest(&left), digest(&right)], alone);
        assert_ne!(alone[0].1, alone[1].1);
    }

    #[test]
    fn a_step_advances_one_run_and_the_other_follows() {
        let [mut left, mut right] = [plan("rate", "100"), plan("rate", "1000")].map(|plan| Run::open(plan).unwrap());
        let events = |left: &Run, right: &Run| [left, right].map(|s| s.world().trace().count());
        run(&mut left, &mut right, SECOND, || true);
        for _ in 0..300 {
            let before = events(&left, &right);
            assert!(step(&mut left, &mut right));
            assert_eq!(left.now(), right.now());
            assert!(events(&left, &right) > before);
        }
    }
}
