//! Turns `scenarios/index.toml` into the constants of `src/built_in.rs`.
//!
//! Only native builds include the files of the lessons. A changed lesson therefore compiles nothing for the page.

use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::{env, fs};
use toml::de::{DeTable, DeValue};

type Outcome<T> = Result<T, Box<dyn Error>>;

const INDEX: &str = "../../scenarios/index.toml";

fn main() {
    println!("cargo::rerun-if-changed={INDEX}");
    if let Err(error) = generate() {
        eprintln!("scenarios/index.toml: {error}");
        std::process::exit(1);
    }
}

fn generate() -> Outcome<()> {
    let file = fs::read_to_string(INDEX)?;
    let index = DeValue::Table(DeTable::parse(&file)?.into_inner());

    let mut entries = Vec::new();
    let mut subjects = Vec::new();
    for subject in list(&index, "subject")? {
        let (name, lessons) = (text(subject, "name")?, list(subject, "lessons")?);
        let first = lessons.first().ok_or(format!("the subject {name} has no lessons"))?;
        subjects.push((name, text(first, "id")?));
        entries.extend(lessons);
    }
    let empty = field(&index, "empty")?;
    entries.push(empty);

    let is_browser = env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32";
    let mut ids = Vec::new();
    let mut files = String::new();
    for entry in &entries {
        let id = text(entry, "id")?;
        if ids.contains(&id) {
            return Err(format!("{id} is listed twice").into());
        }
        ids.push(id);
        if is_browser {
            write!(files, r#"({id:?}, ""),"#)?;
        } else {
            let path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/{id}.toml")"#);
            write!(files, "({id:?}, include_str!({path})),")?;
        }
    }
    // A new line may lack its question until the test of the index has copied it.
    let questions: Vec<&str> = entries
        .iter()
        .map(|entry| text(entry, "question").unwrap_or(""))
        .collect();

    let mut interview = Vec::new();
    for id in list(&index, "before_an_interview")? {
        let id = id.as_str().ok_or("before_an_interview must be a list of ids")?;
        if !ids.contains(&id) {
            return Err(format!("before_an_interview names {id}, which no subject lists").into());
        }
        interview.push(id);
    }

    let code = format!(
        "/// Ids and files of the built-in scenarios, in reading order. In a browser the files are empty.
        pub const BUILT_IN: [(&str, &str); {count}] = [{files}];
        /// The question of each scenario, or its title if it has none.
        const QUESTIONS: [&str; {count}] = {questions:?};
        /// The subjects of the lessons: name and first lesson of each.
        pub const SUBJECTS: [(&str, &str); {subject_count}] = {subjects:?};
        /// Id of a cluster without events or load, for experiments. It is not a lesson.
        pub const EMPTY: &str = {empty:?};
        /// Lessons with the most common interview questions, for half an hour of preparation.
        pub const BEFORE_AN_INTERVIEW: [&str; {interview_count}] = {interview:?};",
        count = ids.len(),
        subject_count = subjects.len(),
        interview_count = interview.len(),
        empty = text(empty, "id")?,
    );
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("index.rs"), code)?)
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
