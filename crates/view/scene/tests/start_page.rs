//! Checks that the start page in `index.html`, visible before the app loads, matches the
//! scenarios. `UPDATE=1` rewrites it.

use partitura_draw::{escaped, svg_elements};
use partitura_lesson::{BEFORE_AN_INTERVIEW, ListedLesson, MovedLesson, STAGE, SUBJECTS, Scenario, ViewId};
use partitura_run::Side;
use partitura_run::controls::preset::Preset;
use partitura_run::plan::link::{Link, MovedLink};
use partitura_scene::choices::Choices;
use partitura_scene::drawing::{DrawingRequest, ViewState};
use partitura_scene::lesson::live;
use partitura_scene::shown::ShownRun;
use partitura_scene::style::Style;
use partitura_scene::views::DrawnView;
use std::fmt::Write as _;
use std::fs;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../index.html");

fn minutes(id: &str) -> u64 {
    Scenario::built_in(id).unwrap().minutes()
}

/// The list of questions by subject. While a subject is folded, it names the terms of its lessons.
fn questions() -> String {
    let mut html = String::new();
    for subject in SUBJECTS {
        let title = subject.title;
        let terms = Vec::from_iter(subject.lessons.iter().map(|lesson| escaped(lesson.term))).join(" · ");
        let lessons = subject.lessons.iter().map(question).collect::<String>();
        let summary = format!("<summary><h3>{title}</h3> <small>{terms}</small></summary>");
        let _ = write!(
            html,
            "          <details>\n            {summary}\n            <ul>\n{lessons}"
        );
        html += "            </ul>\n          </details>\n";
    }
    html
}

/// With its term, its level and its length. `static/boot.js` reads the two attributes for the mark *done*.
fn question(
    &ListedLesson {
        id,
        question,
        term,
        level,
        ..
    }: &ListedLesson,
) -> String {
    assert!(
        Scenario::built_in(id).unwrap().question.is_some(),
        "{id} answers no question"
    );
    let merged: Vec<&str> = MovedLesson::merged_into(id).map(|moved| moved.id).collect();
    let mut link = format!(r##"<a href="#v1;scenario={id}" data-lesson="{id}""##);
    if !merged.is_empty() {
        let _ = write!(link, r#" data-was="{}""#, merged.join(" "));
    }
    let about = format!("<b>{}</b> · {} · {} min", escaped(term), level.name(), minutes(id));
    format!(
        "              <li>{link}>{} <small>{about}</small></a></li>\n",
        escaped(question)
    )
}

/// The way to the path before an interview, with its length.
fn path() -> String {
    let whole: u64 = BEFORE_AN_INTERVIEW.map(minutes).iter().sum();
    let length = format!("{} lessons, {whole} minutes", BEFORE_AN_INTERVIEW.len());
    format!("          <a class=\"start-first\" href=\"#interview\">Interview tomorrow? <small>{length}</small></a>\n")
}

/// The picture of `src/start/live.rs` at one moment.
fn live() -> String {
    let mut playback = live::playback(Scenario::built_in(STAGE).unwrap(), true).unwrap();
    playback.frame(0, || true);
    let shown = ShownRun::from_playback(&playback, Side::Left, true, &ShownRun::default());
    let request = DrawingRequest {
        run: playback.run(),
        style: Style::from_playback(&playback),
        shown: &shown,
        size: live::size((660.0, 396.0)),
        choices: &Choices {
            is_preview: true,
            ..Choices::default()
        },
        wants_description: false,
    };
    let drawing = DrawnView::of(ViewId::Flow)
        .unwrap()
        .draw(request, &mut ViewState::default());
    let elements: String = drawing
        .layers
        .iter()
        .map(|layer| svg_elements(&layer.shapes, None))
        .collect();
    let caption = live::caption(playback.run());
    let (width, height) = drawing.size;
    let tone = caption.tone.name();
    let text = escaped(&caption.text);
    let about = "The records of four keys go to three partitions. Each partition has its own consumer.";
    // Until the app is there, the buttons lead to the lesson.
    let lesson = live::LESSON;
    let [hot, salt] = live::BUTTONS.map(Preset::name);
    format!(
        r##"          <svg class="live-picture" viewBox="0 0 {width} {height}" role="img" aria-label="{about}">{elements}</svg>
          <p class="live-buttons"><a href="#v1;scenario={lesson}">{hot}</a><a href="#v1;scenario=salting">{salt}</a></p>
          <figcaption class="live-caption {tone}"><span>{text}</span></figcaption>
"##
    )
}

/// Replaces the text between the marker `name` and the next end marker with `part`.
fn with_part(text: &str, name: &str, part: &str) -> String {
    let mark = text.find(&format!("<!-- {name}:")).unwrap();
    let start = mark + text[mark..].find("-->\n").unwrap() + 4;
    let end = start + text[start..].find("          <!-- end -->").unwrap();
    format!("{}{part}{}", &text[..start], &text[end..])
}

#[test]
fn the_start_page_has_every_question_and_the_picture() {
    let on_file = fs::read_to_string(PAGE).unwrap();
    let parts = [("path", path()), ("live", live()), ("questions", questions())];
    let written = parts
        .iter()
        .fold(on_file.clone(), |page, (name, part)| with_part(&page, name, part));
    if std::env::var_os("UPDATE").is_some_and(|update| update == "1") {
        return fs::write(PAGE, &written).unwrap();
    }
    assert!(
        on_file == written,
        "index.html is not up to date: UPDATE=1 cargo test --test start_page"
    );
}

#[test]
fn each_diagram_and_each_door_leads_to_a_step_that_exists() {
    let page = fs::read_to_string(PAGE).unwrap();
    let (by_hand, _) = page.split_once("<!-- questions:").unwrap();
    let links: Vec<&str> = by_hand.split('"').filter(|text| text.starts_with("#v1;")).collect();
    assert!(links.len() > 5);
    for link in links {
        assert_eq!((Link::parse(link).1, MovedLink::parse(link)), (vec![], None), "{link}");
    }
}
