//! Checks that the start page in `index.html`, visible before the app loads, matches the
//! scenarios. `UPDATE=1` rewrites it.

use partitura_engine::sim::World;
use partitura_lesson::{BEFORE_AN_INTERVIEW, BUILT_IN, EMPTY, SUBJECTS, Scenario};
use partitura_scene::lesson::live::{LiveCopy, LivePicture};
use partitura_scene::palette::Palette;
use std::fmt::Write as _;
use std::fs;

/// The list of questions by subject, with the length of each lesson.
fn questions() -> String {
    let mut html = String::new();
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| *id != EMPTY) {
        let scenario = Scenario::built_in(id).unwrap();
        if let Some((subject, _)) = SUBJECTS.iter().find(|(_, first)| first == id) {
            let end = if html.is_empty() {
                ""
            } else {
                "            </ul>\n          </section>\n"
            };
            let _ = writeln!(
                html,
                "{end}          <section>\n            <h3>{subject}</h3>\n            <ul>"
            );
        }
        let question = scenario
            .question
            .as_ref()
            .unwrap_or_else(|| panic!("{id} answers no question"));
        let minutes = scenario.minutes();
        let _ = writeln!(
            html,
            "              <li><a href=\"#v1;scenario={id}\" data-lesson=\"{id}\">{question}<small>{minutes} min</small></a></li>"
        );
    }
    html + "            </ul>\n          </section>\n"
}

/// The picture of the cluster after another broker has taken over, drawn as in `src/start/live.rs`.
/// `tests/browser/components.spec.mjs` checks that the records of both have the same markup.
fn live() -> String {
    let mut world = World::new(&Scenario::built_in("broker-dies").unwrap().setup);
    world.run_until(14_650_000);
    let palette = Palette::new(world.dictionary(), world.first().known_keys());
    let picture = LivePicture::from_view(&world.first().view(), &palette);
    let mut html = format!(
        "          <div class=\"live-grid\" style=\"--brokers: {}\" role=\"img\" aria-label=\"Partitions by brokers: the outlined copy leads\">\n            <span></span>",
        picture.brokers.len()
    );
    for (number, status) in &picture.brokers {
        let (class, more) = if status.runs() {
            ("", String::new())
        } else {
            let badge = format!("<span class=\"process-badge bad\">{}</span>", status.words());
            (" class=\"dead\"", format!("<small> · {badge}</small>"))
        };
        let _ = write!(html, "<b{class}>Broker {number}{more}</b>");
    }
    for (index, copies) in picture.partitions.iter().enumerate() {
        let _ = write!(html, "\n            <b class=\"live-partition\">P{index}</b>");
        copies.iter().for_each(|copy| html.push_str(&cell(copy)));
    }
    html + "\n          </div>\n          <figcaption class=\"live-caption good\">Broker 1 now leads P0</figcaption>\n"
}

fn cell(copy: &LiveCopy) -> String {
    let leads = if copy.leads { " leads" } else { "" };
    let dead = if copy.lives { "" } else { " dead" };
    let records: String = copy
        .records
        .iter()
        .map(|key| format!("<i class=\"record-chip {}\">{}</i>", key.colour.class(), key.letters))
        .collect();
    format!("<span class=\"live-copy{leads}{dead}\">{records}</span>")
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
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../index.html");
    let on_file = fs::read_to_string(path).unwrap();
    let written = with_part(&with_part(&on_file, "questions", &questions()), "live", &live());
    if std::env::var_os("UPDATE").is_some_and(|update| update == "1") {
        fs::write(path, &written).unwrap();
    }
    assert!(
        on_file == written,
        "index.html is not up to date: UPDATE=1 cargo test --test start_page"
    );
    let interview = format!(
        "30 minutes before an interview: {} questions<",
        BEFORE_AN_INTERVIEW.len()
    );
    assert!(on_file.contains(&interview), "index.html does not say: {interview}");
}
