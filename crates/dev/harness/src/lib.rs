//! Sets up, plays and reads runs in tests.
//!
//! ```ignore
//! let world = TestSetup::new(7, "orders")
//!     .set("own.keys=anna,ben rate=10 acks=all")
//!     .at(5 * SECOND, "crash:b1")
//!     .play(30 * SECOND);
//! assert_eq!(metric(&world, "lost"), 0);
//! ```
//!
//! Settings, actions and metrics have the names of `docs/reference`. All times are `Micros`. A mistake in
//! a test, such as an unknown name, panics.

mod readers;

pub use readers::{
    StoredRecord, committed, fatal_errors, group, group_metric, group_metrics, key_metric, metric, metrics,
    partition_metric,
};

use partitura_engine::base::Micros;
use partitura_engine::setup::{ScopedSetting, Setup, parse_action, validate};
use partitura_engine::sim::World;
use std::ops::{Deref, DerefMut};

/// The setup of a run in a test.
///
/// Each method returns a changed copy, so one setup can be the base of several runs. It dereferences to its [`Setup`],
/// so a test can also assign fields.
#[derive(Clone, Debug)]
#[must_use]
pub struct TestSetup {
    setup: Setup,
    /// The message of the first setting that could not be applied.
    setting_error: Option<String>,
    is_validated: bool,
}

impl TestSetup {
    /// Returns the default setup, with one topic of this name.
    pub fn new(seed: u64, topic: &str) -> Self {
        Self::from(Setup::new(seed, topic))
    }

    /// Applies settings that are written as `name=value`, with spaces between them.
    pub fn set(&self, settings: &str) -> Self {
        let words = settings.split_whitespace();
        let pairs: Vec<_> = words.map(|word| word.split_once('=').expect(word)).collect();
        self.settings(&pairs)
    }

    /// Applies settings in their order. A name may start with a topic or group, as in `orders/acks`.
    pub fn settings(&self, settings: &[(&str, &str)]) -> Self {
        let mut changed = self.clone();
        for (name, value) in settings {
            let applied = ScopedSetting::named(name).and_then(|setting| setting.apply(value, &mut changed.setup));
            if let Err(error) = applied {
                changed.setting_error.get_or_insert(error.to_string());
            }
        }
        changed
    }

    /// Adds an action to the script, such as `crash:b1`.
    pub fn at(&self, time: Micros, action: &str) -> Self {
        self.actions(&[(time, action)])
    }

    /// Adds actions to the script. Actions with the same time happen in the order in which they were added.
    pub fn actions(&self, actions: &[(Micros, &str)]) -> Self {
        let mut changed = self.clone();
        for (time, action) in actions {
            changed
                .setup
                .commands
                .push((*time, parse_action(action).expect(action)));
        }
        changed
    }

    /// Skips the validation, for a test of what the engine does with a setup that a user could not start.
    pub fn without_validation(&self) -> Self {
        Self {
            is_validated: false,
            ..self.clone()
        }
    }

    /// Returns the message with which a user would be refused this setup, or `None` if it is valid.
    pub fn problem(&self) -> Option<String> {
        if self.setting_error.is_some() || !self.is_validated {
            return self.setting_error.clone();
        }
        validate(&self.setup).err().map(|problem| problem.message)
    }

    /// Returns the message with which this setup is refused. Panics if it is valid.
    #[track_caller]
    pub fn refusal(&self) -> String {
        self.problem().expect("the setup should be refused")
    }

    /// Returns the world at time 0. Panics if the setup is invalid.
    #[track_caller]
    pub fn start(&self) -> World {
        if let Some(problem) = self.problem() {
            panic!("the setup is invalid: {problem}");
        }
        World::new(&self.setup)
    }

    /// Returns the world at the time `until`. Panics if the setup is invalid.
    #[track_caller]
    pub fn play(&self, until: Micros) -> World {
        let mut world = self.start();
        world.run_until(until);
        world
    }
}

impl From<Setup> for TestSetup {
    fn from(setup: Setup) -> Self {
        Self {
            setup,
            setting_error: None,
            is_validated: true,
        }
    }
}

impl Deref for TestSetup {
    type Target = Setup;

    fn deref(&self) -> &Setup {
        // Otherwise a test could read a setup that silently lacks one of its settings.
        assert_eq!(self.setting_error, None);
        &self.setup
    }
}

impl DerefMut for TestSetup {
    fn deref_mut(&mut self) -> &mut Setup {
        &mut self.setup
    }
}

/// Carries out an action now.
pub fn act(world: &mut World, action: &str) {
    world.command(&parse_action(action).expect(action));
}

/// Plays until `time`, and then carries out an action.
pub fn act_at(world: &mut World, time: Micros, action: &str) {
    world.run_until(time);
    act(world, action);
}

/// Stops the traffic of the first topic, and plays on for `duration`, so that the consumers can catch up.
pub fn drain(world: &mut World, duration: Micros) {
    act(world, "rate:0");
    world.run_until(world.now() + duration);
}
