use super::*;
use crate::Scenario;
use partitura_engine::setup::parse_action;

/// `control` begins in line 15.
fn lesson(control: &str) -> Result<Scenario, String> {
    let file = format!(
        "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 10\n[settings]\nrate = 100\nown.keys = ['a']\n\
         [[step]]\nat = 5\ntitle = 'X'\ntext = 'X.'\nrun = 2\n[step.control]\n{control}"
    );
    Scenario::parse(&file).map_err(|error| error.to_string())
}

fn control(text: &str) -> Control {
    lesson(text).unwrap().steps[0].control.clone().unwrap()
}

fn world_at(at_us: Micros) -> World {
    let mut world = World::new(&lesson("button = 'B'\ndo = 'heal'").unwrap().setup);
    world.run_until(at_us);
    world
}

#[test]
fn a_value_takes_the_place_of_the_braces() {
    let share = control("name = 'N'\nslider = { from = 10, to = 35, by = 10 }\ndo = 'keys:hot:{}'\nwords = '{} %'");
    let labels: Vec<&str> = share.values().iter().map(|value| &*value.label).collect();
    assert_eq!(labels, ["10 %", "20 %", "30 %"]);
    let [ControlEffect::Fixed(ControlChange::Setting(setting, value))] = &share.values()[1].effects[..] else {
        panic!("{share:?}");
    };
    assert_eq!((setting.setting.name, &**value), ("keys", "hot:20"));
}

#[test]
fn a_value_can_have_its_own_words_and_effect() {
    let own = "[{ words = 'none', do = 'key:subject' }, 2, { value = 8, words = 'many' }]";
    let salts = control(&format!("name = 'N'\nchoice = {own}\ndo = 'key:salt:{{}}'"));
    let labels: Vec<&str> = salts.values().iter().map(|value| &*value.label).collect();
    assert_eq!(labels, ["none", "2", "many"]);
}

#[test]
fn a_button_reads_its_number_from_the_run() {
    let change = |effect: &str, world: &World| {
        let ControlKind::Button(effects) = control(&format!("button = 'B'\ndo = '{effect}'")).kind else {
            panic!("no button");
        };
        effects[0].change(world.first())
    };
    let world = world_at(5_000_000);
    let leader = world.first().view().partitions[1].leader.unwrap().0;
    let crash = ControlChange::Action(parse_action(&format!("crash:b{leader}")).unwrap());
    assert_eq!(change("crash:b{leader of 1}", &world), Ok(crash));
    assert_eq!(
        change("consumers:{consumers + 1}", &world),
        change("consumers:4", &world)
    );
    let too_early = change("crash:b{leader of 1}", &world_at(0));
    assert_eq!(too_early, Err("There is no leader now.".to_owned()));
}

#[test]
fn outcomes_count_from_the_use() {
    let outcome = |text, bound| format!("{{ text = '{text}', when = [{{ observe = 'sent', since = 1, {bound} }}] }}");
    let outcomes = [outcome("Few.", "at_most = 50"), outcome("Many.", "at_least = 51")].join(", ");
    let control = control(&format!("button = 'B'\ndo = 'heal'\noutcomes = [{outcomes}]"));
    let before = control.counts(&world_at(5_000_000));
    let said = |at_us| -> Vec<String> {
        let outcomes = control.true_outcomes(&before, &world_at(at_us));
        outcomes.iter().map(|outcome| outcome.text.to_string()).collect()
    };
    assert_eq!([said(5_100_000), said(7_000_000)], [["Few."], ["Many."]]);
}

#[test]
fn the_examples_in_the_reference_are_valid() {
    let reference = include_str!("../../../../../docs/reference/scenarios.md");
    let examples: Vec<&str> = reference
        .lines()
        .filter(|line| line.starts_with("    control = "))
        .collect();
    assert!(examples.len() > 4);
    for example in examples {
        let head = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 10\n[settings]\nown.keys = ['ad-1']";
        let file = format!("{head}\n[[step]]\nat = 5\ntitle = 'X'\ntext = 'X.'\nrun = 2\n{example}");
        assert_eq!(
            Scenario::parse(&file).err().map(|error| error.to_string()),
            None,
            "{example}"
        );
    }
}

#[test]
fn a_bad_control_is_reported_with_its_place() {
    let cases = [
        ("name = 'N'", "14:1: a control has exactly one of"),
        (
            "name = 'N'\nslidr = [1, 2]\ndo = 'rate:{}'",
            "16:1: a control has no field \"slidr\"; did you mean slider?",
        ),
        ("slider = [1, 2]\ndo = 'rate:{}'", "14:1: a control needs \"name\""),
        ("name = 'N'\nslider = [1, 2]", "14:1: a control needs \"do\""),
        (
            "name = 'N'\nslider = [1]\ndo = 'rate:{}'",
            "16:10: a slider has 2 to 128 values",
        ),
        (
            "name = 'N'\nchoice = { from = 1, to = 9 }\ndo = 'rate:{}'",
            "16:10: a choice has 2 to 5 values",
        ),
        (
            "name = 'N'\nslider = [1, 2]\ndo = 'rate:5'",
            "16:10: \"1\" and \"2\" do the same",
        ),
        (
            "name = 'N'\nslider = [1, 0]\ndo = 'partitions:{}'",
            "17:6: partitions must be 1 to 128, not 0",
        ),
        (
            "name = 'N'\nslider = [3, 1]\ndo = 'brokers:{}'",
            "17:6: replication.factor",
        ),
        (
            "button = 'B'\ndo = 'crsh:b1'",
            "16:6: no such action; did you mean crash?",
        ),
        ("button = 'B'\ndo = 'rate:{}'", "16:6: {} stands for the value"),
        ("button = 'B'\ndo = 'crash:b{leader}'", "16:6: leader needs a partition"),
        (
            "button = 'B'\ndo = 'crash:b{leader of 9}'",
            "16:6: there is no partition 9",
        ),
        (
            "button = 'B'\ndo = 'heal'\nfrom = 9",
            "17:8: from must be a moment of the step's clip",
        ),
        ("name = 'N'\nkey = 'a'\ndo = 'heal'", "17:1: a field for a key"),
    ];
    let wrong = cases.iter().filter_map(|(text, start)| {
        let error = lesson(text).err().unwrap_or_default();
        (!error.starts_with(start) || error.trim().contains('\n')).then(|| format!("{start} | {error}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}
