//! What the search finds in the real texts.

use crate::files::{chapters, read};
use partitura_handbook::lesson_address;
use partitura_handbook::search::{Hit, HitKind, SearchIndex, SearchResults, SearchTexts};
use partitura_lesson::practice::QuestionBank;
use partitura_lesson::{ListedLesson, Scenario};
use std::sync::LazyLock;

static INDEX: LazyLock<SearchIndex> = LazyLock::new(|| {
    let files: Vec<String> = QuestionBank::paths().map(|path| read(&path)).collect();
    SearchIndex::new(&SearchTexts {
        lessons: ListedLesson::all()
            .filter_map(|lesson| Scenario::built_in(lesson.id))
            .collect(),
        questions: Some(QuestionBank::parse(&files).unwrap()),
        chapters: chapters(),
    })
});

/// The best lesson, and what people type to find it.
const BEST: &[(&str, &str)] = &[
    ("kafka-in-one-picture", "basics"),
    ("world-cup", "partition, ordering"),
    ("keys-and-partitions", "hash, hashing, murmur, partition key"),
    ("one-owner", "consumer group, What is a consumer group?"),
    ("broker-dies", "replica, replication, leader election, failover"),
    (
        "hot-partition",
        "hot, hot partitions, hot key, hot spot, skew, hot partiton",
    ),
    ("salting", "salt, salting"),
    ("what-acks-buys", "acks, acks=all, durability"),
    ("said-twice", "idempotent, idempotence, idempot, idempotant, duplicates"),
    ("backpressure", "backpressure, back pressure, backpresure, backp"),
    ("stop-the-world", "rebalance, rebalancing, rebal, rebalnce, KIP-848"),
    ("before-or-after", "offset, offsets, at least once, at-most-once"),
    ("slow-not-dead", "max.poll.interval.ms, consumer lag"),
    ("poison-record", "poison pill"),
    ("retry-topics", "DLQ, dlqs, dead letter, dead-letter queue, retries"),
    ("effectively-once", "deduplication, idempotent consumer"),
    ("slow-follower", "ISR, in-sync replicas"),
    ("last-replica", "min.insync.replicas, unclean election"),
    ("network-cut", "split brain"),
    ("retention", "retention, retension, TTL"),
    ("user-profiles", "compaction, compacted"),
    (
        "topic-to-topic",
        "transaction, read_committed, exactly once, exactly-once, EOS, exaclty once",
    ),
    ("dual-write", "outbox, CDC, change data capture, Debezium"),
    ("dual-write", "dual write"),
    ("rebuild-state", "event sourcing, eventsourcing"),
    ("clicks-per-minute", "window, windowing, tumbling"),
    ("table-join", "join"),
    ("schema-registry", "schema evolution, avro"),
    ("kafka-or-rabbitmq", "rabbit"),
    ("sqs-and-pulsar", "visibility timeout"),
    ("controllers", "KRaft, zookeeper, zookeper"),
    ("region-fails", "MirrorMaker, mirror maker, disaster recovery"),
    ("noisy-client", "quota, noisy neighbor"),
];

fn first(results: &SearchResults, kind: HitKind) -> Option<&Hit> {
    results.hits.iter().find(|hit| hit.kind == kind)
}

fn wrong_answers(index: &SearchIndex, cases: &[(&str, &str)]) -> Vec<String> {
    let mut wrong = Vec::new();
    for (id, queries) in cases {
        for query in queries.split(", ") {
            let found = first(&index.find(query), HitKind::Lesson).map(|hit| hit.address.clone());
            if found != Some(lesson_address(id, None)) {
                wrong.push(format!("{query}: {found:?}, and not {id}"));
            }
        }
    }
    wrong
}

#[test]
fn the_best_lesson_comes_first() {
    assert_eq!(wrong_answers(&INDEX, BEST), [""; 0]);
}

#[test]
fn each_lesson_is_first_for_its_term_even_before_any_file_has_arrived() {
    let terms: Vec<(&str, &str)> = ListedLesson::all().map(|lesson| (lesson.id, lesson.term)).collect();
    for index in [&INDEX, &SearchIndex::new(&SearchTexts::default())] {
        assert_eq!(wrong_answers(index, &terms), [""; 0]);
    }
}

#[test]
fn a_word_in_the_text_finds_its_lesson_and_shows_its_sentence() {
    let mut lesson = Scenario::built_in("world-cup").unwrap();
    lesson.steps[1].title = "First. A vuvuzela is loud".to_owned();
    let texts = SearchTexts {
        lessons: vec![lesson],
        ..SearchTexts::default()
    };
    let hits = SearchIndex::new(&texts).find("vuvuzelas").hits;
    let found: Vec<(&str, &str)> = hits.iter().map(|hit| (&*hit.address, &*hit.excerpt)).collect();
    assert_eq!(found, [("#v1;scenario=world-cup", "A vuvuzela is loud")]);
}

#[test]
fn a_term_is_found_in_the_glossary_the_practice_and_the_handbook() {
    let results = INDEX.find("compaction");
    let address = |kind| first(&results, kind).unwrap().address.as_str();
    assert_eq!(first(&results, HitKind::Term).unwrap().title, "compaction");
    assert_eq!(address(HitKind::Question), "#practice;question=what-is-compaction");
    assert_eq!(address(HitKind::Section), "#handbook;chapter=log;heading=compaction");
    for (query, term) in [("dlq", "dead-letter queue"), ("isr", "ISR")] {
        assert_eq!(first(&INDEX.find(query), HitKind::Term).unwrap().title, term);
    }
}

#[test]
fn a_correction_is_named_and_nonsense_finds_nothing() {
    assert_eq!(INDEX.find("Hot partiton").corrected.as_deref(), Some("hot partition"));
    assert_eq!(INDEX.find("hot parti").corrected, None);
    for query in ["", " ?! ", "xylophone", "xylophone broker", "İ🙂ß", &"é".repeat(5_000)] {
        assert_eq!(INDEX.find(query), SearchResults::default(), "{query}");
    }
}

#[test]
fn the_best_match_comes_first_whatever_its_kind() {
    let best = |query| INDEX.find(query).hits.swap_remove(0);
    assert_ne!(best("why is kafka fast").kind, HitKind::Lesson);
    assert_eq!(best("dead lettre").address, lesson_address("retry-topics", None));
    assert_eq!(best("offset").address, lesson_address("before-or-after", None));
    assert_eq!(best("hot partition").address, lesson_address("hot-partition", None));
}
