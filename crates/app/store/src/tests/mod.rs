mod samples;

use crate::slot::SET_ASIDE;
use crate::*;
use partitura_exam::{Homework, MockInterview, OnCallMemory};
use partitura_lesson::Drafts;
use partitura_lesson::practice::{PracticeMemory, QuestionStatus, SavedGuesses};
use std::cell::Cell;
use std::rc::Rc;

/// A browser's storage with a quota, in characters.
#[derive(Clone)]
struct Browser {
    entries: MemoryStorage,
    quota: Rc<Cell<usize>>,
}

impl Browser {
    fn with(entries: &[(&str, &str)]) -> Self {
        Self {
            entries: entries
                .iter()
                .map(|(key, text)| ((*key).into(), (*text).into()))
                .collect(),
            quota: Rc::new(usize::MAX.into()),
        }
    }

    fn tab(&self) -> Store {
        Store::open(self.clone(), LOCAL_FORMATS)
    }

    fn all(&self) -> Vec<(String, String)> {
        let mut all = Vec::from_iter(
            self.keys()
                .into_iter()
                .map(|key| (key.clone(), self.get(&key).unwrap())),
        );
        all.sort();
        all
    }

    fn used(&self) -> usize {
        self.all().iter().map(|(key, text)| key.len() + text.len()).sum()
    }

    fn set_aside(&self) -> Vec<String> {
        let copies = self.all().into_iter().filter(|(key, _)| key.starts_with(SET_ASIDE));
        copies.map(|(_, text)| text).collect()
    }
}

impl Storage for Browser {
    fn keys(&self) -> Vec<String> {
        self.entries.keys()
    }
    fn get(&self, key: &str) -> Option<String> {
        self.entries.get(key)
    }
    fn set(&self, key: &str, text: &str) -> bool {
        let freed = self.get(key).map_or(0, |old| key.len() + old.len());
        self.used() - freed + key.len() + text.len() <= self.quota.get() && self.entries.set(key, text)
    }
    fn remove(&self, key: &str) {
        self.entries.remove(key);
    }
}

fn finish(tab: &mut Store, lesson: &str) {
    tab.change(|finished: &mut FinishedLessons| finished.insert(lesson));
}

/// Returns which of the lessons `a` to `e` are finished.
fn finished(tab: &Store) -> String {
    let finished: FinishedLessons = tab.read();
    let ids = ["a", "b", "c", "d", "e"].into_iter();
    ids.filter(|id| finished.contains(id)).collect()
}

#[test]
fn a_change_is_written_at_once_on_top_of_what_other_tabs_have_written() {
    let browser = Browser::with(&[]);
    let [mut here, mut there] = [browser.tab(), browser.tab()];
    assert_eq!(browser.all(), []);
    finish(&mut here, "a");
    finish(&mut there, "b");
    finish(&mut here, "c");
    assert_eq!(finished(&browser.tab()), "abc");
    there.sync();
    assert_eq!(
        (finished(&there), there.status()),
        ("abc".into(), StoreStatus::default())
    );
}

#[test]
fn writes_that_a_slow_tab_has_overwritten_are_repeated() {
    let browser = Browser::with(&[]);
    let mut here = browser.tab();
    finish(&mut here, "a");
    // The slow tab has its own copy of the storage, which the next writes do not reach in time.
    let stale = Browser::with(&[("partitura:done", &browser.get("partitura:done").unwrap())]);
    finish(&mut here, "b");
    finish(&mut here, "c");
    finish(&mut stale.tab(), "d");
    browser.set("partitura:done", &stale.get("partitura:done").unwrap());
    here.sync();
    assert_eq!(finished(&browser.tab()), "abcd");
}

#[test]
fn what_another_tab_or_the_user_has_deleted_does_not_come_back() {
    let browser = Browser::with(&[]);
    let mut here = browser.tab();
    finish(&mut here, "a");
    browser.tab().change(|finished| *finished = FinishedLessons::default());
    finish(&mut here, "b");
    assert_eq!(finished(&browser.tab()), "b");
    browser.remove("partitura:done");
    here.sync();
    assert_eq!((finished(&here), browser.all()), (String::new(), Vec::new()));
}

