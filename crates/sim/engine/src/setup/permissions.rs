//! The users of a setup, and the ACLs that they need.
//!
//! MirrorMaker and Kafka's tools have no user. They belong to the operator, who is a super user.

use super::Setup;
use crate::apps::application::ConsumerRole;
use crate::apps::systems::{CONNECT_OFFSETS_TOPIC, SCHEMAS_TOPIC};
use crate::base::{GroupIndex, ServiceWrites, System, TopicIndex};
use crate::client::producer::ProducerConfig;
use crate::wire::AclOperation::{Read, Write};
use crate::wire::ResourceType::{Group, Topic, TransactionalId};
use crate::wire::{Acl, ConfigEntry, Credentials, Login, MetadataRecord};
use std::sync::Arc;

/// An ACL that a client needs, and what for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequiredAcl {
    /// The ACL allows one operation to the client's user.
    pub acl: Acl,
    /// Why the user needs the ACL, as the rest of a sentence: `writes its results`.
    pub purpose: &'static str,
}

fn needed(purpose: &'static str, acl: Acl) -> RequiredAcl {
    RequiredAcl { acl, purpose }
}

impl Setup {
    /// The user of a topic's producers, and of its service: their `sasl.username`, or else `orders-producer`.
    #[must_use]
    pub fn user_of_producers(&self, topic: TopicIndex) -> String {
        self.user_of_producer(topic, &self.topics[topic].producer)
    }

    /// The user of a producer with settings of its own: its `sasl.username`, or else `orders-producer`.
    pub(crate) fn user_of_producer(&self, topic: TopicIndex, producer: &ProducerConfig) -> String {
        match &*producer.user {
            "" => format!("{}-producer", self.topics[topic].name),
            user => user.to_owned(),
        }
    }

    /// Returns the user of a group's application, which also writes its retries and results: its `sasl.username`, or
    /// else the group id.
    #[must_use]
    pub fn user_of_group(&self, group: GroupIndex) -> &str {
        match &*self.groups[group].consumer.user {
            "" => self.groups[group].name(),
            user => user,
        }
    }

    /// The user of the service, of Kafka Connect or of the registry; `None` for other systems.
    #[must_use]
    pub fn user_of_system(&self, system: System) -> Option<String> {
        match system {
            System::Service => Some(self.user_of_producers(self.find_topic(&self.systems.service_topic)?)),
            System::Connect | System::Registry => Some(system.name().to_owned()),
            _ => None,
        }
    }

    /// Returns the login with which a client of this user authenticates. `None` if the cluster is not secured.
    pub(crate) fn login(&self, user: &str, credentials: Credentials) -> Option<Arc<Login>> {
        self.broker.is_secured.then(|| Login::with(user, credentials))
    }

    /// The required ACLs of a topic's producers. Write also lets them describe the topic, and get a producer id.
    #[must_use]
    pub fn permissions_of_producers(&self, topic: TopicIndex) -> Vec<Acl> {
        without_purposes(self.needs_of_producers(topic))
    }

    /// The required ACLs of a group's application.
    #[must_use]
    pub fn permissions_of_group(&self, group: GroupIndex) -> Vec<Acl> {
        without_purposes(self.needs_of_group(group))
    }

    pub(crate) fn permissions_of_system(&self, system: System) -> Vec<Acl> {
        without_purposes(self.needs_of_system(system))
    }

    /// Returns the ACLs that the design needs, without duplicates. If any one is missing, records are refused or not
    /// processed. Groups without consumers need none, and neither do idle producers of a topic that an application
    /// writes.
    #[must_use]
    pub fn permissions_of_design(&self) -> Vec<RequiredAcl> {
        let systems = &self.systems;
        // Whether the service, MirrorMaker or an application writes the topic.
        let has_other_writer = |topic: TopicIndex| {
            let name = &self.topics[topic].name;
            let mut written = self.groups.iter().flat_map(|group| group.application.written_topics());
            *name == systems.service_topic || systems.regions.is_remote_topic(name) || written.any(|own| own == name)
        };
        // With an outbox, the service writes only to its database.
        let uses_kafka = |system: System| system != System::Service || systems.service_writes != ServiceWrites::Outbox;
        self.needs(
            &|topic| !self.topics[topic].is_deleted && (self.has_own_records(topic) || !has_other_writer(topic)),
            &|group| self.groups[group].consumers > 0 && !self.reads_only_deleted_topics(group),
            &uses_kafka,
        )
    }

