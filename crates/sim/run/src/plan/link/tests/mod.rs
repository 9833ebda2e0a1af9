//! Tests that links survive writing and reading, and that damaged links are repaired.

use super::*;
use partitura_engine::base::KeyEncoding;
use partitura_engine::sim::Command;

fn world_cup() -> Link {
    Link::from_scenario(&Scenario::built_in("world-cup").unwrap())
}

fn setting(name: &str) -> &'static Setting {
    Setting::named(name).unwrap()
}

fn told(fragment: &str) -> Vec<String> {
    Link::parse(fragment).1.iter().map(ToString::to_string).collect()
}

#[test]
fn a_link_is_readable() {
    let link = Link {
        seed: 42,
        settings: vec![
            (setting("partitions").into(), "8".to_owned()),
            (setting("keys").into(), "hot:60".to_owned()),
        ],
        actions: vec![
            Action::new(12_350_000, Command::Rate(500)),
            Action::new(
                13_000_007,
                Command::Send {
                    key: Some("match-7".to_owned()),
                    value: "Goal: Messi!".to_owned(),
                    partition: None,
                },
            ),
            Action::new(
                14_000_000,
                Command::Send {
                    key: None,
                    value: "Fin.".to_owned(),
                    partition: None,
                },
            ),
        ],
        step: Some(2),
        at_us: Some(15_000_000),
        ..world_cup()
    };
    let text = "v1;scenario=world-cup;seed=42;partitions=8;keys=hot:60;step=3;at=15.000;@12.350=rate:500;\
                @13.000007=send:match-7:Goal%3A%20Messi%21;@14.000=send:Fin.;revision=1";
    assert_eq!(link.to_fragment().unwrap(), text);
    assert_eq!(Link::parse(&format!("#{text}")), (link, Vec::new()));
}

/// The link as it is written after reading, and the reported problems.
fn again(fragment: &str) -> (String, Vec<String>) {
    let (link, problems) = Link::parse(fragment);
    let written = link.to_fragment().unwrap();
    (written, problems.iter().map(ToString::to_string).collect())
}

#[test]
fn the_right_run_is_written_as_its_differences() {
    let text = "v1;scenario=world-cup;revision=1;seed=42;partitions=8;at=15.000;@12.000=rate:500;\
                vs.seed=7;vs.partitions=12;vs.key=subject;vs.@13.000=crash:b3";
    assert_eq!(again(text), (text.to_owned(), Vec::new()));
    let (link, _) = Link::parse(text);
    let scenario = Rc::new(Scenario::built_in("world-cup").unwrap());
    let right = link.right_plan(scenario.clone()).unwrap();
    assert_eq!(
        (right.seed, right.actions.len()),
        (7, 2),
        "what is done on the left is done here too"
    );
    assert_eq!(
        Link::from_plan(&link.plan(scenario), None, link.at_us).beside(&right),
        link
    );
}

#[test]
fn a_value_that_the_right_run_keeps_against_the_script_is_written_even_if_the_script_starts_with_it() {
    let scenario = Rc::new(Scenario::built_in("salting").unwrap());
    let left = Plan::new(scenario.clone());
    let mut right = left.clone();
    right.set(Setting::named("key").unwrap(), "subject").unwrap();
    assert_ne!(left, right, "the script salts on the left");
    let text = Link::from_plan(&left, None, None).beside(&right).to_fragment().unwrap();
    assert!(text.ends_with(";vs.key=subject"), "{text}");
    let (link, problems) = Link::parse(&text);
    assert_eq!((link.right_plan(scenario), problems.len()), (Some(right), 0));
}

#[test]
fn settings_equal_to_the_left_are_omitted_and_two_equal_runs_are_written_as_same() {
    let (text, problems) = again("v1;scenario=world-cup;revision=1;seed=42;partitions=8;vs.partitions=8");
    assert_eq!(
        (text.as_str(), problems.len()),
        ("v1;scenario=world-cup;revision=1;seed=42;partitions=8;vs=same", 0)
    );
    let (text, _) = again("v1;scenario=world-cup;revision=1;seed=42;partitions=8;vs.partitions=4");
    assert!(
        text.ends_with(";vs.partitions=4"),
        "the scenario's own value is another than the left's: {text}"
    );
}

