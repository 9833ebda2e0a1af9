//! The data of the view at one moment.

use super::described::{self, DescribeTable};
use super::head::{self, AssignorOption, GroupMetric, assignor_options};
use crate::process::ProcessStatus;
use crate::process::history::member_state;
use crate::symptom_marks::SymptomMark;
use partitura_engine::base::{Micros, NodeId, PartitionId, ShortMap};
use partitura_engine::observe::{ClusterView, ConsumerView, GroupView};
use partitura_engine::trace::{ActivitySpan, GroupHistory, MemberActivity, OwnershipSpan, Rebalance, SpanEnd, Style};
use partitura_run::Run;
use partitura_run::chart::ChartWindow;
use partitura_run::projections::reason::RebalanceReasons;
use partitura_run::symptom::{SymptomKind, Symptoms};
use partitura_run::why::Labels;
use std::ops::Range;
use tiny_sort::stable::{sort, sort_by_key};

/// The content of the view *Groups*, for one group.
#[derive(Debug, Clone, PartialEq)]
pub struct GroupsScene {
    /// The `group.id` of the shown group.
    pub group: String,
    /// The worst symptom, shown beside the group's name.
    pub mark: Option<SymptomMark>,
    /// The id and state of each consumer group.
    pub groups: Vec<(String, &'static str)>,
    /// The metrics above the chart, from left to right.
    pub metrics: Vec<GroupMetric>,
    /// The table of offsets and lag; `None` for a group that reads another topic.
    pub offsets: Option<DescribeTable>,
    /// The lag as a duration, for each row of `offsets`.
    pub lags: Vec<String>,
    /// The members, as `kafka-consumer-groups.sh` prints them.
    pub members: DescribeTable,
    /// The assignors that the user can try.
    pub assignor_options: Vec<AssignorOption>,
}

impl GroupsScene {
    /// Builds the content for the group in `view`, which must be the snapshot of the shown group.
    pub fn from_run(run: &Run, view: &ClusterView, symptoms: &Symptoms) -> Self {
        let focus = run.focus();
        let group = &view.group;
        let topic = &focus.topic().name;
        let trace = focus.trace();
        let history = focus.group_key(&group.id).and_then(|key| trace.groups().of(key));
        let naming = Labels {
            names: focus.world().names(),
            topic: focus.topic_id(),
        };
        let past = ChartHistory::from_run(run, view, symptoms, ChartWindow::default());
        let is_of_topic = group.id == focus.group().name();
        Self {
            mark: SymptomMark::from_worst(symptoms),
            groups: view.groups.iter().map(|one| (one.id.clone(), one.state)).collect(),
            metrics: head::metrics(group, history, run, &past.partitions, view.now_us),
            offsets: is_of_topic.then(|| described::offsets(group, topic)),
            lags: described::lags(group),
            members: if is_of_topic {
                described::members(group, topic)
            } else {
                members_elsewhere(group, &past, &naming)
            },
            assignor_options: assignor_options(run),
            group: group.id.clone(),
        }
    }
}

/// The members of a group that reads another topic. Only the history knows their partitions.
fn members_elsewhere(group: &GroupView, past: &ChartHistory, naming: &Labels) -> DescribeTable {
    let mut group = group.clone();
    for member in &mut group.member_list {
        let own = past.spans.iter().filter(|span| span.consumer == member.consumer);
        let own = own.filter(|span| span.end == SpanEnd::Open);
        member.assigned = own.map(|span| span.partition.index).collect();
        sort(&mut member.assigned);
    }
    let topic = past
        .partitions
        .first()
        .map(|(partition, _)| naming.names.topic(partition.topic).to_string());
    described::members(&group, &topic.unwrap_or_default())
}

fn person(consumer: u8, does: MemberActivity, view: Option<&ConsumerView>, group: &GroupView) -> ChartMember {
    let member = group.member_list.iter().find(|member| member.consumer == consumer);
    let status = view
        .map(ProcessStatus::from_consumer)
        .filter(|status| !matches!(status, ProcessStatus::Joining(_)));
    ChartMember {
        consumer,
        instance: member
            .and_then(|member| member.instance_id.as_ref())
            .map(ToString::to_string),
        is_crashed: status == Some(ProcessStatus::Crashed),
        state: status
            .and_then(ProcessStatus::notice)
            .unwrap_or_else(|| member_state(does).0.to_owned()),
        does,
        mark: None,
    }
}

/// A current or former member of the consumer group, as the chart shows it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChartMember {
    /// The consumer's number, as in its name and its `NodeId`.
    pub consumer: u8,
    /// `group.instance.id` of a static member.
    pub instance: Option<String>,
    /// The member's present state.
    pub does: MemberActivity,
    /// Whether the member's process was killed rather than closed.
    pub is_crashed: bool,
    /// The member's state as text, more precise than `does`: `200 ms each`.
    pub state: String,
    /// The symptom of the member or of its partitions.
    pub mark: Option<SymptomMark>,
}

