//! The facts that each headline of the stage needs. A headline must be about a command of the last action.

use super::evidence::{Evidence, broker_called, has_majority, leader, partitions};
use super::sentence::split_numbers;
use super::settings;
use crate::screen::read_backlogs;
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::base::{BrokerId, KeyId, NodeId, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::server::broker::Replica;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_engine::trace::Fact;
use partitura_run::derived::why::Labels;

/// Whether the headline is true. `None` if it is about no command of the last action.
pub(super) fn holds(text: &str, evidence: &Evidence, focus: Focus) -> Option<bool> {
    let facts = Facts { evidence, focus };
    if let Some(rest) = text.strip_prefix("You ") {
        return facts.of_any_command(rest);
    }
    if let Some((words, [first, second])) = split_two_brokers(text) {
        let of_one = |number| holds(&format!("Broker {number} {words}"), evidence, focus);
        return Some(of_one(first)? && of_one(second)?);
    }
    let commands = evidence.commands.iter().rev();
    let verdict = |command| {
        facts
            .of_command(text, command)
            .or_else(|| settings::holds(text, command, evidence, focus))
    };
    let verdicts = Vec::from_iter(commands.filter_map(|command| verdict(command.split().1)));
    // It is enough that the headline is true of one command.
    verdicts.into_iter().max()
}

/// Turns a headline about two brokers into the words about each, and their numbers.
fn split_two_brokers(text: &str) -> Option<(&'static str, [u64; 2])> {
    let (words, numbers) = split_numbers(text);
    let of_one = match &*words {
        "Brokers # and # restart, and serve no clients yet" => "restarts, and serves no clients yet",
        "Brokers # and # have restarted, and are back in the ISR" => "has restarted, and is back in the ISR",
        _ => return None,
    };
    Some((of_one, numbers.try_into().ok()?))
}

struct Facts<'a> {
    evidence: &'a Evidence,
    focus: Focus<'a>,
}

