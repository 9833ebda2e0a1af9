//! Where Spring Cloud Stream and Confluent's Rust client put records, as measured.

use partitura_engine::client::producer::clients::Client;
use serde::Deserialize;

use crate::files;
use crate::tally::Tally;

const SPRING: &str = "Spring Cloud Stream (partition-key-expression)";
const RUST: &str = "confluent-kafka (Rust)";
/// The libraries whose vectors are in `shippers.json`.
pub(crate) const LIBRARIES: [&str; 2] = [SPRING, RUST];

#[derive(Deserialize)]
struct Measured {
    runs: Vec<Run>,
}

#[derive(Deserialize)]
struct Run {
    tool: String,
    version: String,
    settings: String,
    partitions: u32,
    /// Each key as text, with its partition.
    vectors: Vec<(String, u32)>,
}

/// Returns the client that a run has measured, or `None` for a tool that the engine does not list.
fn client_of(run: &Run) -> Option<Client> {
    let name = match &*run.tool {
        // Up to 5.0, a `Long` has a hash code of its own. The engine only has the rule for text.
        "Spring Cloud Stream" if run.version.starts_with("5.0") && run.settings.ends_with("Long") => return None,
        "Spring Cloud Stream" => SPRING,
        RUST => RUST,
        _ => return None,
    };
    let own = Client::all().filter(|client| client.library.name == name && client.library.version == run.version);
    // The Rust client ignores the settings of librdkafka and of Java, so those runs have its default.
    let chosen = own.clone().find(|client| client.setting.text == run.settings);
    let client = chosen.or_else(|| own.clone().find(|client| client.is_default()));
    Some(client.unwrap_or_else(|| panic!("{name} {} is not listed", run.version)))
}

#[test]
fn keys_land_where_spring_cloud_stream_and_confluents_rust_client_put_them() {
    if files::is_left_out("shippers.json") {
        return;
    }
    let measured: Measured = files::object("shippers.json");
    let mut tally = Tally::new("shippers");
    let mut compared = Vec::new();
    for run in &measured.runs {
        let Some(client) = client_of(run) else { continue };
        compared.push(client);
        for (key, expected) in &run.vectors {
            let got = client.partitioner().partition(key.as_bytes(), run.partitions);
            let id = format!(
                "{} {}, {}: {key:?} of {}",
                run.tool, run.version, run.settings, run.partitions
            );
            tally.case(&id, &Some(*expected), &got);
        }
    }
    tally.finish();
    for client in Client::all().filter(|client| LIBRARIES.contains(&client.library.name)) {
        assert!(compared.contains(&client), "no vectors for {client:?}");
    }
}
