//! `partitura keys` on the output files of many tools, compared with the expected results.

use crate::program::{Temporary, partitura, successful_json};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Output;

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../tools/keys/tests/files")
        .join(name)
}

fn keys(file: &Path, arguments: &[&str]) -> Output {
    partitura(&[&["keys", file.to_str().unwrap()], arguments].concat())
}

fn report(file: &Path, arguments: &[&str]) -> Value {
    successful_json(&keys(file, &[&["--json"], arguments].concat()))
}

#[test]
fn each_file_has_the_expected_report() {
    let answers: Value = serde_json::from_slice(&std::fs::read(file("answers.json")).unwrap()).unwrap();
    for (name, answer) in answers.as_object().unwrap() {
        let report = report(&file(name), &["--partitions", "6", "--partitioner", "default"]);
        let top = report["top"].as_array().unwrap();
        let expected = answer["keys"].as_object().unwrap();
        assert_eq!(top.len(), expected.len(), "{name}");
        for key in top {
            let expected = &expected[key["key"].as_str().unwrap()];
            assert_eq!(key["weight"].as_f64(), expected["weight"].as_f64(), "{name}");
            assert_eq!(key["partition"], expected["partition_of_6"], "{name}");
        }
        assert_eq!(report["rows_without_key"], answer["records_without_key"], "{name}");
        assert_eq!(report["ask"], answer["ask"], "{name}");
        for field in ["records_per_second", "placed_by"] {
            if !answer[field].is_null() {
                let is_same = report[field] == answer[field] || report[field].as_f64() == answer[field].as_f64();
                assert!(is_same, "{name}: {} for {}", report[field], answer[field]);
            }
        }
    }
}

#[test]
fn the_suggested_arguments_answer_the_question() {
    let quoted = file("json-quoted-keys.txt");
    let first = report(&quoted, &[]);
    assert_eq!(
        (&first["ask"], &first["alternative"]),
        (&"are the quotes part of the key?".into(), &"--quotes drop".into())
    );
    let then = report(&quoted, &["--quotes", "drop"]);
    assert_eq!((&then["ask"], &then["top"][0]["key"]), (&Value::Null, &"cart-1".into()));
    assert!(!then["assumed"].to_string().contains("quotes"));

    let output = keys(&quoted, &[]);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(
        text.contains("are the quotes part of the key?") && text.contains("--quotes drop"),
        "{text}"
    );

    let null = report(&file("console-print-key.txt"), &["--null", "none"]);
    assert_eq!((&null["keys"], &null["rows_without_key"]), (&6.into(), &0.into()));
}

#[test]
fn each_option_that_a_refusal_names_gives_its_reading() {
    let cities = "customer,city,price\na,Bonn,1\na,Rome,2\nb,Rome,3\nc,Rome,4\n";
    let nulls = "null\tpaid\nnull\tsent\ncart-1\tnew\n";
    for (text, readings) in [
        (cities, [(["--key", "1"], "a"), (["--key", "2"], "Rome")]),
        (
            "key,retry_count\na,0\na,1\nb,5\n",
            [(["--weight", "none"], "a"), (["--weight", "2"], "b")],
        ),
        (nulls, [(["--null", "null"], "cart-1"), (["--null", "none"], "null")]),
    ] {
        let dump = Temporary::new("two-readings", text);
        let message = refusal(&dump).replace('\'', "");
        for (option, hottest) in readings {
            assert!(message.contains(&format!("add {}", option.join(" "))), "{message}");
            assert_eq!(report(&dump, &option)["top"][0]["key"], hottest);
        }
    }
    // Another option answers another question.
    let dump = Temporary::new("two-readings", cities);
    assert_eq!(keys(&dump, &["--weight", "none"]).status.code(), Some(2));
}

#[test]
fn keys_that_are_not_text_are_hashed_as_bytes() {
    // The partitions that Java's producer chose for the number 42 among 6: 4 as text, 0 in 4 bytes, 4 in 8 bytes.
    let numbers = Temporary::new("numbers.txt", "42\n42\nx\n");
    for (encoding, partition, bad) in [("text", 4, 0), ("int", 0, 1), ("long", 4, 1)] {
        let report = report(&numbers, &["--as", encoding, "--partitions", "6"]);
        assert_eq!(
            (&report["top"][0]["partition"], &report["bad_rows"]),
            (&partition.into(), &bad.into()),
            "{encoding}"
        );
    }
    let int = report(&numbers, &["--as", "int"]);
    assert_eq!(
        int["bad"][0]["reason"],
        "has a key that is not a whole number of 4 bytes"
    );
    assert_eq!(int["bad_shown"][0]["line"], 3);

    let avro = Temporary::new("avro.txt", "000000002a0c636172742d31\n000000002a0c636172742d32\n");
    let report = report(&avro, &["--as", "hex"]);
    assert_eq!(report["schema_ids"], serde_json::json!([42]));
    assert!(report["schema"].as_str().unwrap().contains("another partition"));
}

