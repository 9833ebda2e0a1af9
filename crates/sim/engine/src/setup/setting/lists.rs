//! Settings that list brokers, topics or groups.

use super::forms::{TextForm, are_distinct, each, lines, list};
use super::kind::{Field, SettingValue, is_group_name, is_legal_name, wrong};
use crate::base::{BrokerIds, Micros, ReplicaAssignment};
use crate::server::share::ShareGroupSetup;
use crate::setup::{GroupSetup, Limits, List, LoosePart, PartKind, TopicSetup, decimal};
use crate::wire::SuperUsers;
use std::sync::Arc;

/// Maximum processing time: one hour, as for `processing.ms`.
const MAX_PROCESSING_US: u64 = 3_600_000_000;
const PROCESSING: &str = "processing.ms";

impl TextForm for BrokerIds {
    const ALLOWED: &'static str = "at most 12 ascending numbers with commas between, as 0,1,2 or 11,12,16";

    fn read(text: &str) -> Result<Self, String> {
        // A broker's id must fit into a signed 32-bit number.
        let id = |text| u32::try_from(i32::try_from(decimal::parse(text, 0).ok()?).ok()?).ok();
        let ids: Option<Vec<u32>> = lines(text).map(id).collect();
        let fits = |ids: &Vec<u32>| ids.len() <= Limits::MAX_BROKERS.into() && ids.is_sorted_by(|a, b| a < b);
        ids.filter(fits).map(Self).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.write()
    }
}

impl TextForm for ReplicaAssignment {
    const ALLOWED: &'static str = "different ids with colons between, and commas between partitions, as 1:2,2:3";

    fn read(text: &str) -> Result<Self, String> {
        let ids = |own: &str| {
            let ids: Vec<u32> = own.split(':').map(|id| id.trim().parse().ok()).collect::<Option<_>>()?;
            are_distinct(&ids).then_some(ids)
        };
        let all: Option<Vec<Vec<u32>>> = lines(text).map(ids).collect();
        all.map(Self).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.0.iter().map(|ids| ids.write().replace(',', ":")))
    }
}

/// Names of topics.
impl TextForm for Vec<Arc<str>> {
    const ALLOWED: &'static str = "names of topics with commas between, each once, as orders,payments";

    fn read(text: &str) -> Result<Self, String> {
        let names: Self = lines(text).map(Arc::from).collect();
        let fits = names.len() <= Limits::MAX_TOPICS && are_distinct(&names);
        if fits && names.iter().all(|name| is_legal_name(name)) {
            return Ok(names);
        }
        Err(wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|name| String::from(&**name)))
    }
}

impl TextForm for SuperUsers {
    const ALLOWED: &'static str = "users with semicolons between, as User:admin;User:anna";

    fn read(text: &str) -> Result<Self, String> {
        let principals = text.split(';').map(str::trim).filter(|one| !one.is_empty());
        let user = |one: &str| {
            one.strip_prefix("User:")
                .filter(|name| is_legal_name(name))
                .map(|_| one.into())
        };
        let users: Option<_> = principals.map(user).collect();
        users.map(Self).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.join(";")
    }
}

/// The value of `more.topics`.
pub(super) struct MoreTopics(Vec<Arc<str>>);

impl TextForm for MoreTopics {
    const ALLOWED: &'static str = "at most 11 names of topics with commas between, each once, as payments,clicks";

    fn read(text: &str) -> Result<Self, String> {
        let names = Vec::read(text).ok().filter(|names| names.len() < Limits::MAX_TOPICS);
        names.map(Self).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        self.0.write()
    }
}

/// The `more.topics` setting: all topics but the first. A topic that stays in the list keeps its settings.
impl Field for List<TopicSetup> {
    fn get(&self) -> SettingValue {
        SettingValue::Text(list(&mut self[1..].iter().map(|topic| topic.name.clone())))
    }

    fn set(&mut self, value: &SettingValue) {
        let mut names = MoreTopics(Vec::new());
        names.set(value);
        let before = self.split_off(1);
        for name in names.0 {
            match before.iter().find(|topic| *topic.name == *name) {
                Some(known) => self.push(known.clone()),
                None => _ = self.add(&name),
            }
        }
    }
}

/// An entry of `more.groups`.
pub(super) struct MoreGroup {
    name: String,
    consumers: u8,
    /// The processing time per record. `None` if it is inherited.
    processing_us: Option<Micros>,
}

/// The `more.groups` setting: all groups but the first. A group that stays in the list keeps its other settings.
impl Field for List<GroupSetup> {
    fn get(&self) -> SettingValue {
        let entries = self[1..].iter().map(|group| MoreGroup {
            name: group.name().to_owned(),
            consumers: group.consumers,
            processing_us: group
                .overrides
                .contains(&PROCESSING)
                .then_some(group.application.processing_us),
        });
        entries.collect::<Vec<_>>().get()
    }

