//! Producers and consumers, as their settings describe them.

use super::client_file::{Application, ClientFact, ClientFile, ClientStatement, FilePart};
use super::profile::DEFAULT_PROFILE;
use super::{Notation, Role, Settings};
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// One producer or one consumer of an application.
#[derive(Debug, Clone, PartialEq)]
pub struct Client {
    /// The client's name in its file, such as `payments`. Empty for the default client. The default client of a further
    /// file is named after that file, or gets a number.
    pub name: String,
    /// The client library, which determines the defaults and which settings are rejected.
    pub library: ClientLibrary,
    /// The client's settings under the names of the Java client. Their role is [`Role::Producer`] or
    /// [`Role::Consumer`].
    pub settings: Settings,
    /// The number of consumers in one instance (`spring.kafka.listener.concurrency`).
    pub concurrency: Option<u32>,
    /// Whether a consumer commits after each record (`spring.kafka.listener.ack-mode=record`).
    pub commits_each_record: bool,
}

/// The Kafka client library that a producer or consumer uses.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ClientLibrary {
    /// Kafka's own client, also inside Spring, Micronaut and Quarkus.
    #[default]
    Java,
    /// librdkafka, inside the clients for Python, Go, .NET and others.
    Librdkafka,
}

impl Client {
    /// Creates a Java client without settings.
    pub fn new(name: &str, role: Role, notation: Notation) -> Self {
        Self {
            name: name.to_owned(),
            library: ClientLibrary::Java,
            settings: Settings::new(role, notation),
            concurrency: None,
            commits_each_record: false,
        }
    }

    pub(super) fn is_configured_like(&self, other: &Self) -> bool {
        self.settings == other.settings
            && (self.concurrency, self.commits_each_record) == (other.concurrency, other.commits_each_record)
    }
}

/// All clients that the texts describe.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Clients {
    files: Vec<ClientFile>,
    chosen_profile: Option<String>,
    /// The resolved clients, derived from `files` and `chosen_profile`.
    clients: Vec<Client>,
}

impl Clients {
    /// Returns the clients, with the settings of the chosen profile. The default client of each file comes before its
    /// named clients.
    pub fn iter(&self) -> impl Iterator<Item = &Client> {
        self.clients.iter()
    }

    /// Adds a client, as if it came from a file of its own.
    pub fn push(&mut self, client: Client) {
        let Client {
            name,
            library,
            settings,
            concurrency,
            commits_each_record,
        } = client;
        let values = settings
            .iter()
            .map(|(name, value)| ClientStatement::Setting(name, Some(value.clone())));
        let others = [
            ClientStatement::Concurrency(concurrency),
            ClientStatement::CommitsEachRecord(commits_each_record),
        ];
        let facts = values.chain(others).map(|statement| ClientFact {
            conditions: Vec::new(),
            role: settings.role,
            client: Some(name.clone()),
            rank: 0,
            notation: Some(settings.notation.clone()),
            statement,
        });
        self.add_files([ClientFile {
            library,
            facts: facts.collect(),
            ..ClientFile::default()
        }]);
    }

    /// The profiles that a person can choose from, with `default` first. Empty if no file has profiles.
    pub fn profiles(&self) -> Vec<String> {
        let mut names = BTreeSet::new();
        for application in Application::from_files(&self.files)
            .iter()
            .filter(|one| one.has_profiles())
        {
            names.extend(application.profile_rules().names());
            names.extend([application.first_choice(), DEFAULT_PROFILE.to_owned()]);
        }
        let mut names = Vec::from_iter(names);
        sort_by_key(&mut names, |name| name != DEFAULT_PROFILE);
        names
    }

    /// Returns the profile in effect, one of [`Clients::profiles`], or `None` if no file has profiles. Until the user
    /// chooses, each application has its own, and the first application's is returned.
    pub fn profile(&self) -> Option<String> {
        let applications = Application::from_files(&self.files);
        let first = applications.iter().find(|one| one.has_profiles())?;
        Some(self.chosen_profile.clone().unwrap_or_else(|| first.first_choice()))
    }

    /// Selects a profile.
    ///
    /// # Errors
    /// If no file has that profile: a sentence that lists the available ones.
    pub fn choose_profile(&mut self, profile: &str) -> Result<(), String> {
        let profiles = self.profiles();
        if profiles.is_empty() {
            return Err("No file has profiles.".to_owned());
        }
        if !profiles.iter().any(|known| known == profile) {
            return Err(format!(
                "No file has that profile. The profiles are: {}.",
                profiles.join(", ")
            ));
        }
        self.chosen_profile = Some(profile.to_owned());
        self.resolve();
        Ok(())
    }

    pub(super) fn merge(&mut self, later: Self) {
        self.chosen_profile = later.chosen_profile.or(self.chosen_profile.take());
        self.add_files(later.files);
    }

    pub(crate) fn add_files(&mut self, files: impl IntoIterator<Item = ClientFile>) {
        for file in files {
            // Pasted lines modify the preceding client, so their position in the list matters.
            match self.files.iter().position(|known| file.replaces(known)) {
                Some(index) if file.part != FilePart::Lines => self.files[index] = file,
                Some(index) => {
                    self.files.remove(index);
                    self.files.push(file);
                }
                None => self.files.push(file),
            }
        }
        if self
            .chosen_profile
            .as_ref()
            .is_some_and(|chosen| !self.profiles().contains(chosen))
        {
            self.chosen_profile = None;
        }
        self.resolve();
    }

    fn resolve(&mut self) {
        let mut clients: Vec<Client> = Vec::new();
        let mut last_usual = [None, None];
        for application in Application::from_files(&self.files) {
            let choice = self
                .chosen_profile
                .clone()
                .unwrap_or_else(|| application.first_choice());
            let file = application.files[0];
            for mut client in application.clients(&choice) {
                let usual: &mut Option<usize> = &mut last_usual[usize::from(client.settings.role == Role::Consumer)];
                if let (FilePart::Lines, Some(index)) = (file.part, *usual) {
                    for (name, value) in client.settings.iter() {
                        clients[index].settings.put(name, Some(value.clone()));
                    }
                    continue;
                }
                if client.name.is_empty() {
                    *usual = Some(clients.len());
                }
                client.name = free_name(&client, file.origin.label.as_deref(), &clients);
                clients.push(client);
            }
        }
        self.clients = clients;
    }
}

/// Returns a name that is unique among the clients of the same role: the client's own, if necessary followed by its
/// file's label or a number.
fn free_name(client: &Client, label: Option<&str>, others: &[Client]) -> String {
    let others = others
        .iter()
        .filter(|other| other.settings.role == client.settings.role);
    let taken: BTreeSet<&str> = others.map(|other| other.name.as_str()).collect();
    let suffixes = label
        .map(str::to_owned)
        .into_iter()
        .chain((2..).map(|number: u32| number.to_string()));
    let longer = suffixes.map(|suffix| format!("{} {suffix}", client.name).trim().to_owned());
    let mut names = std::iter::once(client.name.clone()).chain(longer);
    names.find(|name| !taken.contains(name.as_str())).unwrap_or_default()
}