#[test]
fn if_the_right_run_lacks_an_action_of_the_left_it_lists_all_of_its_own() {
    let text = "v1;scenario=world-cup;revision=1;seed=42;@1.000=rate:500;@2.000=heal;vs.actions=own;vs.@2.000=heal";
    assert_eq!(again(text), (text.to_owned(), Vec::new()));
}

#[test]
fn impossible_parts_of_the_right_run_are_left_out_and_reported() {
    let cases = [
        ("v1;brokers=5;@1=crash:b5;vs.brokers=3", "on the right: "),
        ("v1;vs.brokers=2", "part 2 \"vs.brokers=2\": "),
        (
            "v1;vs.partitons=8",
            "part 2 \"vs.partitons=8\": no such setting; did you mean partitions?",
        ),
        (
            "v1;vs.key=none;vs.key=subject",
            "part 3 \"vs.key=subject\": vs.key is given more than once; this one counts",
        ),
        (
            "v1;vs=other",
            "part 2 \"vs=other\": vs can only be same; write a difference as vs.name=value",
        ),
        (
            "v1;vs.actions=all",
            "part 2 \"vs.actions=all\": vs.actions can only be own",
        ),
        ("v1;vs.@1=crash:b9", "part 2 \"vs.@1=crash:b9\": "),
    ];
    for (fragment, problem) in cases {
        let told = told(fragment);
        assert!(told.len() == 1 && told[0].starts_with(problem), "{fragment}: {told:?}");
    }
}

#[test]
fn a_link_contains_the_record_whose_attempts_are_listed() {
    let (link, problems) = Link::parse("#v1;scenario=world-cup;room=flow;room.record=match-7:12;room.key=a");
    assert_eq!(problems, []);
    let text = link.to_fragment().unwrap();
    assert!(text.ends_with(";room=flow;room.record=match-7:12;room.key=a"), "{text}");
    assert_eq!(Link::parse(&text), (link, Vec::new()));

    let (_, problems) = Link::parse("v1;room=flow;room.record=match-7");
    assert!(problems[0].to_string().contains("match-7:12"), "{problems:?}");
}

#[test]
fn a_link_to_the_view_keys_contains_its_key() {
    let (link, problems) = Link::parse("#v1;scenario=world-cup;room.key=a%3Bb;room=keys");
    assert_eq!(
        (link.view_id, &*link.view_key, problems.len()),
        (Some(ViewId::Keys), "a;b", 0)
    );
    let text = link.to_fragment().unwrap();
    assert!(text.ends_with(";room=keys;room.key=a%3Bb"), "{text}");
    assert_eq!(Link::parse(&text).0, link);

    let (groups, problems) = Link::parse("v1;room.group=billing;room=groups");
    assert_eq!(
        (groups.selection.group.as_deref(), problems.len()),
        (Some("billing"), 0)
    );
    assert!(
        groups
            .to_fragment()
            .unwrap()
            .ends_with(";room=groups;room.group=billing")
    );
    let (groups, problems) = Link::parse("v1;room=groups");
    assert_eq!((groups.view_id, problems.len()), (Some(ViewId::Groups), 0));
    assert!(groups.to_fragment().unwrap().ends_with(";room=groups"));
    let (brokers, problems) = Link::parse("v1;room=score;room.key=a");
    assert_eq!(
        (brokers.view_id, &*brokers.view_key, problems.len()),
        (Some(ViewId::Brokers), "", 0)
    );
    let (_, problems) = Link::parse("v1;room=attic");
    assert!(
        problems[0].to_string().contains("system, flow, brokers, log, keys"),
        "{}",
        problems[0]
    );
}

