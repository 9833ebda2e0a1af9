//! The real handbook: its contents, its links and its moments.

use crate::files::{PROJECT, chapters, read};
use partitura_handbook::lesson_address;
use partitura_handbook::{Chapter, HandbookAddress, HandbookSteps};
use partitura_lesson::{ListedLesson, Scenario};
use std::collections::BTreeSet;

fn headings(chapters: &[Chapter]) -> Vec<String> {
    let of_chapter = |chapter: &Chapter| -> Vec<String> {
        let sections = chapter.sections.iter();
        sections
            .map(|one| HandbookAddress::new(&chapter.id, &one.anchor).to_string())
            .collect()
    };
    chapters.iter().flat_map(of_chapter).collect()
}

#[test]
fn the_contents_list_each_chapter_once_and_each_heading_has_its_own_address() {
    let chapters = chapters();
    let files = std::fs::read_dir(format!("{PROJECT}/docs/handbook")).unwrap();
    let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
    let on_disk: BTreeSet<String> = names
        .filter(|name| name.ends_with(".md") && name != "README.md")
        .collect();
    assert_eq!(
        on_disk,
        chapters.iter().map(|chapter| format!("{}.md", chapter.id)).collect()
    );
    let mut seen = BTreeSet::new();
    for heading in headings(&chapters) {
        assert!(seen.insert(heading.clone()), "{heading} is there twice");
    }
}

#[test]
fn each_link_leads_to_a_heading_or_a_lesson() {
    let chapters = chapters();
    let mut places = headings(&chapters);
    places.push(HandbookAddress::default().to_string());
    places.extend(ListedLesson::all().map(|lesson| lesson_address(lesson.id, None)));
    let links = chapters
        .iter()
        .flat_map(|chapter| chapter.links.iter().map(|link| (&chapter.id, link)));
    assert!(links.clone().count() > 50);
    assert_eq!(links.filter(|(_, link)| !places.contains(link)).collect::<Vec<_>>(), []);
}

#[test]
fn each_chapter_has_moments_and_each_moment_has_its_heading_and_its_step() {
    let chapters = chapters();
    let moments = HandbookSteps::parse(&read(&format!("docs/{}", HandbookSteps::PATH))).unwrap();
    for Chapter { id, .. } in &chapters {
        assert!(
            moments.0.iter().any(|moment| moment.chapter == *id),
            "{id} has no moment"
        );
    }
    let headings = headings(&chapters);
    for moment in &moments.0 {
        let address = HandbookAddress::new(&moment.chapter, &moment.heading).to_string();
        assert!(headings.contains(&address), "no such heading: {moment:?}");
        let steps = Scenario::built_in(&moment.lesson).map_or(0, |lesson| lesson.steps.len());
        assert!((1..=steps).contains(&moment.step), "no such step: {moment:?}");
    }
}