    /// Returns the ACLs with which a secured cluster starts: those that any of its clients needs. Idle clients are
    /// included, because they connect and may get work at any time.
    #[must_use]
    pub fn required_acls(&self) -> Vec<Acl> {
        let has_clients = |group: GroupIndex| {
            if self.serves_clients {
                // The first ACL on a topic would lock the real clients out of it.
                self.groups[group].consumers > 0
            } else {
                !self.is_spare_group(group) || self.groups[group].application.forwards_records()
            }
        };
        without_purposes(self.needs(&|_| true, &has_clients, &|_| true))
    }

    /// Returns the ACLs needed by the producers, groups and systems that the three filters accept, and by all share
    /// groups with consumers.
    fn needs(
        &self,
        includes_topic: &dyn Fn(TopicIndex) -> bool,
        includes_group: &dyn Fn(GroupIndex) -> bool,
        includes_system: &dyn Fn(System) -> bool,
    ) -> Vec<RequiredAcl> {
        let mut all = Vec::new();
        for topic in self
            .topic_indexes()
            .filter(|topic| self.topics[*topic].producers > 0 && includes_topic(*topic))
        {
            all.extend(self.needs_of_producers(topic));
        }
        for system in System::ALL {
            if self.systems.has(system) && includes_system(system) {
                all.extend(self.needs_of_system(system));
            }
        }
        for group in self.group_indexes().filter(|group| includes_group(*group)) {
            all.extend(self.needs_of_group(group));
        }
        for (topic, group) in self.share_groups().filter(|(_, group)| group.consumers > 0) {
            for (kind, name) in [(Topic, &self.topics[topic].name), (Group, &group.name)] {
                all.push(needed(
                    "reads as a share group",
                    Acl::allow(&group.name, Read, kind, name),
                ));
            }
        }
        each_once(all)
    }

    /// Returns the ACLs that the topic's producers need, each with its purpose.
    fn needs_of_producers(&self, topic: TopicIndex) -> Vec<RequiredAcl> {
        let own = &self.topics[topic];
        let mut all = Vec::new();
        // Single producers can have configs of their own, with another user or transactional id.
        let others = own.own_producers.iter().map(|(_, producer)| producer);
        for producer in [&own.producer].into_iter().chain(others) {
            let user = &self.user_of_producer(topic, producer);
            all.push(needed("writes its records", Acl::allow(user, Write, Topic, &own.name)));
            let of_transactions = match &*producer.transactional_id {
                "" => continue,
                // Each producer appends its number to the id, so the ACL must cover all of them.
                id if producer.numbers_transactional_id => numbered_ids(user, id),
                id => Acl::allow(user, Write, TransactionalId, id),
            };
            all.push(needed("uses transactions", of_transactions));
        }
        all
    }

    /// Returns the ACLs that a system needs, each with its purpose. Empty if it has no user.
    fn needs_of_system(&self, system: System) -> Vec<RequiredAcl> {
        let Some(user) = self.user_of_system(system) else {
            return Vec::new();
        };
        let topic = &*self.systems.service_topic;
        let on_topic = |purpose, operation, name| needed(purpose, Acl::allow(&user, operation, Topic, name));
        match system {
            System::Connect => vec![
                on_topic("copies the outbox", Write, topic),
                on_topic("keeps its position", Write, CONNECT_OFFSETS_TOPIC),
                on_topic("keeps its position", Read, CONNECT_OFFSETS_TOPIC),
            ],
            System::Registry => vec![
                on_topic("keeps the schemas", Write, SCHEMAS_TOPIC),
                on_topic("keeps the schemas", Read, SCHEMAS_TOPIC),
            ],
            _ => vec![on_topic("writes its records", Write, topic)],
        }
    }

