use super::*;
use partitura_engine::base::Random;
use partitura_lesson::Scenario;
use partitura_lesson::practice::{COMMON, PracticeMemory, QuestionBank};
use partitura_run::guess::GivenAnswer;

const GOOD: &str = include_str!("../../judge/tests/designs/payments/pass-retry-in-place.toml");

fn link(name: &str, guesses: &[GivenAnswer], design: &str) -> String {
    let mut homework = Homework::default();
    homework.open("poison-record,payments");
    guesses
        .iter()
        .for_each(|given| homework.note_guess("poison-record", 1, *given));
    homework.note_design("payments", design.to_owned());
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

#[test]
fn first_guesses_and_designs_are_marked_and_copies_are_flagged() {
    let careless = GOOD.replace("sink.dedup = \"on\"", "");
    let mut marking = marking(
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
    for id in marking.unsolved() {
        let lesson = Scenario::built_in(id).unwrap();
        marking.solve(lesson.clone(), lesson.solutions());
    }
    for (id, file) in marking.unplayed() {
        marking.mark(id, &file, DesignMarks::new(id, &file));
    }
    let sheet = MarkSheet::new(&marking);
    let signs = |row: usize| {
        sheet
            .columns
            .iter()
            .map(|column| column.marks[row].symbol())
            .collect::<String>()
    };
    assert_eq!(
        [0, 1, 2, 3, 4].map(signs),
        ["•✓✓✓✓✓✓✓", "•✓✗✓✓✓✓✓", "•✓✗✓✓✓✓✓", "––––––––", "•✓✓✓✓✓✓✗"]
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
    assert_eq!(&last[1], "'=199+1, \"a\"");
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
    let read = |path| std::fs::read_to_string(format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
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
