//! Plays a storm and checks all invariants.

use super::{Storm, Theme, applications, catch_panic, clients, converge, logs, unowned_partitions};
use crate::{Checker, Coverage, InvariantError, Violation};
use partitura_engine::base::Micros;
use partitura_engine::sim::World;

/// The maximum number of simulation inputs in a storm. A run that exceeds it is reported as endless.
const MAX_INPUTS: u64 = 6_000_000;
/// The number of events kept for the causal chain of a failure.
const KEPT_EVENTS: usize = 200_000;
/// How often the run is checked for recovery.
const CHECK_INTERVAL_US: Micros = 500_000;
/// When groups with an unowned partition get another rebalance, from the end of the faults.
const SECOND_REBALANCE_AFTER_US: Micros = Storm::FORCED_ELECTION_AFTER_US + 20 * CHECK_INTERVAL_US;

/// After [`Storm::until_us`] a run continues as long as any work was done within this time.
const MIN_IDLE_LIMIT_US: Micros = 5_000_000;
/// Dead letters are redriven again after this much time without progress.
const REDRIVE_WHEN_IDLE_US: Micros = 2_000_000;
/// The maximum number of extra redrives. Without a limit, a record that always fails would be redriven for ever.
const MAX_REDRIVES: u32 = 10;

/// The result of a storm.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct StormOutcome {
    pub seed: u64,
    /// The preferred kind of fault.
    pub theme: Theme,
    /// The number of faults, including the commands that end one.
    pub faults: usize,
    /// The number of events.
    pub events: u64,
    /// The number of records sent.
    pub records: u64,
    /// The virtual time when the cluster had recovered, or when an invariant was broken.
    pub ended_us: Micros,
    /// The broken invariant, if any.
    pub violation: Option<Box<Violation>>,
    /// How often each invariant applied, and how often it was waived.
    pub coverage: Coverage,
}

impl StormOutcome {
    /// Returns an outcome in which nothing is counted yet.
    pub fn new(storm: &Storm) -> Self {
        Self {
            seed: storm.calm_setup.seed,
            theme: storm.theme,
            faults: storm.faults.len(),
            events: 0,
            records: 0,
            ended_us: 0,
            violation: None,
            coverage: Coverage::new(),
        }
    }
}

/// Plays the storm until the cluster has recovered or an invariant is broken. A panic counts
/// as the invariant `no-panic`.
pub fn play(storm: &Storm) -> StormOutcome {
    let mut setup = storm.setup();
    setup.limits.trace_events = KEPT_EVENTS;
    let mut outcome = StormOutcome::new(storm);
    let mut world = World::new(&setup);
    let mut checker = Checker::new(&world);
    outcome.violation = match catch_panic(setup.seed, || play_out(storm, &mut world, &mut checker)) {
        Ok(played) => played.err(),
        // The world has outlived the panic, so it can add the time and the causal chain.
        Err(panic) => {
            let broken = InvariantError::new(panic.message);
            Some(Box::new(Violation::from_broken(panic.invariant, broken, &world)))
        }
    };
    outcome.coverage = checker.coverage();
    outcome.events = world.trace().count();
    outcome.records = world.trace().counters().sent;
    outcome.ended_us = world.now();
    outcome
}

/// Steps the world and checks each step. After the faults, checks regularly whether the cluster has recovered, and acts
/// as its administrator meanwhile.
fn play_out(storm: &Storm, world: &mut World, checker: &mut Checker) -> Result<(), Box<Violation>> {
    let mut inputs = 0u64;
    let mut check_at = storm.calm_us + CHECK_INTERVAL_US;
    let mut rebalance_at = Some(storm.calm_us + Storm::FORCED_ELECTION_AFTER_US);
    let mut work_done = 0;
    let mut last_progress_at = storm.calm_us;
    let mut redrives = 0;
    // The number of events at the last check. The next one looks only at later events.
    let mut seen_events = 0;
    // Until this time, a throttled client or a slow disk explains a lack of progress.
    let mut may_idle_until = 0;
    // How long the run may go on without progress. `send()` handles one record after the other, and may block for
    // `max.block.ms` with each.
    let send_blocks_us = storm
        .calm_setup
        .topics
        .iter()
        .map(|topic| topic.producer.max_block_us + CHECK_INTERVAL_US);
    let max_idle_us = send_blocks_us.fold(MIN_IDLE_LIMIT_US, Micros::max);

    // Run until the planned end, and beyond it while the cluster still makes progress.
    while world
        .next_event_at()
        .is_some_and(|at| at <= storm.until_us.max(last_progress_at.max(may_idle_until) + max_idle_us))
    {
        // Check for recovery once all events up to `check_at` are handled.
        if world.next_event_at().is_some_and(|at| at > check_at) {
            if converge::unconverged(world, checker).is_none() {
                return Ok(());
            }

            // After the storm's last scheduled restart, start the applications that a late `crash-after` has killed.
            let [.., last_restart_us] = Storm::STARTED_AGAIN_US;
            if check_at > storm.calm_us + last_restart_us {
                for command in logs::restarts(world, seen_events) {
                    world.schedule(check_at, command);
                }
            }
            may_idle_until = clients::throttled_until(world, seen_events, storm).max(may_idle_until);
            // A slow disk shows no progress until it has written a whole fetch.
            let queues = world.first().view().brokers.into_iter().map(|broker| broker.queue_us);
            if let Some(queue_us @ 1..) = queues.max() {
                may_idle_until = may_idle_until.max(check_at + queue_us);
            }
            seen_events = world.trace().count();

            // The first rebalance, below, can itself leave a partition without an owner.
            if check_at == storm.calm_us + SECOND_REBALANCE_AFTER_US {
                for (at, command) in unowned_partitions::second_rebalance_commands(world, check_at) {
                    world.schedule(at, command);
                }
            }

            // Note any progress. If there is none for a while after the last scheduled redrive, redrive the dead
            // letters again.
            let done = converge::work_done(world);
            if done != work_done {
                work_done = done;
                last_progress_at = check_at;
            } else if redrives < MAX_REDRIVES
                && check_at > storm.calm_us + Storm::LAST_REDRIVEN_AFTER_US
                && check_at == last_progress_at + REDRIVE_WHEN_IDLE_US
            {
                redrives += 1;
                // This includes the records that became dead letters since the last redrive.
                for command in applications::redrives(world.setup()) {
                    world.schedule(check_at, command);
                }
            }
            check_at += CHECK_INTERVAL_US;
        }

        // Once, make the groups rebalance that Kafka may have left with a partition without an owner.
        if let Some(now) =
            rebalance_at.filter(|rebalance_at| world.next_event_at().is_some_and(|at| at > *rebalance_at))
        {
            rebalance_at = None;
            for (at, command) in unowned_partitions::rebalance_commands(storm, world, now) {
                world.schedule(at, command);
            }
        }

        checker.step(world)?;
        inputs += 1;
        if inputs > MAX_INPUTS {
            let broken = InvariantError::new(format!("{MAX_INPUTS} inputs, and no end"));
            return Err(Box::new(Violation::from_broken("time-goes-on", broken, world)));
        }
    }

    match converge::unconverged(world, checker) {
        None => Ok(()),
        Some(problem) => Err(Box::new(Violation::from_broken(
            "all-is-well-again",
            InvariantError::new(problem),
            world,
        ))),
    }
}
