use super::*;
use crate::{BUILT_IN, MOVED, Scenario};
use std::fs;

const FILE: &str = CHALLENGES[0].1;

fn folder() -> String {
    format!("{}/../../../challenges", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn each_file_of_the_folder_is_built_in_under_an_id_of_its_own() {
    let names = fs::read_dir(folder())
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut files: Vec<String> = names
        .filter_map(|name| Some(name.strip_suffix(".toml")?.to_owned()))
        .collect();
    let mut ids = CHALLENGES.map(|(id, _)| id);
    files.sort();
    ids.sort_unstable();
    assert_eq!(files, ids);
    let start_page = fs::read_to_string(format!("{}/../index.html", folder())).unwrap();
    for id in ids {
        let scenario = Scenario::built_in(id).unwrap();
        assert_eq!(scenario.id, id);
        assert!(BUILT_IN.iter().all(|(lesson, _)| *lesson != id) && MOVED.iter().all(|moved| moved.id != id));
        let level = scenario.challenge.unwrap().level.name();
        let entry = format!("\"#v1;scenario={id}\">{} <small>{level}", scenario.title);
        assert!(start_page.contains(&entry), "the start page lacks {entry}");
    }
}

#[test]
fn each_database_has_an_outage_among_the_demands() {
    for (id, _) in CHALLENGES {
        let challenge = Scenario::built_in(id).unwrap().challenge.unwrap();
        for index in 0..challenge.databases.len() {
            let requirements = challenge
                .requirements
                .iter()
                .filter(|requirement| requirement.limits_for(index).is_some());
            let mut fault_scenarios = requirements.flat_map(Requirement::fault_scenarios);
            assert!(
                fault_scenarios.any(|one| challenge.fault_scenarios[*one].takes_down(index)),
                "{id}, database {index}"
            );
        }
    }
}

#[test]
fn the_example_of_the_readme_is_a_challenge() {
    let readme = fs::read_to_string(format!("{}/README.md", folder())).unwrap();
    let mut examples = readme
        .split("```toml\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap());
    assert!(Scenario::parse(examples.next().unwrap()).unwrap().challenge.is_some());
    Scenario::built_in("ad-clicks")
        .unwrap()
        .read_design(examples.next().unwrap())
        .unwrap();
}

#[test]
fn a_mistake_is_reported_at_its_place() {
    for (right, wrong, message) in [
        ("\"senior\"", "\"boss\"", "level must be junior, senior or staff"),
        (
            "troubles = [\"viral\"]",
            "troubles = [\"virl\"]",
            "there is no trouble virl",
        ),
        (
            "{ twice = 0 }",
            "{ twice = 0 }\nlesson = 'celebrity'",
            "there is no lesson celebrity",
        ),
        ("{ twice = 0 }", "{ twise = 0 }", "at_most has no field \"twise\""),
        (
            "{ twice = 0 }",
            "{ twice = 0, cost = 1 }",
            "a demand with cost is not played",
        ),
        ("\"lose-disk:leader\"", "\"lose-disk:boss\"", "boss"),
        (
            "\"lose-disk:leader\"",
            "\"add-partitions:8\"",
            "cannot know the topics and groups",
        ),
        ("{ downstream = \"up\" }", "{ consumers = 1 }", "a trouble can only set"),
        ("id = \"viral\"", "id = \"normal\"", "normal is there twice"),
        ("needs = \"counts\"", "needs = \"final-counts\"", "with a window_ms"),
        ("healthy = 7", "healthy = 7\nseeds = 4", "seeds must be 5 to 100"),
    ] {
        let at = FILE.find(right).expect(right);
        let line = FILE[..at].lines().count() + usize::from(FILE[..at].ends_with('\n')) + wrong.matches('\n').count();
        let errors = Scenario::parse(&FILE.replacen(right, wrong, 1)).unwrap_err();
        let found = errors.iter().find(|error| error.message.contains(message));
        assert_eq!(found.map(|error| error.line), Some(line), "{wrong}: {errors}");
    }
    let idle = Scenario::parse(&FILE.replacen("rate = 1000", "rate = 0", 1)).unwrap_err();
    assert!(idle.to_string().contains("needs a workload"), "{idle}");
    let (head, rest) = FILE.split_once("[[challenge.demand]]").unwrap();
    let cost = format!(
        "[[challenge.demand]]{}",
        rest.rsplit_once("[[challenge.demand]]").unwrap().1
    );
    let unplayed = Scenario::parse(&format!("{head}{}", cost.repeat(4))).unwrap_err();
    assert!(
        unplayed.to_string().contains("needs a demand with troubles"),
        "{unplayed}"
    );
}

#[test]
fn a_design_names_its_format_and_a_newer_one_is_refused() {
    let challenge = Scenario::built_in("ad-clicks").unwrap();
    let file = challenge.write_design(&challenge.setup);
    let unversioned = file.strip_prefix("format = 1\n").unwrap();
    assert_eq!(
        challenge.read_design(unversioned).unwrap(),
        challenge.read_design(&file).unwrap()
    );
    assert_eq!(
        challenge.read_design("format = 2\nboxes = 3").unwrap_err().to_string(),
        "1:10: this design is from a newer Partitura, so update this one"
    );
}

#[test]
fn a_design_cannot_change_what_is_given() {
    let challenge = Scenario::built_in("ad-clicks").unwrap();
    let problem = |text: &str| challenge.read_design(text).unwrap_err().to_string();
    assert_eq!(
        problem("challenge = 'ad-clicks'\n[[group]]\nname = 'fast'\nprocessing.ms = 0"),
        "4:1: the challenge gives processing.ms, and a design cannot change it"
    );
    assert!(problem("challenge = 'payments'").contains("is for payments, not for ad-clicks"));
    // These are choices, but only as far as they say where the workload goes.
    let text =
        "challenge = 'ad-clicks'\n[settings]\nmore.groups = 'fast:1:0'\nproducers = 12\nservice.topic = 'clicks'";
    let setup = challenge.read_design(text).unwrap();
    assert_eq!(setup.groups[1].application.processing_us, 1_800);
    assert_eq!((setup.producer_count(), &*setup.systems.service_topic), (2, ""));
}
