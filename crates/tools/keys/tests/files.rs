//! Imports output files of many tools and compares the results with `answers.json`, both in `tests/files/`.

use partitura_engine::base::KeyEncoding;
use partitura_keys::{
    ClientHash, Guess, Import, Importer, InferredPartitioning, LayoutSource, ONE, Refusal, Weight, check,
    check_assumptions, detect, placed,
};
use serde_json::Value;
use std::path::PathBuf;

fn file(name: &str) -> Vec<u8> {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/files").join(name);
    std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

pub(crate) fn read(bytes: &[u8]) -> (Guess, Import) {
    let guess = detect(&bytes[..bytes.len().min(64 << 10)]);
    let mut importer = Importer::new(guess.layout.clone());
    for chunk in bytes.chunks(777) {
        importer.push(chunk);
    }
    (guess, importer.finish())
}

/// Reads and checks a text, and returns its hottest key.
pub(crate) fn hottest(text: &str) -> Result<String, Refusal> {
    let (mut guess, import) = read(text.as_bytes());
    check(text.as_bytes(), &guess.layout, LayoutSource::Detected, &import)?;
    check_assumptions(text.as_bytes(), &mut guess, &import)?;
    Ok(import.keys.key(import.keys.top(1)[0]).to_owned())
}

#[test]
fn a_part_of_a_json_key_is_not_taken_for_the_key() {
    let dump = |key: &str| -> String {
        let record = |index: u32| format!("{{\"key\":{},\"value\":1}}\n", key.replace('#', &index.to_string()));
        (0..40).map(record).collect()
    };
    for key in [
        r#"{"tenant":"a","user":#}"#,
        r#"["a",#]"#,
        r#"{"payload":{"id":#},"encoding":"json"}"#,
    ] {
        let reason = hottest(&dump(key)).unwrap_err().reason();
        assert!(reason.contains("Line 1 has an object or a list"), "{key}: {reason}");
    }
    assert_eq!(hottest(&dump(r#"{"payload":"a","size":#}"#)).as_deref(), Ok("a"));
}

#[test]
fn each_file_has_the_expected_result() {
    let answers: Value = serde_json::from_slice(&file("answers.json")).unwrap();
    for (name, answer) in answers.as_object().unwrap() {
        let (guess, import) = read(&file(name));
        assert_eq!(
            check(&file(name), &guess.layout, LayoutSource::Detected, &import),
            Ok(()),
            "{name}"
        );
        let found: Vec<(String, Weight, u32)> = import
            .keys
            .ids()
            .map(|at| {
                (
                    import.keys.key(at).to_owned(),
                    import.keys.tally(at).weight,
                    import.keys.partition(at, 6),
                )
            })
            .collect();
        let expected = answer["keys"].as_object().unwrap();
        assert_eq!(found.len(), expected.len(), "{name}: {found:?} {guess:?}");
        for (key, weight, partition) in found {
            let expected = &expected[&key];
            let millionths = (expected["weight"].as_f64().unwrap() * ONE as f64).round() as Weight;
            assert_eq!(weight, millionths, "{name}: {key}");
            assert_eq!(Value::from(partition), expected["partition_of_6"], "{name}: {key}");
        }
        assert_eq!(
            Value::from(import.without_key.rows),
            answer["records_without_key"],
            "{name}"
        );
        assert_eq!(import.bad.total(), 0, "{name}: {:?}", import.bad);
        let ask = guess.ambiguities.first().and_then(|doubt| doubt.question);
        assert_eq!(ask, answer["ask"].as_str(), "{name}");
        if let Some(rate) = answer["records_per_second"].as_f64() {
            assert_eq!(import.rate_permille(), Some((rate * 1000.0).round() as u64), "{name}");
        }
        if let Some(rule) = answer["placed_by"].as_str() {
            let placed = placed(&import.keys, &import.key_partitions, Some(6));
            assert_eq!(
                placed
                    .as_ref()
                    .and_then(InferredPartitioning::client)
                    .map(ClientHash::name),
                Some(rule),
                "{name}"
            );
        }
    }
}

#[test]
fn files_of_javas_producer_match_javas_rule() {
    for name in [
        "console-all-fields.txt",
        "kcat.jsonl",
        "console-export.json",
        "rpk.json",
        "quoted.csv",
    ] {
        let import = read(&file(name)).1;
        let placed = placed(&import.keys, &import.key_partitions, None).unwrap();
        assert_eq!(
            (placed.partitions, placed.client()),
            (6, Some(ClientHash::Java)),
            "{name}"
        );
    }
}

#[test]
fn serialized_keys_have_the_partitions_of_the_java_producer() {
    let rows: Value = serde_json::from_slice(&file("key-bytes.json")).unwrap();
    for row in rows["rows"].as_array().unwrap() {
        let mut layout = partitura_keys::Layout::list();
        layout.key_form.encoding = KeyEncoding::Hex;
        let mut importer = Importer::new(layout);
        importer.push(row["bytes_hex"].as_str().unwrap().as_bytes());
        let keys = importer.finish().keys;
        for (partitions, expected) in row["partitions"].as_object().unwrap() {
            assert_eq!(
                Value::from(keys.partition(0, partitions.parse().unwrap())),
                *expected,
                "{row}"
            );
        }
    }
}
