//! Readable traces: each file has settings and commands above a line, and the resulting events below it.
//!
//! `UPDATE=1 cargo test -p partitura-engine-tests --test all traces` rewrites the events. Commit a rewrite only if you
//! can explain each difference.
//!
//! | above the line | |
//! | --- | --- |
//! | `# …` | the purpose of the trace |
//! | `set NAME=VALUE …` | settings (see `docs/reference/settings.md`) |
//! | `at SECONDS NAME=VALUE` | changes a live setting |
//! | `at SECONDS do ACTION` | carries out an action, such as `crash:b1` or `start:c2` |
//! | `at SECONDS send KEY TEXT` | sends one record; `-` means no key, and `x×600` means 600 times x |
//! | `from SECONDS`, `until SECONDS` | the part of the run in the trace |
//! | `hide WORDS` | leaves out lines with any of these words |
//! | `show WORDS` | leaves out lines without any of these words |

use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::setup::{Setting, Setup, parse_action, validate};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::readable;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};

const LINE: &str = "----\n";

/// The settings and commands above the line.
struct TraceCase {
    setup: Setup,
    from: Micros,
    until: Micros,
    hide: Vec<String>,
    show: Vec<String>,
}

impl TraceCase {
    fn parse(text: &str) -> Self {
        let mut case = TraceCase {
            setup: Setup::new(1, "orders"),
            from: 0,
            until: 0,
            hide: Vec::new(),
            show: Vec::new(),
        };
        let Setup { network, broker, .. } = &mut case.setup;
        // Without jitter, the times in the trace are easy to follow.
        for link in [&mut network.client, &mut network.broker, &mut network.controller] {
            link.jitter_us = 0;
        }
        broker.groups.initial_rebalance_delay_us = 0;
        for line in text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
            let (command, rest) = line.split_once(' ').unwrap_or_else(|| panic!("no command in {line:?}"));
            match command {
                "set" => rest.split(' ').for_each(|pair| case.set(pair)),
                "at" => case.at(rest),
                "from" => case.from = parse_seconds(rest).unwrap(),
                "until" => case.until = parse_seconds(rest).unwrap(),
                "hide" => case.hide.push(rest.to_owned()),
                "show" => case.show.push(rest.to_owned()),
                other => panic!("unknown command {other:?}"),
            }
        }
        validate(&case.setup).unwrap_or_else(|problem| panic!("{problem:?}"));
        case
    }

    fn set(&mut self, pair: &str) {
        let (name, value) = pair.split_once('=').unwrap_or_else(|| panic!("no value in {pair:?}"));
        Setting::named(name)
            .and_then(|setting| setting.apply(value, &mut self.setup))
            .unwrap();
    }

    fn at(&mut self, rest: &str) {
        let (at, what) = rest.split_once(' ').expect("a time and a command");
        let command = match (what.strip_prefix("send "), what.strip_prefix("do ")) {
            (_, Some(action)) => parse_action(action).unwrap(),
            (Some(record), _) => {
                let (key, value) = record.split_once(' ').expect("a key and a text");
                let key = (key != "-").then(|| key.to_owned());
                let value = match value.split_once('×') {
                    Some((text, times)) => text.repeat(times.parse().expect("how often")),
                    None => value.to_owned(),
                };
                Command::Send {
                    key,
                    value,
                    partition: None,
                }
            }
            (None, None) => {
                let (name, value) = what.split_once('=').expect("a setting and a value");
                Setting::named(name).and_then(|setting| setting.command(value)).unwrap()
            }
        };
        self.setup.commands.push((parse_seconds(at).unwrap(), command));
    }

    fn play(&self) -> String {
        let mut world = World::new(&self.setup);
        world.run_until(self.until);
        let names = world.names();
        let mut told = String::new();
        for event in world.trace().since(0).filter(|event| event.at >= self.from) {
            let line = readable(event, &names);
            let shown = self.show.is_empty() || self.show.iter().any(|words| line.contains(words));
            if shown && !self.hide.iter().any(|words| line.contains(words)) {
                let _ = writeln!(told, "{line}");
            }
        }
        told
    }
}

fn cases() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("traces");
    let mut files: Vec<PathBuf> = std::fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .collect();
    files.sort();
    files
}

#[test]
fn the_traces_match_the_files() {
    let cases = cases();
    assert!(cases.len() >= 8, "the cases are gone");
    let mut wrong = Vec::new();
    for path in cases {
        let text = std::fs::read_to_string(&path).unwrap();
        let (above, below) = text.split_once(LINE).unwrap_or((&text, ""));
        let told = TraceCase::parse(above).play();
        assert!(!told.is_empty(), "{} tells nothing", path.display());
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, format!("{above}{LINE}{told}")).unwrap();
        } else if told != below {
            let differs = below.lines().zip(told.lines()).position(|(old, new)| old != new);
            let line = differs.unwrap_or_else(|| below.lines().count().min(told.lines().count()));
            let old = below.lines().nth(line);
            let new = told.lines().nth(line);
            wrong.push(format!(
                "{}: line {line} below the line is {new:?}, on file {old:?}",
                path.display()
            ));
        }
    }
    assert!(
        wrong.is_empty(),
        "{}\nUPDATE=1 rewrites them, if that is what you mean.",
        wrong.join("\n")
    );
}
