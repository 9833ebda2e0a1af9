//! Links and hand-ins keep their meaning: no lesson changes its run, its steps or a question without a new revision,
//! and no name gets a second meaning. `UPDATE=1` makes the new revisions.

mod fingerprint;
mod lock;
mod update;

use lock::{LockedQuestion, LockedRevision};
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{BUILT_IN, MovedLesson, Revision, Scenario};

const PROJECT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
const LOCK: &str = "scenarios/revisions.toml";
const UPDATE: &str = "UPDATE=1 cargo test -p partitura-lesson --test all revisions";

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{PROJECT}/{path}")).expect(path)
}

/// The id and the path of each built-in lesson and challenge.
fn current_files() -> Vec<(&'static str, String)> {
    let lessons = BUILT_IN.map(|(id, _)| (id, format!("scenarios/{id}.toml")));
    let challenges = CHALLENGES.map(|(id, _)| (id, format!("challenges/{id}.toml")));
    lessons.into_iter().chain(challenges).collect()
}

fn earlier_path(id: &str, number: usize) -> String {
    format!("scenarios/earlier/{id}.{number}.toml")
}

fn all_names(revision: &LockedRevision) -> Vec<String> {
    let steps = revision.step_names().into_iter().map(|name| format!("step {name}"));
    let questions = revision.question_names().into_iter();
    steps.chain(questions.map(|name| format!("question {name}"))).collect()
}

/// Says what to do if `file` is not the last of its lesson's `revisions`.
fn unrecorded_change(revisions: &[LockedRevision], file: &str) -> Option<String> {
    let Some(latest) = revisions.last() else {
        return Some(format!("It is new. Record its first revision:\n    {UPDATE}"));
    };
    let changes = latest.changes_in(file);
    if changes.is_empty() {
        let has_its_number = Scenario::parse(file).unwrap().revision as usize == revisions.len();
        return (!has_its_number).then(|| format!("Its revision has the wrong number. Correct it:\n    {UPDATE}"));
    }

    let mut advice = format!("It has changed its {}.\n", changes.join(" and its "));
    let names = all_names(&LockedRevision::from_file(file));
    let mut lost = all_names(latest);
    lost.retain(|name| !names.contains(name));
    if !lost.is_empty() {
        advice += &format!(
            "These names are gone: {}. If one was only reworded, first give it its old name: id = \"…\".\n",
            lost.join(", ")
        );
    }
    Some(advice + &format!("Keep the earlier revision for links and hand-ins:\n    {UPDATE}"))
}

/// Returns a sentence for each name that means something else than in an earlier one of a lesson's `revisions`.
fn second_meanings(revisions: &[LockedRevision]) -> Vec<String> {
    let mut problems = Vec::new();
    for (index, revision) in revisions.iter().enumerate().skip(1) {
        let previous = &revisions[index - 1];
        let previous_names = all_names(previous);
        let older_names: Vec<String> = revisions[..index].iter().flat_map(all_names).collect();
        for name in all_names(revision) {
            if older_names.contains(&name) && !previous_names.contains(&name) {
                problems.push(format!("The {name} was removed, and cannot return. Give it a new id."));
            }
        }

        let meaning = |question: &LockedQuestion| (question.choices.is_empty(), question.right.clone());
        for question in revision.questions() {
            let before = previous.questions().find(|before| before.name == question.name);
            if before.is_some_and(|before| meaning(before) != meaning(question)) {
                let name = &question.name;
                problems.push(format!(
                    "The question {name} has another right answer now. Give it a new id."
                ));
            }
        }
    }
    problems
}

