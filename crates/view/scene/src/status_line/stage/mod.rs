//! The headline of the stage: a claim about the last action. Other faults become badges.
//!
//! A claim is a value that names its partition, key or broker, and its numbers. Its words are made from that value
//! alone. It gives a cause only if the run has shown that cause since the action.

mod any_action;
mod consumers;
mod failover;
mod failures;
mod keys;
mod settings;
#[cfg(test)]
mod tests;

use super::StatusLine;
use crate::symptom_marks::SymptomMark;
use any_action::ActionClaim;
use consumers::ConsumerClaim;
use failover::{OutageClaim, RestartClaim};
use failures::FailureClaim;
use keys::KeyClaim;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule};
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::{Command, Focus};
use partitura_run::Run;
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::derived::projections::last_action::LastAction;
use partitura_run::derived::symptom::{Symptom, SymptomKind, Symptoms};
use settings::SettingClaim;

/// More badges than these would push the picture aside.
const MAX_BADGES: usize = 2;

/// A statement about the last action and its consequences, which holds at this moment.
trait Claim {
    /// The claim's tone, and its sentence without a full stop.
    fn words(&self) -> (HeadlineTone, String);

    /// Whether the sentence covers this symptom, so that it needs no badge.
    fn covers(&self, _symptom: &Symptom) -> bool {
        false
    }
}

/// The run after an action.
struct Aftermath<'a> {
    run: &'a Run,
    focus: Focus<'a>,
    action: &'a LastAction,
    symptoms: &'a Symptoms,
}

impl StatusLine {
    /// Builds the headline of the stage: a statement (claim) on what the user's last action has led to, with badges for
    /// other faults. `None` unless the last thing that was done is an action of the user.
    pub(super) fn from_last_action(run: &Run, symptoms: &Symptoms) -> Option<Self> {
        let after = Aftermath {
            run,
            focus: run.focus(),
            action: run.last_action()?,
            symptoms,
        };
        let claim = after.claim()?;
        let (mut tone, text) = claim.words();
        let badges = badges(symptoms, &*claim);
        // The headline must not look like a success while other faults remain.
        if tone == HeadlineTone::Good && !badges.is_empty() {
            tone = HeadlineTone::Plain;
        }

        let faults = badges.iter().map(|badge| format!(" Also: {}.", badge.label));
        Some(Self {
            tone,
            announcement: [format!("{text}.")].into_iter().chain(faults).collect(),
            badges,
            ..Self::plain(&text)
        })
    }
}

impl Aftermath<'_> {
    fn claim(&self) -> Option<Box<dyn Claim>> {
        let general = ActionClaim::new(self)?;
        if general.has_effect() {
            let commands = self.action.commands.iter().rev();
            let mut shown = commands.filter(|command| self.run.is_for_shown(command));
            if let Some(claim) = shown.clone().find_map(|command| self.claim_of(command.split().1)) {
                return Some(claim);
            }
            if let Some(claim) = shown.find_map(|command| SettingClaim::new(self, command.split().1)) {
                return Some(Box::new(claim));
            }
        }
        Some(Box::new(general))
    }

    /// Returns the claim about one command, if there is more to say than that it was executed.
    fn claim_of(&self, command: &Command) -> Option<Box<dyn Claim>> {
        Some(match command {
            Command::Keys(_) => Box::new(KeyClaim::new_key(self)?),
            Command::Distribution(KeyDistribution::Hot { .. }) | Command::Weights(_) => {
                Box::new(KeyClaim::hot_key(self)?)
            }
            Command::Key(KeyRule::Subject) => Box::new(KeyClaim::plain_keys(self)?),
            Command::Key(KeyRule::Salt { .. } | KeyRule::PerSubject(_)) => Box::new(KeyClaim::salt(self)?),
            Command::Consumers(count) => Box::new(ConsumerClaim::new(self, *count)),
            Command::Group { group, consumers } if group == self.focus.group().name() => {
                Box::new(ConsumerClaim::new(self, *consumers))
            }
            &Command::Process {
                node: NodeId::Broker(broker),
                fault,
            } => match fault {
                ProcessFault::Start => Box::new(RestartClaim::new(self)?),
                _ => Box::new(OutageClaim::new(self, BrokerId(broker), fault)?),
            },
            // Without rules, no record fails any more: the bug is fixed.
            Command::Poison(rules) if rules.is_empty() => Box::new(FailureClaim::fix(self)),
            Command::Poison(_) => Box::new(FailureClaim::poison_pill(self)?),
            Command::RedeployConsumers(fields) => Box::new(FailureClaim::retry_topics(self, fields)?),
            Command::Redrive(_) => Box::new(FailureClaim::redrive(self)),
            _ => return None,
        })
    }

    /// Whether a consumer is held up by a failing record in this partition.
    fn is_blocked(&self, partition: u16) -> bool {
        let id = self.focus.topic_id().map(|topic| topic.partition_at(partition));
        let blockages = self.run.blockages(&self.focus.view());
        blockages.iter().any(|blockage| Some(blockage.record.partition) == id)
    }

    /// Whether this partition has a symptom of that kind.
    fn has(&self, partition: u16, kind: SymptomKind) -> bool {
        let mut own = self.symptoms.all_of_partition(partition);
        own.any(|symptom| symptom.kind == kind)
    }
}

/// Returns the badges of the worst faults that the claim does not cover.
fn badges(symptoms: &Symptoms, claim: &dyn Claim) -> Vec<SymptomMark> {
    // A loss becomes a warning after a while, but stays worth a badge.
    let needs_badge = |one: &&Symptom| (one.kind == SymptomKind::RecordsLost || one.is_fault()) && !claim.covers(one);
    let faults = Vec::from_iter(
        symptoms
            .iter()
            .filter(needs_badge)
            .filter(|one| !repeats_another(one, symptoms)),
    );
    // Faults of one kind share a badge, which leaves out the number of records.
    let badge = |alike: &[&Symptom]| SymptomMark {
        label: match alike {
            [only] => only.without_count(),
            // This sums up all symptoms of the kind, including the one that the headline is about.
            _ => symptoms.without_count(alike[0]),
        },
        ..alike[0].into()
    };
    faults
        .chunk_by(|a, b| a.kind == b.kind)
        .take(MAX_BADGES)
        .map(badge)
        .collect()
}

/// Whether a symptom only follows from a worse one. Its badge would take the place of another fault's.
fn repeats_another(symptom: &Symptom, symptoms: &Symptoms) -> bool {
    let cause = match symptom.kind {
        SymptomKind::Unwritable => SymptomKind::RecordsWait,
        SymptomKind::LagGrows => SymptomKind::PartitionBlocked,
        _ => return false,
    };
    let has_cause = |index: &u16| symptoms.all_of_partition(*index).any(|other| other.kind == cause);
    symptom.partitions.iter().any(has_cause)
}
