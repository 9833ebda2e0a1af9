//! The pictures and the lines of the path use no term that the path has yet to explain.

use super::{SIZES, line, texts};
use crate::lesson::still::StepPictures;
use partitura_lesson::{BEFORE_AN_INTERVIEW, Glossary, Scenario, Step, Text};
use std::collections::BTreeSet;

/// Plays these lessons. Returns each term on the screen that neither its lesson nor an earlier one marks in its text.
fn unexplained_terms(path: &[&str]) -> BTreeSet<String> {
    let glossary = Glossary::built_in();
    let (mut unknown, mut wrong): (Vec<&str>, _) = (glossary.iter().map(|(term, _)| term).collect(), BTreeSet::new());
    for id in path {
        let lesson = Scenario::built_in(id).unwrap();
        let marked = lesson.steps.iter().flat_map(Step::open_texts).flat_map(Text::terms);
        let marked: Vec<_> = marked.map(|term| glossary.main_term(term)).collect();
        unknown.retain(|term| marked.iter().all(|own| own != term));
        let mut pictures = StepPictures::new(lesson.clone()).unwrap();
        for index in 0..lesson.steps.len() {
            let mut seen = BTreeSet::new();
            let mut frames = 0..;
            pictures.watch(index, |pictures| {
                seen.extend(line(pictures).map(|line| line.text));
                if frames.next().is_some_and(|frame| frame % 10 == 0) {
                    seen.extend(SIZES.iter().flat_map(|size| texts(pictures, *size)));
                }
            });
            let screen = format!(
                " {} ",
                Vec::from_iter(seen).join(" | ").to_lowercase().replace([',', ':'], "")
            );
            let used = unknown.iter().filter(|term| screen.contains(&format!(" {term} ")));
            wrong.extend(used.map(|term| format!("{id}:{}: {term}", index + 1)));
        }
    }
    wrong
}

mod sweep {
    use super::*;

    #[test]
    fn the_path_shows_no_term_before_the_lesson_that_explains_it() {
        assert_eq!(unexplained_terms(&BEFORE_AN_INTERVIEW), BTreeSet::new());
        assert!(unexplained_terms(&["what-acks-buys"]).contains("what-acks-buys:1: follower"));
    }
}
