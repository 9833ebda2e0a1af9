//! Micronaut Kafka. A named client has the settings of `kafka.*`, but not those of the client `default`
//! (`KafkaProducerConfiguration`, 5.4).

use super::FormatMatch;
use super::application::{self, ApplicationFile, ProfileDocument};
use super::client_facts::{CLIENT_ROLES, COMMON_CLIENT_SETTINGS, ClientFacts, ClientScope};
use super::key_path::KeyPath;
use super::pair::Pair;
use super::reading::{ConfigFileReader, supported_name};
use crate::cluster::Syntax;

pub(super) fn read(documents: &[Vec<Pair>], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    let has = |words: &str| {
        documents
            .iter()
            .flatten()
            .any(|pair| KeyPath::new(&pair.key).after(words).is_some())
    };
    let has_named = has("kafka.producers") || has("kafka.consumers");
    let is_micronaut = (has("micronaut") && has("kafka")) || (has_named && !has("spring"));
    if !is_micronaut {
        return None;
    }
    let document = ProfileDocument {
        conditions: Vec::new(),
        pairs: documents.concat(),
    };
    let file = ApplicationFile::new(vec![document], reading);
    let mut facts = file.begin("micronaut.application.name", syntax, reading);
    file.read_pairs(&mut facts, |path| path.after("kafka").is_some(), read_key);
    facts
        .reading
        .remark("Annotations such as @KafkaClient and @KafkaListener can set more. They were not read.");
    application::finish(facts);
    Some(Ok("the settings of Micronaut"))
}

fn read_key(facts: &mut ClientFacts, pair: &Pair) {
    let Some(path) = KeyPath::new(&pair.key).after("kafka") else {
        return;
    };
    for role in CLIENT_ROLES {
        let scope = |name: &str| {
            let prefix = format!("kafka.{}s.{name}.", role.name());
            ClientScope::named(role, if name == "default" { "" } else { name }, 1, prefix)
        };
        if let Some((client, name)) = path.after(&format!("{}s", role.name())).and_then(KeyPath::split) {
            facts.exists(&scope(client), pair);
            facts.pass_on(&scope(client), &name.map_key(), pair);
        } else {
            facts.pass_on(
                &ClientScope::shared(role, 0, "kafka.".to_owned()).for_both(),
                &path.map_key(),
                pair,
            );
            if supported_name(role, &path.map_key()).is_some_and(|name| !COMMON_CLIENT_SETTINGS.contains(&name)) {
                facts.exists(&scope("default"), pair);
            }
        }
    }
}
