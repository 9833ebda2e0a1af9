use super::*;
use crate::Run;
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::setup::parse_action;
use partitura_lesson::BUILT_IN;

const CHANGED: &str =
    "v1;scenario=broker-dies;revision=1;seed=7;acks=1;step=2;at=5.000;@4.000=hold-script;@8.000=crash:b1";

fn read(fragment: &str) -> Link {
    let (link, problems) = Link::parse(fragment);
    assert_eq!(problems, [], "{fragment}");
    link
}

fn assert_travels(link: &Link) {
    let fragment = link.to_fragment().unwrap();
    assert!(read(&fragment) == *link, "{}", write::parts(link));
}

fn of_file(text: &str) -> Link {
    let origin = Rc::new(Origin::from_file(text).unwrap());
    Link {
        origin: Some(origin.clone()),
        ..Link::from_scenario(&origin.scenario)
    }
}

fn handed_out(fragment: &str) -> Link {
    let mut link = read(fragment);
    let title = "Übung 1; 100 %".to_owned();
    let text = "What is lost?\nTry acks=all.".to_owned();
    link.hand_out(Task { title, text }).unwrap();
    link
}

#[test]
fn each_lesson_fits_in_a_link_as_a_file() {
    for (_, file) in BUILT_IN {
        assert_travels(&of_file(&format!("# 100%25;scenario=x;title=ü\n{file}")));
    }
}

#[test]
fn the_reader_of_a_changed_lesson_has_no_changes_and_no_wrong_text() {
    let link = handed_out(CHANGED);
    assert_travels(&link);
    let lesson = link.lesson();
    assert_eq!(
        (lesson.title.as_str(), lesson.steps.len(), lesson.setup.seed),
        ("Übung 1; 100 %", 0, 7)
    );
    assert_eq!(lesson.setup.commands, [(8_000_000, parse_action("crash:b1").unwrap())]);
    assert_eq!(link.plan(lesson).changes(), 0);
}

#[test]
fn an_unchanged_lesson_keeps_its_steps() {
    let link = read("v1;scenario=broker-dies;seed=4;step=2;task=Guess%20first");
    assert_eq!((link.lesson().steps.len(), link.step), (6, Some(1)));
    assert_travels(&link);
}

#[test]
fn changes_behind_the_task_are_the_readers_and_can_be_handed_out_again() {
    let fragment = format!("{CHANGED};title=A;seed=8;acks=all;broker.ids=11,12,13;@9.000=start:b11");
    let link = read(&fragment);
    assert_eq!(link.plan(link.lesson()).changes(), 4);
    assert_travels(&link);
    let again = handed_out(&fragment);
    assert_eq!(again.lesson().setup.commands.len(), 2);
    assert_travels(&again);
    assert_travels(&read(&format!("{fragment};title=B;@10.000=crash:b12")));
}

#[test]
fn the_faults_of_a_task_still_happen_after_the_reader_acts() {
    let link = handed_out(CHANGED);
    let mut run = Run::open(link.plan(link.lesson())).unwrap();
    run.act(parse_action("rate:10").unwrap()).unwrap();
    run.advance_to(9_000_000, || true);
    assert_eq!(Readings::new(run.focus()).value(Metric::LIVE_BROKERS, None), 2);
}

#[test]
fn two_runs_keep_their_differences() {
    for right in ["vs.acks=all;vs.@9.000=start:b1", "vs.actions=own;vs.seed=3"] {
        let fragment = format!("{CHANGED};{right}");
        let setups = |link: &Link| {
            [link.plan(link.lesson()), link.right_plan(link.lesson()).unwrap()]
                .map(|plan| plan.scripted().unwrap().setup)
        };
        let link = handed_out(&fragment);
        assert_travels(&link);
        assert!(setups(&link) == setups(&read(&fragment)), "{right}");
    }
}

#[test]
fn mistakes_are_named() {
    let problem = |fragment: &str| Link::parse(fragment).1[0].to_string();
    assert!(problem("v1;file=format%3D1%0Aid%3D%3D").contains("line 2"));
    assert!(Link::parse("v1;file=x;acks=1").0 == read(""));
    assert!(problem(&format!("v1;title={}", "x".repeat(81))).contains("at most 80 characters"));
    assert!(problem(&format!("v1{}", ";title=x".repeat(41))).contains("too many titles"));
}
