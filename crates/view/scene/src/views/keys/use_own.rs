//! Turns the user's own keys into the workload of a run, and writes the messages about the imported file.

use partitura_engine::client::producer::partitioner_class::NamedPartitioner;
use partitura_engine::setup::{Setting, SettingKind};
use partitura_format::{capitalised, counted, grouped, percent_exact, shortened};
use partitura_keys::{
    Ambiguity, ByteSkew, ClientHash, Field, Format, Guess, Import, InferredPartitioning, Layout, SampleRecord,
    Workload, about_schema_id, decimal, schema_ids, workload,
};

/// The maximum number of keys in a workload. More would not fit into a link.
const MAX_KEYS: usize = 1_000;

/// Returns the settings with which a run sends the imported keys, with their weights and at their rate. `partitions`
/// also sets the topic's partition count.
pub fn settings(import: &Import, partitions: Option<u32>) -> Vec<(&'static Setting, String)> {
    let imported = workload(import, MAX_KEYS);
    let mut settings = vec![
        (Setting::OWN_KEYS, imported.own_keys()),
        (Setting::OWN_WEIGHTS, imported.own_weights()),
        (Setting::KEYS, "weights".to_owned()),
        (Setting::KEY, "subject".to_owned()),
    ];
    // Java's hash is the default. For another client's, choose a partitioner class that hashes keys the same way.
    let hash = import.keys.partitioner();
    if hash != ClientHash::Java {
        let class = NamedPartitioner::all().find(|class| class.by_key.hash() == Some(hash.key_hash()));
        settings.extend(class.map(|class| (Setting::PARTITIONER_CLASS, class.name.to_owned())));
    }
    // `within` clamps a number to the setting's limits.
    if let Some(rate) = imported.rows_per_s {
        settings.push((Setting::RATE, within(Setting::RATE, rate)));
    }
    if let Some(partitions) = partitions {
        settings.push((Setting::PARTITIONS, within(Setting::PARTITIONS, u64::from(partitions))));
    }
    settings
}

/// Clamps a number to the limits of a setting.
fn within(setting: &Setting, n: u64) -> String {
    match setting.kind {
        SettingKind::Number { min, max } => n.clamp(min, max),
        _ => n,
    }
    .to_string()
}

/// Describes in sentences the workload that is made from an import, and everything that it leaves out.
pub fn describe_workload(import: &Import) -> Vec<String> {
    let Workload {
        keys,
        stand_ins,
        exact,
        covered_permille,
        left_out,
        rows_per_s,
        ..
    } = workload(import, MAX_KEYS);
    let mut sentences = vec![format!(
        "{} with {} of the load.",
        counted(keys.len() as u64, "key"),
        percent_exact(u64::from(covered_permille))
    )];
    let partitioner = import.keys.partitioner();
    // Name the partitioner if it is not the default, or if the file has partitions of its own, which the run ignores.
    if !import.key_partitions.is_empty() || partitioner != ClientHash::Java {
        sentences.push(format!(
            "The run places them with the partitioner {}.",
            partitioner.name()
        ));
    }
    // A key that a run cannot hold gets a short name as a stand-in. That has the key's hash only with Java's murmur2.
    let renamed = if partitioner.key_hash() == ClientHash::Java.key_hash() {
        "that a run cannot hold (too long, or not plain text). They go to the same partitions"
    } else {
        "that a run cannot hold (too long, or not plain text). They may go to other partitions"
    };
    for (before, count, noun, after) in [
        ("Left out:", left_out.lighter, "key", "with the least load"),
        ("Short names stand for", stand_ins as u64, "key", renamed),
        ("Left out:", left_out.weightless, "key", "of weight 0"),
        ("Left out:", left_out.without_key.rows, "row", "without a key"),
    ] {
        if count > 0 {
            sentences.push(format!("{before} {} {after}.", counted(count, noun)));
        }
    }
    if !exact {
        sentences.push("The weights are rounded.".to_owned());
    }
    sentences.push(match rows_per_s {
        Some(rate) => format!("{} per second, from the times in the rows.", counted(rate, "record")),
        None => "The rows have no times, so the rate stays as it is.".to_owned(),
    });
    sentences
}

