//! Plays a built-in scenario, or one of `runs/`, with other settings and actions.

use partitura_engine::observe::Metric;
use partitura_engine::setup::{ScopedSetting, Setup, parse_action, validate};
use partitura_engine::sim::{Selection, World};
use partitura_lesson::Scenario;

pub(crate) struct Played(pub(crate) World);

fn own_run(id: &str) -> Scenario {
    let path = format!("{}/tests/runs/{id}.toml", env!("CARGO_MANIFEST_DIR"));
    Scenario::parse(&std::fs::read_to_string(&path).expect(&path)).unwrap()
}

impl Played {
    /// The actions replace those of the script. Times are in milliseconds.
    pub(crate) fn new(id: &str, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Self {
        Self::start(&Self::setup(id, settings, actions))
    }

    pub(crate) fn start(setup: &Setup) -> Self {
        validate(setup).unwrap();
        Self(World::new(setup))
    }

    /// Two regions, with a mirror from east to west and a consumer that takes no time.
    pub(crate) fn mirrored(settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Self {
        let plain = [("mirror.direction", "one-way"), ("billing/processing.ms", "0")];
        Self::new("region-fails", &[&plain, settings].concat(), actions)
    }

    /// The setup of such a run, which may be invalid.
    pub(crate) fn setup(id: &str, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Setup {
        Self::changed(
            Scenario::built_in(id).unwrap_or_else(|| own_run(id)).setup,
            settings,
            actions,
        )
    }

    /// Returns `setup` with these settings and actions. The result may be invalid.
    pub(crate) fn changed(mut setup: Setup, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Setup {
        for (name, value) in settings {
            ScopedSetting::named(name).unwrap().apply(value, &mut setup).unwrap();
        }
        setup.commands = actions
            .iter()
            .map(|(ms, action)| (ms * 1_000, parse_action(action).unwrap()))
            .collect();
        setup
    }

    pub(crate) fn until(mut self, seconds: u64) -> Self {
        self.0.run_until(seconds * 1_000_000);
        self
    }

    /// A metric of a group, on the topic that it reads.
    pub(crate) fn read(&self, group: &str, metric: &str) -> u64 {
        let selection = Selection {
            topic: None,
            group: Some(group.to_owned()),
        };
        Metric::named(metric)
            .unwrap()
            .read(self.0.focus(&selection), None, None)
    }
}