#[test]
fn the_default_number_of_partitions_comes_from_the_file() {
    let all = report(&file("console-all-fields.txt"), &[]);
    assert_eq!(
        (&all["partitions"], &all["placed_by"]),
        (&6.into(), &"murmur2 (Java)".into())
    );
    let asked = report(&file("console-all-fields.txt"), &["--partitions", "3"]);
    assert_eq!(
        (&asked["partitions"], &asked["placed_partitions"]),
        (&3.into(), &6.into())
    );
}

#[test]
fn a_pattern_can_be_an_argument() {
    let text = Temporary::new("pattern.txt", "4/cart-1/x\n3/cart-2/y\n");
    let report = report(&text, &["--format", "%p/%k/%s"]);
    assert_eq!(
        (&report["keys"], &report["pattern"], &report["top"][0]["key"]),
        (&2.into(), &"%p/%k/%s".into(), &"cart-1".into())
    );
    let refused = keys(&text, &["--format", "%q"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("%q is not a field"));
}

#[test]
fn the_help_describes_each_field_of_the_json() {
    let output = keys(Path::new("--help"), &[]);
    let help = String::from_utf8_lossy(&output.stdout);
    let report = report(&file("quoted.csv"), &[]);
    for name in report.as_object().unwrap().keys() {
        assert!(help.contains(name), "--help says nothing of {name}");
    }
}

/// The report on the console consumer's output for these partitions and keys, with 12 partitions.
fn report_of_records(name: &str, records: impl Iterator<Item = (u32, String)>) -> (Value, String) {
    let text: String = records
        .map(|(partition, key)| format!("Partition:{partition}\t{key}\tv\n"))
        .collect();
    let path = Temporary::new(name, text);
    let arguments = ["--partitions", "12"];
    (
        report(&path, &arguments),
        String::from_utf8(keys(&path, &arguments).stdout).unwrap(),
    )
}

fn share_now(report: &Value, partition: usize) -> &Value {
    &report["now"]["partitions"][partition]["share_permille"]
}

#[test]
fn a_producer_that_ignores_the_key_has_its_hot_partition_shown() {
    let (report, text) = report_of_records("rsyslog", (0..1200).map(|index| (0, format!("user-{index}"))));
    assert_eq!(
        (share_now(&report, 0), &report["now"]["skew_permille"]),
        (&1000.into(), &12_000.into())
    );
    assert_eq!(report["partitioner_source"], "assumed");
    assert!(
        text.contains("All records are in partition 0.") && text.contains("ignores the key"),
        "{text}"
    );
}

#[test]
fn records_without_a_key_count_in_the_load_of_a_file() {
    let (report, text) = report_of_records("keyless", (0..1200).map(|_| (0, "null".to_owned())));
    assert_eq!(
        (share_now(&report, 0), &report["rows_without_key"]),
        (&1000.into(), &1200.into())
    );
    assert!(text.contains("All records are in partition 0."), "{text}");
}

#[test]
fn a_what_if_uses_the_partitioner_of_the_file() {
    let crc32 = |key: String| {
        let partition = partitura_keys::ClientHash::ConsistentRandom.partition(key.as_bytes(), 12);
        (partition.unwrap(), key)
    };
    let (report, text) = report_of_records("bytewax", (1..=12).map(|index| crc32(format!("user-{index}"))));
    assert_eq!(
        (share_now(&report, 0), share_now(&report, 8)),
        (&166.into(), &83.into())
    );
    assert_eq!(report["computed"], report["now"]);
    assert!(
        text.contains("Computed with the partitioner consistent_random"),
        "{text}"
    );
}

#[test]
fn keys_in_several_partitions_are_named() {
    let (report, text) = report_of_records("spark", (0..36).map(|index| (index % 3, format!("user-{}", index / 3))));
    assert_eq!(
        (share_now(&report, 1), &report["keys_in_several"]),
        (&333.into(), &12.into())
    );
    assert!(text.contains("12 keys are in more than one partition"), "{text}");
}

#[test]
fn protobuf_keys_are_refused_with_the_way_out() {
    let record = |index| format!("Partition:{index}\t\0\0\0\0-\0\n\x06user-{index}\tv\n");
    let output = keys(
        &Temporary::new("protobuf", (1..10).map(record).collect::<String>()),
        &[],
    );
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("BytesDeserializer"));
}

fn refusal(file: &Path) -> String {
    let output = keys(file, &[]);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
    let message = String::from_utf8(output.stderr).unwrap();
    assert!(message.contains(partitura_keys::DUMP_COMMAND), "{message}");
    message
}

