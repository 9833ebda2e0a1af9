use super::*;
use partitura_engine::base::Random;
use partitura_lesson::practice::{COMMON, PracticeMemory, QuestionBank};
use partitura_lesson::{Answers, Revision, Scenario};
use partitura_run::controls::guess::GivenAnswer;
use serde_json::{Value, json};

const GOOD: &str = include_str!("../../judge/tests/designs/payments/pass-retry-in-place.toml");

fn link(name: &str, guesses: &[GivenAnswer], design: &str) -> String {
    let mut homework = Homework::default();
    homework.open("poison-record,payments");
    let lesson = Scenario::built_in("poison-record").unwrap();
    guesses.iter().for_each(|given| homework.note_guess(&lesson, 1, *given));
    homework.note_design("", "payments", design.to_owned());
    format!(
        "https://example.org/{}",
        StudentSubmission::new(name, homework.on("")).unwrap().fragment()
    )
}

fn marking(text: &str) -> Marking {
    let mut marking = Marking::default();
    marking.add("chat.txt", text);
    marking
}

/// Plays all that the hand-ins in `text` need, and returns their marks.
fn marked(text: &str) -> MarkSheet {
    let mut marking = marking(text);
    assert_eq!(marking.problems, [""; 0]);
    for revision in marking.unsolved() {
        let lesson = revision.scenario().unwrap();
        marking.solve(lesson.clone(), lesson.solutions());
    }
    for (challenge, file) in marking.unplayed() {
        marking.mark(challenge, &file, DesignMarks::in_revision(challenge, &file));
    }
    MarkSheet::new(&marking)
}

fn packed(json: &Value) -> String {
    format!("#hand-in;Anna;{}", pack(json))
}

fn cells(sheet: &MarkSheet) -> Vec<String> {
    sheet.columns.iter().map(|column| column.cell_text(0)).collect()
}

#[test]
fn an_unversioned_hand_in_is_marked_as_far_as_it_fits() {
    let guesses = json!([
        ["salting", 1, { "Choice": 0 }],
        ["salting", 2, { "Choice": 0 }],
        ["salting", 3, { "Number": 7 }],
        ["compound-keys", 1, { "Choice": 1 }],
    ]);
    let work = json!({ "assignment": "compound-keys,pepper\u{7},salting", "guesses": guesses, "designs": [] });
    let sheet = marked(&packed(&json!({ "name": "Anna", "work": work })));
    assert_eq!(cells(&sheet), ["guessed: lamp + a random number", "no answer"]);
    assert_eq!(
        sheet.rows[0].notes,
        [
            "The lesson compound-keys is now a part of salting.",
            "Not marked, because this Partitura does not have it: pepper .",
            "Not marked, because no question fits: 1 answer in compound-keys and 2 answers in salting.",
        ]
    );
}

#[test]
fn a_hand_in_from_a_newer_version_is_marked_as_far_as_it_is_known() {
    let guess = |revision: u32, choice: &str| json!({ "revision": revision, "answer": { "choice": choice } });
    let guesses = json!({
        "salting/billing-cannot-get-faster-and": guess(1, "pepper"),
        "salting/two-orders-for-book-get": guess(1, "yes"),
        "broker-dies/what-now": guess(999, "yes"),
    });
    let mut hand_in = json!({
        "format": 1,
        "name": "Anna",
        "revisions": [["salting", 1], ["broker-dies", 999]],
        "work": { "assignment": "salting,broker-dies", "opened": 0, "guesses": guesses, "designs": {} },
    });
    let sheet = marked(&packed(&hand_in));
    assert_eq!(cells(&sheet), ["no answer", "guessed: Yes"]);
    assert_eq!(
        sheet.rows[0].notes,
        [
            "Not marked, because this Partitura does not have it: revision 999 of broker-dies.",
            "Not marked, because no question fits: 1 answer in broker-dies and 1 answer in salting.",
        ]
    );
    hand_in["format"] = json!(2);
    assert_eq!(
        marking(&packed(&hand_in)).problems,
        ["chat.txt, line 1 (Anna): it is from a newer Partitura, so update this one."]
    );
}

fn first_answer(homework: &Homework, lesson: &Scenario, step: usize) -> Option<GivenAnswer> {
    let ask = lesson.steps[step].ask.as_ref()?;
    GivenAnswer::from_named(homework.first_answer("", &lesson.id, &ask.name)?, ask)
}

#[test]
fn an_assignment_follows_merged_lessons_and_keeps_its_work() {
    let text = "celebrity-ad,,salting,celebrity-ad";
    assert_eq!(Assignment::parse(text).unwrap().0, ["hot-partition", "salting"]);
    assert_eq!(
        Assignment::merge_notes(text),
        ["The lesson celebrity-ad is now a part of hot-partition and salting."]
    );
    assert_eq!(Assignment::key(text), "celebrity-ad,salting");

    let mut homework = Homework::default();
    homework.open("celebrity-ad");
    let lesson = Scenario::built_in("salting").unwrap();
    let (step, _) = lesson.questions().next().unwrap();
    homework.note_guess(&lesson, step, GivenAnswer::Choice(1));
    assert_eq!(first_answer(&homework, &lesson, step), Some(GivenAnswer::Choice(1)));
}

