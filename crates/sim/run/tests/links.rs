//! A link opens the same run everywhere. `links.json` has the digests. The browser tests open the same links in the
//! production build, which compares the engine in wasm with the native one.
//!
//! `UPDATE=1 cargo test -p partitura-run --test all links` rewrites the digests.

use partitura_run::Run;
use partitura_run::plan::link::Link;
use serde_json::Value;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/links.json");

/// Plays a link until its moment, and returns the digest.
fn play(text: &str) -> String {
    let (link, problems) = Link::parse(text);
    assert!(problems.is_empty(), "{text}: {problems:?}");
    let mut run = Run::open(link.plan(link.lesson())).expect("a run that can be played");
    assert!(run.advance_to(link.at_us.expect("a moment"), || true));
    assert!(run.world().first().reads().processed > 500, "{text}: little happens");
    format!("{:016x}", run.world().trace().digest())
}

#[test]
fn every_link_has_the_digest_on_file() {
    let text = std::fs::read_to_string(FILE).expect(FILE);
    let mut links: Vec<Value> = serde_json::from_str(&text).expect(FILE);
    let mut wrong = Vec::new();
    for link in &mut links {
        let digest = play(link["link"].as_str().expect("a link"));
        if link["digest"] != digest.as_str() {
            wrong.push(format!("{}: {} is {digest}", link["about"], link["digest"]));
            link["digest"] = digest.into();
        }
    }
    if std::env::var_os("UPDATE").is_some() {
        let text = serde_json::to_string_pretty(&links).expect("JSON") + "\n";
        std::fs::write(FILE, text).expect(FILE);
    } else {
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

/// The command `partitura advise`, which no longer exists, has printed these.
#[test]
fn links_of_an_earlier_version_still_open() {
    for text in include_str!("earlier-links.txt").lines() {
        let (link, problems) = Link::parse(text);
        assert_eq!(problems, []);
        for plan in [Some(link.plan(link.lesson())), link.right_plan(link.lesson())]
            .into_iter()
            .flatten()
        {
            assert!(Run::open(plan).unwrap().advance_to(link.at_us.unwrap(), || true));
        }
    }
}
