//! Renders the steps of a remedy as shell commands, and as lines for the files that the user pasted.

use super::shared_step::SharedStep;
use super::{Block, Instructions};
use crate::cluster::{CodeBlock, KafkaVersion, Notation};
use crate::phrases;
use crate::proof::Verdict;
use crate::remedy_plan::{Move, Step};
use crate::report::Report;
use crate::risk::Risk;
use crate::state::{TopicOrigin, TopicState};
use partitura_engine::setup::Setting;
use partitura_format::{for_count, joined, listed};
use std::collections::BTreeSet;

/// The option that points each generated command at the cluster.
pub(crate) const SERVER: &str = r#"--bootstrap-server "$BOOTSTRAP""#;
/// The replication throttle of a reassignment, in bytes per second.
const THROTTLE: u32 = 20_000_000;

pub(crate) fn shell(text: String) -> Block {
    Block::Code(CodeBlock { language: "sh", text })
}

pub(crate) fn describe_topic(name: &str) -> Block {
    shell(describe(name))
}

fn describe(name: &str) -> String {
    format!("kafka-topics.sh {SERVER} --describe --topic {name}")
}

/// The command for one topic, or a loop over several.
pub(super) fn for_each(topics: &[&TopicState], command: impl Fn(&str) -> String) -> Block {
    shell(match topics {
        [topic] => command(&topic.name),
        _ => format!(
            "for topic in {}; do\n  {}\ndone",
            joined(topics.iter().map(|topic| &topic.name), " "),
            command("$topic").replace('\n', "\n  ")
        ),
    })
}

/// Lists the names of all `topics`. The list is never shortened, because a remedy must leave none out.
pub(super) fn names(topics: &[&TopicState]) -> String {
    listed(topics.iter().map(|topic| &topic.name))
}

pub(super) fn text(text: impl Into<String>) -> Block {
    Block::Text(text.into())
}

/// The instructions for one step: how to make it, check it and undo it.
#[derive(Default)]
pub(super) struct StepInstructions {
    pub(super) change: Vec<Block>,
    pub(super) check: Vec<Block>,
    pub(super) undo: Vec<Block>,
}

impl Risk {
    /// Returns the instructions for the remedies of all cases of this risk. `verdict` is `None` while the simulation is
    /// still running.
    pub fn instructions(&self, report: &Report, verdict: Option<&Verdict>) -> Instructions {
        let steps = SharedStep::all(self, report);
        let mut all: Vec<StepInstructions> = steps.iter().map(|step| parts(report, step)).collect();
        let undo = all
            .iter_mut()
            .rev()
            .flat_map(|parts| std::mem::take(&mut parts.undo))
            .collect();
        let mut check: Vec<Block> = all
            .iter_mut()
            .flat_map(|parts| std::mem::take(&mut parts.check))
            .collect();
        check.dedup();
        let mut named = BTreeSet::new();
        let mut topics: Vec<&TopicState> = steps.iter().flat_map(|step| &step.topics).copied().collect();
        topics.retain(|topic| topic.origin != TopicOrigin::StandIn && named.insert(topic.name.clone()));
        check.extend((!topics.is_empty()).then(|| for_each(&topics, describe)));
        // A remark about the brokers' setting does not fit a remedy that changes a topic instead.
        let is_for_topic = |step: &Step| matches!(step, Step::AddReplicas { .. });
        let remark = self
            .rule
            .remark
            .filter(|_| !self.cases[0].remedy.steps.iter().any(is_for_topic));
        let cautions = self.cautions(&report.state).into_iter().map(text);
        Instructions {
            title: self.rule.title.to_owned(),
            why: format!(
                "Simulated: {} {}",
                self.rule.fault_description,
                verdict.map_or("", |verdict| &verdict.text)
            ),
            link: verdict.and_then(|verdict| verdict.link.clone()),
            change: cautions
                .chain(all.into_iter().flat_map(|parts| parts.change))
                .chain(remark.map(text))
                .collect(),
            check,
            undo,
        }
    }
}

