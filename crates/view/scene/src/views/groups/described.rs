//! The group as `kafka-consumer-groups.sh --describe` prints it, also with `--members --verbose`. Columns, order and
//! widths are those of `ConsumerGroupCommand`; an assignment is written as in KIP-1099. The simulation has no
//! addresses, so the name of a host is that of its process.

use partitura_engine::base::OffsetSpan;
use partitura_engine::observe::{GroupView, MemberView, PartitionProgress};
use partitura_format::time_down;

/// The placeholder for a missing value.
const MISSING: &str = "-";

/// A table as `kafka-consumer-groups.sh --describe` prints it.
#[derive(Debug, Clone, PartialEq, Default)]
#[allow(missing_docs)] // Plain data.
pub struct DescribeTable {
    /// The names of the columns.
    pub columns: &'static [&'static str],
    pub rows: Vec<Vec<String>>,
    /// The warning above the table: the group has no members, or is rebalancing.
    pub warning: Option<String>,
}

const OFFSETS: [&str; 9] = [
    "GROUP",
    "TOPIC",
    "PARTITION",
    "CURRENT-OFFSET",
    "LOG-END-OFFSET",
    "LAG",
    "CONSUMER-ID",
    "HOST",
    "CLIENT-ID",
];
const MEMBERS: [&str; 7] = [
    "GROUP",
    "CONSUMER-ID",
    "GROUP-INSTANCE-ID",
    "HOST",
    "CLIENT-ID",
    "#PARTITIONS",
    "ASSIGNMENT",
];

/// Returns the command line that describes `group`: its members if `members` is set, else its offsets.
pub fn command(group: &str, members: bool) -> String {
    let members = if members { " --members --verbose" } else { "" };
    format!("kafka-consumer-groups --describe --group {group}{members}")
}

/// Returns the table that `kafka-consumer-groups.sh --describe` prints: the offsets and the lag of each partition.
pub fn offsets(group: &GroupView, topic: &str) -> DescribeTable {
    let row = |partition: &PartitionProgress| {
        let owner = group
            .member_list
            .iter()
            .find(|member| member.assigned.contains(&partition.partition));
        let number = |n: Option<u64>| n.map_or_else(|| MISSING.to_owned(), |n| n.to_string());
        let end = if partition.has_leader { partition.end } else { None };
        let mut row = vec![
            group.id.clone(),
            topic.to_owned(),
            partition.partition.to_string(),
            number(partition.committed.map(|offset| offset.0)),
            // The tool asks the leader for the end. Without that or a committed offset, it knows no lag.
            number(end.map(|offset| offset.0)),
            number(
                partition
                    .committed
                    .and(end)
                    .and(partition.committed_lag)
                    .map(OffsetSpan::offsets),
            ),
        ];
        row.extend(member_columns(group, owner));
        row
    };
    DescribeTable {
        columns: &OFFSETS,
        rows: group.partitions.iter().map(row).collect(),
        warning: warning(group),
    }
}

/// Returns each partition's lag as a duration, in the row order of [`offsets`].
pub fn lags(group: &GroupView) -> Vec<String> {
    let lag = |part: &PartitionProgress| part.lag_us.map_or(MISSING.to_owned(), time_down);
    group.partitions.iter().map(lag).collect()
}

/// Returns the table that `kafka-consumer-groups.sh --describe --members --verbose` prints: the members and their
/// partitions.
pub fn members(group: &GroupView, topic: &str) -> DescribeTable {
    let row = |member: &MemberView| {
        let [id, host, client] = member_columns(group, Some(member));
        let instance = member.instance_id.as_deref().unwrap_or(MISSING).to_owned();
        vec![
            group.id.clone(),
            id,
            instance,
            host,
            client,
            member.assigned.len().to_string(),
            assignment(&member.assigned, topic),
        ]
    };
    DescribeTable {
        columns: &MEMBERS,
        rows: group.member_list.iter().map(row).collect(),
        warning: warning(group),
    }
}

/// Formats a member's assignment, such as `orders:0,1`.
fn assignment(partitions: &[u16], topic: &str) -> String {
    if partitions.is_empty() {
        return MISSING.to_owned();
    }
    let partitions: Vec<String> = partitions.iter().map(u16::to_string).collect();
    format!("{topic}:{}", partitions.join(","))
}

/// Returns a member's id, host and `client.id`.
fn member_columns(group: &GroupView, member: Option<&MemberView>) -> [String; 3] {
    let Some(member) = member else {
        return [MISSING; 3].map(str::to_owned);
    };
    if let Some(client_id) = &member.client_id {
        // The journal does not record the addresses of real clients.
        return [&member.id, MISSING, client_id].map(str::to_owned);
    }
    [
        member.id.to_string(),
        format!("/consumer-{}", member.consumer),
        format!("consumer-{}-{}", group.id, member.consumer),
    ]
}

