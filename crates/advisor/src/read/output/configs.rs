//! `kafka-configs --describe`: the settings of topics and brokers, and quotas.

use super::found::PasteBuilder;
use super::lines::Line;
use super::{OutputReader, Section, values};
use crate::cluster::{Controllers, NodeNumber, Notation, Quota, Role, Settings, Topic, ValueOrigin};

const TOOL: &str = "kafka-configs";

/// The settings that `kafka-configs --describe` lists under one heading.
pub(super) struct ConfigList {
    owner: Owner,
    /// Whether the list includes the defaults (`--all`).
    has_defaults: bool,
    /// Whether the last line was wrapped in the middle of its synonyms.
    is_wrapped: bool,
}

enum Owner {
    Topic(Topic),
    /// The broker with this id, or all brokers for `None`.
    Brokers(Option<NodeNumber>, Settings),
    /// A group, a logger, or a user.
    Other,
}

impl Owner {
    fn brokers(id: Option<NodeNumber>) -> Self {
        Self::Brokers(id, Settings::new(Role::Broker, Notation::default()))
    }
}

impl ConfigList {
    fn new(owner: Owner, has_defaults: bool) -> Self {
        Self {
            owner,
            has_defaults,
            is_wrapped: false,
        }
    }

    /// Reads `name=value sensitive=false synonyms={SOURCE:name=value, …}`. The first synonym is the one that counts.
    fn add(&mut self, text: &str, found: &mut PasteBuilder) {
        let Some((name, rest)) = text.trim_ascii().split_once('=') else {
            return;
        };
        let value = rest.split([' ', '\t']).next().unwrap_or_default();
        let synonyms = rest.split_once("synonyms={").map(|(_, synonyms)| synonyms);
        self.is_wrapped = rest.contains(" sensitive=") && !rest.ends_with(['}', 'e']);
        let source = synonyms
            .and_then(|synonyms| synonyms.split_once(':'))
            .map(|(source, _)| source);
        let origin = match (source, &self.owner) {
            (Some("DYNAMIC_TOPIC_CONFIG"), _) => ValueOrigin::Written,
            (Some(_), Owner::Topic(_)) => ValueOrigin::Inherited,
            (Some("DEFAULT_CONFIG"), _) => ValueOrigin::Printed,
            (Some(_), _) => ValueOrigin::Written,
            (None, Owner::Topic(_)) if synonyms == Some("}") && self.has_defaults => ValueOrigin::Inherited,
            (None, _) if self.has_defaults => ValueOrigin::Printed,
            (None, _) => ValueOrigin::Written,
        };
        if let Some(source @ ("STATIC_BROKER_CONFIG" | "DYNAMIC_DEFAULT_BROKER_CONFIG")) = source
            && name == "min.insync.replicas"
            && value != "1"
        {
            found
                .cluster
                .brokers
                .record_min_isr_source(source == "STATIC_BROKER_CONFIG");
        }
        match &mut self.owner {
            Owner::Topic(topic) => _ = found.set(&mut topic.settings, name, value, origin),
            Owner::Brokers(Some(id), _) if name == "broker.rack" => {
                found.cluster.brokers.named.entry(*id).or_default().rack = values::rack(value);
            }
            Owner::Brokers(..) if name == "controller.quorum.voters" => {
                let ids = value.split(',').map(|voter| values::node(voter.split_once('@')?.0));
                let voters = ids.collect::<Option<_>>().and_then(Controllers::from_voters);
                found.cluster.controllers = voters.or(found.cluster.controllers.take());
            }
            Owner::Brokers(_, settings) => _ = found.set(settings, name, value, origin),
            Owner::Other => {}
        }
    }

    pub(super) fn close(self, found: &mut PasteBuilder) {
        match self.owner {
            Owner::Topic(mut topic) => {
                // Users often paste only some lines of the long list.
                topic.has_all_settings = self.has_defaults && topic.settings.knows_replication();
                found.topics.add_topic(topic);
            }
            Owner::Brokers(_, settings) => found.cluster.brokers.settings.merge(settings),
            Owner::Other => found.remark("Settings that are neither a topic's nor a broker's were left out."),
        }
    }
}

