//! The lessons and the answers teach the terms of the field, and the path explains each term before it uses it.

use partitura_lesson::practice::{COMMON, QuestionBank};
use partitura_lesson::{Answers, Ask, BEFORE_AN_INTERVIEW, Glossary, Scenario, Span, Step, Text};
use toml_edit::DocumentMut;

/// The longest that the lessons of the path may take together.
const MAX_PATH_MINUTES: u64 = 45;

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Whether the text has the term as a whole word, perhaps with a regular ending.
fn uses(text: &str, term: &str) -> bool {
    let text = text.to_lowercase();
    let term = term.to_lowercase();
    text.match_indices(&term).any(|(start, _)| {
        let rest = &text[start + term.len()..];
        let ending = rest.split(|letter: char| !letter.is_alphanumeric()).next();
        !text[..start].ends_with(char::is_alphanumeric) && matches!(ending, Some("" | "s" | "es" | "d" | "ed" | "ing"))
    })
}

#[test]
fn a_term_is_found_only_as_a_whole_word() {
    assert!(uses("Two Replicas.", "replica") && uses("It is salted", "salt"));
    assert!(!uses("replication", "replica") && !uses("catalog", "log"));
}

#[test]
fn each_lesson_has_its_terms_in_its_open_text() {
    let index: DocumentMut = read("scenarios/index.toml").parse().unwrap();
    let subjects = index["subject"].as_array_of_tables().unwrap().iter();
    let mut missing = Vec::new();
    for listed in subjects.flat_map(|subject| subject["lesson"].as_array_of_tables().unwrap()) {
        let lesson = Scenario::built_in(listed["id"].as_str().unwrap()).unwrap();
        let of_steps = lesson.steps.iter().flat_map(Step::open_texts);
        let open: Vec<String> = of_steps.chain(&lesson.remember).map(Text::to_string).collect();
        let terms = listed["teaches"].as_str().unwrap().split(", ");
        let absent = terms.filter(|term| !open.iter().any(|text| uses(text, term)));
        missing.extend(absent.map(|term| format!("{}: {term}", lesson.id)));
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn each_common_question_has_its_terms_in_its_answer() {
    let bank = QuestionBank::parse(&QuestionBank::paths().map(|path| read(&path)).collect::<Vec<_>>()).unwrap();
    let mut wrong = Vec::new();
    for question in bank.questions() {
        let id = &question.id;
        let answer = question.answer.join(" ");
        if COMMON.contains(&id.as_str()) && question.terms.len() < 3 {
            wrong.push(format!("{id} lists fewer than three terms"));
        }
        let absent = question.terms.iter().filter(|term| !uses(&answer, term));
        wrong.extend(absent.map(|term| format!("{id} does not say {term}")));
    }
    assert_eq!(wrong, [""; 0]);
}

/// The words of a text, without the names of settings and calls.
fn prose(text: &Text) -> String {
    let words = text.0.iter().map(|span| match span {
        Span::Text(words) | Span::Emphasis(words) | Span::Term { shown: words, .. } => words.as_str(),
        Span::Code(_) => " ",
    });
    words.collect()
}

/// What a reader sees of a step before its text: its situation or its question.
fn before_the_text(step: &Step) -> Vec<String> {
    if let Some(situation) = &step.situation {
        return vec![situation.title.clone(), prose(&situation.text)];
    }
    let Some(ask) = &step.ask else { return Vec::new() };
    let mut texts: Vec<String> = [&ask.question].into_iter().chain(&ask.hint).map(prose).collect();
    if let Answers::Choices(choices) = &ask.answers {
        texts.extend(choices.iter().map(|choice| prose(&choice.answer)));
    }
    texts
}

/// What a reader sees together with the text of a step, without opening *Why?*.
fn with_the_text(step: &Step) -> Vec<String> {
    let mut texts: Vec<String> = step.paragraphs.iter().chain(&step.say).map(prose).collect();
    texts.push(step.title.clone());
    texts.extend(step.shows.iter().filter_map(|shown| shown.caption.clone()));
    texts.extend(step.highlight.iter().filter_map(|pointer| pointer.label.clone()));
    texts.extend(step.metric.iter().map(|metric| metric.name.clone()));
    if let Some(Answers::Choices(choices)) = step.ask.as_ref().map(|ask| &ask.answers) {
        texts.extend(choices.iter().map(|choice| prose(&choice.why)));
    }
    if let Some(control) = &step.control {
        let outcomes = control.outcomes.iter().map(|outcome| &outcome.text);
        texts.extend(control.hint.iter().chain(outcomes).map(prose));
    }
    texts
}

/// Follows these lessons. Returns each use of a term before the step that explains it: the step that
/// `glossary-moments.toml` names, if its text marks the term.
fn unexplained_terms(path: &[&str]) -> Vec<String> {
    let glossary = Glossary::built_in();
    let mut unknown: Vec<&str> = glossary.iter().map(|(term, _)| term).collect();
    let mut wrong = Vec::new();
    let mut check = |location: &str, texts: Vec<String>, unknown: &[&str]| {
        // An order is also what a shop sends.
        let is_used = |name: &str| name != "order" && texts.iter().any(|text| uses(text, name));
        let used = unknown
            .iter()
            .filter(|term| is_used(term) || glossary.synonyms(term).any(is_used));
        wrong.extend(used.map(|term| format!("{location}: {term}")));
    };
    for id in path {
        let lesson = Scenario::built_in(id).unwrap();
        for (number, step) in (1..).zip(&lesson.steps) {
            let location = format!("{id}:{number}");
            let learn = |unknown: &mut Vec<&str>, text: &Text| {
                let is_marked = |term: &str| text.terms().any(|marked| glossary.main_term(marked) == term);
                unknown.retain(|term| Glossary::moment_of(term) != Some((id, number)) || !is_marked(term));
            };
            if let Some(situation) = &step.situation {
                learn(&mut unknown, &situation.text);
            }
            check(&location, before_the_text(step), &unknown);
            let replies = step.ask.iter().flat_map(Ask::choices).map(|choice| &choice.why);
            for text in step.paragraphs.iter().chain(replies) {
                learn(&mut unknown, text);
            }
            check(&location, with_the_text(step), &unknown);
        }
        check(id, lesson.remember.iter().map(prose).collect(), &unknown);
    }
    wrong
}

#[test]
fn the_path_explains_each_term_before_it_uses_it() {
    // An interviewer listens for this term, so the spoken answer names it before `said-twice` shows how it works.
    assert_eq!(unexplained_terms(&BEFORE_AN_INTERVIEW), ["broker-dies: idempotence"]);
    let without_the_first = unexplained_terms(&BEFORE_AN_INTERVIEW[1..]);
    assert!(without_the_first.contains(&"broker-dies:1: replica".to_owned()));
}

#[test]
fn the_path_begins_with_three_minutes_and_fits_in_an_evening() {
    let minutes = BEFORE_AN_INTERVIEW.map(|id| Scenario::built_in(id).unwrap().minutes());
    assert!(
        minutes[0] <= 3 && minutes.iter().sum::<u64>() <= MAX_PATH_MINUTES,
        "{minutes:?}"
    );
}
