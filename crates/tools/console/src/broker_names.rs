//! Maps the number in a host, container or pod name to a broker. Some tutorials count from 0, and others from 1.

use crate::shell::{MAX_FILES, pattern};
use partitura_engine::base::BrokerId;
use partitura_engine::sim::World;
use regex_lite::Regex;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;

/// The way that names with one prefix, such as `kafka-`, number the brokers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Numbering {
    NodeIds,
    FromZero,
    FromOne,
}

impl Numbering {
    fn number(self, broker: BrokerId, world: &World) -> u32 {
        match self {
            Self::NodeIds => world.setup().broker_ids.of(broker),
            Self::FromZero => u32::from(broker.0) - 1,
            Self::FromOne => u32::from(broker.0),
        }
    }

    fn broker(self, number: u32, world: &World) -> Option<BrokerId> {
        let mut all = (1..=world.setup().brokers).map(BrokerId);
        all.find(|broker| self.number(*broker, world) == number)
    }
}

/// Maps host, container and pod names to brokers for one terminal. The first name used with a prefix fixes that
/// prefix's numbering, so a name keeps its broker and two numbers never mean the same one. Clones share this state.
#[derive(Debug, Clone, Default)]
pub(crate) struct BrokerNames(Rc<RefCell<BTreeMap<String, Numbering>>>);

impl BrokerNames {
    /// Returns the broker for a host name such as `kafka2` or `shop-broker-2-1`, or `None` if no number in it fits. A
    /// Kubernetes name with a new prefix counts from 0.
    pub(crate) fn broker(&self, host: &str, world: &World) -> Option<BrokerId> {
        let (name, domain) = host.split_once('.').unwrap_or((host, ""));
        let (stem, number) = split(name)?;
        let choices: &[Numbering] = if ["svc", "headless", "brokers"].iter().any(|part| domain.contains(part)) {
            &[Numbering::FromZero]
        } else {
            &[Numbering::NodeIds, Numbering::FromOne, Numbering::FromZero]
        };
        let fitting = choices.iter().find(|choice| choice.broker(number, world).is_some());
        self.decide(stem, fitting.copied())?.broker(number, world)
    }

    /// The name of a broker in `docker ps`, or in `kubectl get pods`.
    pub(crate) fn listed(&self, broker: BrokerId, is_pod: bool, world: &World) -> String {
        let (stem, usual) = if is_pod {
            ("kafka-", Numbering::FromZero)
        } else {
            ("kafka", Numbering::NodeIds)
        };
        let numbering = self.decide(stem, Some(usual)).unwrap_or(usual);
        format!("{stem}{}", numbering.number(broker, world))
    }

    /// Returns the first broker's name with the same prefix as `name`, or `None` if that prefix has not been used yet.
    pub(crate) fn first_like(&self, name: &str, world: &World) -> Option<String> {
        let (stem, _) = split(name)?;
        Some(format!("{stem}{}", self.decide(stem, None)?.number(BrokerId(1), world)))
    }

    /// Returns the numbering of the name prefix `stem`. If it has none yet, stores and returns `proposed`.
    fn decide(&self, stem: &str, proposed: Option<Numbering>) -> Option<Numbering> {
        let mut decided = self.0.borrow_mut();
        let numbering = decided.get(stem).copied().or(proposed)?;
        if decided.len() < MAX_FILES {
            decided.insert(stem.to_owned(), numbering);
        }
        Some(numbering)
    }
}

/// Splits a host name into the text before the broker's number, and that number.
fn split(name: &str) -> Option<(&str, u32)> {
    static NUMBER: LazyLock<Regex> = LazyLock::new(|| pattern(r"(?:kafka|broker)[-_]?(\d+)|[a-z][-_]?(\d{1,3})$"));
    let found = NUMBER.captures(name)?;
    let number = found.get(1).or(found.get(2))?;
    Some((&name[..number.start()], number.as_str().parse().ok()?))
}