#[test]
fn a_link_contains_the_encoding_of_a_key_that_is_not_text() {
    let (link, problems) = Link::parse("#v1;scenario=world-cup;room=keys;room.as=int;room.key=42");
    assert_eq!((link.view_as, problems.len()), (KeyEncoding::Int, 0));
    let text = link.to_fragment().unwrap();
    assert!(text.ends_with(";room=keys;room.key=42;room.as=int"), "{text}");
    assert_eq!(Link::parse(&text), (link, Vec::new()));
    let (elsewhere, _) = Link::parse("v1;room=groups;room.as=int");
    assert_eq!(elsewhere.view_as, KeyEncoding::Text);
    let (_, problems) = Link::parse("v1;room=keys;room.as=avro");
    assert!(problems[0].to_string().ends_with("uuid, escaped"), "{}", problems[0]);
}

#[test]
fn an_empty_link_opens_the_first_scenario() {
    assert_eq!(Link::parse(""), (world_cup(), Vec::new()));
    assert_eq!(Link::parse("#"), (world_cup(), Vec::new()));
    assert_eq!(Link::parse("v1;;;"), (world_cup(), Vec::new()));
}

#[test]
fn each_problem_names_its_part_and_the_other_parts_are_kept() {
    let (link, problems) = Link::parse("v1;scenario=world-cup;seed=7;partitons=8;brokers=5;@1=rate:x");
    assert_eq!(
        problems[0].to_string(),
        "part 4 \"partitons=8\": no such setting; did you mean partitions?"
    );
    assert_eq!(
        problems[1].to_string(),
        "part 6 \"@1=rate:x\": rate must be 0 to 1 000 000, not x"
    );
    assert_eq!((link.seed, link.settings.len()), (7, 1));
}

#[test]
fn every_kind_of_problem_is_reported() {
    let cases = [
        (
            "v1;scenario=world-cap",
            "part 2 \"scenario=world-cap\": no such scenario; did you mean world-cup?; world-cup is shown instead",
        ),
        (
            "v2;seed=1",
            "part 1 \"v2\": the link is from another version; only the parts of v1 are read",
        ),
        (
            "seed=1;partitions=8",
            "part 1 \"seed=1\": a link starts with v1; this one is read as v1",
        ),
        (
            "v1;seed=-1",
            "part 2 \"seed=-1\": seed must be a whole number below 2^64",
        ),
        (
            "v1;seed=1;seed=2",
            "part 3 \"seed=2\": seed is given more than once; this one counts",
        ),
        ("v1;step=0", "part 2 \"step=0\": steps count from 1"),
        ("v1;step=99", "there is no step 99: the scenario has 5"),
        ("v1;hello", "part 2 \"hello\": it should be name=value"),
        (
            "v1;partitions=0",
            "part 2 \"partitions=0\": partitions must be 1 to 128, not 0",
        ),
        ("v1;own.keys=%ff", "part 2 \"own.keys=%ff\": it has a wrong % code"),
        (
            "v1;@x=rate:1",
            "part 2 \"@x=rate:1\": \"x\" is not a number: times are seconds, such as 12.350",
        ),
        (
            "v1;@90000=rate:1",
            "part 2 \"@90000=rate:1\": the time is later than a day",
        ),
        (
            "v1;@1=rate",
            "part 2 \"@1=rate\": an action is name:value, such as rate:500",
        ),
        (
            "v1;@1=heal:b1",
            "part 2 \"@1=heal:b1\": heal heals all, and not b1: write it as heal",
        ),
        (
            "v1;@1=crash:b4",
            "part 2 \"@1=crash:b4\": crash:b4: there is no b4, only b1 to b3",
        ),
        (
            "v1;@1=crash:b44",
            "part 2 \"@1=crash:b44\": expected a broker, controller or consumer, found \"b44\": write it as crash:b3",
        ),
        (
            "v1;@1=raet:5",
            "part 2 \"@1=raet:5\": no such action; did you mean rate?",
        ),
        (
            "v1;@1=brokers:5",
            "part 2 \"@1=brokers:5\": brokers cannot be changed during a run",
        ),
        (
            "v1;brokers=2",
            "part 2 \"brokers=2\": replication.factor is 3, but there are only 2 brokers: each replica needs \
             its own; it is left out",
        ),
        (
            "v1z;AAAA",
            "part 2 \"AAAA\": the link cannot be read: a character is missing or wrong",
        ),
        (
            "v1z;?",
            "part 2 \"?\": the link cannot be read: a character is missing or wrong",
        ),
    ];
    for (fragment, message) in cases {
        assert_eq!(told(fragment), [message], "{fragment}");
    }
}

