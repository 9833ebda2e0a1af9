//! Warns about Kubernetes storage that does not outlive its pod.

use super::container::Container;
use super::reading::{ConfigFileReader, in_line};
use super::tree::Tree;

fn caution(what: &str, line: usize, reading: &mut ConfigFileReader) {
    reading.caution(format!(
        "With {what}{}, a pod that is restarted has lost its data. The answers here take a node to come back with \
         its disk.",
        in_line(line)
    ));
}

/// Checks the `storage` of a resource of Strimzi. JBOD has a type for each volume.
pub(super) fn check_strimzi(storage: &Tree, reading: &mut ConfigFileReader) {
    let volumes = storage.get("volumes");
    let mut kinds = std::iter::once(storage)
        .chain(volumes.items())
        .map(|volume| volume.get("type"));
    if let Some(kind) = kinds.find(|kind| kind.is("ephemeral")) {
        caution("ephemeral storage", kind.line, reading);
    }
}

/// Warns if the Helm values for one kind of node disable persistence.
pub(super) fn check_chart(values: &Tree, reading: &mut ConfigFileReader) {
    let enabled = values.at("persistence.enabled");
    if enabled.is("false") {
        caution("persistence.enabled: false", enabled.line, reading);
    }
}

/// Warns if a broker's log directory is on an `emptyDir` volume. `tree` is the entry of `container` in the `pod`.
pub(super) fn check_pod(pod: &Tree, tree: &Tree, container: &Container, reading: &mut ConfigFileReader) {
    let mut variables = container.variables.iter();
    let folders = variables.rfind(|pair| pair.key.ends_with("_LOG_DIRS") && !pair.is_unresolved());
    let has_logs = |path: &str| match folders {
        Some(folders) => folders.value.split(',').any(|folder| folder.starts_with(path)),
        None => ["/data", "/bitnami/kafka", "/lib/kafka", "-logs"]
            .iter()
            .any(|end| path.ends_with(end)),
    };
    let mounts = tree.get("volumeMounts");
    let paths = mounts
        .items()
        .iter()
        .map(|mount| (mount.get("mountPath").text().trim_end_matches('/').to_owned(), mount));
    // The deepest mount hides those above it.
    let Some((_, mount)) = paths
        .filter(|(path, _)| has_logs(path))
        .max_by_key(|(path, _)| path.len())
    else {
        return;
    };
    let name = mount.get("name");
    let volumes = pod.get("volumes");
    let is_empty_dir =
        |volume: &&Tree| volume.get("name").is(name.text()) && volume.entries().any(|(key, _)| key == "emptyDir");
    if let Some(volume) = volumes.items().iter().find(is_empty_dir) {
        caution("the emptyDir", volume.line, reading);
    }
}