#[test]
fn each_change_to_a_lesson_keeps_its_earlier_revision() {
    if std::env::var_os("UPDATE").is_some() {
        return update::update();
    }
    let lock = lock::parse(&read(LOCK));
    let mut problems = Vec::new();
    for (id, path) in current_files() {
        let revisions = lock.get(id).map_or(&[][..], Vec::as_slice);
        problems.extend(unrecorded_change(revisions, &read(&path)).map(|advice| format!("{path}: {advice}")));
    }

    for (id, revisions) in &lock {
        problems.extend(
            second_meanings(revisions)
                .iter()
                .map(|problem| format!("{id}: {problem}")),
        );
        let is_merged = revisions.last().unwrap().is_merged;
        match (Revision::current(id), MovedLesson::find(id)) {
            (Some(_), _) if is_merged => problems.push(format!("{id} was merged, and cannot return. Choose a new id.")),
            (None, None) => problems.push(format!("{id} is gone. List it in scenarios/moved.toml.")),
            (None, Some(_)) if !is_merged => problems.push(format!("{id} was merged. Keep it:\n    {UPDATE}")),
            _ => {}
        }
        let earlier_count = revisions.len() - usize::from(!is_merged);
        for (revision, number) in revisions[..earlier_count].iter().zip(1..) {
            let path = earlier_path(id, number);
            if !revision.changes_in(&read(&path)).is_empty() {
                problems.push(format!(
                    "{path}: An earlier revision must not change. Restore the file."
                ));
            }
        }
    }
    assert!(problems.is_empty(), "\n{}\n", problems.join("\n\n"));
}

/// The numbers that tell repeated names apart depend on the order, so they would swap when a lesson is rearranged.
#[test]
fn no_built_in_lesson_repeats_a_name() {
    let mut repeats = Vec::new();
    for (id, file) in BUILT_IN {
        let names = all_names(&LockedRevision::from_file(file));
        for name in &names {
            let Some(stem) = name.strip_suffix("-2") else { continue };
            let own_name = name.rsplit([' ', '/']).next().unwrap();
            if names.iter().any(|other| other == stem) && !file.contains(&format!("id = {own_name:?}")) {
                repeats.push(format!("{id}: {stem}"));
            }
        }
    }
    assert!(repeats.is_empty(), "Give each of these an id:\n{}", repeats.join("\n"));
}

/// A small lesson whose right answer is *Three*.
const SAMPLE: &str = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 10\n\
    [settings]\nbrokers = 3\nlinger.ms = 5\n\
    [[step]]\nat = 5\nrun = 1\ntitle = 'The cluster'\ntext = 'It runs.'\n\
    [step.ask]\nquestion = 'How many brokers are there now?'\nchoices = [\n\
    { answer = 'Three', why = 'Count.', when = [{ observe = 'live_brokers', equals = 3 }] },\n\
    { answer = 'Four', why = 'Count.', when = [{ observe = 'live_brokers', equals = 4 }] }]\n";

#[test]
fn only_a_change_of_meaning_needs_a_revision() {
    let locked = LockedRevision::from_file(SAMPLE);
    for (old, new, changes) in [
        ("It runs.", "It still runs.", &[][..]),
        ("Count.", "Look.", &[]),
        (
            "brokers = 3\nlinger.ms = 5",
            "# Why.\n'linger.ms' = 5.0\nbrokers = 3",
            &[],
        ),
        ("title = 'The cluster'", "id = 'the-cluster'\ntitle = 'Brokers'", &[]),
        ("linger.ms = 5", "linger.ms = 6", &["run"]),
        ("run = 1", "run = 2", &["steps"]),
        ("The cluster", "Brokers", &["steps"]),
        ("there now", "there later", &["questions"]),
        ("equals = 4", "equals = 5", &["questions"]),
    ] {
        assert_eq!(locked.changes_in(&SAMPLE.replace(old, new)), changes, "{new}");
    }
    let advice = unrecorded_change(&[locked], &SAMPLE.replace("The cluster", "Brokers")).unwrap();
    assert!(advice.contains("These names are gone: step the-cluster.") && advice.ends_with(UPDATE));
}

#[test]
fn a_name_cannot_return_or_get_another_right_answer() {
    let revision = |old, new| LockedRevision::from_played_file(&SAMPLE.replace(old, new));
    let first = LockedRevision::from_played_file(SAMPLE);
    assert_eq!(
        second_meanings(&[first.clone(), revision("The cluster", "Brokers"), first.clone()]),
        ["The step the-cluster was removed, and cannot return. Give it a new id."]
    );
    assert_eq!(
        second_meanings(&[first, revision("brokers = 3", "brokers = 4")]),
        ["The question how-many-brokers-are-there has another right answer now. Give it a new id."]
    );
}

#[test]
fn the_number_of_a_revision_is_written_below_the_id() {
    let third = update::with_revision(&update::with_revision(SAMPLE, 2), 3);
    assert_eq!(third, SAMPLE.replace("id = 'x'\n", "id = 'x'\nrevision = 3\n"));
    assert_eq!(update::with_revision(&third, 1), SAMPLE);
}