#[test]
fn kcats_json_with_raw_bytes_in_the_hot_key_is_refused() {
    let message = refusal(&file("kcat-long-keys.jsonl"));
    assert!(
        message.contains("18 of 30 rows") && message.contains("line 6: "),
        "{message}"
    );
}

#[test]
fn records_with_blank_lines_need_their_format() {
    let dump = file("kcat-blank-lines.txt");
    assert!(refusal(&dump).contains("--format"));

    let format = r"\nPartition: %p\tOffset: %o\n\nKey (%K bytes):\n\n%k\t\n\nValue (%S bytes):\n\n%s\n----------\n\n";
    let report = report(&dump, &["--format", format]);
    assert_eq!(report["rows"], 30);
    assert_eq!(report["top"][0]["rows"], 18);
    assert_eq!(report["first_records"][0]["key"], "shop-13");
}

#[test]
fn the_option_in_a_refusal_confirms_unusual_keys() {
    let dump = Temporary::new("labels", "Key: a\nKey: b\n".repeat(5));
    assert!(refusal(&dump).contains("add --key 1."));
    assert_eq!(report(&dump, &["--key", "1"])["top"][0]["key"], "Key: a");
}

#[test]
fn the_first_records_of_a_topic_get_a_warning() {
    let report = report(&file("first-records-only.txt"), &[]);
    assert_eq!(report["partitions"], 12);
    let warning = report["sample_warning"].as_str().unwrap();
    assert!(warning.contains("missing 10 partitions: 2, 3,"), "{warning}");
}

#[test]
fn large_records_show_as_skew_in_bytes() {
    let report = report(&file("large-records.jsonl"), &[]);
    assert_eq!(
        report["in_file"][0],
        "In the file, partition 0 is the busiest, with 30 % of the records."
    );
    assert_eq!(
        report["in_file"][1],
        "Partition 3 has 93 % of the bytes, with only 25 % of the records."
    );
    assert!(report["large_key"].as_str().unwrap().contains("cam-3"));
}

#[test]
fn counted_pairs_of_partition_and_key_are_not_keys() {
    let dump = Temporary::new(
        "pairs",
        "    477 8 anna\n    225 15 anna\n     20 8 ben\n     18 2 cleo\n",
    );
    assert!(refusal(&dump).contains("several columns"));
}

#[test]
fn a_missing_id_that_became_a_key_is_not_hidden() {
    let records = |key: &'static str| (0..30).map(move |_| (3, key.to_owned()));
    assert_eq!(
        report_of_records("undefined", records("undefined")).0["top"][0]["rows"],
        30
    );
    assert!(
        report_of_records("null", records("null"))
            .1
            .contains("do they share a key?")
    );
}

#[test]
fn a_part_of_a_key_is_refused_because_its_partitions_differ() {
    let record = |index: usize| {
        format!(
            "{} {index} {} Smith{} paid\n",
            index % 5,
            ["Ravi", "Omar"][index % 2],
            index % 5
        )
    };
    let dump = Temporary::new("names", (0..40).map(record).collect::<String>());
    assert!(refusal(&dump).contains("unclear which part"));
}

#[test]
fn compound_keys_are_not_columns() {
    for (name, value) in [("list", ""), ("colon", ":{\"n\":1}"), ("tab", "\tpaid")] {
        let record = |index: usize| format!("{}:us:{}{value}\n", ["acme", "initech"][index % 2], 1000 + index % 10);
        let dump = Temporary::new(name, (0..40).map(record).collect::<String>());
        assert_eq!(report(&dump, &[])["top"][0]["key"], "acme:us:1000", "{name}");
    }
}

#[test]
fn headers_are_not_taken_for_keys_after_grep_has_numbered_the_lines() {
    for without_headers in ["NO_HEADERS", "app:shop"] {
        let record = |index: usize| {
            let headers = [without_headers.to_owned(), format!("trace:a{index}")];
            let (id, line) = (index % 5, 3 * index);
            format!(
                "{line}:Partition:{id}\tOffset:{index}\t{}\t{{\"id\":{id}}}\t{{}}\n",
                headers[index % 2]
            )
        };
        refusal(&Temporary::new("grep", (0..40).map(record).collect::<String>()));
    }
}

#[test]
fn a_file_past_the_size_limit_is_refused_unread() {
    let path = Temporary::new("huge.txt", "a\n");
    // The file is sparse, so it takes no space.
    let file = std::fs::File::options().write(true).open(&*path).unwrap();
    file.set_len((16 << 30) + 1).unwrap();
    let output = keys(&path, &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8(output.stderr).unwrap().contains("larger than 16 GB"));
}