impl Facts<'_> {
    /// Checks a headline that describes a command of the last action, optionally followed by why it did nothing.
    /// Returns whether it is true, or `None` if `text` is no such headline.
    fn of_any_command(&self, text: &str) -> Option<bool> {
        let Self { evidence, focus } = *self;
        let labels = Labels {
            names: focus.names(),
            topic: focus.topic_id(),
        };
        let mut events = evidence.since.command_events.iter();
        // Strip the page's description of the command from the headline.
        let rest = events.find_map(|event| match event.fact {
            Fact::Commanded(command) => text.strip_prefix(&command.text(|texts| texts.page, &labels)),
            _ => None,
        })?;
        let has_no_effect = focus.actions_without_effect() > evidence.before.without_effect;
        let is_refused = focus.refused_requests() > evidence.before.refused;
        if rest == ", but it was so already" {
            Some(evidence.commands.iter().all(|command| self.repeats(command)))
        } else if rest.starts_with(", but nothing changed: ") {
            Some(has_no_effect)
        } else if rest.starts_with(", but Kafka refused: ") {
            Some(is_refused)
        } else {
            rest.is_empty().then_some(!has_no_effect)
        }
    }

    /// Whether the command sets a value that the run had before.
    fn repeats(&self, command: &Command) -> bool {
        let before = &self.evidence.before;
        let (addressee, command) = command.split();
        match command {
            Command::Consumers(count) | Command::Group { consumers: count, .. } => *count == before.consumers,
            Command::Key(KeyRule::Subject) => !before.was_salted,
            // The first action in a lesson comes with this command, which sets no value.
            Command::HoldScript => true,
            Command::Rate(rate) => *rate == before.rate,
            _ => Setting::of_command(command).is_some_and(|(setting, value)| {
                let index = before.setup.addressee(setting.scope(), addressee);
                setting.read_of(index, &before.setup) == value
            }),
        }
    }

    /// Returns whether the headline `text` is true, or `None` if it is not about `command`.
    fn of_command(&self, text: &str, command: &Command) -> Option<bool> {
        match command {
            Command::Keys(_) => self.new_key(text),
            Command::Distribution(KeyDistribution::Hot { .. }) | Command::Weights(_) => self.hot_key(text),
            // Going back to plain keys removes the salt, which can make a key hot again.
            Command::Key(KeyRule::Subject) if text == "The salt is gone: records have their plain keys again" => {
                Some(self.evidence.before.was_salted)
            }
            Command::Key(KeyRule::Subject) => self.hot_key(text),
            Command::Key(_) if let Some(salts) = text.strip_prefix("The salt turns one key into ") => {
                let mut rules = self.focus.known_keys().iter().map(|key| self.rule_of(*key));
                Some(rules.any(|rule| rule.has_salt() && salts == rule.keys_per_subject().to_string()))
            }
            Command::Key(KeyRule::Salt { .. } | KeyRule::PerSubject(_)) => self.salt(text),
            Command::Consumers(count) => self.consumers(text, *count),
            Command::Group { group, consumers } if group == self.focus.group().name() => {
                self.consumers(text, *consumers)
            }
            Command::Process {
                node: NodeId::Broker(broker),
                fault,
            } => match fault {
                ProcessFault::Start => self.restart(text, BrokerId(*broker)),
                _ => self.outage(text, BrokerId(*broker), *fault),
            },
            // Clearing the rules for poison pills stands for fixing the bug.
            Command::Poison(rules) if rules.is_empty() => self.fix(text),
            Command::Poison(_) => self.pill(text),
            Command::RedeployConsumers(_) => self.retry_topics(text),
            Command::Redrive(_) => self.redrive(text),
            _ => None,
        }
    }

    /// Splits a headline about a key of the workload. Its name becomes `KEY`.
    fn about_key(&self, text: &str) -> Option<(Option<KeyId>, String, Vec<u64>)> {
        let dictionary = self.focus.dictionary();
        let padded = format!("{text} ");
        let mut found = Vec::new();
        for key in self.focus.known_keys() {
            for before in ["key", "spreads", "salts of"] {
                let named = format!("{before} {} ", dictionary.key_text(*key));
                if padded.contains(&named) {
                    found.push((named.len(), *key, padded.replacen(&named, &format!("{before} KEY "), 1)));
                }
            }
        }
        // One name can be the beginning of another.
        let (_, key, text) = found.into_iter().max()?;
        let (words, numbers) = split_numbers(text.trim_end());
        Some((Some(key), words, numbers))
    }

    /// Returns whether a headline about a key that the action has added is true, or `None` for any other text.
    fn new_key(&self, text: &str) -> Option<bool> {
        let (key, words, numbers) = self.about_key(text)?;
        let ("The new key KEY goes to P#", &[index]) = (&*words, &numbers[..]) else {
            return None;
        };
        let name = self.focus.dictionary().key_text(key?).to_string();
        let is_new = !self.evidence.before.setup.topics[self.focus.topic]
            .workload
            .keys
            .contains(&name);
        let routes = self.evidence.since.sent.keys();
        let plain = Vec::from_iter(routes.filter(|(subject, _, is_derived)| Some(*subject) == key && !is_derived));
        Some(is_new && matches!(plain[..], [(_, partition, _)] if u64::from(*partition) == index))
    }

    /// The rule that the records about `key` have now.
    fn rule_of(&self, key: KeyId) -> &KeyRule {
        self.focus.key_rule().of_subject(self.focus.dictionary().key_text(key))
    }

    /// Returns whether a headline about a hot key is true, or `None` for any other text.
    fn hot_key(&self, text: &str) -> Option<bool> {
        let Self { evidence, focus } = *self;
        // `words` has `KEY` in place of the key, and `#` in place of each of the `numbers`.
        let (key, words, numbers) = self.about_key(text)?;
        let sent = &evidence.since.sent;
        // `sent` counts records by subject, partition, and whether their key was derived, for example by a salt.
        let sent_with_plain_key = |index: u64| sent.get(&(key?, index as u16, false)).copied();
        // The key is hot if it has more than half of all records since the action.
        let is_hot_in = |index: u64| 2 * sent_with_plain_key(index).unwrap_or(0) > sent.values().sum();
        match (&*words, &numbers[..]) {
            ("The key KEY now gets # % of the records", &[share]) => {
                let workload = &focus.topic().workload;
                let index = focus.keys().iter().position(|other| Some(*other) == key)?;
                let percent = match workload.distribution {
                    _ if focus.keys().len() == 1 => 100.0,
                    KeyDistribution::Hot { percent } if index == 0 => f64::from(percent),
                    KeyDistribution::Weights => {
                        let weights = workload.weights.iter().take(focus.keys().len());
                        100.0 * f64::from(workload.weights[index]) / weights.copied().map(f64::from).sum::<f64>()
                    }
                    _ => return Some(false),
                };
                Some((percent - share as f64).abs() <= 0.5 && *self.rule_of(key?) == KeyRule::Subject)
            }
            ("The key KEY is hot: most records go to P#", &[index]) => Some(is_hot_in(index)),
            ("P# falls behind, because it gets the hot key KEY", &[index]) => {
                // The key alone must be more than the consumer can handle, and nothing else may stop that.
                let elapsed_us = focus.now() - evidence.before.at_us;
                let owner = self.owner(index as u16);
                let work_us = owner.map_or(0, |app| sent_with_plain_key(index).unwrap_or(0) * app.processing_us());
                let is_read = !evidence.is_failing(focus, index as u16) && !focus.is_sink_down();
                Some(is_hot_in(index) && evidence.falls_behind(index as u16) && work_us > elapsed_us && is_read)
            }
            _ => None,
        }
    }

    /// The running application that owns a partition.
    fn owner(&self, index: u16) -> Option<&ConsumerApp> {
        let id = self.partition(index.into())?;
        let apps = self.focus.world().consumer_apps_of(self.focus.group().name());
        let mut running = apps.filter(|(number, _)| self.focus.is_running(NodeId::Consumer(*number)));
        let (_, app) = running.find(|(_, app)| app.consumer().owned().any(|owned| owned.partition == id))?;
        Some(app)
    }

    fn partition(&self, index: u64) -> Option<PartitionId> {
        partitions(self.focus).find(|id| u64::from(id.index) == index)
    }

    /// Returns whether a headline about salting is true, or `None` for any other text.
    fn salt(&self, text: &str) -> Option<bool> {
        /// A partition can only be said to catch up if its lag was above this.
        const NEGLIGIBLE_LAG: u64 = 5;
        /// A partition with a smaller lag may be said to have caught up. The page's own limit is stricter.
        const CAUGHT_UP_LAG: u64 = 20;
        let evidence = self.evidence;
        let (key, words, numbers) = self.about_key(text)?;
        // The number of partitions that have received the key with a salt.
        let routes = evidence.since.sent.keys();
        let spread = routes
            .filter(|(subject, _, is_derived)| Some(*subject) == key && *is_derived)
            .count() as u64;
        // The partition's lag before the salt. `None` unless the plain key went to that partition, and `None` is less
        // than any `Some`.
        let lag_before = |index: u64| {
            let is_home = evidence.homes.get(&key?) == Some(&(index as u16));
            is_home.then(|| evidence.before.lags[index as usize])
        };
        let has_shrunk = |index: u64| {
            let lag = evidence.lag(index as u16);
            lag_before(index) > Some(NEGLIGIBLE_LAG) && evidence.recent_lags(index as u16).any(|earlier| earlier > lag)
        };
        let collide = |salts: u64, index: u64| {
            let Some(key) = key else { return false };
            let name = self.focus.dictionary().key_text(key);
            let count = self.focus.partition_count().into();
            let hashed = |salt| u64::from(partition_for_key(format!("{name}#{salt}").as_bytes(), count));
            u64::from(self.rule_of(key).keys_per_subject()) == salts
                && spread == 1
                && (0..salts).all(|salt| hashed(salt) == index)
        };
        // A second part spreads a key as a salt does.
        let is_compound = matches!(self.rule_of(key?), KeyRule::Compound { .. });
        if words.contains("second part") != is_compound {
            return Some(false);
        }
        match (&*words.replace("The second part", "The salt"), &numbers[..]) {
            ("The key KEY gets a second part", []) => Some(is_compound),
            ("The key KEY gets a salt: a random suffix", []) => Some(self.rule_of(key?).has_salt()),
            ("Both salts of KEY hash to P#", &[index]) => Some(collide(2, index)),
            ("All # salts of KEY hash to P#", &[salts, index]) => Some(collide(salts, index)),
            ("The salt spreads KEY over # partitions", &[count]) => Some(count == spread),
            ("The salt spreads KEY over # partitions, so P# catches up", &[count, index]) => {
                Some(count == spread && has_shrunk(index))
            }
            ("The salt spreads KEY over # partitions, so P# has caught up", &[count, index]) => {
                let lag = evidence.lag(index as u16);
                Some(count == spread && lag_before(index) > Some(lag) && lag < CAUGHT_UP_LAG)
            }
            _ => None,
        }
    }

    /// Returns whether a headline about scaling the group to `count` consumers is true, or `None` for any other text.
    fn consumers(&self, text: &str, count: u8) -> Option<bool> {
        let focus = self.focus;
        let [before, count] = [self.evidence.before.consumers, count].map(u64::from);
        let group = focus.group_named(focus.group().name());
        let members = group.iter().flat_map(|(_, group)| group.members());
        // The number of partitions that each member is assigned.
        let partition_counts = Vec::from_iter(members.map(|(.., partitions)| partitions.len()));
        let have_joined = partition_counts.len() as u64 == count;
        let (words, numbers) = split_numbers(text);
        Some(match (&*words, &numbers[..]) {
            ("A consumer is added, for # in all", &[all]) => count == before + 1 && all == count,
            ("# consumers are added, for # in all", &[more, all]) => count == before + more && all == count,
            ("A consumer is removed, which leaves #", &[all]) => count + 1 == before && all == count,
            ("# consumers are removed, which leaves #", &[fewer, all]) => count + fewer == before && all == count,
            ("A consumer was added, and takes a share of the partitions", []) => {
                count == before + 1 && have_joined && !partition_counts.contains(&0)
            }
            ("The added consumer does not help: a partition has one reader", []) => {
                let had_enough = before >= partition_counts.iter().sum::<usize>() as u64;
                count == before + 1 && have_joined && had_enough && partition_counts.contains(&0)
            }
            _ => return None,
        })
    }

    /// Returns whether a headline about a broker that `fault` has taken down is true, or `None` for any other text.
    fn outage(&self, text: &str, broker: BrokerId, fault: ProcessFault) -> Option<bool> {
        let Self { evidence, focus } = *self;
        let verb = match fault {
            ProcessFault::Crash => "crashed",
            ProcessFault::Stop => "was stopped",
            ProcessFault::Pause => "is paused",
            ProcessFault::PowerCut => "lost its power",
            ProcessFault::LoseDisk => "lost its disk",
            ProcessFault::Start | ProcessFault::Resume => return None,
        };
        let rest = text.strip_prefix(&format!("Broker {} {verb}", focus.names().brokers.of(broker)))?;
        let image = focus.authoritative_image();
        let is_fenced = image.brokers.get(&broker).is_none_or(|state| state.fenced);
        let state = |index: u64| image.partitions.get(&self.partition(index)?);
        let led_before = |index: u64| evidence.before.leaders.get(index as usize) == Some(&Some(broker));
        // A broker takes a controller down with it only in combined mode.
        let has_lost_majority = evidence.before.had_majority && !has_majority(focus) && focus.setup().combined;
        let (rest, loss) = match rest.split_once(", and ") {
            Some((election, loss)) if loss.ends_with(" lost") => (election, Some(loss)),
            _ => (rest, None),
        };
        if loss.is_some_and(|loss| !self.has_lost(loss)) {
            return Some(false);
        }
        let (words, numbers) = split_numbers(rest);
        let is_true = match (&*words, &numbers[..]) {
            // Each of these headlines also needs the broker to be down, which is all that these two say.
            ("" | ", so its heartbeats stop", []) => true,
            (", so writes wait until a controller notices", []) => {
                // A write waits for the broker while that is still in the ISR.
                let waits = |id: PartitionId| {
                    let mut sends = evidence.unacknowledged.iter();
                    let has_sends = sends.any(|((index, _), sends)| *index == id.index && !sends.is_empty());
                    has_sends && image.partitions[&id].isr.contains(&broker)
                };
                !is_fenced && has_majority(focus) && partitions(focus).any(waits)
            }
            (", so broker # now leads P#", &[new, index]) => {
                let new = broker_called(focus, new);
                led_before(index) && new != Some(broker) && state(index)?.leader == new
            }
            (", so P# has no leader", &[index]) => led_before(index) && state(index)?.leader.is_none(),
            (", so the ISR of P# is too small for acks=all", &[index]) => {
                let state = state(index)?;
                let needed = Setting::MIN_INSYNC_REPLICAS
                    .read_of(Some(focus.topic.0), focus.setup())
                    .parse()
                    .ok()?;
                state.replicas.contains(&broker) && !state.isr.contains(&broker) && state.isr.len() < needed
            }
            (", so it is out of the ISR", []) => {
                partitions(focus).all(|id| !image.partitions[&id].isr.contains(&broker))
            }
            (", so the controllers lost their majority", []) => has_lost_majority,
            (", so the controllers lost their majority, and P# gets no new leader", &[index]) => {
                let leader = leader(focus, self.partition(index)?);
                has_lost_majority && leader.is_none_or(|leader| !focus.is_running(leader.into()))
            }
            (" while the controllers have no majority", []) => !has_majority(focus),
            _ => return None,
        };
        Some(is_true && !focus.is_running(broker.into()))
    }

    /// Whether `loss` has the number of records that were lost since the action, as far as the logs can tell.
    fn has_lost(&self, loss: &str) -> bool {
        let (_, numbers) = split_numbers(loss);
        let said = numbers.first().copied().unwrap_or(0);
        let Some((before, now)) = self
            .evidence
            .before
            .lost
            .clone()
            .zip(self.evidence.tally.lost(self.focus))
        else {
            return true;
        };
        (now.start().saturating_sub(*before.end())..=now.end().saturating_sub(*before.start())).contains(&said)
    }

    /// Returns whether a headline about a restarted broker is true, or `None` for any other text.
    fn restart(&self, text: &str, broker: BrokerId) -> Option<bool> {
        let focus = self.focus;
        let rest = text.strip_prefix(&format!("Broker {} ", focus.names().brokers.of(broker)))?;
        let image = focus.authoritative_image();
        let hosted = || partitions(focus).filter(|id| image.partitions[id].replicas.contains(&broker));
        let is_in_isr = |id: PartitionId| image.partitions[&id].isr.contains(&broker);
        let log_end = |broker: BrokerId, id| Some(focus.replica_at(broker, id)?.log.end());
        let (words, numbers) = split_numbers(rest);
        let is_true = match (&*words, &numbers[..]) {
            ("restarts, and serves no clients yet", []) => {
                // The broker can look unfenced, because the metadata still has its registration from before the
                // restart. It must then lead no partition.
                let serves = |id| focus.replica_at(broker, id).is_some_and(Replica::is_leader);
                let is_fenced = image.brokers.get(&broker).is_none_or(|state| state.fenced);
                is_fenced || !hosted().any(serves)
            }
            // Each of these headlines also needs the broker to run, which is all that this one says.
            ("has restarted", []) => true,
            ("has restarted, and must fetch what it has missed in P#", &[index]) => {
                let id = self.partition(index)?;
                !is_in_isr(id) && log_end(broker, id) < log_end(leader(focus, id)?, id)
            }
            ("has restarted, and is back in the ISR", []) => hosted().count() > 0 && hosted().all(is_in_isr),
            _ => return None,
        };
        Some(is_true && focus.is_running(broker.into()))
    }

    /// Returns whether a headline about a poison pill is true, or `None` for any other text.
    fn pill(&self, text: &str) -> Option<bool> {
        let since = &self.evidence.since;
        let (words, numbers) = split_numbers(text);
        Some(match (&*words, &numbers[..]) {
            ("A poison pill was sent: a record that always fails", []) => {
                // This headline holds only until the pill first fails, which adds it to `poisoned`.
                let mut commands = self.evidence.commands.iter().map(Command::split);
                let was_sent = commands.any(|(_addressee, command)| matches!(command, Command::Send { .. }));
                was_sent && since.poisoned.is_empty()
            }
            ("A poison pill has failed", []) => !since.poisoned.is_empty(),
            ("A poison pill blocks P#, because it fails again and again", &[index]) => {
                !since.poisoned.is_empty() && self.evidence.is_blocked(self.focus, index as u16)
            }
            ("A poison pill has failed, so it goes to a retry topic", []) => since.has_retried_pill,
            ("A poison pill has failed each attempt, so it goes to the DLQ", []) => since.has_dead_pill,
            ("A poison pill has failed, so its consumer has skipped it", []) => since.has_skipped_pill,
            _ => return None,
        })
    }

    /// Whether a failing record blocked the partition before the action, and the group has read on since.
    fn continues(&self, index: u64) -> bool {
        let evidence = self.evidence;
        let index = index as u16;
        let has_read = evidence.processed_us.get(&index) > Some(&evidence.before.at_us);
        evidence.before.blocked.contains(&index) && has_read && !evidence.is_failing(self.focus, index)
    }

    /// Returns whether a headline about a redeployment with retry topics is true, or `None` for any other text.
    fn retry_topics(&self, text: &str) -> Option<bool> {
        let Self { evidence, focus } = *self;
        let application = &focus.desired_setup(focus.group).groups[focus.group].application;
        let (words, numbers) = split_numbers(text);
        let is_true = match (&*words, &numbers[..]) {
            ("The consumers are redeployed with retry topics and a DLQ", []) => application.has_dead_letters(),
            ("The consumers are redeployed with retry topics, but no DLQ", []) => !application.has_dead_letters(),
            ("A retry topic takes the pill, so P# continues", &[index]) => {
                evidence.since.has_retried_pill && self.continues(index)
            }
            ("The retry topics lead the pill to the DLQ, so P# continues", &[index]) => {
                evidence.since.has_retried_pill && evidence.since.has_dead_pill && self.continues(index)
            }
            _ => return None,
        };
        Some(is_true && application.policy == FailurePolicy::RetryTopics)
    }

    /// Returns whether a headline about fixing the bug behind poison pills is true, or `None` for any other text.
    fn fix(&self, text: &str) -> Option<bool> {
        let Self { evidence, focus } = *self;
        let dead_letters = || {
            let backlogs = read_backlogs(focus, &evidence.counts)?;
            Some(backlogs.get(&ConsumerRole::DeadLetter).map_or(0, |dlq| dlq.waiting))
        };
        // While a leader or a coordinator is missing, the dead letters cannot be counted, so any count is accepted.
        let dlq_holds = |count: u64| dead_letters().is_none_or(|dead| dead == count);
        let (words, numbers) = split_numbers(text);
        Some(match (&*words, &numbers[..]) {
            ("The bug that made poison pills fail is fixed", []) => focus.group().downstream.poison.is_empty(),
            ("The bug is fixed, but P# waits for the next attempt", &[index]) => {
                evidence.is_blocked(focus, index as u16)
            }
            ("The bug is fixed, so P# continues", &[index]) => self.continues(index),
            ("The bug is fixed, but the dead letter still waits in the DLQ", []) => dlq_holds(1),
            ("The bug is fixed, but # dead letters still wait in the DLQ", &[count]) => dlq_holds(count),
            _ => return None,
        })
    }

    fn redrive(&self, text: &str) -> Option<bool> {
        let since = &self.evidence.since;
        let copied = since.redriven.len() as u64;
        let (words, numbers) = split_numbers(text);
        Some(match (&*words, &numbers[..]) {
            ("The redrive has started, and has copied nothing yet", []) => copied == 0,
            ("The redrive copies the dead letter back for another attempt", []) => copied == 1,
            ("The redrive copies # dead letters back for another attempt", &[count]) => copied == count,
            ("The redriven record fails again, because the bug is not fixed", []) => {
                since.redriven.iter().any(|id| since.poisoned.contains(id))
            }
            _ => return None,
        })
    }
}
