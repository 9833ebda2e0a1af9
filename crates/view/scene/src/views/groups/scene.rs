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
use partitura_run::controls::chart::ChartWindow;
use partitura_run::derived::projections::reason::RebalanceReasons;
use partitura_run::derived::symptom::{SymptomKind, Symptoms};
use partitura_run::derived::why::Labels;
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
        let chart = ChartHistory::from_run(run, view, symptoms, ChartWindow::default());
        // The snapshot has offsets and assignments only for the shown topic. For a group that reads another one, the
        // assignments come from the chart's history.
        let reads_shown_topic = group.id == focus.group().name();
        Self {
            mark: SymptomMark::from_worst(symptoms),
            groups: view.groups.iter().map(|one| (one.id.clone(), one.state)).collect(),
            metrics: head::metrics(group, history, run, &chart.partitions, view.now_us),
            offsets: reads_shown_topic.then(|| described::offsets(group, topic)),
            lags: described::lags(group),
            members: if reads_shown_topic {
                described::members(group, topic)
            } else {
                members_elsewhere(group, &chart, &naming)
            },
            assignor_options: assignor_options(run),
            group: group.id.clone(),
        }
    }
}

/// The members of a group that reads another topic. Only the history knows their partitions.
fn members_elsewhere(group: &GroupView, history: &ChartHistory, naming: &Labels) -> DescribeTable {
    let mut group = group.clone();
    for member in &mut group.member_list {
        let spans = history.spans.iter().filter(|span| span.consumer == member.consumer);
        let spans = spans.filter(|span| span.end == SpanEnd::Open);
        member.assigned = spans.map(|span| span.partition.index).collect();
        sort(&mut member.assigned);
    }
    let topic = history
        .partitions
        .first()
        .map(|(partition, _)| naming.names.topic(partition.topic).to_string());
    described::members(&group, &topic.unwrap_or_default())
}

