//! Handles what the configuration files of Spring, Micronaut, Quarkus and .NET have in common: profile-specific
//! documents, and placeholders.

use super::client_facts::ClientFacts;
use super::key_path::{KeyPath, is_plain_name, relaxed};
use super::pair::Pair;
use super::placeholder;
use super::reading::{ConfigFileReader, hash};
use crate::cluster::Syntax;
use crate::cluster::client_file::FilePart;
use crate::cluster::profile::{DEFAULT_PROFILE, ProfileExpression};
use std::collections::BTreeMap;

/// The maximum number of documents read from one file. A limit is needed because each document can affect the
/// placeholders of every other.
const MAX_DOCUMENTS: usize = 32;

/// The keys of a configuration file that apply to the same profiles.
pub(super) struct ProfileDocument {
    /// The profile conditions that must all hold for the document to apply.
    pub conditions: Vec<ProfileExpression>,
    pub pairs: Vec<Pair>,
}

/// An application's configuration file, split into its profile documents.
pub(super) struct ApplicationFile {
    documents: Vec<ProfileDocument>,
    /// For each document, its pairs by their relaxed keys.
    values: Vec<BTreeMap<String, Pair>>,
}

/// The profile in a name such as `application-prod.yml` or `appsettings.Production.json`.
fn profile_of_file(reading: &ConfigFileReader) -> Option<ProfileExpression> {
    let (stem, _) = reading.file_name()?.rsplit_once('.')?;
    let profile = stem
        .strip_prefix("application-")
        .or(stem.strip_prefix("appsettings."))?;
    is_plain_name(profile).then(|| ProfileExpression::Name(profile.to_owned()))
}

impl ApplicationFile {
    pub(super) fn new(mut documents: Vec<ProfileDocument>, reading: &mut ConfigFileReader) -> Self {
        if documents.len() > MAX_DOCUMENTS {
            documents.truncate(MAX_DOCUMENTS);
            reading.caution(format!("Only the first {MAX_DOCUMENTS} documents were read."));
        }
        for document in &mut documents {
            document.conditions.extend(profile_of_file(reading));
        }
        let value = |pair: &Pair| (relaxed(&pair.key), pair.clone());
        let values = documents
            .iter()
            .map(|document| document.pairs.iter().map(value).collect())
            .collect();
        Self { documents, values }
    }

    pub(super) fn documents(&self) -> &[ProfileDocument] {
        &self.documents
    }

    pub(super) fn pairs(&self) -> impl Iterator<Item = &Pair> {
        self.documents.iter().flat_map(|document| &document.pairs)
    }

    /// Returns `pair` with its placeholders resolved, using the documents that apply whenever `conditions` hold.
    pub(super) fn resolve(&self, pair: &Pair, conditions: &[ProfileExpression]) -> Pair {
        placeholder::resolve(pair, |name| {
            // Only a lower-case name matches other spellings. `${A_B}` is an environment variable, not the key `a.b`.
            let is_canonical = !name.contains(|letter: char| letter.is_ascii_uppercase() || letter == '_');
            let is_meant = |found: &&Pair| is_canonical || found.key == name;
            let name = relaxed(name);
            let documents = self.documents.iter().zip(&self.values).rev();
            let mut documents =
                documents.filter(|(other, _)| other.conditions.iter().all(|one| conditions.contains(one)));
            documents
                .find_map(|(_, values)| values.get(&name).filter(is_meant))
                .map(|found| found.value.as_str())
        })
    }

    /// Starts collecting this file's client settings. `name_key` is the key that holds the application's name.
    pub(super) fn begin<'r>(
        &self,
        name_key: &str,
        syntax: Syntax,
        reading: &'r mut ConfigFileReader,
    ) -> ClientFacts<'r> {
        let mut facts = ClientFacts::new(syntax, reading);
        let name = self.pairs().find(|pair| KeyPath::new(&pair.key).is(name_key));
        facts.file.origin.application = name.map(|pair| hash(&pair.value));
        let conditions = self.documents.iter().flat_map(|document| &document.conditions);
        facts.file.profiles.mentioned = conditions.flat_map(ProfileExpression::names).collect();
        if self
            .documents
            .iter()
            .all(|document| document.pairs.is_empty() || !document.conditions.is_empty())
        {
            facts.file.part = FilePart::Profile;
        }
        facts
    }

    /// Calls `read` with each pair that `is_wanted` accepts, with its placeholders resolved. If a profile changes a key
    /// that the pair refers to, calls `read` again for that profile.
    pub(super) fn read_pairs(
        &self,
        facts: &mut ClientFacts,
        is_wanted: impl Fn(KeyPath) -> bool,
        mut read: impl FnMut(&mut ClientFacts, &Pair),
    ) {
        for document in &self.documents {
            for pair in document.pairs.iter().filter(|pair| is_wanted(KeyPath::new(&pair.key))) {
                let usual = self.resolve(pair, &document.conditions);
                facts.conditions.clone_from(&document.conditions);
                facts.take(|facts| read(facts, &usual));
                for other in self.documents.iter().filter(|_| pair.value.contains("${")) {
                    facts.conditions = [&document.conditions[..], &other.conditions].concat();
                    let changed = self.resolve(pair, &facts.conditions);
                    if changed != usual {
                        read(facts, &changed);
                    }
                }
            }
        }
        facts.conditions.clear();
    }
}

/// Stores the client settings collected from an application's file, and adds a remark on which profile is used.
pub(super) fn finish(facts: ClientFacts) {
    let rules = &facts.file.profiles;
    let names = rules.names().collect::<Vec<_>>().join(", ");
    let remark = match rules.first_choice() {
        _ if !facts.file.has_profiles() => None,
        _ if facts.file.part == FilePart::Profile => Some(format!(
            "These settings depend on a profile ({names}). They add to those of the application's main file."
        )),
        choice if choice == DEFAULT_PROFILE => Some(format!(
            "The file activates no profile, so the profile default is read unless you choose another ({names})."
        )),
        choice if rules.active.is_empty() => Some(format!(
            "The file activates no profile. The profile {choice} looks like production, so it is read unless \
             you choose another."
        )),
        choice => Some(format!(
            "The profile {choice} is active, so it is read unless you choose another."
        )),
    };
    remark.into_iter().for_each(|remark| facts.reading.remark(remark));
    facts.finish();
}
