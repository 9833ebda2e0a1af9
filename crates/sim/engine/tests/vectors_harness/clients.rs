//! Where clients put records, as measured.

use partitura_engine::client::producer::clients::Client;
use serde::Deserialize;
use std::collections::BTreeMap;

use crate::tally::Tally;
use crate::{files, shippers};

#[derive(Deserialize)]
struct Measured {
    clients: Vec<Row>,
}

#[derive(Deserialize)]
struct Row {
    client: String,
    version: String,
    language: String,
    setting: String,
    #[serde(default)]
    default: bool,
    /// By the number of partitions, then by the key. `None` for a client without a partitioner.
    partitions: Option<BTreeMap<String, BTreeMap<String, Option<u32>>>>,
}

fn identity(client: Client) -> ([&'static str; 4], bool) {
    let library = client.library;
    let setting = client.setting;
    let texts = [library.name, library.version, library.language, setting.text];
    (texts, client.is_default())
}

#[test]
fn keys_land_where_each_client_puts_them() {
    if files::is_left_out("clients.json") {
        return;
    }
    let measured: Measured = files::object("clients.json");
    let rows = &measured.clients;
    let expected: Vec<_> = rows
        .iter()
        .map(|row| {
            (
                [&*row.client, &*row.version, &*row.language, &*row.setting],
                row.default,
            )
        })
        .collect();
    let clients = Client::all().filter(|client| !shippers::LIBRARIES.contains(&client.library.name));
    assert_eq!(clients.clone().map(identity).collect::<Vec<_>>(), expected);

    let mut tally = Tally::new("clients");
    for (client, row) in clients.zip(rows) {
        let counts = row.partitions.iter().flatten();
        for (count, keys) in counts {
            let partitions = count
                .parse()
                .unwrap_or_else(|_| panic!("{count} is no number of partitions"));
            for (key, expected) in keys {
                let got = client.partitioner().partition(key.as_bytes(), partitions);
                let id = format!("{} {}, {}: {key:?} of {count}", row.client, row.version, row.setting);
                tally.case(&id, expected, &got);
            }
        }
        if row.partitions.is_none() {
            assert_eq!(client.partitioner().partition(b"user-1", 6), None, "{}", row.client);
        }
    }
    tally.finish();
}
