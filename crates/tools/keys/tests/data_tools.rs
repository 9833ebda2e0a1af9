//! The partitions in which data tools such as Flink, Spark and rsyslog have put their records on a real broker.

use partitura_keys::{ClientHash, Import, Importer, Partitioner, detect, placed, shares};
use serde::Deserialize;

#[derive(Deserialize)]
struct Placements {
    runs: Vec<Run>,
}

#[derive(Deserialize)]
struct Run {
    tool: String,
    settings: String,
    partitions: u32,
    /// The name of the hash that explains all keys.
    rule: Option<String>,
    keys: Vec<Key>,
}

#[derive(Deserialize)]
struct Key {
    hex: String,
    partitions: Vec<u32>,
}

fn runs() -> Vec<Run> {
    let placements: Placements = serde_json::from_str(include_str!("files/placements.json")).unwrap();
    placements.runs.into_iter().filter(|run| !run.keys.is_empty()).collect()
}

/// Imports one record for each key and partition.
fn import(run: &Run) -> Import {
    let rows = run.keys.iter().flat_map(|key| {
        key.partitions
            .iter()
            .map(|partition| format!("{},{partition}\n", key.hex))
    });
    let text = "key,partition\n".to_owned() + &rows.collect::<String>();
    let mut layout = detect(b"key,partition\nuser-1,1\nuser-2,2\n").layout;
    layout.key_form.encoding = partitura_engine::base::KeyEncoding::Hex;
    let mut importer = Importer::new(layout);
    importer.push(text.as_bytes());
    importer.finish()
}

#[test]
fn the_recognised_partitioner_reproduces_the_real_load() {
    let with_rule: Vec<Run> = runs().into_iter().filter(|run| run.rule.is_some()).collect();
    assert_eq!(with_rule.len(), 34);
    for run in with_rule {
        let context = format!("{}: {}", run.tool, run.settings);
        let mut import = import(&run);
        let placed = placed(&import.keys, &import.key_partitions, Some(run.partitions));
        let named = ClientHash::ALL
            .into_iter()
            .find(|hash| Some(hash.key_hash().name()) == run.rule.as_deref());
        // One key fits several partitioners, so the user has to choose.
        let partitioner = Partitioner::new(named.filter(|_| run.keys.len() == 1), placed.as_ref());
        assert_eq!(
            Some(partitioner.hash.key_hash().name()),
            run.rule.as_deref(),
            "{context}"
        );
        import.keys.set_partitioner(partitioner.hash);
        let in_file = import.key_partitions.shares(&import.keys, run.partitions);
        assert_eq!(Some(shares(&import.keys, run.partitions)), in_file, "{context}");
    }
}

#[test]
fn no_partitioner_is_recognised_where_none_fits() {
    for run in runs().into_iter().filter(|run| run.rule.is_none()) {
        let import = import(&run);
        let placed = placed(&import.keys, &import.key_partitions, Some(run.partitions)).unwrap();
        assert_eq!(placed.client(), None, "{}: {}", run.tool, run.settings);
    }
}
