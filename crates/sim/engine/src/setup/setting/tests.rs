//! Tests of the whole catalogue.

use super::*;
use std::collections::BTreeSet;

#[test]
fn names_are_unique_and_every_default_is_in_range() {
    let mut names = BTreeSet::new();
    for setting in Setting::all() {
        assert!(names.insert(setting.name), "{} comes twice", setting.name);
        let mut setup = Setup::new(0, "topic");
        setting.apply(&setting.default(), &mut setup).unwrap();
        assert_eq!(
            setup,
            Setup::new(0, "topic"),
            "{} does not read what it wrote",
            setting.name
        );
        assert!(setting.about.ends_with('.'), "{}", setting.name);
    }
}

#[test]
fn every_setting_has_a_different_place() {
    let indices: BTreeSet<u16> = Setting::all().map(|setting| setting.sort_key).collect();
    assert_eq!(indices.len(), Setting::all().count());
}

#[test]
fn both_ends_of_every_range_fit_their_field() {
    for setting in Setting::all() {
        let ends = match setting.kind {
            SettingKind::Number { min, max } => vec![min.to_string(), max.to_string()],
            SettingKind::Millis { min_us, max_us, .. } => {
                [min_us, max_us].map(|us| crate::setup::decimal::format(us, 3)).into()
            }
            SettingKind::Switch => vec!["true".to_owned(), "false".to_owned()],
            SettingKind::Choice(words) => words.iter().map(ToString::to_string).collect(),
            SettingKind::Distribution | SettingKind::Keys | SettingKind::Name | SettingKind::Form(_) => vec![],
        };
        for value in ends {
            // There must be at least one broker per rack.
            let mut setup = Setup {
                brokers: 12,
                ..Setup::new(0, "topic")
            };
            setting.apply(&value, &mut setup).unwrap();
            assert_eq!(setting.read(&setup), value, "{}", setting.name);
        }
    }
}

#[test]
fn values_out_of_range_are_reported_with_the_setting() {
    let mut setup = Setup::new(0, "topic");
    let mut wrong = |name: &str, value| {
        Setting::find(name)
            .unwrap()
            .apply(value, &mut setup)
            .unwrap_err()
            .to_string()
    };
    assert_eq!(wrong("partitions", "0"), "partitions must be 1 to 128, not 0");
    assert_eq!(wrong("partitions", "-3"), "partitions must be 1 to 128, not -3");
    assert_eq!(wrong("acks", "2"), "acks must be 0, 1 or all, not 2");
    assert_eq!(wrong("rate", ""), "rate must be 0 to 1 000 000, not empty");
    assert_eq!(setup, Setup::new(0, "topic"));
    assert_eq!(
        Setting::named("partitons").unwrap_err().to_string(),
        "no such setting; did you mean partitions?"
    );
}

#[test]
fn only_live_settings_have_a_command() {
    for setting in Setting::all() {
        let command = setting.command(&setting.default());
        assert_eq!(command.is_ok(), setting.is_live(), "{}", setting.name);
        if let Ok(command) = command {
            assert_eq!(Setting::of_command(&command), Some((setting, setting.default())));
        }
    }
    let wrong = Setting::find("partitions").unwrap().command("8").unwrap_err();
    assert_eq!(wrong, SettingError::NotLive { setting: "partitions" });
    assert_eq!(wrong.to_string(), "partitions cannot be changed during a run");
}

#[test]
fn milliseconds_are_exact() {
    let mut setup = Setup::new(0, "topic");
    Setting::find("processing.ms")
        .unwrap()
        .apply("0.25", &mut setup)
        .unwrap();
    assert_eq!(setup.groups[0].application.processing_us, 250);
}

#[test]
fn brokers_are_distributed_over_racks_in_any_order_of_settings() {
    let find = |name| Setting::find(name).unwrap();
    let mut setup = Setup {
        brokers: 2,
        ..Setup::new(0, "topic")
    };
    let settings = [(find("racks"), "3".to_owned()), (find("brokers"), "5".to_owned())];
    apply_all(&settings.map(|(setting, value)| (setting.into(), value)), &mut setup).unwrap();
    assert_eq!(setup.racks, ["a", "b", "c", "a", "b"]);
    find("brokers").apply("4", &mut setup).unwrap();
    assert_eq!(setup.racks, ["a", "b", "c", "a"]);
    find("racks").apply("0", &mut setup).unwrap();
    assert_eq!(setup.racks, [""; 0]);
}

