//! The report as JSON. `docs/guide/your-cluster.md` describes its fields.

use crate::diagnosis::Diagnosis;
use crate::failure::{FAILURE_COLUMNS, FailureRow};
use crate::load::GroupLoad;
use crate::now::Finding;
use crate::partition_list::PartitionList;
use crate::proof::{ProofOutcome, Verdict};
use crate::remedy::Advice;
use crate::report::{Receipt, Report};
use crate::risk::Risk;
use crate::state::{TopicOrigin, TopicState};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, HashMap};

/// The JSON form of a report. `None` is written as `null`, and means that the pasted texts do not give the value.
#[derive(Serialize)]
struct ReportJson<'r> {
    broker_count: Option<u32>,
    broker_ids: Option<&'r [u32]>,
    brokers_down: Option<&'r [u32]>,
    controller_count: Option<u32>,
    topics: BTreeMap<&'r str, TopicJson<'r>>,
    groups: BTreeMap<&'r str, Value>,
    settings: BTreeMap<&'static str, &'r str>,
    warnings: Vec<&'static str>,
    #[serde(rename = "cures")]
    remedies: Vec<Value>,
    is_broken: bool,
    now: Vec<Value>,
    diagnoses: Vec<Value>,
    failures: Vec<Value>,
    notes: Vec<String>,
    profile: Option<String>,
    read: Vec<Value>,
    not_checked: Vec<String>,
    files: Vec<Value>,
}

#[derive(Serialize)]
struct TopicJson<'r> {
    partitions: Option<u32>,
    replication_factor: Option<u32>,
    min_isr: Option<u32>,
    offline: Option<&'r [u32]>,
    under_replicated: Option<&'r [u32]>,
    under_min_isr: Option<&'r [u32]>,
}

impl Report {
    /// Serialises the report as indented JSON, with a verdict for each risk and the advice that was simulated.
    pub fn to_json(&self, verdicts: &[Verdict], advice: &[Advice]) -> String {
        let brokers = &self.state.brokers;
        // If a setting occurs more than once, the brokers' value wins, and then the first client's.
        let all = [&self.cluster.brokers.settings]
            .into_iter()
            .chain(self.cluster.clients.iter().map(|client| &client.settings));
        let mut settings = BTreeMap::new();
        for (name, kept) in all.flat_map(crate::cluster::Settings::iter) {
            settings.entry(name).or_insert(kept.value.as_str());
        }
        let finding = |one: &Finding| json!({ "text": one.text, "partitions": by_topic(&one.partitions) });
        let diagnosis = |one: &Diagnosis| {
            let mut json = json!(one);
            json["advice"] = json!(advice.iter().find(|advice| advice.diagnosis == *one));
            json
        };
        let list = |list: &super::SettingList| {
            let values: BTreeMap<_, _> = list
                .settings
                .iter()
                .map(|setting| (setting.name, &setting.value))
                .collect();
            json!({ "of": list.owner, "settings": values })
        };
        let report = ReportJson {
            broker_count: brokers.count,
            broker_ids: brokers.knows_ids.then_some(&brokers.ids),
            brokers_down: brokers.knows_down.then_some(&brokers.down),
            controller_count: brokers.quorum.as_ref().map(|quorum| quorum.size),
            topics: self.topics_json(),
            groups: self.groups_json(),
            settings,
            warnings: self.risks.iter().map(|risk| risk.rule.title).collect(),
            remedies: self
                .risks
                .iter()
                .zip(verdicts)
                .map(|(risk, verdict)| self.remedy_json(risk, verdict))
                .collect(),
            is_broken: self.now.is_broken(),
            now: self.now.findings.iter().map(finding).collect(),
            diagnoses: self.now.diagnoses.iter().map(diagnosis).collect(),
            failures: self.table.rows.iter().map(row_json).collect(),
            notes: self
                .about_brokers()
                .into_iter()
                .chain(self.about_placement())
                .chain(self.table.notes.clone())
                .collect(),
            profile: self.cluster.clients.profile(),
            read: self.setting_lists().iter().map(list).collect(),
            not_checked: self.unchecked(),
            files: self.receipts.iter().map(receipt_json).collect(),
        };
        serde_json::to_string_pretty(&report).expect("invariant report-is-json: all keys are texts")
    }