#[test]
fn faults_are_written_in_a_readable_form() {
    let text = "v1;scenario=world-cup;revision=1;seed=42;@1.000=crash:b3;@2.000=cut:b1,b2:b3,p;@3.000=impair:b1:b2:50.5:20;\
                @4.000=heal;@5.000=min.insync.replicas:1";
    let (link, problems) = Link::parse(text);
    assert_eq!((problems, link.actions.len()), (Vec::new(), 5));
    assert_eq!(link.to_fragment().unwrap(), text);
}

#[test]
fn a_broker_added_by_the_settings_can_be_crashed() {
    let (link, problems) = Link::parse("v1;@1=crash:b5;brokers=5");
    assert_eq!((problems, link.actions.len()), (Vec::new(), 1));
}

#[test]
fn settings_that_are_valid_only_together_are_both_kept() {
    let (link, problems) = Link::parse("v1;replication.factor=2;brokers=2");
    assert_eq!(problems, []);
    assert_eq!(link.settings.len(), 2);
    assert_eq!(link.settings[0].0.setting.name, "brokers", "by the catalogue's order");
}

#[test]
fn a_value_equal_to_the_scenarios_is_not_a_change() {
    assert_eq!(Link::parse("v1;partitions=4;linger.ms=5.0").0.settings, []);
}

fn with_keys(count: usize) -> Link {
    let keys: Vec<String> = (0..count)
        .map(|i| format!("customer-{:08x}", i.wrapping_mul(2_654_435_761)))
        .collect();
    Link {
        settings: vec![(setting("own.keys").into(), keys.join(","))],
        ..world_cup()
    }
}

#[test]
fn a_long_link_is_packed_and_can_be_read() {
    let link = with_keys(500);
    let fragment = link.to_fragment().unwrap();
    assert!(
        fragment.starts_with("v1z;") && fragment.len() < 6_000,
        "{} characters",
        fragment.len()
    );
    assert!(
        fragment
            .bytes()
            .all(|b| b.is_ascii_alphanumeric() || b"-_;".contains(&b))
    );
    assert_eq!(Link::parse(&fragment), (link, Vec::new()));
}

#[test]
fn a_written_link_ends_in_a_letter_or_a_digit() {
    let endings = [
        "@5=send.limit:",
        "@5=send:book:",
        "@5=send:a_",
        "send.limit=a:1;vs.send.limit=",
    ];
    let plain = endings.map(|ending| Link::parse(&format!("v1;scenario=stage;{ending}")));
    let packed = (200..350).map(|keys| (with_keys(keys), Vec::new()));
    for (link, problems) in plain.into_iter().chain(packed) {
        assert_eq!(problems, []);
        let fragment = link.to_fragment().unwrap();
        assert!(
            fragment.ends_with(|last: char| last.is_ascii_alphanumeric()),
            "{fragment}"
        );
        assert_eq!(Link::parse(&fragment), (link, Vec::new()));
    }
}

#[test]
fn a_link_opens_after_a_chat_has_wrapped_it_or_added_a_full_stop() {
    let plain = Link::parse("v1;scenario=salting;partitions=8;step=2;at=15.5;room=flow;@9.25=crash:b2").0;
    for link in [plain, with_keys(300)] {
        let fragment = link.to_fragment().unwrap();
        let opened = (link, Vec::new());
        assert_eq!(Link::parse(&format!("#{fragment}.")), opened);
        for at in 1..fragment.len().min(100) {
            for gap in ["\r\n", "%20"] {
                let wrapped = format!("{}{gap}{}", &fragment[..at], &fragment[at..]);
                assert_eq!(Link::parse(&wrapped), opened, "{wrapped}");
            }
        }
    }
}

