//! Turns `index.toml`, `moved.toml` and `revisions.toml` of `scenarios` into the constants of `src/built_in.rs`,
//! `src/subject.rs`, `src/moved.rs` and `src/revision`.
//!
//! Only native builds include the files of the lessons. A changed lesson therefore compiles nothing for the page.

use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};
use toml::de::{DeTable, DeValue};

/// The ids of the stage's tabs begin with this. A tab opens without a wait, so the page contains their files.
const TAB_PREFIX: &str = "stage-";

type Outcome<T> = Result<T, Box<dyn Error>>;
/// A function that generates Rust code from a TOML file.
type Generator = fn(&DeValue) -> Outcome<String>;

fn main() {
    let outputs: [(&str, Generator, &str); 5] = [
        ("scenarios/index.toml", built_in, "index.rs"),
        ("scenarios/index.toml", subjects, "subjects.rs"),
        ("scenarios/moved.toml", moved, "moved.rs"),
        ("scenarios/revisions.toml", earlier_revisions, "earlier.rs"),
        ("scenarios/revisions.toml", first_questions, "first_questions.rs"),
    ];
    for (source, generator, target) in outputs {
        println!("cargo::rerun-if-changed=../../../{source}");
        if let Err(error) = generate(source, generator, target) {
            eprintln!("{source}: {error}");
            std::process::exit(1);
        }
    }
}

fn generate(source: &str, generator: Generator, target: &str) -> Outcome<()> {
    let file = fs::read_to_string(Path::new("../../..").join(source))?;
    let code = generator(&DeValue::Table(DeTable::parse(&file)?.into_inner()))?;
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join(target), code)?)
}

/// Generates the constants of `src/built_in.rs`, and checks the ids that the index refers to.
fn built_in(index: &DeValue) -> Outcome<String> {
    let mut entries = Vec::new();
    for subject in list(index, "subject")? {
        entries.extend(list(subject, "lesson")?);
    }
    // The stage's runs and the empty cluster are built in like lessons, but no subject lists them.
    let stage = field(index, "stage")?;
    let empty = field(index, "empty")?;
    let tabs = list(index, "stage_tabs")?;
    entries.extend([stage, empty]);
    entries.extend(&tabs);
    let tabs = tabs.iter().map(|tab| text(tab, "id")).collect::<Outcome<Vec<_>>>()?;

    let mut ids = Vec::new();
    let mut files = String::new();
    for entry in &entries {
        let id = text(entry, "id")?;
        if ids.contains(&id) {
            return Err(format!("{id} is listed twice").into());
        }
        ids.push(id);
        // The page loads each file when it needs it, so the files are not compiled in.
        if is_browser()? && !id.starts_with(TAB_PREFIX) {
            write!(files, r#"({id:?}, ""),"#)?;
        } else {
            let path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/{id}.toml")"#);
            write!(files, "({id:?}, include_str!({path})),")?;
        }
    }
    let questions: Vec<&str> = entries.iter().map(|entry| question(entry)).collect();
    let interview = texts(field(index, "before_an_interview")?, "before_an_interview")?;
    if let Some(id) = interview.iter().find(|id| !ids.contains(id)) {
        return Err(format!("before_an_interview names {id}, which no subject lists").into());
    }
    let default = text(index, "default")?;
    if !ids.contains(&default) {
        return Err(format!("default names {default}, which no subject lists").into());
    }

    Ok(format!(
        "/// Ids and files of the built-in scenarios, in reading order. In a browser the files of the lessons are empty.
        pub const BUILT_IN: [(&str, &str); {count}] = [{files}];
        /// The question of each scenario, or its title if it has none.
        const QUESTIONS: [&str; {count}] = {questions:?};
        /// Id of a cluster without events or load, for experiments. It is not a lesson.
        pub const EMPTY: &str = {empty:?};
        /// Id of the run that fits all tabs of the stage. It is not a lesson.
        pub const STAGE: &str = {stage:?};
        /// Ids of the runs of the stage's tabs, in the order of the tabs.
        pub const STAGE_TABS: [&str; {tab_count}] = {tabs:?};
        /// Id of the lesson that a link opens if it names none.
        pub const DEFAULT: &str = {default:?};
        /// The lessons of the path before an interview, in its order.
        pub const BEFORE_AN_INTERVIEW: [&str; {interview_count}] = {interview:?};",
        count = ids.len(),
        stage = text(stage, "id")?,
        tab_count = tabs.len(),
        interview_count = interview.len(),
        empty = text(empty, "id")?,
    ))
}

/// Generates the source of `SUBJECTS`: each subject with its lessons.
fn subjects(index: &DeValue) -> Outcome<String> {
    let mut code = "/// All subjects, the basics first.\npub static SUBJECTS: &[Subject] = &[".to_owned();
    for subject in list(index, "subject")? {
        let id = text(subject, "id")?;
        let title = text(subject, "title")?;
        let files = texts(field(subject, "questions")?, "questions")?;
        write!(
            code,
            "Subject {{ id: {id:?}, title: {title:?}, question_files: &{files:?}, lessons: &["
        )?;
        for lesson in list(subject, "lesson")? {
            let id = text(lesson, "id")?;
            code += &listed_lesson(id, lesson).map_err(|error| format!("{id}: {error}"))?;
        }
        code += "] },";
    }
    Ok(code + "];")
}

/// Generates the source of one `ListedLesson` from its entry in the index. `words` are its search keywords.
fn listed_lesson(id: &str, lesson: &DeValue) -> Outcome<String> {
    let question = question(lesson);
    let term = text(lesson, "term")?;
    let words = text(lesson, "words")?;
    let level = match text(lesson, "level")? {
        "junior" => "Level::Junior",
        "senior" => "Level::Senior",
        "staff" => "Level::Staff",
        _ => return Err("level must be junior, senior or staff".into()),
    };
    let has_recap = match lesson.get("recap") {
        Some(recap) => recap.get_ref().as_bool().ok_or("recap must be true or false")?,
        None => false,
    };
    Ok(format!(
        "ListedLesson {{ id: {id:?}, question: {question:?}, term: {term:?}, level: {level}, words: {words:?}, \
         has_recap: {has_recap} }},"
    ))
}

/// Returns the question of an index entry, or an empty string. A new lesson may lack one until the index test has
/// copied it in.
fn question<'v>(entry: &'v DeValue) -> &'v str {
    text(entry, "question").unwrap_or("")
}

