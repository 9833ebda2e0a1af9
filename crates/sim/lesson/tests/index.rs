//! Compares the questions in `scenarios/index.toml` with those in the lessons' files. `UPDATE=1` copies them.

use partitura_lesson::{BUILT_IN, Scenario, question_of};
use std::fs;
use toml_edit::{DocumentMut, TableLike, value};

const INDEX: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/index.toml");

fn question_in_file(id: &str) -> String {
    let scenario = Scenario::built_in(id).unwrap();
    scenario.question.unwrap_or(scenario.title)
}

fn copy_question(entry: &mut dyn TableLike) {
    let question = question_in_file(entry.get("id").unwrap().as_str().unwrap());
    entry.insert("question", value(question));
    entry.fmt();
}

#[test]
fn questions_equal_those_of_the_files() {
    if std::env::var_os("UPDATE").is_some() {
        let mut index: DocumentMut = fs::read_to_string(INDEX).unwrap().parse().unwrap();
        copy_question(index["empty"].as_inline_table_mut().unwrap());
        for subject in index["subject"].as_array_of_tables_mut().unwrap().iter_mut() {
            for lesson in subject["lesson"].as_array_of_tables_mut().unwrap().iter_mut() {
                copy_question(lesson);
            }
        }
        return fs::write(INDEX, index.to_string()).unwrap();
    }
    for (id, _) in BUILT_IN {
        let question = question_in_file(id);
        assert_eq!(
            question_of(id),
            Some(question.as_str()),
            "{id}: UPDATE=1 rewrites the index"
        );
    }
    assert_eq!(question_of("one-of-my-own"), None);
}
