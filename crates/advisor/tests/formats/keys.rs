//! Files of keys, and texts that are none.

use crate::support::{bytes, cluster, file, paste, refusal};
use partitura_advisor::read::read;
use partitura_keys::ClientHash;
use serde_json::Value;
use std::collections::BTreeMap;

const FILES: &str = "../../keys/tests/files";

#[test]
fn each_file_of_keys_gives_its_weights_and_partitions_and_none_of_its_keys() {
    let answers: BTreeMap<String, Value> = serde_json::from_str(&file(&format!("{FILES}/answers.json"))).unwrap();
    for (name, answer) in answers {
        let dropped = bytes(&format!("{FILES}/{name}"));
        // A paste has the text of a file, and a drop its bytes.
        let pasted = match dropped.strip_prefix(b"\xff\xfe") {
            Some(wide) => wide.iter().copied().step_by(2).collect(),
            None => dropped.clone(),
        };
        let key = |(text, key): (&String, &Value)| {
            // The answers have Java's partitions, also for the file that librdkafka has written.
            let partition = match answer["placed_by"].as_str() {
                Some("consistent_random") => ClientHash::ConsistentRandom.partition(text.as_bytes(), 6).into(),
                _ => key["partition_of_6"].clone(),
            };
            format!("{partition}: {}", key["weight"].as_f64().unwrap())
        };
        let mut expected: Vec<String> = answer["keys"].as_object().unwrap().iter().map(key).collect();
        expected.sort();
        for bytes in [dropped, pasted] {
            let paste = read(&bytes, None).unwrap_or_else(|refusal| panic!("{name}: {refusal:?}"));
            assert!(!format!("{paste:?}").contains("cart"), "{name}");
            let keys = paste.cluster.keys.expect(&name);
            let key = |(hash, weight): (&u32, &f64)| format!("{}: {weight}", hash % 6);
            let mut found: Vec<String> = keys.hashes.iter().zip(&keys.weights).map(key).collect();
            found.sort();
            assert_eq!(found, expected, "{name}");
        }
    }
}

#[test]
fn a_table_gives_the_partitions_and_weights_of_its_keys() {
    let keys = cluster(&["depot_id,scans\nDEP-0079,4354\nHUB-004,72000\nDEP-0095,3712\n"])
        .keys
        .unwrap();
    assert_eq!(keys.weights, [4354.0, 72000.0, 3712.0]);
    assert_eq!([24, 48].map(|partitions| keys.hashes[1] % partitions), [17, 41]);
    assert_eq!(
        cluster(&[&file("harbour/scan-keys.csv")]).keys.unwrap().hashes.len(),
        240
    );
}

#[test]
fn a_short_list_needs_the_title_key() {
    assert!(refusal("rolls\nbread\nrolls\n").reason.contains("first line “key”"));
    assert_eq!(
        cluster(&["key\nrolls\nbread\nrolls\n"]).keys.unwrap().weights,
        [2.0, 1.0]
    );
}

#[test]
fn no_remark_has_a_piece_of_the_text() {
    let scattered =
        "MADEUP_key,partition,MADEUP\nMADEUP-0,0,1\nMADEUP-0,1,1\nMADEUP-0,2,1\nMADEUP-1,1,2\nMADEUP-2,2,3\n";
    for text in [&file("pastes/api-keys.json"), scattered] {
        assert!(!format!("{:?}", paste(text)).contains("MADEUP"));
    }
}

#[test]
fn a_stray_text_is_no_list_of_keys_and_gives_none_of_its_words() {
    let many = |line: fn(usize) -> String| (0..60).map(|number| line(number) + "\n").collect::<String>();
    for text in [
        "made-up-password".to_owned(),
        "admin\nmade-up-password\n".to_owned(),
        "id,name,age\n1,made-up,30\n2,Baker,41\n3,Miller,30\n".to_owned(),
        r#"[{"Key":"team","Value":"made-up"},{"Key":"stage","Value":"live"}]"#.to_owned(),
        "  12 made-up.rs\n 130 other.rs\n 142 total\n".to_owned(),
        many(|number| format!("made-up.topic-{number}")),
        many(|number| format!("The made-up oven {} is hot again.", number % 3)),
        many(|number| format!("{}\t./made-up/{number}", number % 3)),
        many(|number| format!(r#"{{"level":"info","user":"made-up-{}"}}"#, number % 3)),
        many(|number| format!(r#"09:00:{number:02} {{"user":"made-up"}}"#)),
    ] {
        assert!(!format!("{:?}", refusal(&text)).contains("made-up"));
    }
}