#[test]
fn the_script_does_not_change_settings_that_the_user_chose() {
    let rate = Setting::find("rate").unwrap();
    let mut setup = Setup::new(0, "topic");
    setup.commands = vec![(1, Command::Rate(7)), (2, Command::Consumers(2))];
    assert!(ScopedSetting::from(rate).is_scripted(&setup));
    apply_all(&[(rate.into(), "500".to_owned())], &mut setup).unwrap();
    assert_eq!(setup.commands, [(2, Command::Consumers(2))]);
    assert!(!ScopedSetting::from(rate).is_scripted(&setup));
}

/// Values in their canonical form, by setting.
const WRITTEN: [(&str, &[&str]); 17] = [
    (
        "keys",
        &[
            "uniform", "zipf:0.5", "zipf:1", "zipf:1.5", "zipf:2", "hot:0", "hot:60", "hot:100", "weights",
        ],
    ),
    ("own.keys", &["", "a", "a,b\n", "a\nb,c\n日本\n"]),
    (
        "key",
        &[
            "none",
            "subject",
            "salt:8",
            "salt:1000:ad-1,ad-2",
            "salt:2:https://a.example/b",
            "salt:2:one, two\n",
            "compound:region:6",
            "each:a=b=salt:4,c=compound:region:3",
            "compound:user:1000:zipf:1",
            "compound:user:2:hot:90",
        ],
    ),
    ("own.weights", &["", "600,0,3"]),
    (
        "send.limit",
        &["", "ad-1:100", "ad-1:100,a:b:5", "one, two:7\nthree:1\n"],
    ),
    (
        "poison",
        &["none", "key:goal-42", "offset:1:17,crash:key:goal-7,crash:offset:0:0"],
    ),
    ("failure.times", &["none", "flaky:2", "fails twice:2,a:b:100"]),
    (
        "retry.delays.ms",
        &["1000", "1000,5000,30000", "1.5,1,2", "exponential:1000:3:4"],
    ),
    (
        "retry.producer",
        &["", "max.request.size:2000000", "acks:1,compression.type:lz4"],
    ),
    ("retry.max.message.bytes", &["same", "2000000"]),
    ("dead.letter.max.message.bytes", &["same", "0"]),
    ("more.groups", &["", "billing:2", "billing:2,audit:1:500", "a:0:0.5"]),
    ("share.groups", &["", "workers:3", "workers:3,billing:1", "a:16"]),
    ("partitioner.class", &["default", "default,consistent_random,part:|:1"]),
    (
        "partition.assignment.strategy",
        &["range,cooperative-sticky", "sticky,roundrobin"],
    ),
    ("group.instance.id", &["", "worker"]),
    ("topic", &["match-events_1.x"]),
];

#[test]
fn canonical_values_are_read_and_written_unchanged() {
    for (name, values) in WRITTEN {
        let setting = Setting::find(name).unwrap();
        for value in values {
            let mut setup = Setup::new(0, "topic");
            setting.apply(value, &mut setup).unwrap();
            assert_eq!(setting.read(&setup), *value, "{name}");
            assert_eq!(setting.canonical(value).as_deref(), Ok(*value), "{name}");
        }
    }
}

#[test]
fn values_are_converted_to_their_canonical_form() {
    for (name, value, tidy) in [
        ("keys", "zipf: 1.0", "zipf:1"),
        ("keys", "hot:60%", "hot:60"),
        ("own.keys", " b, a,,b ,", "b,a"),
        ("own.keys", "one, two\r\n\n  three \none, two", "one, two\nthree\n"),
        ("key", " salt: 8 :ad-1,", "salt:8:ad-1"),
        ("key", "compound:region:6:uniform", "compound:region:6"),
        ("own.weights", "600, 0,3", "600,0,3"),
        ("poison", " key:a , offset:2:3 ", "key:a,offset:2:3"),
        ("more.groups", " billing : 2 , audit:1:500.0", "billing:2,audit:1:500"),
        ("share.groups", " workers :3 , b:1 ", "workers:3,b:1"),
        (
            "partitioner.class",
            " default , consistent_random,part:|:1",
            "default,consistent_random,part:|:1",
        ),
        (
            "partition.assignment.strategy",
            " sticky, roundrobin",
            "sticky,roundrobin",
        ),
    ] {
        assert_eq!(
            Setting::find(name).unwrap().canonical(value).as_deref(),
            Ok(tidy),
            "{name}"
        );
    }
}

