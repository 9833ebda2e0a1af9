//! The steps of a cure as commands and as lines of the files that were pasted.

use super::{Block, Instructions};
use crate::cluster::{CodeBlock, KafkaVersion, Notation};
use crate::cure::{Move, Step};
use crate::proof::Verdict;
use crate::report::Report;
use crate::risk::Risk;
use crate::state::TopicState;
use crate::words;
use partitura_engine::setup::Setting;
use partitura_words::joined;

/// How the commands name the cluster.
pub(crate) const SERVER: &str = r#"--bootstrap-server "$BOOTSTRAP""#;
/// Bytes per second for the copying of a reassignment.
const THROTTLE: u32 = 20_000_000;

pub(crate) fn shell(text: String) -> Block {
    Block::Code(CodeBlock { language: "sh", text })
}

pub(crate) fn describe_topic(name: &str) -> Block {
    shell(format!("kafka-topics.sh {SERVER} --describe --topic {name}"))
}

pub(super) fn text(text: impl Into<String>) -> Block {
    Block::Text(text.into())
}

/// The three parts of one step.
#[derive(Default)]
pub(super) struct Parts {
    pub(super) change: Vec<Block>,
    pub(super) check: Vec<Block>,
    pub(super) undo: Vec<Block>,
}

impl Risk {
    /// The cures of all its cases. `verdict` is `None` while the runs are played.
    pub fn instructions(&self, report: &Report, verdict: Option<&Verdict>) -> Instructions {
        let (mut all, mut undo) = (Vec::new(), Vec::new());
        // What is for the whole cluster is said once.
        let mut said: Vec<&Step> = Vec::new();
        for steps in self.cases.iter().map(|case| &case.cure.steps) {
            for (place, step) in steps.iter().enumerate() {
                if !said.contains(&step) {
                    said.extend(matches!(step, Step::AddBrokers(_) | Step::Repair { topic: None }).then_some(step));
                    let mut parts = parts(report, steps, place);
                    undo.push(std::mem::take(&mut parts.undo));
                    all.push(parts);
                }
            }
        }
        let mut check: Vec<Block> = all
            .iter_mut()
            .flat_map(|parts| std::mem::take(&mut parts.check))
            .collect();
        check.dedup();
        // A remark about the brokers' setting does not fit a cure that changes a topic instead.
        let is_for_topic = |step: &Step| matches!(step, Step::AddCopies { .. });
        let remark = self
            .rule
            .remark
            .filter(|_| !self.cases[0].cure.steps.iter().any(is_for_topic));
        let cautions = self.cautions(&report.state).into_iter().map(text);
        Instructions {
            title: self.rule.title.to_owned(),
            why: format!(
                "Simulated: {} {}",
                self.rule.story,
                verdict.map_or("", |verdict| &verdict.text)
            ),
            link: verdict.and_then(|verdict| verdict.link.clone()),
            change: cautions
                .chain(all.into_iter().flat_map(|parts| parts.change))
                .chain(remark.map(text))
                .collect(),
            check,
            undo: undo.into_iter().rev().flatten().collect(),
        }
    }
}