fn moved(file: &DeValue) -> Outcome<String> {
    let mut code = "/// All lessons that are gone.\npub static MOVED: &[MovedLesson] = &[".to_owned();
    for (id, steps) in file.as_table().into_iter().flatten() {
        let id: &str = id.get_ref();
        let steps = texts(steps.get_ref(), id)?;
        if steps.is_empty() || !steps.iter().all(|step| step.contains(':')) {
            return Err(format!(r#"{id} must be a list such as ["lesson:2"]"#).into());
        }
        write!(code, "MovedLesson {{ id: {id:?}, steps: &{steps:?} }},")?;
    }
    Ok(code + "];")
}

/// Generates the source of `EARLIER`: each revision that has a file in `scenarios/earlier`.
fn earlier_revisions(lock: &DeValue) -> Outcome<String> {
    let mut entries = Vec::new();
    for id in lock.as_table().into_iter().flat_map(DeTable::keys) {
        let id: &str = id.get_ref();
        let revisions = list(lock, id)?;
        let latest = revisions.last().ok_or(format!("{id} has no revision"))?;
        let latest_names = step_names(latest)?;
        // The last revision of a merged lesson is an earlier one, too.
        let is_merged = latest.get("merged").is_some();
        let earlier_count = revisions.len() - usize::from(!is_merged);

        for (revision, number) in revisions[..earlier_count].iter().zip(1..) {
            let namesake = |name| Some(latest_names.iter().position(|latest| *latest == name)? + 1);
            let namesakes: Vec<Option<usize>> = step_names(revision)?.into_iter().map(namesake).collect();
            // The worker needs the challenges, and cannot load a file.
            let file = if is_browser()? && revision.get("challenge").is_none() && !id.starts_with(TAB_PREFIX) {
                r#""""#.to_owned()
            } else {
                format!(
                    r#"include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/earlier/{id}.{number}.toml"))"#
                )
            };
            entries.push(format!(
                "EarlierRevision {{ id: {id:?}, number: {number}, seed: {seed}, has_latest_run: {has_latest_run}, \
                 namesakes: &{namesakes:?}, latest_step_count: {count}, file: {file} }}",
                seed = text(revision, "seed")?,
                has_latest_run = text(revision, "run")? == text(latest, "run")?,
                count = latest_names.len(),
            ));
        }
    }
    let count = entries.len();
    Ok(format!(
        "const EARLIER: [EarlierRevision; {count}] = [{}];",
        entries.join(",")
    ))
}

fn step_names<'v>(revision: &'v DeValue) -> Outcome<Vec<&'v str>> {
    let steps = list(revision, "step")?;
    steps.into_iter().map(|step| text(step, "name")).collect()
}

/// Generates the source of `FIRST_QUESTIONS`. As one text, it adds less to the page than a table of slices would.
fn first_questions(lock: &DeValue) -> Outcome<String> {
    let mut lines = String::new();
    for id in lock.as_table().into_iter().flat_map(DeTable::keys) {
        let id: &str = id.get_ref();
        let first = *list(lock, id)?.first().ok_or(format!("{id} has no revision"))?;
        for (index, step) in list(first, "step")?.into_iter().enumerate() {
            if step.get("question").is_some() {
                let mut names = vec![text(step, "question")?];
                names.extend(texts(field(step, "choices")?, "choices")?);
                writeln!(lines, "{id} {index} {}", names.join(" "))?;
            }
        }
    }
    Ok(format!(
        "/// A line for each question: its lesson, the index of its step, its name, and the names of its choices.
        const FIRST_QUESTIONS: &str = {lines:?};"
    ))
}

fn is_browser() -> Outcome<bool> {
    Ok(env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32")
}

fn texts<'v>(value: &'v DeValue, name: &str) -> Outcome<Vec<&'v str>> {
    let items = value.as_array();
    let texts = items.and_then(|items| items.iter().map(|item| item.get_ref().as_str()).collect::<Option<_>>());
    Ok(texts.ok_or(format!("{name} must be a list of texts"))?)
}

fn field<'v, 'i>(table: &'v DeValue<'i>, name: &str) -> Outcome<&'v DeValue<'i>> {
    Ok(table.get(name).ok_or(format!("an entry has no {name}"))?.get_ref())
}

fn text<'v>(table: &'v DeValue, name: &str) -> Outcome<&'v str> {
    Ok(field(table, name)?.as_str().ok_or(format!("{name} must be a text"))?)
}

fn list<'v, 'i>(table: &'v DeValue<'i>, name: &str) -> Outcome<Vec<&'v DeValue<'i>>> {
    let items = field(table, name)?.as_array().ok_or(format!("{name} must be a list"))?;
    Ok(items.iter().map(toml::Spanned::get_ref).collect())
}
