//! The same forty records in the output of each tool, with each option. The imported keys must always be the same.

use partitura_keys::{Guess, Import, Importer, LayoutSource, detect, placed};
use std::fmt::Write as _;

/// A record: its key, its partition with the offset there, its time and its headers.
struct Record {
    key: Option<String>,
    partition: u32,
    offset: usize,
    at_ms: u64,
    headers: Vec<(&'static str, String)>,
}

/// The number of records for each of the five keys. Six of the forty records have no key.
const KEYS: [(usize, usize); 5] = [(0, 15), (1, 6), (2, 5), (3, 5), (4, 3)];

fn records(name: impl Fn(usize) -> String) -> Vec<Record> {
    let mut keys: Vec<Option<usize>> = KEYS.iter().flat_map(|(key, times)| vec![Some(*key); *times]).collect();
    keys.extend([None; 6]);
    let mut offsets = [0; 6];
    (0..40)
        .map(|index| {
            // 27 and 40 have no common factor, so each place is used once.
            let key = keys[index * 27 % 40].map(&name);
            let partition = match &key {
                Some(key) => partitura_keys::ClientHash::Java.partition(key.as_bytes(), 6).unwrap(),
                None => index as u32 % 5,
            };
            offsets[partition as usize] += 1;
            Record {
                key,
                partition,
                offset: offsets[partition as usize] - 1,
                at_ms: 1_765_900_000_000 + 250 * index as u64,
                headers: if index % 3 == 0 {
                    vec![("trace", format!("t{index}")), ("app", "shop".to_owned())]
                } else {
                    vec![]
                },
            }
        })
        .collect()
}

fn json(index: usize) -> String {
    format!(
        r#"{{"total":{index},"items":["x, y","z | a :: b => c"],"ok":{}}}"#,
        index.is_multiple_of(2)
    )
}

fn read(bytes: &[u8]) -> (Guess, Import) {
    let guess = detect(&bytes[..bytes.len().min(64 << 10)]);
    let imports = [7, 1 << 20].map(|size| {
        let mut importer = Importer::new(guess.layout.clone());
        for chunk in bytes.chunks(size) {
            importer.push(chunk);
        }
        importer.finish()
    });
    let [cut, whole] = imports;
    assert_eq!(format!("{:?}", cut.keys), format!("{:?}", whole.keys));
    assert_eq!(
        (cut.rows, cut.more_lines, cut.notices),
        (whole.rows, whole.more_lines, whole.notices)
    );
    let verdict = partitura_keys::check(bytes, &guess.layout, LayoutSource::Detected, &whole);
    assert_eq!(verdict, Ok(()), "{:?}", guess.layout);
    (guess, whole)
}

/// Checks the import of the forty records, written as `text`.
fn check(what: &str, text: &str, name: impl Fn(usize) -> String, has_times: bool, has_partitions: bool) {
    let (guess, import) = read(text.as_bytes());
    let start: String = text.lines().take(3).collect::<Vec<_>>().join("\n");
    let context = || format!("{what}\n{start}\n{guess:#?}\n{:?}", import.bad);
    let mut found: Vec<(&str, u64)> = import
        .keys
        .ids()
        .map(|at| (import.keys.key(at), import.keys.tally(at).rows))
        .collect();
    found.sort_unstable();
    let names: Vec<(String, usize)> = KEYS.iter().map(|(key, times)| (name(*key), *times)).collect();
    let mut expected: Vec<(&str, u64)> = names
        .iter()
        .map(|(name, times)| (name.as_str(), *times as u64))
        .collect();
    expected.sort_unstable();
    assert_eq!(found, expected, "{}", context());
    assert_eq!((import.without_key.rows, import.bad.total()), (6, 0), "{}", context());
    if has_times {
        assert_eq!(import.rate_permille(), Some(4000), "{}", context());
    }
    if has_partitions {
        let placed = placed(&import.keys, &import.key_partitions, None).unwrap_or_else(|| panic!("{}", context()));
        assert_eq!(placed.client(), Some(partitura_keys::ClientHash::Java), "{}", context());
    }
}

/// The output of the console consumer: `DefaultMessageFormatter.writeTo`.
#[derive(Clone, Copy, Debug)]
struct Console {
    timestamp: bool,
    partition: bool,
    offset: bool,
    delivery: bool,
    epoch: bool,
    headers: bool,
    value: bool,
    separator: &'static str,
    headers_separator: &'static str,
    line_separator: &'static str,
    null: &'static str,
}

const PLAIN: Console = Console {
    timestamp: false,
    partition: false,
    offset: false,
    delivery: false,
    epoch: false,
    headers: false,
    value: true,
    separator: "\t",
    headers_separator: ",",
    line_separator: "\n",
    null: "null",
};

impl Console {
    fn write(&self, records: &[Record], value: impl Fn(usize) -> String) -> String {
        let mut text = String::new();
        for (index, record) in records.iter().enumerate() {
            let mut fields = Vec::new();
            if self.timestamp {
                fields.push(format!("CreateTime:{}", record.at_ms));
            }
            if self.partition {
                fields.push(format!("Partition:{}", record.partition));
            }
            if self.offset {
                fields.push(format!("Offset:{}", record.offset));
            }
            if self.delivery {
                fields.push("Delivery:1".to_owned());
            }
            if self.epoch {
                fields.push("Epoch:NOT_PRESENT".to_owned());
            }
            if self.headers {
                let headers: Vec<String> = record
                    .headers
                    .iter()
                    .map(|(name, value)| format!("{name}:{value}"))
                    .collect();
                fields.push(if headers.is_empty() {
                    "NO_HEADERS".to_owned()
                } else {
                    headers.join(self.headers_separator)
                });
            }
            fields.push(record.key.clone().unwrap_or(self.null.to_owned()));
            if self.value {
                fields.push(value(index));
            }
            text += &(fields.join(self.separator) + self.line_separator);
        }
        text
    }
}

fn cart(key: usize) -> String {
    format!("cart-{}", key + 1)
}

#[test]
fn the_console_consumers_fields_are_read_in_any_combination() {
    let records = records(cart);
    for fields in 0..128_u32 {
        let has = |bit: u32| fields & 1 << bit != 0;
        let console = Console {
            timestamp: has(0),
            partition: has(1),
            offset: has(2),
            delivery: has(3),
            epoch: has(4),
            headers: has(5),
            value: has(6),
            ..PLAIN
        };
        let with_json = console.write(&records, json);
        let with_text = console.write(&records, |index| format!("order {index}\tfor {}", index % 7));
        for text in [with_json, with_text] {
            check(
                &format!("{console:?}"),
                &text,
                cart,
                console.timestamp,
                console.partition,
            );
        }
    }
}

#[test]
fn any_separator_of_the_console_consumer_is_read() {
    let records = records(cart);
    for separator in [
        "\t", "::", " => ", "|", ",", ";", ":", " = ", " ", "<>", "###", " | ", "\u{1}", "~", "->",
    ] {
        for fields in [0, 1, 3, 7, 32, 35, 39] {
            let has = |bit: u32| fields & 1 << bit != 0;
            let console = Console {
                timestamp: has(0),
                partition: has(1),
                offset: has(2),
                headers: has(5),
                separator,
                ..PLAIN
            };
            check(
                &format!("{console:?}"),
                &console.write(&records, json),
                cart,
                has(0),
                has(1),
            );
        }
    }
}

#[test]
fn other_record_ends_and_null_texts_of_the_console_consumer_are_read() {
    let records = records(cart);
    let all = Console {
        timestamp: true,
        partition: true,
        offset: true,
        headers: true,
        ..PLAIN
    };
    for line_separator in ["\r\n", "\n\n", "###", "\n---\n", ";", "|||"] {
        for console in [
            Console { line_separator, ..all },
            Console {
                line_separator,
                ..PLAIN
            },
        ] {
            check(
                &format!("{console:?}"),
                &console.write(&records, json),
                cart,
                console.timestamp,
                console.partition,
            );
        }
    }
    for null in ["null", "NULL", "(gone)", "-", ""] {
        let console = Console { null, ..all };
        check(
            &format!("{console:?}"),
            &console.write(&records, json),
            cart,
            true,
            true,
        );
    }
    for headers_separator in [",", ";", " | "] {
        let console = Console {
            headers_separator,
            ..all
        };
        check(
            &format!("{console:?}"),
            &console.write(&records, json),
            cart,
            true,
            true,
        );
    }
}

#[test]
fn messages_of_the_console_consumer_are_not_records() {
    let records = records(cart);
    for console in [
        PLAIN,
        Console {
            timestamp: true,
            headers: true,
            ..PLAIN
        },
        Console { value: false, ..PLAIN },
    ] {
        let mut lines: Vec<String> = console.write(&records, json).lines().map(str::to_owned).collect();
        lines.insert(0, "Option --property is deprecated and will be removed in a future version. Use --formatter-property instead.".into());
        lines.insert(
            1,
            "The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out."
                .into(),
        );
        lines.push("[2026-12-17 19:09:40,433] ERROR Error processing message, terminating consumer process:  (org.apache.kafka)".into());
        lines.push("org.apache.kafka.common.errors.TimeoutException".into());
        lines.push("Processed a total of 40 messages".into());
        check(
            &format!("{console:?}"),
            &(lines.join("\n") + "\n"),
            cart,
            console.timestamp,
            false,
        );
    }
}

#[test]
fn values_may_contain_line_ends() {
    let records = records(cart);
    let pretty = |index: usize| format!("{{\n  \"total\": {index},\n  \"items\": [\n    {{\"a\": \"x, y\"}}\n  ]\n}}");
    let text = |index: usize| format!("first line {index}\nsecond line\n");
    for console in [
        PLAIN,
        Console {
            timestamp: true,
            partition: true,
            ..PLAIN
        },
        Console {
            separator: "::",
            ..PLAIN
        },
    ] {
        check(
            &format!("pretty {console:?}"),
            &console.write(&records, pretty),
            cart,
            console.timestamp,
            console.partition,
        );
        if console.separator == "\t" {
            check(
                &format!("lines {console:?}"),
                &console.write(&records, text),
                cart,
                console.timestamp,
                console.partition,
            );
        }
    }
}

#[test]
fn many_kinds_of_keys_are_read() {
    type Names = [(&'static str, fn(usize) -> String); 13];
    let names: Names = [
        ("with spaces", |key| format!("New York {key}")),
        ("with colons", |key| format!("user:{key}:eu")),
        ("numbers", |key| format!("{}", 1001 + key * 37)),
        ("JSON", |key| format!(r#"{{"id":{key},"name":"a, b: c"}}"#)),
        ("addresses", |key| format!("anna.{key}@example.com")),
        ("UUIDs", |key| format!("3f2504e0-4f89-11d3-9a0c-0305e82c33{key:02}")),
        ("other letters", |key| format!("köln-{key}")),
        ("paths", |key| format!("/orders/{key}/items")),
        ("braces", |key| format!("{{{key}}}")),
        ("an index", |key| format!("cart[{key}]")),
        ("a call", |key| format!("cart({key})")),
        ("brackets", |key| format!("[{key}]")),
        ("long", |key| "x".repeat(300) + &key.to_string()),
    ];
    for (what, name) in names {
        let records = records(name);
        for separator in ["\t", "::", " => ", ":", ",", "|"] {
            for partition in [false, true] {
                let console = Console {
                    timestamp: partition,
                    partition,
                    separator,
                    ..PLAIN
                };
                check(
                    &format!("{what} {console:?}"),
                    &console.write(&records, json),
                    name,
                    partition,
                    partition,
                );
            }
        }
    }
}

/// The output of kcat with `-f`. A missing key is written as an empty text, or as `NULL` with `-Z`.
fn kcat(format: &str, records: &[Record], null: &str, value: impl Fn(usize) -> String) -> String {
    let mut text = String::new();
    for (index, record) in records.iter().enumerate() {
        let value = value(index);
        let key = record.key.clone().unwrap_or(null.to_owned());
        let headers: Vec<String> = record
            .headers
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        let mut letters = format.chars();
        while let Some(char) = letters.next() {
            let _ = match char {
                '%' => match letters.next() {
                    Some('k') => write!(text, "{key}"),
                    Some('K') => write!(text, "{}", record.key.as_ref().map_or(-1, |key| key.len() as i64)),
                    Some('s') => write!(text, "{value}"),
                    Some('S') => write!(text, "{}", value.len()),
                    Some('t') => write!(text, "orders"),
                    Some('p') => write!(text, "{}", record.partition),
                    Some('o') => write!(text, "{}", record.offset),
                    Some('T') => write!(text, "{}", record.at_ms),
                    Some('h') => write!(text, "{}", headers.join(",")),
                    other => panic!("%{other:?}"),
                },
                char => write!(text, "{char}"),
            };
        }
    }
    text
}

#[test]
fn custom_formats_of_kcat_are_read() {
    let records = records(cart);
    for format in [
        "%k::%s\n",
        "%k\t%s\n",
        "%k:%s\n",
        "%k %s\n",
        "Topic %t [%p] at offset %o: key %k: %s\n",
        "%t [%p] at offset %o: key %k: %s\n",
        "%t [%p] %o %k: %s\n",
        "[%p] %k => %s\n",
        "%k [%p] => %s\n",
        "%p|%o|%k|%s\n",
        "%p %o %k %s\n",
        "%T %p %o %k %s\n",
        "%T,%p,%k,%s\n",
        "%t:%p:%o:%k:%s\n",
        "%k|%p|%o|%s\n",
        "%k %s %p %o\n",
        "%k\t%s\t%p\t%o\t%T\n",
        "%s\t%k\n",
        "p=%p o=%o k=%k v=%s\n",
        "Partition: %p, Offset: %o, Key: %k, Value: %s\n",
        "key=%k, value=%s, timestamp=%T\n",
        "\nKey (%K bytes): %k\t\nValue (%S bytes): %s\nTimestamp: %T\tPartition: %p\tOffset: %o\n--\n",
        "%k###%s@@@",
    ] {
        for null in ["", "NULL"] {
            let what = format!("kcat -f {format:?} null {null:?}");
            check(
                &what,
                &kcat(format, &records, null, json),
                cart,
                format.contains("%T"),
                format.contains("%p"),
            );
        }
    }
}

#[test]
fn text_values_of_kcat_are_read() {
    let records = records(cart);
    for format in [
        "%k\t%s\n",
        "%k::%s\n",
        "%k => %s\n",
        "%p %o %k %s\n",
        "%T|%p|%k|%s\n",
        "Topic %t [%p] at offset %o: key %k: %s\n",
        "key=%k, value=%s, timestamp=%T\n",
        "\nKey (%K bytes): %k\t\nValue (%S bytes): %s\nTimestamp: %T\tPartition: %p\tOffset: %o\n--\n",
        "%p %k\n",
        "%k\t%p\t%o\n",
        "%T %k\n",
        "[%p] %k\n",
        "%k [%p]\n",
    ] {
        let what = format!("kcat -f {format:?}");
        let text = kcat(format, &records, "NULL", |index| {
            format!("order {index} of {}", index % 7)
        });
        check(&what, &text, cart, format.contains("%T"), format.contains("%p"));
    }
}

/// A record as a JSON object, with the field names of a tool. A missing key is null, or the field is missing.
fn object(record: &Record, index: usize, names: [&str; 5], null: bool, space: &str) -> String {
    let [key, value, partition, offset, time] = names;
    let mut fields = vec![
        format!("\"{value}\":{}", serde_json::to_string(&json(index)).unwrap()),
        format!("\"{partition}\":{}", record.partition),
        format!("\"{offset}\":{}", record.offset),
        format!("\"{time}\":{}", record.at_ms),
    ];
    match &record.key {
        Some(text) => fields.insert(index % 2, format!("\"{key}\":{}", serde_json::to_string(text).unwrap())),
        None if null => fields.push(format!("\"{key}\":null")),
        None => {}
    }
    format!("{{{space}{}{space}}}", fields.join(&format!(",{space}")))
}

#[test]
fn json_is_read_in_any_arrangement() {
    let records = records(cart);
    let names = [
        ["key", "payload", "partition", "offset", "ts"],
        ["Key", "Value", "Partition", "Offset", "Timestamp"],
        ["record_key", "record_value", "partition_id", "offset", "timestamp"],
        ["key", "value", "partitionID", "offset", "timestamp"],
    ];
    for names in names {
        for null in [false, true] {
            for space in ["", "\n  ", " "] {
                let objects: Vec<String> = records
                    .iter()
                    .enumerate()
                    .map(|(index, record)| object(record, index, names, null, space))
                    .collect();
                for (begin, between, end) in [
                    ("", "\n", "\n"),
                    ("", "\n", ""),
                    ("", "", ""),
                    ("[", ",", "]"),
                    ("[\n", ",\n", "\n]\n"),
                    ("{\"count\":40,\"records\":[", ", ", "],\"next\":null}"),
                ] {
                    let text = format!("{begin}{}{end}", objects.join(between));
                    check(
                        &format!("{names:?} {null} {begin:?} {between:?}"),
                        &text,
                        cart,
                        true,
                        true,
                    );
                }
            }
        }
    }
    let nested = |record: &Record| {
        let key = record
            .key
            .as_ref()
            .map_or("null".to_owned(), |key| format!("\"{key}\""));
        format!(
            r#"{{"record":{{"key":{key},"value":{{"id":7,"total":1}}}},"meta":{{"partition":{}}}}}"#,
            record.partition
        )
    };
    check(
        "nested",
        &records.iter().map(nested).collect::<Vec<_>>().join("\n"),
        cart,
        false,
        true,
    );
}

#[test]
fn csv_of_web_consoles_and_spreadsheets_is_read() {
    let records = records(cart);
    for separator in [",", ";", "\t", "|"] {
        for quote_all in [true, false] {
            for header in [true, false] {
                for line_end in ["\n", "\r\n"] {
                    let cell = |text: &str| {
                        let needs = quote_all || text.contains([',', ';', '\t', '|', '"']);
                        if needs {
                            format!("\"{}\"", text.replace('"', "\"\""))
                        } else {
                            text.to_owned()
                        }
                    };
                    let row = |cells: [&str; 5]| cells.map(cell).join(separator) + line_end;
                    let mut text = if header {
                        row(["Value", "Offset", "Key", "Partition", "Timestamp"])
                    } else {
                        String::new()
                    };
                    for (index, record) in records.iter().enumerate() {
                        let offset = record.offset.to_string();
                        let partition = record.partition.to_string();
                        let key = record.key.as_deref().unwrap_or("");
                        text += &row([&json(index), &offset, key, &partition, &record.at_ms.to_string()]);
                    }
                    check(&format!("{separator:?} {quote_all} {header}"), &text, cart, true, true);
                    let with_line = format!("sep={separator}{line_end}{text}");
                    check(
                        &format!("sep= {separator:?} {quote_all} {header}"),
                        &with_line,
                        cart,
                        true,
                        true,
                    );
                }
            }
        }
    }
}

#[test]
fn counted_lines_are_read() {
    for (what, name) in [
        ("plain", cart as fn(usize) -> String),
        ("with spaces", |key| format!("New York {key}")),
    ] {
        let mut counts: Vec<(usize, String)> = KEYS.iter().map(|(key, times)| (*times, name(*key))).collect();
        counts.push((6, "null".to_owned()));
        counts.push((
            1,
            "Option --property is deprecated and will be removed in a future version.".to_owned(),
        ));
        for by_count in [false, true] {
            if by_count {
                counts.sort_by(|one, other| other.cmp(one));
            } else {
                counts.sort_by(|one, other| one.1.cmp(&other.1));
            }
            for width in [4, 7] {
                let text: String = counts
                    .iter()
                    .map(|(times, key)| format!("{times:width$} {key}\n"))
                    .collect();
                let (guess, import) = read(text.as_bytes());
                let found: Vec<(String, u128)> = import
                    .keys
                    .ids()
                    .map(|at| {
                        (
                            import.keys.key(at).to_owned(),
                            import.keys.tally(at).weight / partitura_keys::ONE,
                        )
                    })
                    .collect();
                for (key, times) in KEYS {
                    assert!(
                        found.contains(&(name(key), times as u128)),
                        "{what}: {found:?} {guess:?}"
                    );
                }
                assert_eq!(
                    (found.len(), import.without_key.weight),
                    (5, 6 * partitura_keys::ONE),
                    "{what}: {found:?}"
                );
            }
        }
    }
}

#[test]
fn lines_that_are_lists_are_keys_with_a_question() {
    for text in ["[1]\n[2]\n[1]\n", "[\"eu\",1]\n[\"eu\",2]\n[\"eu\",1]\n"] {
        let (guess, import) = read(text.as_bytes());
        assert_eq!(
            (guess.layout.format, import.rows),
            (partitura_keys::Format::List, 3),
            "{text}"
        );
        assert!(!guess.ambiguities.is_empty(), "{text}");
    }
}