    /// Replaces all groups but the first with those in `value`, which is the value of `more.groups`.
    fn set(&mut self, value: &SettingValue) {
        let mut entries: Vec<MoreGroup> = Vec::new();
        entries.set(value);
        // A group that existed before keeps its other settings.
        let before = self.split_off(1);
        for entry in entries {
            let processing_us = entry.processing_us.unwrap_or(self.defaults.application.processing_us);
            let group = match before.iter().find(|group| group.name() == entry.name) {
                Some(known) => self.push_mut(known.clone()),
                None => self.add(&entry.name, 0),
            };
            group.consumers = entry.consumers;
            group.application.processing_us = processing_us;
            // Without a processing time of its own, the group inherits it.
            set_override(&mut group.overrides, PROCESSING, entry.processing_us.is_some());
        }
    }
}

/// Adds a setting to those that a topic or a group overrides, or removes it.
pub(super) fn set_override(overrides: &mut Vec<&'static str>, setting: &'static str, is_own: bool) {
    overrides.retain(|name| *name != setting);
    if is_own {
        overrides.insert(overrides.partition_point(|name| *name < setting), setting);
    }
}

impl TextForm for Vec<MoreGroup> {
    const ALLOWED: &'static str = "at most 23 groups, each with a name of its own and 0 to 64 consumers, as billing:2,audit:1:500 (500 ms a record)";

    fn read(text: &str) -> Result<Self, String> {
        if text.trim().is_empty() {
            return Ok(Vec::new());
        }
        let groups = each(text, read_group).filter(|groups| {
            let names: Vec<&str> = groups.iter().map(|group| group.name.as_str()).collect();
            groups.len() < Limits::MAX_GROUPS && are_distinct(&names)
        });
        groups.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|group| match group.processing_us {
            Some(us) => format!("{}:{}:{}", group.name, group.consumers, decimal::format(us, 3)),
            None => format!("{}:{}", group.name, group.consumers),
        }))
    }
}

fn read_group(text: &str) -> Option<MoreGroup> {
    let mut parts = text.splitn(3, ':').map(str::trim);
    let name = parts.next().filter(|name| is_group_name(name))?;
    let consumers = decimal::parse(parts.next()?, 0).ok()?;
    let processing_us = match parts.next() {
        Some(millis) => Some(decimal::parse(millis, 3).ok().filter(|us| *us <= MAX_PROCESSING_US)?),
        None => None,
    };
    Some(MoreGroup {
        name: name.to_owned(),
        consumers: u8::try_from(consumers).ok().filter(|n| *n <= Limits::MAX_CONSUMERS)?,
        processing_us,
    })
}

impl TextForm for Vec<LoosePart> {
    const ALLOWED: &'static str =
        "producers, consumers, stream-step or database with a name, as consumers:billing:ledger,database:ledger";

    fn read(text: &str) -> Result<Self, String> {
        if text.trim().is_empty() {
            return Ok(Vec::new());
        }
        let parts = each(text, read_loose_part).filter(|parts| {
            let names: Vec<&str> = parts.iter().map(|part| part.name.as_str()).collect();
            parts.len() <= LoosePart::MAX && are_distinct(&names)
        });
        parts.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|part| {
            let fields = [part.kind.name(), &part.name].into_iter();
            let fields: Vec<&str> = fields.chain(part.writes.iter().map(String::as_str)).collect();
            fields.join(":")
        }))
    }
}

/// Reads an unconnected part of the design board, written `kind:name`. Each further `:name` is a topic or a database
/// that the part will write to.
fn read_loose_part(text: &str) -> Option<LoosePart> {
    let fields: Vec<&str> = text.split(':').map(str::trim).collect();
    let [kind, name, writes @ ..] = &fields[..] else {
        return None;
    };
    let kind = PartKind::ALL.into_iter().find(|known| known.name() == *kind)?;
    // A topic or a service is in the run as soon as it is added, so it is never loose.
    let is_possible = match kind {
        PartKind::Topic | PartKind::Service => false,
        PartKind::Producers | PartKind::Database => writes.is_empty(),
        PartKind::Consumers | PartKind::StreamStep => writes.len() <= Limits::MAX_TOPICS,
    };
    // All these names follow the same rule as that of a group.
    let has_valid_names = fields[1..].iter().all(|name| is_group_name(name));
    if !is_possible || !has_valid_names {
        return None;
    }
    Some(LoosePart {
        kind,
        name: (*name).to_owned(),
        writes: writes.iter().map(|name| (*name).to_owned()).collect(),
    })
}

impl TextForm for Vec<ShareGroupSetup> {
    const ALLOWED: &'static str =
        "a name and its consumers, as workers:3, several with commas between, at most 16 consumers together, or empty";

    fn read(text: &str) -> Result<Self, String> {
        if text.trim().is_empty() {
            return Ok(Vec::new());
        }
        let groups = each(text, read_share_group).filter(|groups| {
            let names: Vec<&str> = groups.iter().map(|group| group.name.as_str()).collect();
            let consumers: u32 = groups.iter().map(|group| u32::from(group.consumers)).sum();
            are_distinct(&names) && consumers <= Limits::MAX_SHARE_CONSUMERS.into()
        });
        groups.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|group| format!("{}:{}", group.name, group.consumers)))
    }
}

fn read_share_group(text: &str) -> Option<ShareGroupSetup> {
    let (name, consumers) = text.split_once(':')?;
    let name = name.trim_end();
    if !is_legal_name(name) {
        return None;
    }
    Some(ShareGroupSetup {
        name: name.to_owned(),
        consumers: consumers.parse().ok().filter(|n| *n > 0)?,
    })
}