#[test]
fn a_run_that_is_too_large_for_a_link_is_an_error() {
    let error = with_keys(10_000).to_fragment().unwrap_err();
    assert!(error.chars > Link::MAX_CHARS);
    assert!(error.to_string().contains("use fewer keys of your own"));
}

#[test]
fn a_small_link_that_unpacks_to_a_huge_text_is_refused() {
    let bomb = packing::pack(&"x".repeat(50 << 20));
    let small_enough = &bomb[..bomb.len().min(Link::MAX_CHARS)];
    assert_eq!(told(small_enough).len(), 1);
    let two_megabytes = packing::pack(&"x".repeat(2 << 20));
    assert!(told(&two_megabytes)[0].contains("more than 1048576 bytes"));
}

#[test]
fn a_link_that_is_too_long_is_read_up_to_the_limit() {
    let long = format!("v1;seed=9;own.keys=a,b;{}", "x".repeat(Link::MAX_CHARS));
    let (link, problems) = Link::parse(&long);
    assert_eq!((link.seed, link.settings.len()), (9, 1));
    assert_eq!(problems.len(), 1);
    let many = format!("v1{}", ";@1=rate:5".repeat(2_000));
    let (link, problems) = Link::parse(&many);
    assert_eq!(link.actions.len(), Plan::MAX_ACTIONS);
    assert_eq!(problems.len(), 51, "the first fifty, and that there are more");
}

#[test]
fn a_link_converts_to_a_plan_and_back() {
    let (link, _) = Link::parse("v1;scenario=world-cup;revision=1;seed=7;partitions=8;@2.500=consumers:4");
    let scenario = Rc::new(Scenario::built_in(&link.scenario).unwrap());
    let plan = link.plan(scenario);
    assert!(plan.setup().is_ok());
    assert_eq!(plan.changes(), 3);
    assert_eq!(Link::from_plan(&plan, None, None), link);
}

mod properties;

#[test]
fn a_setting_beside_a_preset_stays_in_the_link_even_with_the_value_of_the_scenario() {
    let (link, problems) = Link::parse("v1;scenario=broker-dies;producer.client=sarama;acks=all;vs.acks=1");
    assert_eq!(problems, []);
    let read = |plan: crate::Plan| ["acks", "retries"].map(|name| setting(name).read(&plan.setup().unwrap()));
    assert_eq!(read(link.plan(link.lesson())), ["all", "3"]);
    assert_eq!(read(link.right_plan(link.lesson()).unwrap()), ["1", "3"]);

    let left = Link::parse("v1;scenario=broker-dies;producer.client=sarama").0;
    let both = left.beside(&link.plan(link.lesson())).to_fragment().unwrap();
    let both = Link::parse(&both).0;
    assert_eq!(read(both.right_plan(both.lesson()).unwrap()), ["all", "3"]);
}

#[test]
fn a_packed_link_with_too_many_parts_is_refused() {
    let with_unknown_parts = |count| told(&packing::pack(&format!("at=1{}", ";abcde=1".repeat(count))));
    assert!(with_unknown_parts(100_000)[0].contains("more than 5000 parts"));
    assert!(with_unknown_parts(1_000)[50].contains("the rest is not read"));
}

#[test]
fn a_setting_without_effect_is_left_out_and_named() {
    let problems = told("v1;scenario=broker-dies;retry.consumers=2");
    assert_eq!(problems.len(), 1);
    assert!(problems[0].contains("retry.consumers has no effect with failure.policy=stop"));

    let (link, problems) = Link::parse("v1;scenario=broker-dies;retry.consumers=2;failure.policy=retry-topics");
    assert_eq!(problems, []);
    let mut plan = link.plan(link.lesson());
    plan.set(setting("failure.policy"), "skip").unwrap();
    assert_eq!(plan.settings.len(), 1, "the consumers go with their policy");
}
