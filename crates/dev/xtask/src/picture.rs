//! `picture`: the animation and the diagrams of the README, and the pictures of the guide.

use crate::run::{cargo, run, say};
use crate::{Outcome, browser, build, chromium};
use std::fs::File;

/// Each diagram's name in `docs/images`, its lesson or file, and its step.
const DIAGRAMS: [(&str, &str, &str); 18] = [
    ("key-hashing", "keys-and-partitions", "3"),
    ("hot-partition", "hot-partition", "2"),
    ("salting", "salting", "2"),
    ("leader-failover", "broker-dies", "4"),
    ("dead-letters", "retry-topics", "3"),
    ("views/system", "fan-out", "3"),
    ("views/log", "open-transaction", "2"),
    ("views/groups", "docs/images/views/groups.toml", "1"),
    ("views/clients", "noisy-client", "2"),
    ("views/disks", "add-broker", "1"),
    ("views/outbox", "dual-write", "2"),
    ("views/schemas", "schema-registry", "4"),
    ("views/controllers", "controllers", "3"),
    ("views/security", "security", "2"),
    ("views/windows", "clicks-per-minute", "2"),
    ("views/join", "table-join", "2"),
    ("views/regions", "region-fails", "2"),
    ("views/other-brokers", "kafka-or-rabbitmq", "1"),
];

/// Draws the diagrams, builds the page, and records the animation from it. Returns `false` if the build fails.
pub(crate) fn picture() -> Outcome<bool> {
    draw_diagrams()?;
    let built = build::build(build::Modules::One);
    if built {
        say("Taking the frames in Chromium");
        browser::make_picture(&chromium::ensure()?)?;
    }
    Ok(built)
}

fn draw_diagrams() -> Outcome {
    say("Drawing the diagrams");
    for (name, lesson, step) in DIAGRAMS {
        let path = format!("docs/images/{name}.svg");
        let file = File::create(&path).map_err(|e| format!("Cannot write {path}: {e}."))?;
        let mut draw = cargo("run --quiet --profile=test --package=partitura-cli -- picture".split(' '));
        draw.args([lesson, "--step", step, "--size", "560x340"]).stdout(file);
        run(&mut draw, &format!("Failed to draw {path}: see above."))?;
    }
    Ok(())
}
