use super::*;
use crate::{BUILT_IN, EMPTY, Speed};
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::sim::Selection;

const COMMENTED: &str = r#"# About the file.
format = 1
id = "mine"
title = "Mine" # Beside the title.
summary = "A run."
until = 20

# About the settings.
[settings]
group.id = "app"
brokers = 3 # The default.
# About the rate.
rate = 10 # Beside the rate.
group.initial.rebalance.delay.ms = 100
own.keys = ["a"]

[script]
actions = [
  # About the crash.
  { at = 6, do = "crash:b3" }, # Beside the crash.
  { at = 9.0, do = "start:b3" }, # Beside the start.
]

# About the first step.
[[step]]
at = 4
# About its title.
title = "First" # Beside its title.
text = '''
# Not a comment.
'''

# About the second step.
[[step]]
at = 5
title = "Second"
text = "Two."
run = 2

# About the question.
[step.ask]
question = "How many run?"
choices = [
  # About a choice.
  { answer = "3", why = "No.", when = [{ observe = "live_brokers", equals = 3 }] }, # Wrong.
  { answer = "2", why = "Yes.", when = [{ observe = "live_brokers", equals = 2 }] }, # Right.
]

# About the third step.
[[step]]
at = 12
title = "Third"
text = "Three."
expect = [
  { observe = "sent", since = 1, at_least = 1 }, # From the first.
  { observe = "lost", since = 2, equals = 0 }, # From the second.
]
# The end.
"#;

pub(super) fn commented() -> Draft {
    Draft::open(COMMENTED).unwrap()
}

fn built_in(id: &str) -> Draft {
    Draft::open(BUILT_IN.iter().find(|(known, _)| *known == id).unwrap().1).unwrap()
}

fn sorted_comments(text: &str) -> Vec<&str> {
    let mut all = comments::in_text(text);
    all.sort_unstable();
    all
}

/// The file of a draft that was opened from [`COMMENTED`]. Fails if it has lost or gained a comment.
pub(super) fn file_with_all_comments(draft: &Draft) -> String {
    let file = draft.file();
    assert_eq!(sorted_comments(&file), sorted_comments(COMMENTED), "{file}");
    file
}

fn titles(file: &str) -> Vec<String> {
    let lesson = Scenario::parse(file).unwrap_or_else(|errors| panic!("{errors}\n{file}"));
    lesson.steps.into_iter().map(|step| step.title).collect()
}

fn messages(draft: &Draft) -> Vec<String> {
    let mistakes = draft.mistakes().into_iter();
    mistakes
        .map(|mistake| format!("{mistake} @ {}", mistake.path))
        .collect()
}

/// The writer's file for the draft's run with a change.
fn changed_run(draft: &Draft, change: impl FnOnce(&mut Scenario)) -> String {
    let mut scenario = Scenario::parse(&draft.only_run().file()).unwrap();
    change(&mut scenario);
    scenario.to_toml()
}

fn set(scenario: &mut Scenario, name: &str, value: &str) {
    Setting::named(name).unwrap().apply(value, &mut scenario.setup).unwrap();
}

#[test]
fn each_built_in_lesson_is_written_back_byte_for_byte() {
    for (id, file) in BUILT_IN {
        let mut draft = Draft::open(file).unwrap();
        assert_eq!(draft.file(), file, "{id}");
        draft.take_run(&changed_run(&draft, |_| {})).unwrap();
        draft.sort_steps();
        assert_eq!(draft.file(), file, "{id}, after the same run was recorded");
    }
}

#[test]
fn line_ends_of_windows_and_the_largest_seed_are_kept() {
    let windows = COMMENTED.replace('\n', "\r\n");
    assert_eq!(Draft::open(&windows).unwrap().file(), windows);
    let large = COMMENTED.replace("until = 20", "seed = 18446744073709551615\nuntil = 20");
    let file = Draft::open(&large).unwrap().file();
    assert_eq!(Scenario::parse(&file).unwrap().setup.seed, u64::MAX);
}

#[test]
fn a_retyped_field_keeps_its_line_and_its_comments() {
    let mut draft = commented();
    let title = FieldPath::step(0).key("title");
    draft.set_text(&title, "");
    file_with_all_comments(&draft);
    draft.set_text(&title, "New");
    assert_eq!(draft.file(), COMMENTED.replace("\"First\"", "\"New\""));
}

#[test]
fn a_moved_step_takes_its_comments_and_its_question_along() {
    let mut draft = commented();
    draft.set_number(&FieldPath::step(0).key("at"), "8");
    assert_eq!(draft.sort_steps(), [1, 0, 2]);
    let file = file_with_all_comments(&draft);
    assert_eq!(titles(&file), ["Second", "First", "Third"]);
    assert!(
        file.contains("# Right.\n]\n\n# About the first step.\n[[step]]\nat = 8\n"),
        "{file}"
    );
    assert!(file.contains("\"sent\", since = 2") && file.contains("\"lost\", since = 1"));
}