/// Builds the member `consumer` of the chart, without its symptom. `view` is `None` if the snapshot does not have it.
fn chart_member(consumer: u8, activity: MemberActivity, view: Option<&ConsumerView>, group: &GroupView) -> ChartMember {
    let member = group.member_list.iter().find(|member| member.consumer == consumer);
    let (activity_name, _) = member_state(activity);
    // A notice about the process, such as a crash, replaces the name of the member's activity. Joining does not.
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
            .unwrap_or_else(|| activity_name.to_owned()),
        does: activity,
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
    /// Builds the chart's data for the group in `view`, with marks for the `symptoms` of its members and partitions.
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

        let mut chart = history.map_or_else(ChartHistory::default, |history| {
            let members = history.current_activities().map(|period| {
                let consumer = view.consumers.iter().find(|one| one.node.number() == period.consumer);
                ChartMember {
                    mark: symptoms.of_node(NodeId::Consumer(period.consumer)).map(Into::into),
                    ..chart_member(period.consumer, period.activity, consumer, group)
                }
            });
            let mut members: Vec<ChartMember> = members.collect();
            sort_by_key(&mut members, |member| member.consumer);
            let reasons = &run.projections().reasons;
            ChartHistory::from_history(history, reasons, view.now_us, window, members, |partition| {
                naming.partition(partition)
            })
        });
        // A group without a history has the default chart, which needs these too.
        chart.now_us = view.now_us;
        chart.window = window;
        chart.is_modern = group.protocol == "consumer";
        chart.drop_departed_members();
        // An outage is a time in which no broker runs.
        chart.wait_during(run.projections().watch.outages());

        let of_topic = chart
            .partitions
            .iter()
            .filter(|(partition, _)| Some(partition.topic) == naming.topic);
        let marks = of_topic.filter_map(|(partition, _)| {
            // A missing replica does not concern the group.
            let symptom = symptoms.of_partition(partition.index)?;
            (symptom.kind != SymptomKind::UnderReplicated).then(|| (*partition, symptom.into()))
        });
        chart.marks = marks.collect();
        chart
    }

    /// Builds the chart's data from a group's history. `name_of` returns the display name of a partition.
    pub fn from_history(
        history: &GroupHistory,
        reasons: &RebalanceReasons,
        now_us: Micros,
        window: ChartWindow,
        members: Vec<ChartMember>,
        name_of: impl Fn(PartitionId) -> String,
    ) -> Self {
        let (from_us, _) = window.at(now_us);
        let mut partitions = Vec::new();
        let mut rows = Vec::new();
        let mut spans: Vec<OwnershipSpan> = Vec::new();
        for span in history.spans() {
            // Both lists stay sorted and free of duplicates.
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
        let spans = spans.iter().enumerate().filter(|(index, span)| {
            let is_last = || spans[index + 1..].iter().all(|later| later.partition != span.partition);
            span.until_us >= from_us || is_last()
        });
        let spans: Vec<OwnershipSpan> = spans.map(|(_, span)| *span).collect();

        let visible_rebalances = history
            .rebalances()
            .filter(|rebalance| rebalance.until_us.is_none_or(|until| until >= from_us));
        Self {
            now_us,
            window,
            // `from_run` fills in the protocol and the marks.
            is_modern: false,
            partitions: partitions
                .into_iter()
                .map(|partition| (partition, name_of(partition)))
                .collect(),
            marks: ShortMap::new(),
            rows,
            spans,
            state_periods: state_periods(history, now_us, from_us),
            rebalances: visible_rebalances
                .map(|rebalance| ExplainedRebalance {
                    rebalance: *rebalance,
                    why: reasons.label(rebalance.reason),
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
        let mut periods = Vec::with_capacity(self.state_periods.len());
        for mut period in std::mem::take(&mut self.state_periods) {
            if period.activity != MemberActivity::Working {
                periods.push(period);
                continue;
            }
            // Each outage cuts the period into a part before it, a part that waits, and the rest.
            for outage in outages {
                let from_us = outage.start.max(period.from_us);
                let until_us = outage.end.min(period.until_us);
                if from_us < until_us {
                    periods.push(ActivitySpan {
                        until_us: from_us,
                        ..period
                    });
                    periods.push(ActivitySpan {
                        activity: MemberActivity::Waiting,
                        from_us,
                        until_us,
                        ..period
                    });
                    period.from_us = until_us;
                }
            }
            periods.push(period);
        }
        // The cuts can leave empty parts.
        periods.retain(|period| period.activity != MemberActivity::Working || period.from_us < period.until_us);
        self.state_periods = periods;

        // If an outage is still going on, the present state of the members changes too.
        if outages.last().is_some_and(|outage| outage.contains(&self.now_us)) {
            for member in self
                .members
                .iter_mut()
                .filter(|member| member.does == MemberActivity::Working)
            {
                member.does = MemberActivity::Waiting;
                member.mark = None;
                "no broker".clone_into(&mut member.state);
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
        members.retain(|member| {
            let is_present =
                |period: &ActivitySpan| period.consumer == member.consumer && period.activity != MemberActivity::Gone;
            member.does != MemberActivity::Gone
                || state_periods.iter().any(is_present)
                || spans
                    .iter()
                    .any(|span| span.consumer == member.consumer && span.until_us >= from_us)
        });
        self.rows
            .retain(|(consumer, _)| self.members.iter().any(|member| member.consumer == *consumer));
    }
}

/// Inserts `new`, keeping `all` sorted and free of duplicates.
fn insert<T: Ord + Copy>(all: &mut Vec<T>, new: T) {
    if let Err(index) = all.binary_search(&new) {
        all.insert(index, new);
    }
}

/// Returns the members' state periods from the time `from` on, including times without a process.
fn state_periods(history: &GroupHistory, now: Micros, from: Micros) -> Vec<ActivitySpan> {
    // For each consumer number: when the member's previous period ended.
    let mut last_end_us: [Option<Micros>; 256] = [None; 256];
    let mut periods = Vec::new();
    let current = history.current_activities().map(|period| ActivitySpan {
        until_us: now,
        ..period
    });
    for period in history.past_activities().copied().chain(current) {
        let previous_end_us = last_end_us[usize::from(period.consumer)].replace(period.until_us);
        // Between two periods that do not touch, the member had no process.
        if let Some(previous_end_us) = previous_end_us
            && previous_end_us < period.from_us
            && period.from_us >= from
        {
            periods.push(ActivitySpan {
                activity: MemberActivity::Gone,
                from_us: previous_end_us,
                until_us: period.from_us,
                ..period
            });
        }
        if period.until_us >= from {
            periods.push(period);
        }
    }
    periods
}
