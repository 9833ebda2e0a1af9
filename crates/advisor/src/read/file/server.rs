//! The brokers and controllers that a file configures, and the cluster that they form.

use super::key_path::is_plain_name;
use super::pair::Pair;
use super::placeholder::interpolate;
use super::reading::{ConfigFileReader, in_line};
use super::tree::Tree;
use crate::cluster::{
    Broker, Controllers, KafkaVersion, NodeNumber, Notation, Role, SettingValue, Settings, Syntax, ValueOrigin,
};
use std::collections::BTreeSet;

/// The maximum number of nodes of one kind that a file may declare.
pub(super) const MAX_NODES: u32 = 1_000;
/// The settings that the controllers act on. All other settings are taken from the brokers.
const CONTROLLER_SETTINGS: [&str; 2] = ["broker.session.timeout.ms", "unclean.leader.election.enable"];

/// A broker or controller process that a file configures, or several identical ones.
#[derive(Debug, Clone)]
pub(super) struct Server {
    /// The number of identical processes, or `None` if the file does not say.
    pub replicas: Option<u32>,
    pub id: Option<NodeNumber>,
    pub rack: Option<String>,
    pub is_broker: bool,
    pub is_controller: bool,
    pub voters: Vec<NodeNumber>,
    /// The hosts of the node's quorum voters or ZooKeeper servers. They only serve to tell clusters apart, and are not
    /// kept.
    pub coordinators: BTreeSet<String>,
    pub settings: Settings,
    pub version: Option<KafkaVersion>,
}

/// Derives the Kafka version from an image tag such as `3.6.1-debian-11`, or returns `None` if the tag does not show
/// it. Confluent Platform 7.7 has Kafka 3.7.
pub(super) fn version(tag: &str, is_confluent: bool) -> Option<KafkaVersion> {
    let mut numbers = tag
        .trim_start_matches('v')
        .split(['.', '-'])
        .map(|number| number.parse::<u32>().ok());
    let major = numbers.next()??;
    let turning_major = if is_confluent { 7 } else { 3 };
    let is_since = if major == turning_major {
        numbers.next()?? >= 7
    } else {
        major > turning_major
    };
    Some(if is_since {
        KafkaVersion::Since37
    } else {
        KafkaVersion::Before37
    })
}

impl Server {
    /// One broker without settings.
    pub(super) fn new(notation: Notation) -> Self {
        Self {
            replicas: Some(1),
            id: None,
            rack: None,
            is_broker: true,
            is_controller: false,
            voters: Vec::new(),
            coordinators: BTreeSet::new(),
            settings: Settings::new(Role::Broker, notation),
            version: None,
        }
    }

    pub(super) fn from_properties(pairs: &[Pair], notation: Notation, reading: &mut ConfigFileReader) -> Self {
        let mut server = Self::new(notation);
        pairs.iter().for_each(|pair| server.set(&pair.key, pair, reading));
        server
    }

    /// Applies the value of `pair` to the Kafka setting `name`.
    pub(super) fn set(&mut self, name: &str, pair: &Pair, reading: &mut ConfigFileReader) {
        let items = || pair.value.split(',').map(str::trim).filter(|item| !item.is_empty());
        match name {
            "node.id" | "broker.id" => self.id = pair.value.parse().ok().or(self.id),
            "broker.rack" if is_plain_name(&pair.value) => self.rack = Some(pair.value.clone()),
            "broker.rack" | "process.roles" if pair.value.is_empty() => {}
            "broker.rack" => reading.unknown_value(name, pair),
            "process.roles" if pair.is_unresolved() => reading.unknown_value(name, pair),
            "process.roles" => {
                self.is_broker = pair.value.contains("broker");
                self.is_controller = pair.value.contains("controller");
            }
            "controller.quorum.voters" | "controller.quorum.bootstrap.servers" | "zookeeper.connect" => {
                let ids = items().map(|voter| voter.split_once('@')?.0.trim_start_matches(['"', '\'']).parse().ok());
                if let Some(ids) = ids.collect::<Option<BTreeSet<_>>>().filter(|ids| !ids.is_empty()) {
                    self.voters = ids.into_iter().take(MAX_NODES as usize).collect();
                }
                let root = pair.value.split_once('/').map_or("", |(_, root)| root);
                let hosts = items().filter_map(|item| item.rsplit('@').next()?.split([':', '/']).next());
                self.coordinators
                    .extend(hosts.take(20).map(|host| format!("{host}/{root}")));
            }
            _ => reading.keep(&mut self.settings, name, pair),
        }
    }