    /// Returns the ACLs that a group's application needs, each with its purpose.
    fn needs_of_group(&self, group: GroupIndex) -> Vec<RequiredAcl> {
        let user = self.user_of_group(group);
        let own = &self.groups[group];
        let application = &own.application;
        let mut all = Vec::new();
        let mut add = |purpose, operation, kind, name: &str| {
            all.push(needed(purpose, Acl::allow(user, operation, kind, name)));
        };

        for topic in self.topics_of(group) {
            add("reads as a group", Read, Topic, &self.topics[topic].name);
        }
        add("reads as a group", Read, Group, own.name());
        for topic in application.output_topics() {
            add("writes its results", Write, Topic, topic);
        }
        if let Some(changelog) = self.internal_changelog(group) {
            add("keeps its state in a changelog", Write, Topic, &changelog);
            add("keeps its state in a changelog", Read, Topic, &changelog);
        } else if let Some(changelog) = self.changelog_of(group) {
            add("restores its state from its results", Read, Topic, &changelog);
        }

        if let Some(topic) = application.stream_dlq() {
            add("writes dead letters", Write, Topic, topic);
        }
        // Each retry tier and the DLQ has a topic, and a group of its own that reads it.
        for role in own.side_roles() {
            let topic = self.topic_for(group, role);
            // The purposes of the ACLs for writing and for reading the topic.
            let (writes, reads) = match role {
                ConsumerRole::DeadLetter => ("writes dead letters", "needs these only to send dead letters back"),
                _ => ("tries records again", "tries records again"),
            };
            add(writes, Write, Topic, &topic);
            if own.consumers_for(role) > 0 {
                add(reads, Read, Topic, &topic);
                add(reads, Read, Group, &own.name_for(role));
            }
            if role == ConsumerRole::DeadLetter {
                // A redrive writes the dead letters back to the main topic or the first retry topic.
                add(reads, Write, Topic, &self.topic_for(group, application.redrives_to()));
            }
        }

        if application.has_transactions() {
            all.push(needed("uses transactions", numbered_ids(user, own.name())));
        }
        all
    }

    /// Returns the metadata records for the initial users and ACLs of a secured cluster. The ACLs are
    /// [`Setup::required_acls`], except that producers with `credentials=read-only` may only read.
    pub(crate) fn first_access(&self) -> Vec<MetadataRecord> {
        if !self.broker.is_secured {
            return Vec::new();
        }
        let mut acls = self.required_acls();
        for (topic, own) in self.indexed_topics() {
            if own.producer.credentials == Credentials::ReadOnly {
                let needed = self.permissions_of_producers(topic);
                acls.retain(|acl| !needed.contains(acl));
                acls.push(Acl::allow(&self.user_of_producers(topic), Read, Topic, &own.name));
            }
        }

        let mut users: Vec<&str> = Vec::new();
        let mut records = Vec::new();
        for acl in &acls {
            if !users.contains(&acl.user()) {
                users.push(acl.user());
                records.push(MetadataRecord::Config(ConfigEntry::password(
                    acl.user(),
                    Some(Login::PASSWORD),
                )));
            }
            let acl = acl.clone().into();
            let is_added = true;
            records.push(MetadataRecord::AccessControlEntry { acl, is_added });
        }
        records
    }
}

/// Returns a prefixed ACL for the transactional ids of several instances: `pay-1`, `pay-2`.
fn numbered_ids(user: &str, stem: &str) -> Acl {
    Acl::allow(user, Write, TransactionalId, &format!("{stem}-")).prefixed()
}

fn each_once(all: Vec<RequiredAcl>) -> Vec<RequiredAcl> {
    let mut kept: Vec<RequiredAcl> = Vec::new();
    for permission in all {
        if kept.iter().all(|other| other.acl != permission.acl) {
            kept.push(permission);
        }
    }
    kept
}

fn without_purposes(all: Vec<RequiredAcl>) -> Vec<Acl> {
    each_once(all).into_iter().map(|permission| permission.acl).collect()
}