impl<'a> OutputReader<'a> {
    pub(super) fn read_configs(&mut self, line: &'a Line<'a>, body: &'a str) -> bool {
        if self.read_configs_title(line) {
            return true;
        }
        let has_flags = body.contains(" sensitive=");
        if has_flags && !matches!(self.section, Section::Configs(_)) {
            // `grep` has removed the title.
            let owner = match self.command.topic() {
                Some(name) => Owner::Topic(Topic::new(name, Notation::default())),
                None if self.command.is_about_brokers() => Owner::brokers(None),
                None => {
                    self.found.mark_unreadable(TOOL, line.number);
                    self.found
                        .caution("A line of kafka-configs counts only below the title that says whose it is.");
                    return true;
                }
            };
            self.found.read_from(TOOL);
            self.begin("", Section::Configs(ConfigList::new(owner, true)));
        }
        let Section::Configs(list) = &mut self.section else {
            return false;
        };
        if !has_flags && list.is_wrapped && (body.contains("_CONFIG:") || body.ends_with('}')) {
            list.is_wrapped = !body.ends_with('}');
            return true;
        }
        // A client's settings can follow in the same paste, but they are not indented.
        let name = body.trim_ascii_start().split_once('=').map(|(name, _)| name);
        let is_indented = body.starts_with([' ', '\t']) && name.is_some_and(|name| !name.contains(' '));
        let is_of_topic =
            matches!(list.owner, Owner::Topic(_)) && name.is_some_and(|name| Role::Topic.settings().contains(&name));
        let is_own = has_flags || is_indented || is_of_topic;
        if is_own {
            list.add(body, &mut self.found);
        }
        is_own
    }

    /// Reads `Dynamic configs for topic orders are:`. Before Kafka 2.5 the settings follow in the same line.
    fn read_configs_title(&mut self, line: &'a Line<'a>) -> bool {
        let Some((start, rest)) = line
            .text
            .split_once("onfigs for ")
            .or_else(|| line.text.split_once("onfig for "))
        else {
            return false;
        };
        let starts = [
            "Dynamic c",
            "All c",
            "Default c",
            "Quota c",
            "SCRAM credential c",
            "Client metrics c",
            "C",
        ];
        let Some(front) = starts.iter().find_map(|title| start.strip_suffix(title)) else {
            return false;
        };
        let is_verb = |(offset, _): &(usize, &str)| matches!(rest.as_bytes().get(offset + 4), None | Some(b':' | b' '));
        let Some((offset, _)) = rest.match_indices(" are").find(is_verb) else {
            return false;
        };
        let entity = &rest[..offset];
        let settings = rest[offset + 4..].trim_start_matches(':');
        let (kind, name) = entity.split_once([' ', ':']).unwrap_or((entity, ""));
        let name = name.trim_matches(['\'', '"']);
        let has_defaults = start.ends_with("All c");
        let owner = match kind {
            "topic" | "topics" if values::topic_name(name).is_none() => {
                self.found.mark_unreadable(TOOL, line.number);
                self.begin(front, Section::Configs(ConfigList::new(Owner::Other, false)));
                return true;
            }
            "topic" | "topics" => Owner::Topic(Topic {
                has_all_overrides: !has_defaults,
                ..Topic::new(name, Notation::default())
            }),
            "broker" | "brokers" => Owner::brokers(values::node(name)),
            _ if entity.contains("default broker") => Owner::brokers(None),
            _ => Owner::Other,
        };
        self.found.read_from(TOOL);
        if matches!(owner, Owner::Other) && add_quotas(entity, settings, &mut self.found) {
            self.begin(front, Section::None);
            return true;
        }
        self.close_section();
        let mut list = ConfigList::new(owner, has_defaults);
        settings
            .split([',', ' '])
            .for_each(|pair| list.add(pair, &mut self.found));
        self.begin(front, Section::Configs(list));
        true
    }
}

/// Records the producer and consumer byte-rate quotas of `entity`. Returns whether there were any.
fn add_quotas(entity: &str, quotas: &str, found: &mut PasteBuilder) -> bool {
    let quota = |pair: &str| {
        let (role, rate) = match pair.trim().split_once('=')? {
            ("producer_byte_rate", rate) => (Role::Producer, rate),
            ("consumer_byte_rate", rate) => (Role::Consumer, rate),
            _ => return None,
        };
        Some(Quota {
            role,
            bytes_per_second: rate.parse().ok().filter(|rate: &f64| (1.0..1e19).contains(rate))? as u64,
            is_default: entity
                .split(", ")
                .all(|part| part.contains("default ") || part.contains("<default>")),
        })
    };
    let quotas: Vec<Quota> = quotas.split(',').filter_map(quota).collect();
    quotas.iter().for_each(|quota| found.cluster.add_quota(*quota));
    !quotas.is_empty()
}
