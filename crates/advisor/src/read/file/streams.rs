//! Recognises Kafka Streams, alone or in a framework. Its settings are reported as not read, except for the replication
//! factor of its internal topics.

use super::key_path::relaxed;
use super::pair::Pair;
use super::reading::{ConfigFileReader, in_line};
use super::{FormatMatch, placeholder};

/// Setting names that only Kafka Streams has, in lower case and without separators.
const OWN_NAMES: [&str; 3] = ["applicationid", "numstreamthreads", "processingguarantee"];

/// Adds the remarks and cautions about Kafka Streams if the file configures it. `verdict` is the result of the readers
/// of client settings.
pub(super) fn read(documents: &[Vec<Pair>], verdict: FormatMatch, reading: &mut ConfigFileReader) -> FormatMatch {
    let keys: Vec<(String, &Pair)> = documents
        .iter()
        .flatten()
        .map(|pair| (relaxed(&pair.key), pair))
        .collect();
    // The package `org.apache.kafka.streams` also appears in logger names, which do not count.
    let is_of_framework = |key: &str| key.contains("kafkastreams") && !key.contains("orgapache");
    let has_clients = matches!(verdict, Some(Ok(_)));
    let prefix = keys.iter().filter(|_| has_clients).find_map(|(key, _)| {
        let prefix = OWN_NAMES.iter().find_map(|name| key.strip_suffix(name))?;
        (prefix.is_empty() || prefix.contains("kafka") || prefix.contains("streams")).then_some(prefix)
    });
    // A key of any YAML can have these words, such as the name of a module.
    let is_setting = |key: &str| {
        ["spring", "quarkus", "kafkastreams"]
            .iter()
            .any(|start| key.starts_with(start))
    };
    if prefix.is_none()
        && !keys
            .iter()
            .any(|(key, _)| is_of_framework(key) && (has_clients || is_setting(key)))
    {
        return verdict;
    }
    reading.remark("The settings of Kafka Streams were not read. Its clients have other defaults than the usual ones.");
    for (key, pair) in &keys {
        let is_factor = key
            .strip_suffix("replicationfactor")
            .is_some_and(|own| is_of_framework(own) || Some(own) == prefix);
        if is_factor && placeholder::resolve(pair, |_| None).value == "1" {
            reading.caution(format!(
                "Kafka Streams has replication.factor=1{}, so its changelog and repartition topics have one replica. \
                 It stops while their broker is down, and their records are lost with that disk.",
                in_line(pair.line)
            ));
        }
    }
    verdict
        .filter(Result::is_ok)
        .or(Some(Ok("the settings of Kafka Streams")))
}