fn parts(report: &Report, shared: &SharedStep) -> StepInstructions {
    match shared.step() {
        Step::Repair { .. } => repair(report, &shared.topics),
        Step::AddBrokers(ids) => StepInstructions {
            change: vec![text(format!(
                "Start {} first. If your cluster has more brokers than the paste shows, paste a describe of all \
                 topics.",
                phrases::brokers(ids)
            ))],
            ..StepInstructions::default()
        },
        Step::AddControllers => controllers(report),
        Step::SetClusterMinIsr(minimum) => {
            let tool = format!("kafka-configs.sh {SERVER} --entity-type brokers --entity-default");
            StepInstructions {
                change: vec![
                    text("Make it the default of the cluster. Do that before you finalize an upgrade:"),
                    shell(format!("{tool} --alter --add-config min.insync.replicas={minimum}")),
                ],
                check: vec![shell(format!("{tool} --describe"))],
                undo: vec![text("Set another value. After finalizing, Kafka refuses to delete it.")],
            }
        }
        Step::AddReplicas {
            replica_count,
            is_reassignment,
            ..
        } => {
            let declared = declared_replication_factor(report, &shared.topics, *replica_count, *is_reassignment);
            if *is_reassignment {
                reassignment(report, shared, *replica_count, declared)
            } else {
                declared
            }
        }
        Step::Set {
            subject, name, value, ..
        } => super::settings::parts(report, *subject, (name, value), shared),
        Step::HashLikeJava => StepInstructions {
            change: vec![
                text("Set this in each producer with librdkafka:"),
                Block::Code(Notation::default().block("partitioner", "murmur2_random")),
            ],
            check: vec![text(
                "Send one key with each client. Both records must have the same partition.",
            )],
            undo: vec![text("Remove partitioner again.")],
        },
    }
}

/// Returns the instructions for moving to three controllers. Only a dynamic quorum can add a voter while it runs
/// (KIP-853).
fn controllers(report: &Report) -> StepInstructions {
    let tool = format!("kafka-metadata-quorum.sh {SERVER}");
    let mut change = vec![text(
        "Give a new cluster 3 controllers, on 3 machines. If you set controller.quorum.voters yourself, name all 3 on \
         each node. A cluster that runs with that setting cannot change its voters safely.",
    )];
    if report.state.version != Some(KafkaVersion::Before37) {
        change.extend([
            text(
                "Since Kafka 3.9, a cluster with controller.quorum.bootstrap.servers can. Start each new controller, \
                 let it catch up, and run this with its file:",
            ),
            shell(format!("{tool} --command-config controller.properties add-controller")),
        ]);
    }
    StepInstructions {
        change,
        check: vec![shell(format!("{tool} describe --replication"))],
        undo: vec![text("Keep the controllers. With fewer than 3, none may fail.")],
    }
}

/// Returns the instructions to start the brokers that are down and wait until `topics` are in sync. An empty `topics`
/// means all topics.
fn repair(report: &Report, topics: &[&TopicState]) -> StepInstructions {
    let down = &report.state.brokers.down;
    let mut change = Vec::new();
    let mut partitions = topics.iter().flat_map(|topic| &topic.partitions);
    let is_moving = partitions.any(|partition| partition.is_moving);
    change.extend((!down.is_empty()).then(|| text(format!("Start {} again.", phrases::brokers(down)))));
    if is_moving {
        change.extend([
            text("A reassignment is under way. This fix fits the replicas that it leaves, so wait for its end:"),
            shell(format!(
                "until kafka-reassign-partitions.sh {SERVER} --list | grep 'No partition reassignments'; do sleep 5; \
                 done"
            )),
        ]);
    } else if down.is_empty() {
        change.push(text(
            "Find out why replicas are out of sync. A restart of their broker makes them try again.",
        ));
    }
    let wait = |option: &str| {
        format!(
            "until unwell=$(kafka-topics.sh {SERVER} --describe{option} --under-replicated-partitions \
             --unavailable-partitions) && [ -z \"$unwell\" ]; do sleep 5; done"
        )
    };
    change.push(text("Then wait until all replicas are in sync:"));
    change.push(match topics {
        [] => shell(wait("")),
        _ => for_each(topics, |name| wait(&format!(" --topic {name}"))),
    });
    StepInstructions {
        change,
        ..StepInstructions::default()
    }
}