/// Summarises an import: `3 rows, 2 keys`. Also mentions rows without a key.
pub fn summary(import: &Import) -> String {
    let mut text = format!(
        "{}, {}",
        counted(import.rows, "row"),
        counted(import.keys.len() as u64, "key")
    );
    if import.without_key.rows > 0 {
        // `key_partitions` is empty unless the file says which partition each row is in.
        let counted_in = if import.key_partitions.is_empty() {
            "they spread evenly, and are not in the bars"
        } else {
            "they count only in the load that the file shows"
        };
        let rows = counted(import.without_key.rows, "row");
        text.push_str(&format!(". {rows} without a key: {counted_in}"));
    }
    text
}

/// Says what was read from a record: `key “cart-1”, P3`.
pub fn record_reading(record: &SampleRecord, import: &Import) -> String {
    let key = record.key.map(|key| shortened(import.keys.key(key), 60));
    let mut fields = vec![key.map_or("no key".to_owned(), |key| format!("key “{key}”"))];
    fields.extend(record.partition.map(|partition| format!("P{partition}")));
    fields.extend(record.weight.map(|weight| format!("weight {}", decimal(weight))));
    fields.join(", ")
}

/// Returns sentences about how a file's records were produced: the load of its partitions, which partitioner placed the
/// keys, and whether the keys have a schema id.
pub fn writers(import: &Import, placed: Option<&InferredPartitioning>) -> Vec<String> {
    let placed = placed.map(InferredPartitioning::sentence);
    let schema = schema_ids(&import.keys).first().map(|id| about_schema_id(*id));
    let in_file = import.key_partitions.sentences();
    let name = |key| format!("The key {}", shortened(import.keys.key(key), 40));
    let large_key = ByteSkew::of_keys(&import.keys).map(|skew| skew.sentence(&name(skew.index)));
    in_file
        .into_iter()
        .chain(large_key)
        .chain(placed)
        .chain(schema)
        .collect()
}

/// An assumption about the layout of an imported file, and the alternative that the user can switch to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assumption {
    /// The sentence that states the assumption, after the question to the user if there is one.
    pub text: String,
    /// The label of the button that switches to the alternative.
    pub button: String,
    /// The file layout under the alternative assumption.
    pub layout: Layout,
}

/// Returns what reading an imported file with `layout` assumes, and a button that switches to the other possible
/// layout. Returns `None` if the `guess` at the layout was unambiguous, or if `layout` is neither of its candidates.
pub fn assumption(guess: &Guess, layout: &Layout) -> Option<Assumption> {
    let Ambiguity {
        question,
        assumed,
        otherwise,
        layout: other,
        ..
    } = guess.ambiguities.first()?;
    // If the user has switched to the other layout, the two swap roles.
    let (assumed, otherwise, other) = match layout {
        layout if *layout == guess.layout => (assumed, otherwise, other),
        layout if layout == other => (otherwise, assumed, &guess.layout),
        _ => return None,
    };
    let question = question.map_or(String::new(), |question| capitalised(question) + " ");
    Some(Assumption {
        text: format!("{question}Assumed: {assumed}."),
        button: capitalised(otherwise),
        layout: other.clone(),
    })
}

/// Returns why no metrics can be computed for a file, or `None` if they can.
pub fn problem(import: &Import, layout: &Layout) -> Option<String> {
    if import.rows == 0 {
        return Some("There are no rows.".to_owned());
    }
    if !import.keys.is_empty() {
        let weightless = import.keys.total().weight == 0;
        return weightless.then(|| "All weights are 0: is that the right column?".to_owned());
    }
    // Without keys, a file can still show the load of its partitions.
    if !import.key_partitions.is_empty() {
        return None;
    }
    let rows = grouped(import.rows);
    Some(format!(
        "None of the {rows} rows has a key in “{}”. Choose another field.",
        name(layout)
    ))
}

