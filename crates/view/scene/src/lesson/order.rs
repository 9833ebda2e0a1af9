//! The order of the lessons.

use partitura_lesson::practice::PathId;
use partitura_lesson::{BEFORE_AN_INTERVIEW, BUILT_IN, ListedLesson, STORY, is_free_mode, lesson_address, question_of};

/// The lesson that is offered at the end of another one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NextLesson {
    /// The lesson's name in links.
    pub id: &'static str,
    /// The URL fragment that opens the lesson after its recap, with the `#`.
    pub address: String,
    /// The question that the lesson answers, which is its title.
    pub question: &'static str,
}

/// Returns the lesson after `id`; `None` after the last lesson and after one loaded from a file. `path` is the
/// learning path that the reader is on. On the interview path, the lessons in `BEFORE_AN_INTERVIEW` follow each other.
/// Any other path returns `None`, as it leads back to its own page.
pub fn next_after(id: &str, path: Option<PathId>) -> Option<NextLesson> {
    let all: Vec<&'static str> = match path {
        Some(PathId::Interview) if BEFORE_AN_INTERVIEW.contains(&id) => BEFORE_AN_INTERVIEW.into(),
        Some(PathId::Interview) | None => {
            // The story comes first. The free mode is no lesson.
            let others = BUILT_IN
                .iter()
                .map(|(id, _)| *id)
                .filter(|id| !is_free_mode(id) && !STORY.contains(id));
            STORY.iter().copied().chain(others).collect()
        }
        Some(_) => return None,
    };
    let index = all.iter().position(|known| *known == id)?;
    let id = *all.get(index + 1)?;
    // The reader comes from the previous lesson, so a step that recaps it is skipped.
    let step = ListedLesson::step_after_recap(id);
    let address = match (path, step) {
        (Some(path), _) if BEFORE_AN_INTERVIEW.contains(&id) => path.address_of(id, step),
        _ => lesson_address(id, step),
    };
    question_of(id).map(|question| NextLesson { id, address, question })
}

/// Whether the lesson is the last of the story, so that the page *Say it aloud* follows it.
pub fn ends_story(id: &str, path: Option<PathId>) -> bool {
    STORY.last() == Some(&id) && matches!(path, Some(PathId::Interview) | None)
}

/// Returns the lesson's position among the interview questions, from 1, and their count: `(2, 9)` is the second of
/// nine. `None` if it is not one of them.
pub fn interview_position(id: &str) -> Option<(usize, usize)> {
    let index = BEFORE_AN_INTERVIEW.iter().position(|known| *known == id)?;
    Some((index + 1, BEFORE_AN_INTERVIEW.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_before_an_interview_follow_each_other() {
        let next = |id, path| next_after(id, path).map(|next| next.id);
        assert_eq!(next("hot-partition", None), Some("salting"));
        assert_eq!(next("world-cup", None), Some("one-owner"));
        assert_eq!(next("what-acks-buys", Some(PathId::Interview)), Some("last-replica"));
        assert_eq!(
            next(
                BEFORE_AN_INTERVIEW[BEFORE_AN_INTERVIEW.len() - 1],
                Some(PathId::Interview)
            ),
            None
        );
        assert_eq!(next("one-of-my-own", None), None);
        assert_eq!(interview_position("salting"), Some((4, BEFORE_AN_INTERVIEW.len())));
    }

    #[test]
    fn a_reader_of_the_previous_lesson_gets_no_recap() {
        let address = |id, path| next_after(id, path).unwrap().address;
        assert_eq!(address("hot-partition", None), lesson_address("salting", Some(2)));
        assert_eq!(
            address("salting", Some(PathId::Interview)),
            "#v1;scenario=broker-dies;path=interview"
        );
    }

    #[test]
    fn the_last_lesson_does_not_lead_to_the_empty_cluster() {
        assert_eq!(next_after(BUILT_IN[BUILT_IN.len() - 3].0, None), None);
    }
}
