//! The menu that lists the lessons.

use super::{Entry, Menu, MenuAction, entry};
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{BUILT_IN, ListedLesson, STAGE, SUBJECTS, Scenario, is_free_mode, question_of};

/// Builds the menu of the built-in scenarios. `open` is the id of the current one, or `None` if it came from a file.
#[must_use]
pub fn lessons(open: Option<&str>) -> Menu {
    // The free mode is listed once, as the stage.
    let listed = BUILT_IN.iter().filter(|(id, _)| *id == STAGE || !is_free_mode(id));
    let built_in = listed.filter_map(|(id, _)| Some((*id, question_of(id)?)));
    let mut entries: Vec<Entry> = built_in
        .map(|(id, question)| Entry {
            current: open == Some(id),
            // The lessons are grouped by theme (`SUBJECTS`), and the first of each group carries its heading.
            heading: SUBJECTS
                .iter()
                .find(|subject| subject.lessons[0].id == id)
                .map(|subject| subject.title),
            ..entry(
                question,
                ListedLesson::find(id).map_or("", |lesson| lesson.term),
                MenuAction::Open(id),
            )
        })
        .collect();
    for (index, (id, _)) in CHALLENGES.into_iter().enumerate() {
        let title = Scenario::built_in(id).map(|challenge| challenge.title);
        entries.push(Entry {
            current: open == Some(id),
            heading: (index == 0).then_some("Challenges"),
            ..entry(title.unwrap_or_default(), "", MenuAction::Open(id))
        });
    }
    entries.push(Entry {
        heading: Some("On your own"),
        ..entry("Flashcards for an interview", "", MenuAction::Visit("#practice"))
    });
    entries.push(entry("Cheat sheet", "", MenuAction::Visit("#cheat-sheet")));
    entries.push(entry("Handbook", "", MenuAction::Visit("#handbook")));
    entries.push(entry(
        "Write a lesson",
        "Start one, or continue your draft.",
        MenuAction::WriteLesson,
    ));
    entries.push(entry("Edit a copy of this lesson", "", MenuAction::EditCopy));
    let note = "A scenario of your own. You can also drop it on the page.";
    entries.push(entry("Open a file…", note, MenuAction::File));
    Menu {
        title: "Lessons".to_owned(),
        entries,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_free_mode_is_listed_once() {
        let entries = super::lessons(None).entries;
        assert_eq!(entries.iter().filter(|entry| entry.label == "Free mode").count(), 1);
    }
}