/// Returns the message that the tool prints if the group is dead, empty or rebalancing.
fn warning(group: &GroupView) -> Option<String> {
    let (before, after) = match group.state {
        "Dead" => ("Error: Consumer group '", "' does not exist."),
        "Empty" => ("Consumer group '", "' has no active members."),
        "PreparingRebalance" | "CompletingRebalance" | "Assigning" | "Reconciling" => {
            ("Warning: Consumer group '", "' is rebalancing.")
        }
        _ => return None,
    };
    Some([before, &group.id, after].concat())
}

impl DescribeTable {
    /// Formats the warning and the table as plain text, with columns padded by spaces.
    pub fn text(&self) -> String {
        let width_of = |column: usize| {
            let cells = self.rows.iter().filter_map(|row| row.get(column));
            let cells = cells.map(|cell| cell.chars().count());
            // The numeric columns have the minimum widths of Kafka's `ConsumerGroupCommand`.
            let min_width = match self.columns[column] {
                "PARTITION" => 10,
                "CURRENT-OFFSET" | "LOG-END-OFFSET" | "LAG" | "#PARTITIONS" => 15,
                name => name.len(),
            };
            cells.max().unwrap_or(0).max(min_width)
        };

        let mut text = String::new();
        if let Some(warning) = &self.warning {
            text.push_str(warning);
            text.push_str("\n\n");
        }

        let last = self.columns.len() - 1;
        let mut write_line = |cells: &mut dyn Iterator<Item = &str>| {
            for (column, cell) in cells.enumerate() {
                text.push_str(cell);
                let pad = if column < last {
                    width_of(column) + 1 - cell.chars().count()
                } else {
                    0
                };
                text.extend(std::iter::repeat_n(' ', pad));
            }
            text.push('\n');
        };
        write_line(&mut self.columns.iter().copied());
        for row in &self.rows {
            write_line(&mut row.iter().map(String::as_str));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::Offset;
    use partitura_engine::observe::DrainTime;

    fn group() -> GroupView {
        let part = |partition, committed: Option<u64>, lag| PartitionProgress {
            committed: committed.map(Offset),
            end: Some(Offset(41)),
            lag_us: Some(2_850_000),
            ..crate::playing::progress(partition, lag, DrainTime::Empty)
        };
        GroupView {
            id: "readers".to_owned(),
            state: "Stable",
            member_list: vec![MemberView {
                client_id: None,
                consumer: 2,
                id: "consumer-readers-2-0a".into(),
                instance_id: None,
                assigned: vec![0],
            }],
            partitions: vec![part(0, Some(38), 3), part(1, None, 41)],
            ..GroupView::default()
        }
    }

    #[test]
    fn offsets_are_printed_like_the_tool_does() {
        let printed = offsets(&group(), "orders").text();
        let expected = "\
GROUP   TOPIC  PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID           HOST        CLIENT-ID
readers orders 0          38              41              3               consumer-readers-2-0a /consumer-2 consumer-readers-2
readers orders 1          -               41              -               -                     -           -
";
        assert_eq!(printed, expected);
        assert_eq!(lags(&group()), ["2.85 s", "2.85 s"]);
    }

    #[test]
    fn members_are_printed_with_their_partitions() {
        let mut group = group();
        group.member_list[0].instance_id = Some("worker-2".into());
        group.member_list[0].assigned = vec![0, 2];
        let printed = members(&group, "orders");
        assert_eq!(
            printed.rows[0],
            [
                "readers",
                "consumer-readers-2-0a",
                "worker-2",
                "/consumer-2",
                "consumer-readers-2",
                "2",
                "orders:0,2"
            ]
        );
        assert_eq!(assignment(&[], "orders"), "-");
        group.member_list[0].client_id = Some("clerk".into());
        assert_eq!(members(&group, "orders").rows[0][3..5], ["-", "clerk"]);
    }

    #[test]
    fn without_a_leader_the_log_end_is_unknown() {
        let mut group = group();
        group.partitions[0].has_leader = false;
        let row = &offsets(&group, "orders").rows[0];
        assert_eq!(row[3..6], ["38", "-", "-"]);
    }

    #[test]
    fn the_tool_warns_about_a_rebalance_and_an_empty_group() {
        let mut group = group();
        group.state = "PreparingRebalance";
        let text = offsets(&group, "orders").text();
        assert!(
            text.starts_with("Warning: Consumer group 'readers' is rebalancing.\n"),
            "{text}"
        );
        group.state = "Dead";
        assert_eq!(
            warning(&group).unwrap(),
            "Error: Consumer group 'readers' does not exist."
        );
        group.state = "Empty";
        assert!(warning(&group).unwrap().ends_with("has no active members."));
    }
}