fn parts(report: &Report, steps: &[Step], place: usize) -> Parts {
    match &steps[place] {
        Step::Repair { topic } => repair(report, topic.map(|place| &report.state.topics[place])),
        Step::AddBrokers(ids) => Parts {
            change: vec![text(format!(
                "Start {} first. If your cluster has more brokers than the paste shows, paste a describe of all \
                 topics.",
                words::brokers(ids)
            ))],
            ..Parts::default()
        },
        Step::AddCopies {
            topic,
            copies,
            is_reassignment,
            moves,
        } => {
            let topic = &report.state.topics[*topic];
            let declared = declared_copies(report, topic, *copies, *is_reassignment);
            if *is_reassignment {
                reassignment(report, topic, *copies, moves, declared)
            } else {
                declared
            }
        }
        Step::Set {
            subject, name, value, ..
        } => super::settings::parts(report, *subject, (name, value), steps, place),
        Step::HashLikeJava => Parts {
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

fn repair(report: &Report, topic: Option<&TopicState>) -> Parts {
    let down = &report.state.brokers.down;
    let [which, option] =
        ["of", "--topic"].map(|word| topic.map_or_else(String::new, |topic| format!(" {word} {}", topic.name)));
    let first = if down.is_empty() {
        "Find out why copies are out of sync. A restart of their broker makes them try again.".to_owned()
    } else {
        format!("Start {} again.", words::brokers(down))
    };
    let unwell =
        format!("kafka-topics.sh {SERVER} --describe{option} --under-replicated-partitions --unavailable-partitions");
    let moving = topic.is_some_and(|topic| topic.partitions.iter().any(|partition| partition.is_moving));
    let moving =
        moving.then(|| text("A reassignment of this topic is under way. Wait for its end, and paste the topic again."));
    let wait = [
        text(format!("{first} Then wait until all copies{which} are in sync:")),
        shell(format!(
            "until unwell=$({unwell}) && [ -z \"$unwell\" ]; do sleep 5; done"
        )),
    ];
    Parts {
        change: moving.into_iter().chain(wait).collect(),
        ..Parts::default()
    }
}

fn reassignment(report: &Report, topic: &TopicState, copies: usize, moves: &[Move], declared: Parts) -> Parts {
    let name = &topic.name;
    let commands = |file: &str, replicas: fn(&Move) -> &Vec<u32>| {
        let line = |one: &Move| {
            format!(
                r#"  {{"topic":"{name}","partition":{},"replicas":[{}]}}"#,
                one.index,
                joined(replicas(one), ",")
            )
        };
        let file = format!("./{name}-{file}.json");
        let tool = format!("kafka-reassign-partitions.sh {SERVER} --reassignment-json-file {file}");
        // A reassignment that did not start keeps the loop going, so that the next step does not build on it.
        let wait =
            format!("while ! state=$({tool} --verify) || echo \"$state\" | grep -E 'still in progress|rather than'");
        shell(format!(
            "cat > {file} <<'END'\n{{\"version\":1,\"partitions\":[\n{}\n]}}\nEND\n{tool} --throttle {THROTTLE} \
             --additional --execute\n{wait}; do sleep 5; done  # The last round removes the throttle.",
            joined(moves.iter().map(line), ",\n"),
        ))
    };
    let partial = if topic.is_whole() {
        ""
    } else {
        " The paste lacks some partitions of it, and so does this."
    };
    let cost = format!(
        "This gives {name} {copies} copies, in {}. The new ones need disk space, and are copied at {} MB/s.{partial}",
        words::count(moves.len(), "partition"),
        THROTTLE / 1_000_000
    );
    let is_old = report.state.version == Some(KafkaVersion::Before37);
    let old = is_old
        .then(|| text("Brokers before Kafka 2.5 need --zookeeper instead of --bootstrap-server, and no --additional."));
    Parts {
        change: [text(cost), commands("more", |one| &one.after)]
            .into_iter()
            .chain(old)
            .chain(declared.change)
            .collect(),
        check: vec![describe_topic(name)],
        undo: declared
            .undo
            .into_iter()
            .chain([commands("before", |one| &one.before)])
            .collect(),
    }
}

/// The copies in the file that declares a topic. Nothing for a topic that exists, and that no file declares.
fn declared_copies(report: &Report, topic: &TopicState, copies: usize, exists: bool) -> Parts {
    let Some(pasted) = report.cluster.topics.get(&topic.name) else {
        let value = copies.to_string();
        return super::settings::of_brokers(report, &[(Setting::DEFAULT_REPLICATION_FACTOR.name, &value)]);
    };
    let (name, notation) = (&topic.name, &pasted.settings.notation);
    let block = |copies: Option<u32>| notation.copies_block(copies?).map(Block::Code);
    let change = match block(Some(copies as u32)) {
        Some(block) => vec![text(format!("Set this where {name} is declared:")), block],
        None if exists => return Parts::default(),
        None => vec![text(format!("Create {name} with a replication factor of {copies}."))],
    };
    let later = (!exists).then(|| {
        text("If the topic exists already, it needs a reassignment. A paste of its describe gives you the commands.")
    });
    Parts {
        change: change.into_iter().chain(later).collect(),
        check: vec![describe_topic(name)],
        undo: vec![block(topic.replication_factor).unwrap_or_else(|| text(format!("Declare {name} as before.")))],
    }
}