    fn topics_json(&self) -> BTreeMap<&str, TopicJson<'_>> {
        let now = &self.now;
        let [offline, under_replicated, under_min_isr, below] = [
            &now.offline,
            &now.under_replicated,
            &now.under_min_isr,
            &now.below_minimum_replicas,
        ]
        .map(index);
        let json = |topic: &TopicState| {
            let of = |lists: &HashMap<&str, _>| lists.get(topic.name.as_str()).copied();
            let known = |lists| of(lists).or(topic.knows_isr.then_some([].as_slice()));
            let depends_on_version =
                self.state.version.is_none() && of(&below).is_some() && of(&under_min_isr).is_none();
            TopicJson {
                partitions: topic
                    .partition_count
                    .or((topic.origin == TopicOrigin::Described).then_some(topic.partitions.len() as u32)),
                replication_factor: topic.replication_factor,
                min_isr: topic.min_isr,
                offline: known(&offline),
                under_replicated: known(&under_replicated),
                under_min_isr: known(&under_min_isr).filter(|_| topic.min_isr.is_some() && !depends_on_version),
            }
        };
        let named = self
            .state
            .topics
            .iter()
            .filter(|topic| topic.origin != TopicOrigin::StandIn);
        named.map(|topic| (topic.name.as_str(), json(topic))).collect()
    }

    fn groups_json(&self) -> BTreeMap<&str, Value> {
        let mut by_name: BTreeMap<&str, Vec<&GroupLoad>> = BTreeMap::new();
        self.groups
            .iter()
            .for_each(|load| by_name.entry(&load.group).or_default().push(load));
        let json = |loads: Vec<&GroupLoad>| {
            let with_topic = loads.iter().filter(|load| !load.topic.is_empty());
            let lags: BTreeMap<_, _> = with_topic
                .clone()
                .map(|load| (&load.topic, load.signed_lag()))
                .collect();
            json!({
                "topic": with_topic.map(|load| &load.topic).next(),
                "members": loads[0].members,
                "idle_members": loads[0].idle_members,
                "lag": loads.iter().filter_map(|load| load.signed_lag()).reduce(i64::saturating_add),
                "state": loads[0].state_label(),
                "worst_partition": loads[0].worst().map(|(index, _)| index),
                "lag_by_topic": lags,
                "notes": loads[0].sentences(),
            })
        };
        by_name.into_iter().map(|(name, loads)| (name, json(loads))).collect()
    }

    fn remedy_json(&self, risk: &Risk, verdict: &Verdict) -> Value {
        let subjects = risk
            .cases
            .iter()
            .map(|case| case.subject.label(&self.cluster, &self.state));
        json!({
            "warning": risk.rule.title,
            "of": subjects.collect::<Vec<_>>(),
            "is_confirmed": verdict.is_confirmed(),
            "is_cured": verdict.outcome == ProofOutcome::Remedied,
            "runs": if verdict.outcome == ProofOutcome::NotPlayed { 0 } else { crate::proof::RUNS },
            "harmed": verdict.harmed,
            "harmed_with_cure": verdict.harmed_with_remedy,
            "verdict": verdict.text,
            "cure": risk.remedy_text(),
            "cautions": risk.cautions(&self.state),
            "link": verdict.link,
            "markdown": risk.instructions(self, Some(verdict)).to_markdown(""),
        })
    }
}

fn index(list: &PartitionList) -> HashMap<&str, &[u32]> {
    list.topics
        .iter()
        .map(|(topic, indexes)| (topic.as_str(), indexes.as_slice()))
        .collect()
}

fn by_topic(list: &PartitionList) -> Value {
    list.topics
        .iter()
        .map(|(topic, indexes)| (topic.clone(), json!(indexes)))
        .collect()
}

fn row_json(row: &FailureRow) -> Value {
    let mut json =
        json!({ "fails": row.label, "brokers": row.brokers, "is_down": row.is_down, "loses_quorum": row.loses_quorum });
    for column in &FAILURE_COLUMNS {
        json[column.field] = by_topic((column.cell)(row));
    }
    json
}

fn receipt_json(receipt: &Receipt) -> Value {
    json!({
        "file": receipt.file,
        "read": receipt.sentences,
        "cautions": receipt.cautions,
        "refused": receipt.refusal.as_ref().map(|refusal| &refusal.reason),
        "command": receipt.refusal.as_ref().and_then(|refusal| refusal.command.as_ref()),
    })
}