    /// Applies settings that the file writes in `notation`, and remembers that notation so that a remedy uses it too.
    pub(super) fn set_all(&mut self, pairs: &[Pair], notation: Notation, reading: &mut ConfigFileReader) {
        self.settings.notation = notation;
        for pair in pairs {
            let key = match self.settings.notation.syntax {
                Syntax::Override | Syntax::StrimziKafka => pair.key.clone(),
                _ => self.settings.notation.key(&pair.key),
            };
            self.set(&pair.key, &Pair { key, ..pair.clone() }, reading);
        }
    }

    /// Sets the number of identical processes from `count`. Leaves it unchanged if `count` is absent.
    pub(super) fn set_replicas(&mut self, count: &Tree, reading: &mut ConfigFileReader) {
        if count.exists() {
            let pair = interpolate(&Pair::new("", count.text(), count.line));
            self.replicas = reading.count("The number of replicas", &pair, MAX_NODES);
        }
    }
}

/// Records the configuration of a single process, from a file that does not declare the whole cluster.
pub(super) fn describe_one(server: &Server, reading: &mut ConfigFileReader) {
    describe_some(std::slice::from_ref(server), reading);
}

/// Records the configuration of some of a cluster's processes, from a file that does not declare the whole cluster.
pub(super) fn describe_some(servers: &[Server], reading: &mut ConfigFileReader) {
    let Some(first) = servers.first() else { return };
    reading.cluster.brokers.settings = common_settings(servers, reading);
    name_brokers(servers, reading);
    if first.voters.is_empty() {
        return;
    }
    reading.cluster.controllers = Some(Controllers {
        count: first.voters.len() as u32,
        ids: first.voters.clone(),
        combined: 0,
    });
    if first.is_broker && first.is_controller {
        let brokers = &mut reading.cluster.brokers;
        first
            .voters
            .iter()
            .for_each(|id| _ = brokers.named.entry(*id).or_default());
        brokers.count = Some(brokers.named.len() as u32);
        reading
            .remark("This node is broker and controller. Each voter is taken for such a node, with the same settings.");
    }
}

/// Records a whole cluster from all the processes that a file declares.
pub(super) fn declare(mut servers: Vec<Server>, reading: &mut ConfigFileReader) {
    servers.retain(|server| server.replicas != Some(0));
    if servers.len() > MAX_NODES as usize {
        servers.truncate(MAX_NODES as usize);
        reading.caution(format!("Only the first {MAX_NODES} nodes were read."));
    }
    let servers = largest_cluster(servers, reading);
    let Some(first) = servers.first() else { return };
    let count = |has_role: fn(&&Server) -> bool| {
        servers
            .iter()
            .filter(has_role)
            .map(|one| one.replicas)
            .sum::<Option<u32>>()
    };
    let ids = |has_role: fn(&&Server) -> bool| {
        let ids = servers
            .iter()
            .filter(has_role)
            .map(|one| one.id.filter(|_| one.replicas == Some(1)));
        ids.collect::<Option<BTreeSet<_>>>()
            .filter(|ids| Some(ids.len() as u32) == count(has_role))
    };
    let given: Vec<_> = servers.iter().filter_map(|server| server.id).collect();
    if BTreeSet::from_iter(&given).len() < given.len() {
        reading.caution("Two nodes have the same id. Kafka lets only one of them join.");
    }
    let broker_ids = ids(|one| one.is_broker);
    if broker_ids.is_some() {
        name_brokers(&servers, reading);
    } else if servers.iter().any(|server| server.rack.is_some()) {
        reading.remark("The racks were not read, because the ids of the brokers are not known.");
    }
    let voters = servers
        .iter()
        .map(|server| &server.voters)
        .find(|voters| !voters.is_empty());
    let controller_ids = voters
        .cloned()
        .or(ids(|one| one.is_controller).map(Vec::from_iter))
        .unwrap_or_default();
    let declared = count(|one| one.is_controller);
    let controllers = if controller_ids.is_empty() {
        declared.unwrap_or(0)
    } else {
        controller_ids.len() as u32
    };
    if declared.is_some_and(|declared| declared > 0 && declared != controllers) {
        reading.caution("The number of controllers is not that of controller.quorum.voters. The voters count here.");
    }
    let (ids, combined) = match broker_ids {
        Some(_) if !controller_ids.is_empty() => (controller_ids, 0),
        _ => (
            Vec::new(),
            count(|one| one.is_broker && one.is_controller)
                .unwrap_or(0)
                .min(controllers),
        ),
    };
    reading.cluster.controllers = (controllers > 0).then_some(Controllers {
        count: controllers,
        ids,
        combined,
    });
    let settings = common_settings(&servers, reading);
    let brokers = &mut reading.cluster.brokers;
    brokers.settings = settings;
    brokers.is_declared = true;
    brokers.count = count(|one| one.is_broker).filter(|count| *count > 0);
    brokers.version = first
        .version
        .filter(|_| servers.iter().all(|server| server.version == first.version));
}

