//! A remedy brings no new warning, and after all remedies none is left.

use crate::{describe, file, session};
use partitura_advisor::Report;
use partitura_advisor::cluster::{Client, Clients, Cluster, Leader, Settings, ValueOrigin};
use partitura_advisor::remedy_plan::{Step, Subject};
use partitura_advisor::risk::Risk;
use partitura_advisor::state::ClusterState;

fn set(settings: &mut Settings, name: &str, value: &str) {
    settings.set(name, name, value, ValueOrigin::Written).unwrap();
}

/// What the texts would say after this step.
fn take(step: &Step, cluster: &mut Cluster, state: &ClusterState) {
    match step {
        Step::Repair { .. } | Step::HashLikeJava => {}
        Step::AddBrokers(ids) => cluster.brokers.count = Some((state.brokers.ids.len() + ids.len()) as u32),
        Step::AddControllers => cluster.controllers.as_mut().unwrap().count = 3,
        Step::SetClusterMinIsr(_) => cluster.brokers.is_min_isr_only_on_brokers = Some(false),
        Step::AddReplicas {
            topic,
            replica_count,
            moves,
            ..
        } => {
            let Some(topic) = cluster.topics.get_mut(&state.topics[*topic].name) else {
                return set(
                    &mut cluster.brokers.settings,
                    "default.replication.factor",
                    &replica_count.to_string(),
                );
            };
            topic.replication_factor = Some(*replica_count as u32);
            for partition in &mut topic.partitions {
                if let Some(moved) = moves.iter().find(|moved| moved.index == partition.index) {
                    (partition.replicas, partition.isr) = (moved.after.clone(), Some(moved.after.clone()));
                    (partition.adding, partition.removing) = Default::default();
                    partition.leader = Leader::Broker(moved.after[0]);
                }
            }
        }
        Step::Set {
            subject: Subject::Client(place),
            name,
            value,
            ..
        } => {
            let mut clients: Vec<Client> = cluster.clients.iter().cloned().collect();
            set(&mut clients[*place].settings, name, value);
            cluster.clients = Clients::default();
            clients.into_iter().for_each(|client| cluster.clients.push(client));
        }
        Step::Set {
            subject, name, value, ..
        } => {
            let topic = match subject {
                Subject::Topic(place) => cluster.topics.get_mut(&state.topics[*place].name),
                _ => None,
            };
            set(
                topic.map_or(&mut cluster.brokers.settings, |topic| &mut topic.settings),
                name,
                value,
            );
        }
    }
}

fn warnings<'r>(risks: impl IntoIterator<Item = &'r Risk>) -> Vec<(&'static str, Subject)> {
    let cases = |risk: &'r Risk| risk.cases.iter().map(|case| (risk.rule.title, case.subject));
    risks.into_iter().flat_map(cases).collect()
}

fn warnings_after(report: &Report, remedied: &[Risk]) -> Vec<(&'static str, Subject)> {
    let mut cluster = Cluster::clone(&report.cluster);
    for case in remedied.iter().flat_map(|risk| &risk.cases) {
        case.remedy
            .steps
            .iter()
            .for_each(|step| take(step, &mut cluster, &report.state));
    }
    warnings(&Risk::all(&cluster, &ClusterState::from_cluster(&cluster), false))
}

#[test]
fn after_a_remedy_no_other_rule_warns() {
    let mut texts = vec![
        describe("t", "unclean.leader.election.enable=true", &["1", "2", "3"]),
        describe("t", "", &["2,1/1/Adding Replicas: 2\tRemoving Replicas: 1\tElr: "]),
        "acks=0\nenable.idempotence=false".to_owned(),
        "acks=0\nretries=0\nenable.idempotence=false".to_owned(),
        "session.timeout.ms=120000\nheartbeat.interval.ms=100000".to_owned(),
        "default.replication.factor=1\nunclean.leader.election.enable=true\nmin.insync.replicas=3".to_owned(),
    ];
    for folder in ["pastes", "harbour"] {
        for entry in std::fs::read_dir(format!("{}/tests/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap() {
            texts.push(file(&format!("{folder}/{}", entry.unwrap().file_name().display())));
        }
    }
    let mut remedies = 0;
    for text in &texts {
        let report = session(&[text]).report();
        for risk in &report.risks {
            let mut others = warnings(&report.risks);
            others.retain(|(title, _)| *title != risk.rule.title);
            let mut new = warnings_after(&report, std::slice::from_ref(risk));
            new.retain(|warning| !others.contains(warning));
            assert_eq!(new, [], "after the remedy of {} in\n{text}", risk.rule.title);
            remedies += 1;
        }
        assert_eq!(
            warnings_after(&report, &report.risks),
            [],
            "after all remedies in\n{text}"
        );
    }
    assert!(remedies > 50, "{remedies}");
}
