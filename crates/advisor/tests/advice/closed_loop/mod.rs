//! The simulator plays a known fault, and the advisor gets only the text of two readings.
//!
//! For the confusion matrix of more seeds:
//! `SEEDS=1000..1500 cargo test -p partitura-advisor --test advice closed_loop -- --nocapture`.
//! The pastes are kept in `target/tmp/closed-loop`.

mod scenario;

use partitura_advisor::Report;
use partitura_advisor::diagnosis::RootCause;
use scenario::{Fault, Scenario};
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use std::{env, fs};

const SAMPLE: Range<u64> = 0..44;

/// Causes that can give the same readings. They count as one if the same diagnosis names both, since it then also says
/// how to tell them apart.
const SAME_READINGS: [[RootCause; 2]; 2] = [
    [RootCause::SlowRecords, RootCause::SlowMember],
    [RootCause::SlowRecords, RootCause::TooFewConsumers],
];

/// What the advisor has said about one scenario.
struct Outcome {
    fault: Fault,
    /// The root causes of each diagnosis, in the order of the report.
    named: Vec<Vec<RootCause>>,
    has_alarm: bool,
}

impl Outcome {
    fn new(fault: Fault, report: &Report) -> Self {
        let named = report
            .now
            .diagnoses
            .iter()
            .map(|diagnosis| diagnosis.root_causes.clone());
        Self {
            fault,
            named: named.filter(|causes| !causes.is_empty()).collect(),
            has_alarm: report.now.is_unhealthy(),
        }
    }

    fn truth(&self) -> Option<RootCause> {
        Some(match self.fault {
            Fault::None => return None,
            Fault::HotKey | Fault::HotKeyBesideCold => RootCause::HotKey,
            Fault::SlowMember => RootCause::SlowMember,
            Fault::SlowRecords => RootCause::SlowRecords,
            Fault::TooFewConsumers => RootCause::TooFewConsumers,
            Fault::PoisonPill => RootCause::PoisonPill,
            Fault::RetryDelay => RootCause::RetryDelay,
            Fault::MissingCommits => RootCause::MissingCommits,
            Fault::RebalanceLoop => RootCause::RebalanceLoop,
            Fault::CatchingUp => RootCause::EarlierBacklog,
        })
    }

    fn first(&self) -> Option<RootCause> {
        self.named.first().map(|causes| causes[0])
    }

    fn is_first(&self) -> bool {
        let (Some(truth), Some(first)) = (self.truth(), self.first()) else {
            return self.truth().is_none() && !self.has_alarm;
        };
        first == truth || (SAME_READINGS.contains(&[truth, first]) && self.named[0].contains(&truth))
    }

    fn is_among_three(&self) -> bool {
        self.is_first()
            || self
                .named
                .iter()
                .flatten()
                .take(3)
                .any(|cause| Some(*cause) == self.truth())
    }

    /// Whether the advisor names just one cause, or raises no alarm at all, and is wrong.
    fn is_certain_and_wrong(&self) -> bool {
        let needs_alarm = !matches!(self.fault, Fault::None | Fault::RetryDelay | Fault::CatchingUp);
        let is_certain = self.named.first().is_some_and(|causes| causes.len() == 1);
        (is_certain && self.first() != self.truth()) || (needs_alarm && !self.has_alarm)
    }
}

fn seeds() -> Range<u64> {
    let Ok(text) = env::var("SEEDS") else { return SAMPLE };
    let (from, to) = text.split_once("..").expect("SEEDS is a range, such as 0..500");
    from.parse().unwrap()..to.parse().unwrap()
}

fn play(seed: u64) -> Outcome {
    let scenario = Scenario::from_seed(seed);
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("closed-loop");
    let file = folder.join(format!("{seed}-{:?}.txt", scenario.fault));
    let paste = scenario.paste();
    fs::create_dir_all(&folder).unwrap();
    fs::write(file, &paste).unwrap();

    let outcome = Outcome::new(scenario.fault, &crate::session(&[&paste]).report());
    if !outcome.is_first() {
        println!("seed {seed}: {:?} is taken for {:?}", outcome.fault, outcome.named);
    }
    outcome
}

#[test]
fn the_advisor_finds_the_fault_from_two_readings() {
    let outcomes: Vec<Outcome> = seeds().map(play).collect();

    let mut matrix = BTreeMap::<Fault, BTreeMap<Option<RootCause>, u32>>::new();
    for outcome in &outcomes {
        *matrix
            .entry(outcome.fault)
            .or_default()
            .entry(outcome.first())
            .or_default() += 1;
    }
    for (fault, row) in &matrix {
        println!("{fault:?}: {row:?}");
    }

    let count = |test: fn(&Outcome) -> bool| outcomes.iter().filter(|outcome| test(outcome)).count() as f64;
    let percent = |test| 100.0 * count(test) / outcomes.len() as f64;
    let first = percent(Outcome::is_first);
    let among_three = percent(Outcome::is_among_three);
    let wrong = percent(Outcome::is_certain_and_wrong);
    let false_alarms =
        100.0 * count(|one| one.fault == Fault::None && one.has_alarm) / count(|one| one.fault == Fault::None);
    println!(
        "first {first:.1} %, among three {among_three:.1} %, certain and wrong {wrong:.1} %, false alarms {false_alarms:.1} %"
    );
    assert!(first >= 80.0 && among_three >= 95.0 && wrong <= 1.0 && false_alarms <= 5.0);
}

#[test]
fn close_readings_do_not_clear_a_group_whose_commits_happen_to_match_its_traffic() {
    for seed in [5217, 5362] {
        let outcome = play(seed);
        assert!(outcome.has_alarm && outcome.is_among_three(), "seed {seed}");
    }
}