fn name(layout: &Layout) -> String {
    match (&layout.key, &layout.format) {
        (_, Format::List) => "the line".to_owned(),
        (Field::Column(column), Format::Pattern(pattern)) => pattern
            .fields()
            .nth(*column)
            .map_or("the key", |what| what.name())
            .to_owned(),
        (Field::Column(column), _) => format!("column {}", column + 1),
        (Field::Path(path), _) => path.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_keys::{Importer, placed};

    fn import(layout: &Layout, text: &str) -> Import {
        let mut importer = Importer::new(layout.clone());
        importer.push(text.as_bytes());
        importer.finish()
    }

    fn csv() -> Layout {
        Layout {
            format: Format::CSV,
            ..Layout::list()
        }
    }

    #[test]
    fn a_list_becomes_keys_with_their_counts() {
        let import = import(&Layout::list(), "a\nb\na\na\n");
        let settings = settings(&import, Some(8));
        let value = |name: &str| {
            settings
                .iter()
                .find(|(of, _)| of.name == name)
                .map(|(_, value)| value.as_str())
        };
        assert_eq!((value("own.keys"), value("own.weights")), (Some("a\nb\n"), Some("3,1")));
        assert_eq!(
            (value("keys"), value("partitions"), value("rate")),
            (Some("weights"), Some("8"), None)
        );
        assert!(
            describe_workload(&import)[0].starts_with("2 keys"),
            "{:?}",
            describe_workload(&import)
        );
    }

    #[test]
    fn numbers_are_clamped_to_the_limits_of_a_run() {
        assert_eq!(within(Setting::PARTITIONS, 256), "128");
    }

    #[test]
    fn keys_that_are_left_out_are_reported() {
        let text: String = (0..1_500).map(|i| format!("k{i}\n")).collect();
        let told = describe_workload(&import(&Layout::list(), &text));
        assert!(
            told.iter().any(|line| line.contains("500 keys with the least load")),
            "{told:?}"
        );
    }

    #[test]
    fn keys_that_no_setting_can_hold_get_short_names() {
        let import = import(&Layout::list(), &format!("a\n{}\n", "x".repeat(1_000)));
        let told = describe_workload(&import);
        assert!(
            told.iter().any(|line| line.contains("stand for 1 key that")),
            "{told:?}"
        );
        assert_eq!(settings(&import, None)[1].1, "1,1");
    }

    #[test]
    fn an_assumption_can_be_reversed_and_restored() {
        let guess = partitura_keys::detect(b"\"cart-1\"\t{\"a\":1}\n\"cart-2\"\t{\"a\":2}\n");
        let first = assumption(&guess, &guess.layout).unwrap();
        assert_eq!(
            first.text,
            "Are the quotes part of the key? Assumed: the quotes are part of the key."
        );
        assert_eq!(first.button, "The quotes are not part of the key");
        let back = assumption(&guess, &first.layout).unwrap();
        assert_eq!(
            (back.button.as_str(), &back.layout),
            ("The quotes are part of the key", &guess.layout)
        );
        assert_eq!(assumption(&guess, &Layout::list()), None);
    }

    #[test]
    fn a_file_with_partitions_shows_who_placed_the_keys() {
        let text: String = (0..40)
            .map(|i| {
                format!(
                    "cart-{i}\t{}\n",
                    partitura_keys::ClientHash::ConsistentRandom
                        .partition(format!("cart-{i}").as_bytes(), 6)
                        .unwrap()
                )
            })
            .collect();
        let guess = partitura_keys::detect(text.as_bytes());
        let import = import(&guess.layout, &text);
        let placed = placed(&import.keys, &import.key_partitions, None);
        let told = writers(&import, placed.as_ref());
        assert!(told.len() == 2 && told[1].contains("consistent_random"), "{told:?}");
    }

    #[test]
    fn a_file_without_usable_keys_says_why() {
        assert_eq!(
            problem(&import(&csv(), ""), &csv()).as_deref(),
            Some("There are no rows.")
        );
        let json = Layout {
            format: Format::JsonLines,
            key: Field::Path("user.id".to_owned()),
            ..csv()
        };
        let told = problem(&import(&json, "{\"id\":1}\n"), &json).unwrap();
        assert!(told.contains("user.id"), "{told}");
        assert_eq!(problem(&import(&csv(), "a\n"), &csv()), None);
    }
}