#[test]
fn a_removed_step_leaves_its_comments_and_takes_the_checkpoints_that_count_from_it() {
    let mut draft = commented();
    draft.remove_step(0);
    let file = file_with_all_comments(&draft);
    assert_eq!(titles(&file), ["Second", "Third"]);
    assert!(
        file.contains("# Beside its title.\n\n# About the second step.\n[[step]]"),
        "{file}"
    );
    assert!(!file.contains("\"sent\"") && file.contains("since = 1, equals = 0 }, # From the second."));
}

#[test]
fn a_recorded_step_is_placed_by_its_time() {
    let mut draft = commented();
    let index = draft.add_step(4_500_999);
    let page = StepRecording {
        now_us: 24_000_001,
        speed: Speed::Permille(500),
        selection: Selection::default(),
        view: Some("groups"),
    };
    draft.record_step(index, &page);
    draft.set_text(&FieldPath::step(index).key("title"), "New");
    draft.set_text(&FieldPath::step(index).key("text"), "It's '''new'''.\n\n\"Yes\"");
    let file = file_with_all_comments(&draft);
    assert_eq!(titles(&file), ["First", "New", "Second", "Third"]);
    assert!(file.contains("\"lost\", since = 3"));
    let lesson = Scenario::parse(&file).unwrap();
    let step = &lesson.steps[1];
    assert_eq!((step.at_us, step.run_us), (4_500_000, Some(19_501_000)));
    assert_eq!((step.speed, step.view), (Some(page.speed), page.view));
    assert_eq!(lesson.until_us, 25_000_000);
}

#[test]
fn steps_that_are_written_as_one_list_can_be_changed() {
    let head = "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 9\n";
    let steps = "step = [\n  { at = 2, title = 'B', text = 'B.' }, # Beside.\n]\n";
    let mut draft = Draft::open(&format!("{head}{steps}")).unwrap();
    draft.add_task("Look [here].", 0);
    assert_eq!(titles(&draft.file()), ["Your task", "B"]);
    assert_eq!(sorted_comments(&draft.file()), ["# Beside."]);
}

#[test]
fn a_recorded_change_touches_only_its_lines() {
    let mut draft = commented();
    let run = changed_run(&draft, |run| {
        set(run, "rate", "50");
        set(run, "linger.ms", "7");
        run.setup.commands[1] = (7_000_000, parse_action("crash:b1").unwrap());
    });
    draft.take_run(&run).unwrap();
    let file = file_with_all_comments(&draft);
    let settings = "brokers = 3 # The default.\n# About the rate.\nrate = 50 # Beside the rate.\n";
    let script = "crash:b3\" }, # Beside the crash.\n  { at = 7, do = \"crash:b1\" },\n";
    assert!(
        file.contains(settings) && file.contains("[\"a\"]\nlinger.ms = 7\n"),
        "{file}"
    );
    assert!(file.contains(script) && !file.contains("start:b3"), "{file}");
}

#[test]
fn the_script_is_listed_by_time_and_an_entry_can_be_removed() {
    let more = "events = [{ at = 7, key = 'a', value = 'Hi' }]\nbursts = [{ from = 1, until = 2.5, rate = 9 }]\n\
        actions = [\n  { at = 8, set = { min.insync.replicas = 1 } },";
    let mut draft = Draft::open(&COMMENTED.replace("actions = [", more)).unwrap();
    let texts = |draft: &Draft| draft.script().into_iter().map(|entry| entry.text).collect::<Vec<_>>();
    let mut all = vec![
        "rate = 9 until 2.5 s",
        "crash:b3",
        "send a: Hi",
        "min.insync.replicas = 1",
        "start:b3",
    ];
    assert_eq!(texts(&draft), all);
    draft.remove(&draft.script()[1].path);
    all.remove(1);
    assert_eq!(texts(&draft), all);
    assert!(file_with_all_comments(&draft).contains("start:b3\" }, # Beside the start."));
}

#[test]
fn a_new_lesson_gets_its_head_from_its_title() {
    let mut draft = built_in(EMPTY).new_with_same_run().unwrap();
    assert_eq!(draft.file_name(), "my-lesson.toml");
    draft.set_title("Übung 3: *acks*");
    draft.set_text(&FieldPath::new("remember").index(2), "Gone.");
    draft.set_text(&FieldPath::new("remember").index(2), "");
    let head = "format = 1\nid = \"ubung-3-acks\"\ntitle = \"Übung 3: *acks*\"\nsummary = 'Übung 3: \\*acks\\*'\nseed";
    assert!(draft.file().starts_with(head), "{}", draft.file());
    let lesson = Scenario::parse(&draft.file()).unwrap();
    assert!(lesson.setup == Scenario::built_in(EMPTY).unwrap().setup);
    assert_eq!(
        (id_from_title("日本"), id_from_title(&"ab ".repeat(30)).len()),
        ("lesson".to_owned(), 40)
    );
}

