//! The client settings of one file, for all profiles, and how several files resolve into clients.

use super::profile::{ProfileExpression, ProfileRules};
use super::{Client, ClientLibrary, Notation, Role, SettingValue};
use std::collections::{BTreeMap, BTreeSet};
use tiny_sort::stable::sort_by_key;

/// The validated client settings of one file. No raw text is kept.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ClientFile {
    pub origin: FileOrigin,
    pub part: FilePart,
    pub library: ClientLibrary,
    pub profiles: ProfileRules,
    /// The file's statements about clients. Of two with the same rank, the later wins.
    pub facts: Vec<ClientFact>,
}

/// The identity of a file. Paths and application names are only compared, so only their hashes are stored.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct FileOrigin {
    /// A short name for the file, shown to the user.
    pub label: Option<String>,
    pub path: Option<u64>,
    /// The hash of the folder of an `application.*`, `application-PROFILE.*` or `appsettings.*` file.
    pub folder: Option<u64>,
    pub application: Option<u64>,
    /// Whether this is a `.properties` file. In Spring, `application.properties` overrides `application.yml`.
    pub is_properties: bool,
}

/// How a file relates to the others.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FilePart {
    /// The file describes an application.
    #[default]
    Whole,
    /// The file has only profile-specific settings, which add to an application's main file.
    Profile,
    /// A few pasted lines, which change the last client.
    Lines,
}

/// One statement that a file makes about its producers or its consumers, such as the value of a setting.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ClientFact {
    /// The profile conditions that must all hold for the statement to apply.
    pub conditions: Vec<ProfileExpression>,
    pub role: Role,
    /// The client's name, or `None` if the statement applies to all clients of the role.
    pub client: Option<String>,
    /// The statement's precedence. A higher rank wins, whatever the profile.
    pub rank: u8,
    /// The notation for adding a setting at this location in the file. `None` if the statement does not show that such
    /// a client exists.
    pub notation: Option<Notation>,
    pub statement: ClientStatement,
}

/// The content of a [`ClientFact`]. A `None` in a variant is an unknown value, which still overrides values of lower
/// precedence.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum ClientStatement {
    Exists,
    /// The client inherits the statements made for this name. The name itself then does not count as a client.
    Inherits(String),
    Setting(&'static str, Option<SettingValue>),
    Concurrency(Option<u32>),
    CommitsEachRecord(bool),
}

/// The files that add up to the settings of one application, in the order of their precedence.
pub(super) struct Application<'a> {
    pub files: Vec<&'a ClientFile>,
}

impl ClientFile {
    /// Whether this is a later version of the other file.
    pub(super) fn replaces(&self, other: &Self) -> bool {
        let new = &self.origin;
        let old = &other.origin;
        let is_same_path = new.path.is_some() && new.path == old.path && new.application == old.application;
        let is_same_text =
            self.facts == other.facts && self.profiles == other.profiles && self.library == other.library;
        is_same_path || (is_same_text && (new.path.is_none() || old.path.is_none()))
    }

    fn adds_to(&self, application: &Application) -> bool {
        let first = application.files[0];
        let new = &self.origin;
        let old = &first.origin;
        let is_same_name = new.application.is_none() || old.application.is_none() || new.application == old.application;
        let is_same_folder = new.folder.is_some() && new.folder == old.folder;
        match self.part {
            FilePart::Whole => is_same_folder && is_same_name,
            FilePart::Profile => is_same_folder || new.path.is_none() || old.path.is_none(),
            FilePart::Lines => false,
        }
    }

    pub(crate) fn has_profiles(&self) -> bool {
        self.facts.iter().any(|fact| !fact.conditions.is_empty())
    }
}