/// A rebalance with its reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExplainedRebalance {
    /// The rebalance's times, its generation, and the number of moved partitions.
    pub rebalance: Rebalance,
    /// A short description of what triggered the rebalance.
    pub why: String,
}

/// The history of a consumer group as the chart shows it: members, partition ownership and rebalances. Periods that are
/// still open end at `now_us`.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ChartHistory {
    /// The virtual time of the picture.
    pub now_us: Micros,
    /// The time window of the chart. Most older history is left out.
    pub window: ChartWindow,
    /// Whether the group uses the KIP-848 protocol, in which generations are epochs.
    pub is_modern: bool,
    /// The members, sorted by consumer number.
    pub members: Vec<ChartMember>,
    /// All partitions that have had an owner, ascending, with their names.
    pub partitions: Vec<(PartitionId, String)>,
    /// The current symptom of each partition that has one.
    pub marks: ShortMap<PartitionId, SymptomMark>,
    /// The sorted (consumer number, partition) pairs for which the member has ever owned the partition.
    pub rows: Vec<(u8, PartitionId)>,
    /// The ownership periods, ordered by their end.
    pub spans: Vec<OwnershipSpan>,
    /// The periods that each member spent in each state, in order, including times without a process.
    pub state_periods: Vec<ActivitySpan>,
    /// The rebalances in the window, oldest first.
    pub rebalances: Vec<ExplainedRebalance>,
}

impl ChartHistory {
    /// The history of the group in `view`.
    pub(crate) fn from_run(run: &Run, view: &ClusterView, symptoms: &Symptoms, window: ChartWindow) -> Self {
        let focus = run.focus();
        let group = &view.group;
        let history = focus
            .group_key(&group.id)
            .and_then(|key| focus.trace().groups().of(key));
        let naming = Labels {
            names: focus.world().names(),
            topic: focus.topic_id(),
        };
        let mut past = history.map_or_else(ChartHistory::default, |history| {
            let people = history.current_activities().map(|spell| {
                let consumer = view.consumers.iter().find(|one| one.node.number() == spell.consumer);
                ChartMember {
                    mark: symptoms.of_node(NodeId::Consumer(spell.consumer)).map(Into::into),
                    ..person(spell.consumer, spell.activity, consumer, group)
                }
            });
            let mut people: Vec<ChartMember> = people.collect();
            sort_by_key(&mut people, |person| person.consumer);
            let reasons = &run.projections().reasons;
            ChartHistory::from_history(history, reasons, view.now_us, window, people, |partition| {
                naming.partition(partition)
            })
        });
        (past.now_us, past.window) = (view.now_us, window);
        past.is_modern = group.protocol == "consumer";
        past.drop_departed_members();
        past.wait_during(run.projections().watch.outages());
        let of_topic = past
            .partitions
            .iter()
            .filter(|(partition, _)| Some(partition.topic) == naming.topic);
        let marks = of_topic.filter_map(|(partition, _)| {
            // A missing replica does not concern the group.
            let symptom = symptoms.of_partition(partition.index)?;
            (symptom.kind != SymptomKind::UnderReplicated).then(|| (*partition, symptom.into()))
        });
        past.marks = marks.collect();
        past
    }