#[test]
fn mistakes_lead_to_their_fields() {
    let mut draft = commented();
    draft.set_text(&FieldPath::step(0).key("text"), "");
    draft.set_text(&FieldPath::step(1).key("ask").key("question"), "");
    let choice = draft.add_choice(1);
    draft.set_text(&choice.key("answer"), "Über");
    draft.set_text(&FieldPath::new("summary"), "A [nonsense].");
    let found = messages(&draft);
    assert!(
        found[0].starts_with("lesson: ") && found[0].ends_with("@ summary"),
        "{found:?}"
    );
    let expected = [
        "step 1: text is empty @ step.0.text",
        "step 2, question: question is empty @ step.1.ask.question",
        "step 2, choice 3: why is empty @ step.1.ask.choices.2.why",
        "step 2, choice 3: say for which numbers it is right @ step.1.ask.choices.2.when.0.at_least",
    ];
    assert_eq!(found[1..], expected);
}

#[test]
fn choices_are_added_changed_and_removed() {
    let mut draft = commented();
    let choice = draft.add_choice(1);
    assert!(draft.choices_count_the_same(1) && draft.can_remove_choice(1));
    assert!(file_with_all_comments(&draft).contains("equals = 2 }] }, # Right.\n  { when"));
    draft.remove(&choice);
    assert_eq!(draft.file(), COMMENTED);

    let condition = draft.conditions(1).remove(0);
    draft.set_bound(&condition, "at_most", "05");
    assert!(
        draft
            .file()
            .contains("{ observe = \"live_brokers\", at_least = 3, at_most = 5 }"),
        "{}",
        draft.file()
    );
    draft.set_counted(&condition, &draft.counted(&condition).with_metric("leader"));
    assert_eq!(draft.counted(&condition).partition, "0");
    assert!(!draft.choices_count_the_same(1));
    assert_eq!(messages(&draft), [""; 0]);
    draft.remove(&FieldPath::step(1).key("ask"));
    file_with_all_comments(&draft);
}

#[test]
fn a_new_question_belongs_to_its_step() {
    let mut draft = commented();
    draft.ask_for_number(0);
    for name in ["question", "why"] {
        draft.set_text(&FieldPath::step(0).key("ask").key(name), "Lost?");
    }
    let lesson = Scenario::parse(&file_with_all_comments(&draft)).unwrap();
    let questions = lesson
        .steps
        .iter()
        .map(|step| Some(step.ask.as_ref()?.question.to_string()));
    let expected = [Some("Lost?".to_owned()), Some("How many run?".to_owned()), None];
    assert_eq!(questions.collect::<Vec<_>>(), expected);
}

#[test]
fn a_file_that_the_forms_cannot_show_is_refused_with_its_lines() {
    let wrong = [
        ("format = 1\nstep = 3", "Line 2"),
        ("format = 1\n[[step]]\nask = { choices = [{ when = 1 }, 2] }", "Line 3"),
        ("format = 2", "Line 1: this Partitura reads format 1"),
        ("format = 1\ntitle = ", "Line 2"),
    ];
    for (file, expected) in wrong {
        let message = Draft::open(file).unwrap_err();
        assert!(message.contains(expected), "{message}");
    }
    assert_eq!(Draft::open("format = 1\n[[step]]").unwrap().step_count(), 1);
}

mod sweep {
    use super::*;

    #[test]
    fn the_run_of_any_lesson_can_replace_that_of_a_draft() {
        for (id, _) in BUILT_IN {
            let mut draft = commented();
            let run = changed_run(&built_in(id), |_| {});
            draft.take_run(&run).unwrap();
            file_with_all_comments(&draft);
            let taken = Scenario::parse(&draft.only_run().file()).unwrap();
            assert!(taken.setup == Scenario::parse(&run).unwrap().setup, "{id}");
        }
    }

    #[test]
    fn each_built_in_lesson_keeps_its_comments_through_all_changes() {
        for (id, file) in BUILT_IN {
            let mut draft = Draft::open(file).unwrap();
            let run = changed_run(&draft, |run| set(run, "network.latency.ms", "17"));
            draft.take_run(&run).unwrap();
            let changed_lines = draft.file().lines().filter(|line| !file.contains(line)).count();
            assert_eq!(changed_lines, 1, "{id}");
            draft.add_step(0);
            draft.set_number(&FieldPath::step(0).key("at"), "9999");
            draft.sort_steps();
            while draft.step_count() > 0 {
                draft.remove_step(0);
            }
            draft.remove(&FieldPath::new("variant"));
            assert_eq!(sorted_comments(&draft.file()), sorted_comments(file), "{id}");
            assert_eq!(messages(&draft), [""; 0], "{id}");
        }
    }
}
