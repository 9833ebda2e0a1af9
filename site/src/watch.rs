//! Rebuilds the app when its sources change.

use crate::Outcome;
use crate::bundle::{self, PAGE};
use notify::{EventKind, RecursiveMode, Watcher as _};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

/// The sources of the site, the same as in Trunk.toml.
const SOURCES: &[&str] = &[
    "src",
    "engine",
    "keys",
    "markup",
    "scenarios",
    "static",
    "index.html",
    "Cargo.toml",
];
/// The time without events after which a change is complete. An editor that saves a file, or git that changes branches,
/// causes many events.
const SETTLED: Duration = Duration::from_millis(150);

/// Whether the last change could be built.
#[derive(Default)]
pub(crate) struct Builds {
    failed: AtomicBool,
}

impl Builds {
    /// The header that tells `static/start.js` to check for changes, and whether the last build failed.
    pub(crate) fn server_timing(&self) -> &'static str {
        if self.failed.load(Ordering::Relaxed) {
            "site-serve;desc=\"build failed\""
        } else {
            "site-serve"
        }
    }
}

/// Rebuilds the app after each change, until the program is stopped.
pub(crate) fn watch(wasm: &Path, dist: &Path, command: &[&str], builds: &Builds) -> Outcome {
    let (sender, changes) = channel();
    let report = move |event: notify::Result<notify::Event>| {
        if event.is_ok_and(|event| !matches!(event.kind, EventKind::Access(_))) {
            // The receiver exists as long as the program runs.
            let _ = sender.send(());
        }
    };
    let mut watcher = notify::recommended_watcher(report).map_err(|e| cannot(&e))?;
    for source in SOURCES {
        watcher
            .watch(Path::new(source), RecursiveMode::Recursive)
            .map_err(|e| cannot(&e))?;
    }
    while next_change(&changes) {
        println!("\n▸ Building your change");
        let built = build(command).and_then(|()| bundle::bundle(PAGE, wasm, dist, bundle::Aim::FastBuild));
        builds.failed.store(built.is_err(), Ordering::Relaxed);
        match built {
            Ok(()) => println!("  Done: the page reloads."),
            Err(reason) => println!("✗ {reason}"),
        }
    }
    Err("Changes are no longer reported: start this again.".into())
}

fn cannot(error: &notify::Error) -> String {
    format!("The sources cannot be watched for changes: {error}.")
}

/// Waits for a change, and then until there are no further events. Returns `false` if no more changes can be reported.
fn next_change(changes: &Receiver<()>) -> bool {
    let changed = changes.recv().is_ok();
    while changes.recv_timeout(SETTLED).is_ok() {}
    changed
}

fn build(command: &[&str]) -> Outcome {
    let Some((program, arguments)) = command.split_first() else {
        return Err("There is no command to build the app with.".into());
    };
    let status = Command::new(program).args(arguments).stdin(Stdio::null()).status();
    match status {
        Ok(status) if status.success() => Ok(()),
        Ok(_) => Err("The change does not build: see above. The page stays as it was.".into()),
        Err(e) => Err(format!("{program} does not start: {e}.")),
    }
}