#[test]
fn values_of_another_form_are_rejected_with_the_allowed_form() {
    let many_groups = (0..24).map(|n| format!("g{n}:1")).collect::<Vec<_>>().join(",");
    let many_partitioners = ["default"; 13].join(",");
    let long_name = "x".repeat(250);
    let wrong: [(&str, &[&str]); 12] = [
        (
            "keys",
            &[
                "",
                "zipf",
                "zipf:3",
                "zipf:1.05",
                "hot",
                "hot:101",
                "hot:-1",
                "uniform:1",
                "Hot:5",
            ],
        ),
        (
            "key",
            &[
                "",
                "salt",
                "salt:x",
                "keys",
                "Subject",
                "none:1",
                "compound:6",
                "compound:a:b",
                "compound:a:2:weights",
            ],
        ),
        ("own.weights", &["1,,2", "1,-2", "1000000001", "a", "1.5"]),
        ("send.limit", &["a", "a:", ":5", "a:x"]),
        (
            "poison",
            &[
                "key:",
                "offset:1",
                "offset:x:1",
                "goal",
                "key:a,,key:b",
                "offset:70000:1",
            ],
        ),
        (
            "retry.delays.ms",
            &[
                "",
                "0",
                "a",
                "exponential:1000:1:31",
                "exponential:1000:3",
                "exponential:1000:3:0",
                "exponential:1000:11:2",
                "3600001",
            ],
        ),
        (
            "more.groups",
            &[
                "billing",
                "a:65",
                "a:1,a:2",
                "a b:1",
                ":1",
                "a:1:x",
                &many_groups,
                "a:1:9999999999",
            ],
        ),
        (
            "share.groups",
            &[
                "workers",
                "workers:0",
                "workers:x",
                ":3",
                "a:1,a:2",
                "a:9,b:8",
                "a b:1",
                "a:1,",
            ],
        ),
        (
            "partitioner.class",
            &["default,", "", "murmur", "prefix:x", &many_partitioners],
        ),
        ("partition.assignment.strategy", &["", "fair", "range,range", "range,"]),
        ("group.instance.id", &["a b"]),
        ("topic", &["", ".", "..", "a b", "é", &long_name]),
    ];
    for (name, values) in wrong {
        let setting = Setting::find(name).unwrap();
        let refusal = format!("{name} must be {}, not ", setting.kind.allowed());
        for value in values {
            let message = setting.canonical(value).unwrap_err().to_string();
            assert!(message.starts_with(&refusal), "{value}: {message}");
        }
    }
}

#[test]
fn other_mistakes_have_specific_messages() {
    let long_key = "x".repeat(300);
    let many_keys: String = (0..=MAX_KEYS).map(|i| format!("k{i}\n")).collect();
    for (name, value, told) in [
        ("key", "salt:1001", "must make 1 to 1 000 keys of a subject, not 1001"),
        ("key", "salt:0", "must make 1 to 1 000 keys of a subject, not 0"),
        (
            "key",
            "compound::6",
            "must name its second part in 1 to 64 bytes, as compound:region:6",
        ),
        ("send.limit", "a:1, a:2", "names a twice"),
        ("send.limit", "a:0", "must be 1 to 1 000 000 records a second, not 0"),
        ("own.keys", &many_keys, "must be at most 10 000 keys"),
        (
            "own.keys",
            &long_key,
            "has a key of 300 bytes, and at most 256 are allowed: ",
        ),
        ("own.keys", "a\u{0}b", "has a key with a control character"),
    ] {
        let message = Setting::find(name).unwrap().canonical(value).unwrap_err().to_string();
        assert!(message.starts_with(&format!("{name} {told}")), "{message}");
    }
}

#[test]
fn the_minimum_latency_has_decimals() {
    let latency = Setting::find("network.latency.ms").unwrap();
    assert_eq!(latency.kind.allowed(), "0.01 to 10 000 ms");
}

#[test]
fn producers_use_the_partitioners_in_turn() {
    let mut setup = Setup::new(0, "topic");
    let setting = Setting::find("partitioner.class").unwrap();
    setting.apply("default,consistent_random,part:|:1", &mut setup).unwrap();
    let of = |producer| setup.topics[0].producer.partitioner_of(producer).to_string();
    assert_eq!(
        [1, 2, 3, 4].map(of),
        ["default", "consistent_random", "part:|:1", "default"]
    );
}
