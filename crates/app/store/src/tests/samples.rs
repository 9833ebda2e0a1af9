//! The frozen samples in `tests/compat` still mean what its README says.

use crate::*;
use partitura_exam::{
    Homework, MockInterview, MockReport, MockRuns, MockSubmission, OnCallMemory, StudentSubmission, plan_of,
};
use partitura_lesson::practice::{OpenRound, PracticeMemory, QuestionBank, QuestionStatus, SavedGuesses};
use partitura_lesson::{Drafts, Scenario};
use std::collections::BTreeMap;

/// Each version has the same user's data: the page has upgraded it, and stored it again.
const VERSIONS: [&str; 2] = ["0.1.0", "0.2.0"];
const FINISHED: [&str; 8] = [
    "kafka-in-one-picture",
    "keys-and-partitions",
    "hot-partition",
    "salting",
    "broker-dies",
    "how-big",
    "retry-topics",
    "retention",
];

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn sample(version: &str, name: &str) -> String {
    read(&format!("tests/compat/{version}/{name}"))
}

fn storage(version: &str, name: &str) -> MemoryStorage {
    let entries: BTreeMap<String, String> = serde_json::from_str(&sample(version, name)).unwrap();
    entries.into_iter().collect()
}

fn bank() -> QuestionBank {
    QuestionBank::parse(&Vec::from_iter(QuestionBank::paths().map(|path| read(&path)))).unwrap()
}

fn assert_report(interview: &MockInterview) {
    let runs = MockRuns::new(&MockSubmission::new(interview)).unwrap();
    let report = MockReport::new(interview, &runs, &bank()).unwrap();
    let headings = Vec::from_iter(report.sections.iter().map(|(heading, _)| &**heading));
    assert_eq!(report.level, None);
    let expected = [
        "Requirements: you asked about 1 of 7",
        "Estimate",
        "Design: 1 of 7 requirements met",
        "Follow-ups: 1 of 4 right",
        "Spoken answers, by your own ticks: 1 of 2",
    ];
    assert_eq!(headings, expected);
}

fn assert_progress(store: &Store) {
    assert_eq!(store.status(), StoreStatus::default());
    let finished: FinishedLessons = store.read();
    assert!(FINISHED.iter().all(|id| finished.contains(id)) && !finished.contains("said-twice"));

    let guesses: SavedGuesses = store.read();
    let judged = guesses.judged();
    let right = judged.iter().filter(|guess| guess.is_right);
    assert_eq!((judged.len(), right.count()), (19, 8));
    // Each of them is restored in its lesson, with the answer that was given.
    for guess in judged {
        let (id, step) = guess.step_today();
        let lesson = Scenario::built_in(id).unwrap();
        let ask = lesson.steps[step - 1].ask.as_ref().unwrap();
        assert!(guesses.get(id, &ask.name).unwrap().answer.is_some(), "{guess:?}");
    }

    let cards: PracticeMemory = store.read();
    let statuses = ["exactly-once-in-kafka", "hot-key", "what-is-kafka", "why-fast"].map(|id| cards.status(id));
    let [known, missed] = [QuestionStatus::Known, QuestionStatus::Missed];
    assert_eq!(statuses, [known, known, missed, missed]);
    let on_call = serde_json::to_value(store.read::<OnCallMemory>()).unwrap();
    assert_eq!(on_call["missed"][0], "poison-pill");
    assert_report(&store.read::<Option<MockInterview>>().unwrap());

    let homework: Homework = store.read();
    assert_eq!(homework.on("").assignment, "retention,comments");
    let handed_in = sample("0.1.0", "hand-ins.txt");
    let anna = StudentSubmission::all_in(&handed_in).remove(0).unwrap();
    let stored = StudentSubmission::new(&anna.name, homework.on(&anna.work.assignment)).unwrap();
    assert_eq!(stored.work, anna.work);
}

fn draft_titles(store: &Store) -> Vec<String> {
    let drafts = store.read::<Drafts>().all();
    drafts.iter().map(|stored| stored.draft.title()).collect()
}

#[test]
fn the_storage_of_each_version_opens_whole() {
    for version in VERSIONS {
        let storage = storage(version, "local-storage.json");
        Store::open(storage.clone(), LOCAL_FORMATS);
        // The second visit reads what the first one has upgraded.
        let store = Store::open(storage, LOCAL_FORMATS);
        assert_progress(&store);
        assert_eq!(draft_titles(&store), ["My “own” lesson"]);
        let files: RecentFiles = store.read();
        let names = Vec::from_iter(files.all().into_iter().map(|(name, _)| name));
        assert_eq!(names, ["shop.toml", "pass-retry-in-place.toml"]);
        let preferences = Preferences {
            theme: "dark".to_owned(),
            has_workbench: true,
            ignores_character_keys: true,
            ..Preferences::default()
        };
        assert_eq!(store.read::<Preferences>(), preferences);
        let open = store.read::<Option<ContinueLink>>().unwrap();
        assert_eq!(open.link, "#v1;scenario=said-twice;step=2");
        assert!(store.storage.keys().iter().all(|key| !key.contains("set-aside")));
    }
}

#[test]
fn the_open_tab_of_each_version_still_edits() {
    for version in VERSIONS {
        let store = Store::open(storage(version, "session-storage.json"), SESSION_FORMATS);
        assert!(store.read::<TabState>().is_editing, "{version}");
    }
}

#[test]
fn a_stored_design_opens_with_its_parts() {
    let store = Store::open(storage("0.3.0", "local-storage.json"), LOCAL_FORMATS);
    let designs: ChallengeDesigns = store.read();
    let plan = plan_of("ad-clicks", designs.get("ad-clicks").unwrap()).unwrap();
    let file = plan.scenario.write_design(&plan.setup().unwrap());
    assert!(file.contains("consumers:workers"), "{file}");
}

#[test]
fn a_tab_continues_its_stored_round() {
    let store = Store::open(storage("0.3.0", "session-storage.json"), SESSION_FORMATS);
    let memory = PracticeMemory::default().with_round(store.read::<Option<OpenRound>>().unwrap());
    let round = memory.round().unwrap();
    assert_eq!((round.current_number(), round.size()), (Some(3), 10));
    let card = memory.card(round.current().unwrap());
    assert_eq!((&*card.notes, card.revealed), ("A “note” of mine", true));
}

#[test]
fn the_progress_file_of_each_version_loads() {
    for (version, drafts) in VERSIONS.into_iter().zip([0, 1]) {
        let mut store = Store::open(MemoryStorage::default(), LOCAL_FORMATS);
        let file = ProgressFile::parse(&sample(version, "progress.txt")).unwrap();
        file.load_into(&mut store);
        assert_progress(&store);
        assert_eq!(draft_titles(&store).len(), drafts);
    }
}

#[test]
fn the_link_to_a_report_of_each_version_gives_the_same_report() {
    for version in VERSIONS {
        let link = sample(version, "mock-report.txt");
        let (_, packed) = link.split_once("#practice;mock=").unwrap();
        assert_report(&MockInterview::from_report_link(packed).unwrap());
    }
}