    /// Builds the chart's data from a group's history. `called` returns the display name of a partition.
    pub fn from_history(
        history: &GroupHistory,
        reasons: &RebalanceReasons,
        now_us: Micros,
        window: ChartWindow,
        members: Vec<ChartMember>,
        called: impl Fn(PartitionId) -> String,
    ) -> Self {
        let (from_us, _) = window.at(now_us);
        let mut partitions = Vec::new();
        let mut rows = Vec::new();
        let mut spans: Vec<OwnershipSpan> = Vec::new();
        for span in history.spans() {
            insert(&mut partitions, span.partition);
            insert(&mut rows, (span.consumer, span.partition));
            let until_us = if span.end == SpanEnd::Open {
                now_us
            } else {
                span.until_us
            };
            spans.push(OwnershipSpan { until_us, ..*span });
        }
        // Keep a partition's last period even if it ended before the window: it tells since when the partition has had
        // no owner.
        let spans = spans.iter().enumerate().filter(|(entry, span)| {
            let is_last = || spans[entry + 1..].iter().all(|later| later.partition != span.partition);
            span.until_us >= from_us || is_last()
        });
        let spans: Vec<OwnershipSpan> = spans.map(|(_, span)| *span).collect();
        let seen = history
            .rebalances()
            .filter(|one| one.until_us.is_none_or(|until| until >= from_us));
        Self {
            now_us,
            window,
            is_modern: false,
            partitions: partitions.into_iter().map(|entry| (entry, called(entry))).collect(),
            marks: ShortMap::new(),
            rows,
            spans,
            state_periods: spells(history, now_us, from_us),
            rebalances: seen
                .map(|one| ExplainedRebalance {
                    rebalance: *one,
                    why: reasons.label(one.reason),
                })
                .collect(),
            members,
        }
    }
}

impl ChartHistory {
    /// Marks working members as waiting during `outages`, which must be sorted. While no broker runs, a member keeps
    /// its partitions but can only wait.
    pub fn wait_during(&mut self, outages: &[Range<Micros>]) {
        let mut spells = Vec::with_capacity(self.state_periods.len());
        for mut spell in std::mem::take(&mut self.state_periods) {
            let is_working = spell.activity == MemberActivity::Working;
            for outage in outages.iter().filter(|_| is_working) {
                let from_us = outage.start.max(spell.from_us);
                let until_us = outage.end.min(spell.until_us);
                if from_us < until_us {
                    spells.push(ActivitySpan {
                        until_us: from_us,
                        ..spell
                    });
                    spells.push(ActivitySpan {
                        activity: MemberActivity::Waiting,
                        from_us,
                        until_us,
                        ..spell
                    });
                    spell.from_us = until_us;
                }
            }
            spells.push(spell);
        }
        spells.retain(|spell| spell.activity != MemberActivity::Working || spell.from_us < spell.until_us);
        self.state_periods = spells;
        if outages.last().is_some_and(|outage| outage.contains(&self.now_us)) {
            for person in self
                .members
                .iter_mut()
                .filter(|person| person.does == MemberActivity::Working)
            {
                (person.does, person.mark) = (MemberActivity::Waiting, None);
                "no broker".clone_into(&mut person.state);
            }
        }
    }

    /// Drops the members whose process has ended and that have nothing to show in the window.
    pub fn drop_departed_members(&mut self) {
        let (from_us, _) = self.window.at(self.now_us);
        let Self {
            members,
            state_periods,
            spans,
            ..
        } = self;
        members.retain(|person| {
            let seen =
                |spell: &ActivitySpan| spell.consumer == person.consumer && spell.activity != MemberActivity::Gone;
            person.does != MemberActivity::Gone
                || state_periods.iter().any(seen)
                || spans
                    .iter()
                    .any(|span| span.consumer == person.consumer && span.until_us >= from_us)
        });
        self.rows
            .retain(|(consumer, _)| self.members.iter().any(|person| person.consumer == *consumer));
    }
}

/// Inserts `new`, keeping `all` sorted and free of duplicates.
fn insert<T: Ord + Copy>(all: &mut Vec<T>, new: T) {
    if let Err(index) = all.binary_search(&new) {
        all.insert(index, new);
    }
}

/// Returns the members' state periods from the time `from` on, including times without a process.
fn spells(history: &GroupHistory, now: Micros, from: Micros) -> Vec<ActivitySpan> {
    let mut ended: [Option<Micros>; 256] = [None; 256];
    let mut spells = Vec::new();
    let present = history
        .current_activities()
        .map(|spell| ActivitySpan { until_us: now, ..spell });
    for spell in history.past_activities().copied().chain(present) {
        let before = ended[usize::from(spell.consumer)].replace(spell.until_us);
        if let Some(before) = before.filter(|before| *before < spell.from_us && spell.from_us >= from) {
            spells.push(ActivitySpan {
                activity: MemberActivity::Gone,
                from_us: before,
                until_us: spell.from_us,
                ..spell
            });
        }
        if spell.until_us >= from {
            spells.push(spell);
        }
    }
    spells
}
