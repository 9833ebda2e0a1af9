//! Dumps whose records name several topics.

use crate::files::hottest;
use partitura_keys::{
    ALL_TOPICS, ClientHash, Import, Importer, LayoutSource, PlacedBy, Problem, check, detect, detect_written, placed,
};

/// Prints `run` records of a topic with 6 partitions and as many of one with 12, in turns.
fn dump(format: &str, run: usize) -> String {
    let record = |index: usize| {
        let (topic, partitions) = [("orders", 6), ("refunds", 12)][index / run % 2];
        let key = format!("cart-{}", index % 41);
        let partition = ClientHash::Java.partition(key.as_bytes(), partitions).unwrap();
        let line = format
            .replace("%t", topic)
            .replace("%k", &key)
            .replace("%o", &index.to_string());
        line.replace("%p", &partition.to_string()) + "\n"
    };
    (0..600).map(record).collect()
}

fn read_topic(text: &str, topic: &str) -> Result<Import, Problem> {
    let mut layout = detect(text.as_bytes()).layout;
    layout.chosen_topic = Some(topic.to_owned());
    let layout = detect_written(text.as_bytes(), layout).layout;
    let mut importer = Importer::new(layout.clone());
    importer.push(text.as_bytes());
    let import = importer.finish();
    check(text.as_bytes(), &layout, LayoutSource::Detected, &import).map_err(|refusal| refusal.problem)?;
    Ok(import)
}

#[test]
fn the_user_chooses_among_several_topics() {
    for (header, format) in [
        (
            "",
            r#"{"topic":"%t","partition":%p,"offset":%o,"key":"%k","payload":"x"}"#,
        ),
        ("Topic,Partition,Key\n", "%t,%p,%k"),
        ("", "Topic %t [%p] at offset %o: key %k: paid"),
        ("", "%t [%p] at offset %o: key %k: paid"),
        ("", "%t [%p] %k {\"n\":1}"),
    ] {
        for run in [1, 300] {
            let text = header.to_owned() + &dump(format, run);
            let refusal = hottest(&text).unwrap_err();
            let line = (header.lines().count() + run + 1) as u64;
            assert_eq!(
                (refusal.problem, refusal.line.number),
                (Problem::SeveralTopics, line),
                "{format}"
            );

            let import = read_topic(&text, "refunds").unwrap();
            assert_eq!(import.topics, ["orders", "refunds"]);
            let placed = placed(&import.keys, &import.key_partitions, None).unwrap();
            assert_eq!(
                (import.rows, placed.partitions, placed.by),
                (300, 12, PlacedBy::Client(ClientHash::Java, 0))
            );
        }
    }
}

#[test]
fn the_chosen_topic_must_exist() {
    let text = "topic,key\norders,a\nrefunds,b\n";
    let rows = |topic| read_topic(text, topic).map(|import| import.rows);
    assert_eq!((rows("order"), rows(ALL_TOPICS)), (Err(Problem::UnknownTopic), Ok(2)));
}

#[test]
fn topics_without_a_label_are_not_taken_for_keys() {
    for format in [
        "%t\t%p\t%k",
        "%t,%p,%o,%k,paid",
        "%t %p %o %k paid",
        "%t:%p:%k",
        "%t %p %k {\"n\":1}",
    ] {
        for run in [1, 300] {
            let result = hottest(&dump(format, run));
            assert!(result.is_err(), "{format} {run}: {result:?}");
        }
    }
}