fn reassignment(
    report: &Report,
    shared: &SharedStep,
    replica_count: usize,
    declared: StepInstructions,
) -> StepInstructions {
    let topics = &shared.topics;
    let commands = |file: &str, replicas: fn(&Move) -> &Vec<u32>| {
        // With several topics, the JSON has one line per topic instead of one per partition.
        let (more, between) = if topics.len() > 1 { ("-etc", ",") } else { ("", ",\n  ") };
        let line = |(topic, moves): (&&TopicState, &&[Move])| {
            let entry = |one: &Move| {
                let name = &topic.name;
                let replicas = joined(replicas(one), ",");
                format!(
                    r#"{{"topic":"{name}","partition":{},"replicas":[{replicas}]}}"#,
                    one.index
                )
            };
            format!("  {}", joined(moves.iter().map(entry), between))
        };
        let file = format!("./{}{more}-{file}.json", topics[0].name);
        let tool = format!("kafka-reassign-partitions.sh {SERVER} --reassignment-json-file {file}");
        // A reassignment that did not start keeps the loop going, so that the next step does not build on it.
        let wait =
            format!("while ! state=$({tool} --verify) || echo \"$state\" | grep -E 'still in progress|rather than'");
        shell(format!(
            "cat > {file} <<'END'\n{{\"version\":1,\"partitions\":[\n{}\n]}}\nEND\n{tool} --throttle {THROTTLE} \
             --additional --execute\n{wait}; do sleep 5; done  # The last round removes the throttle.",
            joined(topics.iter().zip(&shared.moves).map(line), ",\n"),
        ))
    };
    let partial = if topics.iter().all(|topic| topic.is_whole()) {
        ""
    } else {
        " The paste lacks some partitions, and so does this."
    };
    let cost = format!(
        "This gives {} {replica_count} replicas, in {}. The new ones need disk space, and are copied at {} MB/s.{partial}",
        names(topics),
        phrases::count(shared.moves.iter().map(|moves| moves.len()).sum(), "partition"),
        THROTTLE / 1_000_000
    );
    let is_old = report.state.version == Some(KafkaVersion::Before37);
    let old = is_old
        .then(|| text("Brokers before Kafka 2.5 need --zookeeper instead of --bootstrap-server, and no --additional."));
    StepInstructions {
        change: [text(cost), commands("more", |one| &one.after)]
            .into_iter()
            .chain(old)
            .chain(declared.change)
            .collect(),
        check: Vec::new(),
        undo: declared
            .undo
            .into_iter()
            .chain([commands("before", |one| &one.before)])
            .collect(),
    }
}

/// Returns the instructions to set the replication factor in the file that declares the topics. Empty for existing
/// topics that no file declares.
fn declared_replication_factor(
    report: &Report,
    topics: &[&TopicState],
    replica_count: usize,
    exists: bool,
) -> StepInstructions {
    let Some(pasted) = report.cluster.topics.get(&topics[0].name) else {
        let value = replica_count.to_string();
        return super::settings::of_brokers(report, &[(Setting::DEFAULT_REPLICATION_FACTOR.name, &value)]);
    };
    let names = names(topics);
    let notation = &pasted.settings.notation;
    let block = |replica_count: Option<u32>| notation.replication_factor_block(replica_count?).map(Block::Code);
    let change = match block(Some(replica_count as u32)) {
        Some(block) if notation.shares_replication_factor() => {
            vec![text(format!("Set this once. It counts for {names}:")), block]
        }
        Some(block) => {
            let is = for_count(topics.len(), "is", "are");
            vec![text(format!("Set this where {names} {is} declared:")), block]
        }
        None if exists => return StepInstructions::default(),
        None => vec![text(format!(
            "Create {names} with a replication factor of {replica_count}."
        ))],
    };
    let later = (!exists).then(|| {
        text("If a topic exists already, it needs a reassignment. A paste of its describe gives you the commands.")
    });
    let before = block(topics[0].replication_factor);
    StepInstructions {
        change: change.into_iter().chain(later).collect(),
        check: Vec::new(),
        undo: vec![before.unwrap_or_else(|| text(format!("Declare {names} as before.")))],
    }
}