impl<'a> Application<'a> {
    pub(super) fn from_files(files: &'a [ClientFile]) -> Vec<Self> {
        let mut applications: Vec<Self> = Vec::new();
        let (profiles, others): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.part == FilePart::Profile);
        for file in others.into_iter().chain(profiles) {
            let is_open = |known: &&mut Self| known.files[0].part != FilePart::Lines && file.adds_to(known);
            match applications.iter_mut().rfind(is_open) {
                Some(known) => known.files.push(file),
                None => applications.push(Self { files: vec![file] }),
            }
        }
        for application in &mut applications {
            sort_by_key(&mut application.files, |file| (file.part, file.origin.is_properties));
        }
        applications
    }

    pub(super) fn has_profiles(&self) -> bool {
        self.files.iter().any(|file| file.has_profiles())
    }

    pub(super) fn profile_rules(&self) -> ProfileRules {
        let mut rules = ProfileRules::default();
        self.files.iter().for_each(|file| rules.merge(&file.profiles));
        rules
    }

    /// Returns the profile to use until the user chooses; see [`ProfileRules::first_choice`]. A profile-specific file
    /// without its main file is read with that profile.
    pub(super) fn first_choice(&self) -> String {
        let rules = self.profile_rules();
        let choice = rules.first_choice();
        let is_alone = self.files[0].part == FilePart::Profile && self.clients(&choice).is_empty();
        let other = rules
            .names()
            .filter(|_| is_alone)
            .find(|name| !self.clients(name).is_empty());
        other.unwrap_or(choice)
    }

    /// Resolves the application's clients for the profiles in `choice`. The default clients come first.
    pub(super) fn clients(&self, choice: &str) -> Vec<Client> {
        let active = self.profile_rules().activated_by(choice);
        let facts = self.files.iter().flat_map(|file| &file.facts);
        let mut facts: Vec<_> = facts
            .filter(|fact| fact.conditions.iter().all(|one| one.holds(&active)))
            .collect();
        sort_by_key(&mut facts, |fact| fact.rank);
        let mut clients = Vec::new();
        for role in [Role::Producer, Role::Consumer] {
            let facts: Vec<_> = facts.iter().copied().filter(|fact| fact.role == role).collect();
            clients.extend(clients_of_role(role, &facts, self.files[0].library));
        }
        sort_by_key(&mut clients, |client| !client.name.is_empty());
        clients
    }
}

fn clients_of_role(role: Role, facts: &[&ClientFact], library: ClientLibrary) -> Vec<Client> {
    let parent = |fact: &&ClientFact| match &fact.statement {
        ClientStatement::Inherits(parent) => Some((fact.client.clone()?, parent.clone())),
        _ => None,
    };
    let parents: BTreeMap<String, String> = facts.iter().filter_map(parent).collect();
    let shown = facts.iter().filter(|fact| fact.notation.is_some());
    let mut names: BTreeSet<&str> = shown.clone().filter_map(|fact| fact.client.as_deref()).collect();
    names.retain(|name| parents.values().all(|parent| parent != name));
    if names.is_empty() && shown.count() > 0 {
        names.insert("");
    }
    let mut clients: Vec<Client> = Vec::new();
    for name in names {
        let mut client = Client::new(name, role, Notation::default());
        client.library = library;
        let is_own = |owner: &String| owner == name || Some(owner) == parents.get(name);
        for fact in facts.iter().filter(|fact| fact.client.as_ref().is_none_or(is_own)) {
            apply(fact, &mut client);
        }
        // Clients with identical settings are merged, because one line changes them all.
        let has_usual = clients.first().is_some_and(|first| first.name.is_empty());
        match clients.iter_mut().find(|known| known.is_configured_like(&client)) {
            Some(known) if !has_usual => known.name.clear(),
            Some(_) => {}
            None => clients.push(client),
        }
        sort_by_key(&mut clients, |client| !client.name.is_empty());
    }
    clients
}

fn apply(fact: &ClientFact, client: &mut Client) {
    if let Some(notation) = &fact.notation {
        client.settings.notation = notation.clone();
    }
    match &fact.statement {
        ClientStatement::Exists | ClientStatement::Inherits(_) => {}
        ClientStatement::Setting(name, value) => client.settings.put(name, value.clone()),
        ClientStatement::Concurrency(count) => client.concurrency = *count,
        ClientStatement::CommitsEachRecord(each) => client.commits_each_record = *each,
    }
}
