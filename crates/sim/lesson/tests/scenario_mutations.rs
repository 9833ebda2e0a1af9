//! No scenario file can make the engine panic, and every error has a valid position.

use partitura_engine::setup::decimal::parse_duration;
use partitura_engine::setup::{Limits, Setting, Setup};
use partitura_engine::sim::World;
use partitura_lesson::{Glossary, Scenario, Target, Text};
use proptest::prelude::*;

/// Reads any text as a scenario file, and plays it if it is valid.
fn survives(text: &str) {
    match Scenario::parse(text) {
        Ok(scenario) => {
            let mut world = World::new(&scenario.setup);
            world.run_some(scenario.until_us, 300);
        }
        Err(errors) => {
            assert!(errors.iter().count() > 0);
            for error in &errors {
                // A line break at the end starts another line, which may be the position of a missing field.
                let line = text.split('\n').nth(error.line - 1);
                let line = line.unwrap_or_else(|| panic!("no line {} in {text:?}: {error}", error.line));
                let most = line.chars().count() + 1;
                assert!(
                    (1..=most).contains(&error.column),
                    "no column {} in {line:?}: {error}",
                    error.column
                );
                assert!(!error.message.is_empty() && !error.message.contains('\n'), "{error}");
            }
        }
    }
}

/// Pieces of text that have a meaning in scenario files.
fn token() -> impl Strategy<Value = String> {
    let known = [
        "=",
        "[",
        "]",
        "{",
        "}",
        "\"",
        "'''",
        "\\",
        "#",
        "\n",
        ",",
        ".",
        "-1",
        "0",
        "1e9",
        "nan",
        "18446744073709551616",
        "true",
        "1979-05-27",
        "[[step]]",
        "[settings]",
        "at = ",
        "é",
        "\u{0}",
        "\r",
        "`",
        "*",
        "[term](",
        "zipf:1",
        "hot:101",
        "racks = 9",
        "consumers = 0\n",
        "key = 'none'",
        "partition of ",
        "replica 2@",
        "since = 99",
        "do = 'crash:b1'",
        "do = 'cut:b1,p:all'",
        "do = 'heal'",
        "controllers = 3\n",
    ];
    prop_oneof![
        prop::sample::select(known.map(str::to_owned).to_vec()),
        prop::sample::select(
            Setting::all()
                .map(|setting| format!("{} = 1\n", setting.name))
                .collect::<Vec<_>>()
        ),
        any::<char>().prop_map(String::from),
        "[0-9]{1,20}",
    ]
}

/// The character boundary at or before a position, given in thousandths of the text.
fn place(text: &str, permille: usize) -> usize {
    text.floor_char_boundary(text.len() * permille / 1000)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_read_or_rejected_without_a_panic(text in "\\PC{0,200}|[a-z=\\[\\]\"' \n.0-9{},]{0,200}") {
        survives(&text);
        let _ = Glossary::parse(&text);
        let _ = text.parse::<Target>();
        let _ = parse_duration(&text);
        let _ = Text::default().to_string();
    }

    #[test]
    fn a_damaged_file_is_read_or_rejected_without_a_panic(
        at in 0..=1000_usize,
        length in 0..40_usize,
        tokens in prop::collection::vec(token(), 0..3),
    ) {
        let original = include_str!("../../../../scenarios/world-cup.toml");
        let start = place(original, at);
        let end = original.ceil_char_boundary((start + length).min(original.len()));
        survives(&format!("{}{}{}", &original[..start], tokens.concat(), &original[end..]));
    }

    #[test]
    fn a_truncated_file_is_read_or_rejected_without_a_panic(at in 0..=1000_usize) {
        let original = include_str!("../../../../scenarios/world-cup.toml");
        survives(&original[..place(original, at)]);
    }

    #[test]
    fn any_setting_value_is_accepted_or_rejected(
        index in 0..Setting::all().count(),
        value in "\\PC{0,30}|-?[0-9.]{0,22}",
    ) {
        is_read_back_or_rejected(Setting::all().nth(index).unwrap(), &value);
    }
}

#[test]
fn each_small_number_is_accepted_or_rejected_by_each_setting() {
    for setting in Setting::all() {
        (0..=20).for_each(|number| is_read_back_or_rejected(setting, &number.to_string()));
    }
}

fn is_read_back_or_rejected(setting: &Setting, value: &str) {
    // Only racks that have a broker count, so there must be a broker for each.
    let mut setup = Setup {
        brokers: Limits::MAX_BROKERS,
        ..Setup::new(1, "topic")
    };
    match setting.apply(value, &mut setup) {
        Ok(()) => assert_eq!(
            setting.canonical(value).unwrap(),
            setting.read(&setup),
            "{}",
            setting.name
        ),
        Err(error) => assert!(error.to_string().starts_with(setting.name), "{error}"),
    }
}