fn name_brokers(servers: &[Server], reading: &mut ConfigFileReader) {
    let brokers = servers.iter().filter(|server| server.is_broker);
    let named = brokers.filter_map(|server| {
        Some((
            server.id?,
            Broker {
                rack: server.rack.clone(),
                is_up: None,
            },
        ))
    });
    reading.cluster.brokers.named.extend(named);
}

/// Returns the nodes of the cluster with the most brokers. Nodes belong to one cluster if they share a voter or a
/// ZooKeeper server.
fn largest_cluster(servers: Vec<Server>, reading: &mut ConfigFileReader) -> Vec<Server> {
    let mut clusters: Vec<Vec<Server>> = Vec::new();
    for server in servers {
        let is_with = |other: &Server| {
            let own = &server.coordinators;
            let others = &other.coordinators;
            let has_same_voters = server.voters.len() > 1 && server.voters == other.voters && server.id != other.id;
            let is_local = |hosts: &BTreeSet<String>| hosts.iter().any(|host| host.starts_with("localhost/"));
            own.is_empty() || others.is_empty() || !own.is_disjoint(others) || (has_same_voters && is_local(own))
        };
        match clusters.iter_mut().find(|cluster| cluster.iter().any(is_with)) {
            Some(cluster) => cluster.push(server),
            None => clusters.push(vec![server]),
        }
    }
    if clusters.len() > 1 {
        reading.caution(format!(
            "The file has {} clusters. Only the first of the largest was read.",
            clusters.len()
        ));
    }
    let size = |cluster: &Vec<Server>| {
        cluster
            .iter()
            .filter(|one| one.is_broker)
            .filter_map(|one| one.replicas)
            .sum::<u32>()
    };
    clusters.into_iter().rev().max_by_key(size).unwrap_or_default()
}

fn common_settings(servers: &[Server], reading: &mut ConfigFileReader) -> Settings {
    for server in servers {
        if server.settings.number("min.insync.replicas") > Some(1) {
            // Strimzi gives its settings to the controllers, too.
            let is_shared = server.is_controller || server.settings.notation.syntax == Syntax::StrimziKafka;
            reading.cluster.brokers.record_min_isr_source(!is_shared);
        }
    }
    let has_brokers = servers.iter().any(|server| server.is_broker);
    let (brokers, controllers): (Vec<&Server>, Vec<&Server>) =
        servers.iter().partition(|one| one.is_broker || !has_brokers);
    let notation = brokers.first().map(|broker| broker.settings.notation.clone());
    let mut common = Settings::new(Role::Broker, notation.unwrap_or_default());
    for name in Role::Broker.settings() {
        let is_decided =
            CONTROLLER_SETTINGS.contains(name) && controllers.iter().any(|one| one.settings.get(name).is_some());
        let values: Vec<_> = (if is_decided { &controllers } else { &brokers })
            .iter()
            .map(|one| one.settings.get(name))
            .collect();
        let texts: BTreeSet<_> = values.iter().map(|kept| kept.map(|kept| &kept.value)).collect();
        if texts.len() > 1 {
            reading.caution(format!("The nodes differ in {name}. The riskiest value counts here."));
        }
        let mut riskiest = values
            .iter()
            .flatten()
            .max_by_key(|kept| risk(name, &kept.value))
            .copied()
            .cloned();
        // A broker that lacks one of these has Kafka's default of 1.
        if values.contains(&None) && matches!(*name, "min.insync.replicas" | "default.replication.factor") {
            riskiest = riskiest.map(|kept| SettingValue {
                value: "1".to_owned(),
                origin: ValueOrigin::Default,
                ..kept
            });
        }
        common.put(name, riskiest);
    }
    common
}

/// Rates the risk of a setting's value. Larger is riskier: a longer timeout, fewer replicas, or a flag that gives up
/// safety.
fn risk(name: &str, value: &str) -> i64 {
    match value.parse::<i64>() {
        Ok(millis) if name.ends_with(".ms") => millis,
        Ok(count) => -count,
        Err(_) => i64::from((value == "true") != (name == "controlled.shutdown.enable")),
    }
}

/// Warns that `what`, which was not read, can contain more broker settings.
pub(super) fn caution_unread(what: &str, line: usize, reading: &mut ConfigFileReader) {
    reading.caution(format!(
        "{what}{} can set more for a broker. It was not read.",
        in_line(line)
    ));
}