#[test]
fn a_refused_write_is_reported_and_is_merged_once_there_is_space() {
    let browser = Browser::with(&[]);
    let mut here = browser.tab();
    finish(&mut here, "a");
    browser.quota.set(browser.used());
    finish(&mut here, "b");
    assert_eq!((finished(&here), finished(&browser.tab())), ("ab".into(), "a".into()));
    assert_eq!(here.status().unsaved, ["finished lessons"]);

    browser.quota.set(usize::MAX);
    finish(&mut browser.tab(), "c");
    here.change(|preferences: &mut Preferences| preferences.has_workbench = true);
    assert_eq!(
        (finished(&browser.tab()), here.status()),
        ("abc".into(), StoreStatus::default())
    );
}

#[test]
fn refused_work_does_not_replace_what_another_tab_has_saved_and_is_set_aside() {
    let retitle = |tab: &mut Store, title: &str| {
        tab.change(|drafts: &mut Drafts| {
            let mut stored = drafts.all().remove(0);
            stored.draft.set_title(title);
            drafts.keep(&mut stored);
        });
    };
    let browser = Browser::with(&[("partitura.draft:x", r#"{"file":"format = 1"}"#)]);
    let mut here = browser.tab();
    browser.quota.set(browser.used());
    retitle(&mut here, "Refused");
    assert!(here.status().has_unsaved_work);
    browser.quota.set(usize::MAX);
    retitle(&mut browser.tab(), "Saved");
    here.sync();
    assert_eq!(browser.tab().read::<Drafts>().all()[0].draft.title(), "Saved");
    assert!(browser.set_aside()[0].contains("Refused") && here.status().set_aside == ["drafts"]);
}

#[test]
fn a_refused_change_can_be_taken_back() {
    let browser = Browser::with(&[]);
    let mut tab = browser.tab();
    finish(&mut tab, "a");
    browser.quota.set(browser.used());
    finish(&mut tab, "b");
    tab.discard_unsaved::<FinishedLessons>();
    assert_eq!((finished(&tab), tab.status()), ("a".into(), StoreStatus::default()));
}

#[test]
fn an_entry_of_a_later_release_is_never_replaced() {
    let newer = r#"{"version":2,"turn":1,"data":["a"]}"#;
    let browser = Browser::with(&[("partitura:done", newer), ("partitura.done", "c")]);
    let before = browser.all();
    let mut tab = browser.tab();
    finish(&mut tab, "b");
    assert_eq!(browser.all(), before);
    assert!(tab.status().is_outdated && !tab.is_saved::<FinishedLessons>());
}

#[test]
fn damaged_text_is_set_aside_untouched_and_the_rest_opens() {
    let partly = r#"{"version":1,"turn":3,"data":{"a":true,"b":7,"c":true}}"#;
    for (damaged, left) in [
        (partly, "ac"),
        (&partly[..40], ""),
        ("", ""),
        ("7", ""),
        (r#"{"version":1}"#, ""),
    ] {
        let browser = Browser::with(&[("partitura:done", damaged)]);
        let mut tab = browser.tab();
        assert_eq!(tab.status().set_aside, ["finished lessons"], "{damaged}");
        finish(&mut tab, "e");
        let later = browser.tab();
        assert_eq!(
            (finished(&later), later.status()),
            (format!("{left}e"), StoreStatus::default())
        );
        assert_eq!(browser.set_aside(), [damaged]);
    }
}

#[test]
fn damaged_text_stays_in_place_if_there_is_no_space_for_a_copy() {
    let browser = Browser::with(&[("partitura:done", &"{".repeat(500))]);
    let before = browser.all();
    browser.quota.set(browser.used() + 100);
    let mut tab = browser.tab();
    finish(&mut tab, "a");
    assert_eq!((browser.all(), tab.is_saved::<FinishedLessons>()), (before, false));
}

#[test]
fn an_upgrade_needs_no_space_for_two_copies_and_loses_nothing_if_it_fails() {
    let text = "x".repeat(1000);
    let browser = Browser::with(&[("partitura.file:a.toml", &text), ("partitura.files", "a.toml")]);
    let before = browser.all();
    browser.quota.set(browser.used());
    assert_eq!(browser.tab().read::<RecentFiles>().all(), [("a.toml", &*text)]);
    assert_eq!(browser.all(), before);

    browser.quota.set(browser.used() + 100);
    assert_eq!(browser.tab().read::<RecentFiles>().all(), [("a.toml", &*text)]);
    assert_eq!(browser.keys(), ["partitura:files"]);
}

#[test]
fn the_next_visit_adds_what_a_tab_of_the_first_release_has_written_and_replaces_nothing() {
    let browser = Browser::with(&[("partitura.done", "a"), ("partitura.on-call", r#"{"recognised":5}"#)]);
    let mut tab = browser.tab();
    finish(&mut tab, "b");
    browser.set("partitura.done", "c");
    let conflict = r#"{"recognised":1}"#;
    browser.set("partitura.on-call", conflict);
    assert_eq!(finished(&browser.tab()), "abc");
    assert!(!browser.tab().read::<OnCallMemory>().is_beginner());
    assert_eq!(browser.set_aside(), [conflict]);
}

#[test]
fn no_unversioned_text_is_lost_whatever_it_is() {
    let keys = [
        "homework",
        "interview",
        "mock",
        "on-call",
        "practice",
        "draft:x",
        "open",
    ];
    for key in keys.map(|key| format!("partitura.{key}")) {
        for text in [
            "",
            "{",
            "7",
            "[7]",
            r#""a""#,
            r#"{"file":"["}"#,
            r#"{"lesson":{"step":3}}"#,
            "[[]]",
        ] {
            let browser = Browser::with(&[(&key, text)]);
            let tab = browser.tab();
            let is_read = tab.slots.iter().any(|slot| slot.data.is_some()) && tab.status().set_aside.is_empty();
            assert!(is_read || browser.set_aside() == [text], "{key}: {text}");
            assert_eq!(browser.tab().status(), StoreStatus::default(), "{key}: {text}");
        }
    }
}

#[test]
fn one_bad_guess_costs_no_other_homework() {
    let text = r#"[{"assignment":"salting","guesses":[["salting",1,{"Choice":0}]],"designs":[]},
        {"assignment":"retention","guesses":[["retention",1,{"Wish":0}]],"designs":[]}]"#;
    let browser = Browser::with(&[("partitura.homework", text)]);
    let tab = browser.tab();
    let question = partitura_lesson::FirstQuestion::at("salting", 1).unwrap();
    let homework: Homework = tab.read();
    assert_eq!(
        homework.first_answer("", "salting", question.name),
        question.choice(0).as_ref()
    );
    assert_eq!(
        (tab.status().set_aside, browser.set_aside()),
        (vec!["homework"], vec![text.to_owned()])
    );
}

#[test]
fn the_forms_from_before_the_first_release_are_upgraded() {
    let practice = r#"{"options":{"level":"","subject":"","size":5,"seconds":0},"owed":{"a2":2,"b2":0},
        "round":{"waiting":["a5","a2"],"known":["b2"],"missed":["a2"]},
        "card":{"id":"a5","notes":"hm","usedMs":2503.699999999255,"revealed":true}}"#;
    let guesses = r#"[{"lesson":"a","step":2,"question":"?","given":"3","answer":"4","why":".","isRight":false}]"#;
    let mock = r#"{"level":"junior","questions":["acks"],"points":[],"challenge":"comments","design":"","choices":[0],
        "stage":"Tasks","used_ms":5,"is_paused":false}"#;
    let tab = Browser::with(&[
        ("partitura.theme", r#""light""#),
        ("partitura.practice", practice),
        ("partitura.interview", guesses),
        ("partitura.mock", mock),
    ])
    .tab();
    assert_eq!(tab.status(), StoreStatus::default());
    assert_eq!(tab.read::<Preferences>().theme, "light");
    let memory: PracticeMemory = tab.read();
    assert_eq!((memory.options.size, memory.options.subject.as_deref()), (5, None));
    assert_eq!(
        (memory.status("a2"), memory.card("a5").used_seconds()),
        (QuestionStatus::Missed, 3)
    );
    assert_eq!(tab.read::<SavedGuesses>().judged()[0].given, "3");
    assert!(tab.read::<Option<MockInterview>>().unwrap().is_over());
}

#[test]
fn a_draft_that_was_stored_as_fields_opens_and_keeps_its_key() {
    use partitura_lesson::{FieldPath, Scenario};
    let entry = r##"{"lesson":{"until":60,"seed":{"#":"18446744073709551615"},"title":"Old","remember":[null,"B."],
        "settings":{"topic":"events","group":{"id":"app"},"min":{"insync":{"replicas":2}},"own":{"keys":["a"]}},
        "topic":[{"name":"more","replication":{"factor":1}}],
        "script":{"actions":[{"at":4.5,"do":"crash:b2"},{"at":5,"set":{"min":{"insync":{"replicas":"1"}}}}]},
        "step":[{"at":4,"title":"A","text":"One.\n\nTwo.","run":1.25,"speed":"1×","ask":{"question":"?","choices":[
          {"answer":"No","why":"N.","when":[{"observe":"live_brokers","at_least":3}]},
          {"answer":"Yes","why":"Y.","when":[{"observe":"live_brokers","at_most":2}]}]}}]},"turn":3}"##;
    let drafts: Drafts = Browser::with(&[("partitura.draft:k3j", entry)]).tab().read();
    let mut stored = drafts.all().remove(0);
    assert_eq!(stored.key(), "k3j");
    for (index, sentence) in [(0, "A."), (2, "C.")] {
        let field = FieldPath::new("remember").index(index);
        stored.draft.set_text(&field, sentence);
    }

    let file = stored.draft.file();
    assert!(
        file.contains("\nmin.insync.replicas = 2\n") && file.contains("\n[step.ask]\n"),
        "{file}"
    );
    let lesson = Scenario::parse(&file).unwrap();
    lesson.verify().unwrap();
    assert_eq!((&*lesson.id, lesson.setup.seed), ("old", u64::MAX));
    assert_eq!((lesson.setup.commands.len(), lesson.setup.topics.len()), (2, 2));
    assert_eq!(lesson.remember[1].to_string(), "B.");
    assert_eq!(
        (lesson.steps[0].run_us, lesson.steps[0].paragraphs.len()),
        (Some(1_250_000), 2)
    );
}

#[test]
fn the_21st_file_pushes_the_oldest_out() {
    let mut files = RecentFiles::default();
    for number in [1, 2, 1].into_iter().chain(3..=21) {
        files.add(&number.to_string(), "");
    }
    assert_eq!((files.all().len(), files.all()[0].0), (20, "21"));
    assert_eq!((files.text("1"), files.text("2")), (Some(""), None));
}

#[test]
fn a_progress_file_replaces_all_progress_and_carries_what_is_unsaved_or_set_aside() {
    let draft = |title: &str| format!(r#"{{"file":"format = 1\ntitle = '{title}'"}}"#);
    let old = Browser::with(&[("partitura.draft:x", &draft("Old")), ("partitura.mock", "{")]);
    let mut old_tab = old.tab();
    old.quota.set(0);
    finish(&mut old_tab, "a");
    let text = ProgressFile::text_of(&old_tab);

    let new = Browser::with(&[
        ("partitura.draft:x", &draft("New")),
        ("partitura.done", "b"),
        ("partitura.on-call", r#"{"recognised":5}"#),
        ("partitura.theme", "dark"),
    ]);
    let file = ProgressFile::parse(&format!("\u{feff}{}", text.replace('\n', "\r\n"))).unwrap();
    assert!(ProgressFile::replaces_something_in(&new.tab()));
    file.load_into(&mut new.tab());
    let tab = new.tab();
    assert_eq!(
        (finished(&tab), tab.read::<OnCallMemory>()),
        ("a".into(), OnCallMemory::default())
    );
    let titles = Vec::from_iter(tab.read::<Drafts>().all().iter().map(|stored| stored.draft.title()));
    assert_eq!(titles, ["Old", "New"]);
    assert_eq!(
        (&*tab.read::<Preferences>().theme, new.set_aside()),
        ("dark", vec!["{".to_owned()])
    );
}

#[test]
fn a_file_that_cannot_be_loaded_says_why() {
    let text = ProgressFile::text_of(&Browser::with(&[("partitura.done", "a b c")]).tab());
    let (title, _) = text.split_once('\n').unwrap();
    let packed = |json: &str| {
        format!(
            "{title}\n{}",
            partitura_exam::pack(&json.parse::<serde_json::Value>().unwrap())
        )
    };
    for (text, error) in [
        ("name,grade".to_owned(), ProgressFileError::OtherFile),
        (text[..text.len() - 9].to_owned(), ProgressFileError::Damaged),
        (packed("[7]"), ProgressFileError::Damaged),
        (packed(r#"{"version":2}"#), ProgressFileError::Newer),
        (
            packed(r#"{"version":1,"entries":[["partitura:done","{\"version\":2}"]]}"#),
            ProgressFileError::Newer,
        ),
    ] {
        assert_eq!(ProgressFile::parse(&text).err(), Some(error), "{text}");
    }
}
