//! The answer to a question about a rule of Kafka must not depend on the seed.

use partitura_lesson::{Answers, Scenario, Solution, Step};
use rayon::prelude::*;

const OTHER_SEEDS: u64 = 10;
const MIN_AGREEING: usize = 9;
/// The words with which a step admits that another run can end differently.
const DISCLAIMER: &str = "depends on timing";

fn is_same_answer(step: &Step, expected: Solution, other: Solution) -> bool {
    match (step.ask.as_ref().map(|ask| &ask.answers), expected, other) {
        (Some(Answers::Number(number)), Solution::Number(a), Solution::Number(b)) => a.abs_diff(b) <= number.within,
        _ => expected == other,
    }
}

fn unstable_answers(id: &str) -> Vec<String> {
    let lesson = Scenario::built_in(id).unwrap();
    let with_seed = |offset| {
        let mut changed = lesson.clone();
        changed.setup.seed += offset;
        changed.solutions()
    };
    let expected = lesson.solutions();
    let others: Vec<Vec<Solution>> = (1..=OTHER_SEEDS).into_par_iter().map(with_seed).collect();

    let mut unstable = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let answers: Vec<Solution> = others.iter().map(|solutions| solutions[index]).collect();
        let agreeing = answers
            .iter()
            .filter(|answer| is_same_answer(step, expected[index], **answer));
        let says_so = step
            .paragraphs
            .iter()
            .chain(&step.why)
            .any(|text| text.to_string().contains(DISCLAIMER));
        if agreeing.count() < MIN_AGREEING && !says_so {
            unstable.push(format!(
                "{id}, step {}: {:?}, but {answers:?} with other seeds",
                index + 1,
                expected[index]
            ));
        }
    }
    unstable
}

mod sweep {
    use super::*;

    #[test]
    fn each_answer_holds_with_other_seeds_or_is_said_to_depend_on_timing() {
        let unstable: Vec<String> = partitura_lesson::BUILT_IN
            .par_iter()
            .flat_map_iter(|(id, _)| unstable_answers(id))
            .collect();
        assert!(unstable.is_empty(), "{}", unstable.join("\n"));
    }
}
