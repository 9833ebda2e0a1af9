//! Setups that several files start from.

use partitura_harness::TestSetup;
use partitura_lesson::Scenario;

/// The setup of a built-in scenario, or of one in `runs/`, without the actions of its script.
pub(crate) fn scenario(id: &str) -> TestSetup {
    let scenario = Scenario::built_in(id).unwrap_or_else(|| {
        let path = format!("{}/tests/runs/{id}.toml", env!("CARGO_MANIFEST_DIR"));
        Scenario::parse(&std::fs::read_to_string(&path).expect(&path)).unwrap()
    });
    let mut setup = TestSetup::from(scenario.setup);
    setup.commands.clear();
    setup
}

/// Two regions, with a mirror from east to west. The topic has one partition, which gets 40 records a second from 2 s
/// on. Its consumer takes no time.
pub(crate) fn mirrored() -> TestSetup {
    scenario("region-fails").set("mirror.direction=one-way billing/processing.ms=0")
}