#[test]
fn a_guess_follows_its_names_into_a_rearranged_lesson() {
    let first = Revision::find("salting", 1).unwrap().scenario().unwrap();
    let mut homework = Homework::default();
    homework.open("salting");
    homework.note_guess(&first, 1, GivenAnswer::Choice(0));

    let mut rearranged = first.clone();
    rearranged.steps.insert(0, first.steps[0].clone());
    let Answers::Choices(choices) = &mut rearranged.steps[2].ask.as_mut().unwrap().answers else {
        panic!("the question has choices");
    };
    choices.reverse();
    assert_eq!(first_answer(&homework, &rearranged, 2), Some(GivenAnswer::Choice(2)));
}

#[test]
fn unversioned_homework_loses_only_the_entry_that_cannot_be_read() {
    let latest = json!({ "assignment": "salting", "guesses": [["salting", 3, { "Choice": 1 }]], "designs": [] });
    let older = json!({ "assignment": "payments", "guesses": [], "designs": [["payments", "x"]] });
    let (homework, is_whole) = Homework::from_unversioned(&json!([latest, older]));
    let guesses = json!({ "salting/two-orders-for-book-get": { "revision": 1, "answer": { "choice": "no" } } });
    let stored = json!({
        "salting": { "assignment": "salting", "opened": 2, "guesses": guesses, "designs": {} },
        "payments": { "assignment": "payments", "opened": 1, "guesses": {}, "designs": { "payments": "x" } },
    });
    assert_eq!((json!(homework), is_whole), (stored.clone(), true));
    assert_eq!(serde_json::from_value::<Homework>(stored).unwrap(), homework);
    assert_eq!(homework.on("").assignment, "salting");

    let mut damaged = latest;
    damaged["guesses"] = json!([["salting", 1, { "Essay": "" }], ["salting", 3, { "Choice": 1 }]]);
    let (rest, is_whole) = Homework::from_unversioned(&json!([7, older]));
    assert_eq!((rest.on("").design("payments"), is_whole), (Some("x"), false));
    assert_eq!(Homework::from_unversioned(&json!([damaged, older])), (homework, false));
}

#[test]
fn first_guesses_and_designs_are_marked_and_copies_are_flagged() {
    let careless = GOOD.replace("sink.dedup = \"on\"", "");
    let sheet = marked(
        &[
            link("Anna", &[GivenAnswer::Choice(1)], GOOD),
            link("Ben", &[GivenAnswer::Choice(0), GivenAnswer::Choice(1)], &careless),
            link("Carla", &[GivenAnswer::Choice(0)], &careless.replace("bookers", "mine")),
            link(
                "Dora",
                &[GivenAnswer::Pass, GivenAnswer::Choice(1)],
                &format!("{GOOD}processing.ms = 0"),
            ),
            link(
                "Emil",
                &[GivenAnswer::Choice(2)],
                &format!("{GOOD}auto.offset.reset = 'latest'"),
            ),
        ]
        .join("\n"),
    );
    let signs = |row: usize| {
        sheet
            .columns
            .iter()
            .map(|column| column.marks[row].symbol())
            .collect::<String>()
    };
    assert_eq!(
        [0, 1, 2, 3, 4].map(signs),
        ["●✓✓✓✓✓✓✓", "○✓✗✓✓✓✓✓", "○✓✗✓✓✓✓✓", "––––––––", "○✓✓✓✓✓✓✗"]
    );
    assert_eq!(
        sheet.columns[0].summary(),
        "1 of 5 right. The most common mistake (2): Those with its key."
    );
    // Anna's guess was right, and Emil's was wrong.
    assert_eq!([0, 3, 4].map(|row| sheet.totals(row)), [[1, 6], [0, 0], [1, 6]]);
    assert_eq!(sheet.total_titles(), ["Guesses made, of 1", "Requirements met, of 6"]);
    assert!(sheet.rows[0].notes.is_empty());
    assert_eq!(sheet.rows[1].notes, ["The same design for payments as no. 3."]);
    assert!(sheet.rows[3].notes[0].contains("the challenge gives processing.ms"));
    assert_eq!(sheet.columns[7].cell_text(4), "wrong: auto.offset.reset=latest");
    assert!(
        sheet
            .csv()
            .contains("\n2,Ben,1,5,The same design for payments as no. 3.,guessed: Those with its key,right,")
    );
}

#[test]
fn a_damaged_entry_is_named_and_the_others_are_read() {
    let [anna, ben, carla] = ["Anna", "Ben Ö", "Carla; #1"].map(|name| link(name, &[], GOOD));
    let cut = &ben[..ben.len() - 5];
    let wrapped = format!("> {}\r\n> {}", &carla[..70], &carla[70..]);
    let marking = marking(&format!(
        "Here: {anna} thanks\n{cut}\n{wrapped}\n{anna}\nhttps://example.org/#v1;scenario=payments"
    ));
    assert!(
        marking
            .submissions
            .iter()
            .map(|one| &one.name)
            .eq(["Anna", "Carla; #1"])
    );
    assert_eq!(marking.unplayed().len(), 1);
    assert_eq!(
        marking.problems,
        [
            "chat.txt, line 2 (Ben Ö): the link is cut off, or a character is wrong.",
            "chat.txt, line 6: this link is not one that Hand in gives.",
        ]
    );
}

