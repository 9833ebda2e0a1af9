//! `null` and the empty text, which can be a missing key or a hot key.

use crate::files::{hottest, read};
use partitura_keys::ClientHash;

const CONSOLE: &str = "Partition:%p\t%k\t{\"n\":1}\n";
const KCAT: &str = "%p|%k|{\"n\":1}\n";
const JSON: &str = "{\"partition\":%p,\"key\":\"%k\"}\n";

fn partition_of(key: &str) -> u32 {
    ClientHash::Java.partition(key.as_bytes(), 6).unwrap()
}

/// Prints twelve keys, each after five records with the text `hot`.
fn dump(format: &str, quote: &str, hot: &str, hot_partition: u32) -> String {
    let record = |key: &str, partition: u32| format.replace("%p", &partition.to_string()).replace("%k", key);
    let keys = (1..=12).map(|user| format!("{quote}user-{user}{quote}"));
    keys.map(|key| record(hot, hot_partition).repeat(5) + &record(&key, partition_of(&key)))
        .collect()
}

#[test]
fn a_text_in_the_partition_of_its_hash_is_a_key() {
    for (format, quote) in [
        (CONSOLE, ""),
        (CONSOLE, "\""),
        (KCAT, ""),
        ("Partition:%p\t%k\n", ""),
        (JSON, ""),
    ] {
        for hot in ["null", "None", ""] {
            let text = dump(format, quote, hot, partition_of(hot));
            assert_eq!(hottest(&text).as_deref(), Ok(hot), "{text}");
            let ambiguity = read(text.as_bytes()).0.ambiguities.into_iter().next();
            assert_eq!(ambiguity.and_then(|ambiguity| ambiguity.question), None, "{text}");
        }
    }
}

#[test]
fn a_text_in_one_other_partition_gets_a_question() {
    let text = dump(CONSOLE, "\"", "null", partition_of("null") - 1);
    let (guess, import) = read(text.as_bytes());
    assert_eq!(import.without_key.rows, 60);
    assert!(guess.ambiguities[0].question.unwrap().contains("share a key"));
}

#[test]
fn records_without_a_key_can_be_beside_the_key_null() {
    let keyless: String = (0..6).map(|partition| format!("{partition}||{{}}\n")).collect();
    let text = dump(KCAT, "", "null", partition_of("null")) + &keyless;
    assert_eq!(hottest(&text).as_deref(), Ok("null"));
    assert_eq!(read(text.as_bytes()).1.without_key.rows, 6);
}