#[test]
fn a_mail_that_is_still_quoted_printable_is_named() {
    let link = link("Anna", &[GivenAnswer::Choice(1)], GOOD);
    for soft_break in [23, 75] {
        let mail = format!("Hello,\r\n{}=\r\n{}\r\n", &link[..soft_break], &link[soft_break..]);
        let problems = marking(&mail).problems;
        assert!(
            problems[0].contains("line 2: this mail is still quoted-printable"),
            "{problems:?}"
        );
    }
}

#[test]
fn a_changed_letter_never_gives_another_hand_in() {
    let link = link("Anna", &[GivenAnswer::Choice(1)], GOOD);
    for index in 0..link.len() {
        let changed = marking(&format!("{}x{}", &link[..index], &link[index + 1..]));
        assert!(
            changed.submissions == marking(&link).submissions
                || changed.submissions.is_empty() && changed.problems.len() == 1
        );
    }
}

#[test]
fn broken_links_do_not_count_as_too_many_submissions() {
    let marking = marking(&"#hand-in;Anna;x\n".repeat(203));
    assert_eq!(marking.problems.len(), 201);
    assert_eq!(marking.problems[200], "chat.txt has 3 more links that cannot be read.");
}

#[test]
fn a_class_has_a_limit_and_names_are_only_text() {
    let links: Vec<String> = (0..203)
        .map(|number| link(&format!(" ={number}+1;\t\"a\""), &[], ""))
        .collect();
    let marking = marking(&links.join(" "));
    assert_eq!(
        marking.problems,
        ["chat.txt has 3 too many: a class has at most 200 hand-ins."]
    );
    let csv = MarkSheet::new(&marking).csv();
    let last = csv::Reader::from_reader(csv.as_bytes())
        .into_records()
        .last()
        .unwrap()
        .unwrap();
    assert_eq!(&last[1], "'=199+1;' \"a\"");
}

#[test]
fn a_good_link_replaces_the_error_about_a_damaged_one_and_the_name_stays_as_it_is() {
    let good = link("Müller; Ben", &[], "");
    let mut marking = marking(&good[..good.len() - 9]);
    assert_eq!(marking.problems.len(), 1);
    marking.add("mail.txt", &good);
    assert_eq!(marking.problems, [""; 0]);
    assert!(MarkSheet::new(&marking).csv().contains("1,Müller; Ben,"));
}

#[test]
fn the_ready_class_takes_45_minutes_and_has_time_for_its_lessons() {
    assert_eq!(ready_class::PARTS.iter().map(|part| part.minutes).sum::<u32>(), 45);
    for part in &ready_class::PARTS {
        assert!(
            part.id
                .is_none_or(|id| Scenario::built_in(id).unwrap().minutes() < part.minutes.into())
        );
    }
    let challenge = ready_class::PARTS
        .iter()
        .find_map(|part| Scenario::built_in(part.id?)?.challenge);
    assert_eq!(challenge.unwrap().level, partitura_lesson::practice::Level::Junior);
    let assignment = ready_class::assignment();
    assert_eq!(Assignment::parse(&assignment.to_string()), Ok(assignment));
}

pub(crate) fn bank() -> QuestionBank {
    let read = |path| std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    QuestionBank::parse(&QuestionBank::paths().map(read).collect::<Vec<_>>()).unwrap()
}

#[test]
fn practice_begins_with_the_common_questions_and_each_answer_has_three_points() {
    let bank = bank();
    let mut memory = PracticeMemory::default();
    memory.options.size = COMMON.len();
    memory.start_round(&bank, &mut Random::named(1, "practice"));
    assert_eq!(memory.round().unwrap().waiting, COMMON);
    for question in bank.questions().filter(|one| one.is_true.is_none()) {
        assert_eq!(
            (question.points().len(), question.points().join(" ")),
            (3, question.answer.join(" "))
        );
    }
}

#[test]
fn another_student_leaves_the_assignment_of_another_tab_alone() {
    let mut homework = Homework::default();
    for challenge in ["payments", "comments"] {
        homework.open(challenge);
        homework.note_design(challenge, challenge, "x".to_owned());
    }
    homework.begin_again("payments");
    assert_eq!(homework.on("payments").design("payments"), None);
    assert_eq!(homework.on("comments").design("comments"), Some("x"));
}

#[test]
fn a_design_goes_to_the_assignment_of_its_own_tab() {
    let mut homework = Homework::default();
    homework.open("payments");
    homework.open("payments,comments");
    homework.note_design("payments", "payments", "first".to_owned());
    homework.note_design("payments", "comments", "second".to_owned());
    assert_eq!(homework.on("payments").design("payments"), Some("first"));
    assert_eq!(homework.on("payments,comments").design("payments"), None);
    assert_eq!(homework.on("payments,comments").design("comments"), Some("second"));
}
