//! What `kafka-consumer-groups` of all versions, rpk and kafkactl print about consumer groups.

use super::command::Command;
use super::found::PasteBuilder;
use super::lines::{Line, Prefix};
use super::table::{Header, cells};
use super::{OutputReader, Section, values};
use crate::cluster::{GroupState, PartitionOffsets};
use std::collections::BTreeMap;

const KAFKA: &str = "kafka-consumer-groups";
const RPK: &str = "rpk";
const KAFKACTL: &str = "kafkactl";
const OWNER_COLUMNS: [&str; 3] = ["CONSUMER-ID", "MEMBER-ID", "OWNER"];
/// The maximum number of words in a group name. Anything longer is more likely a sentence.
const MAX_NAME_WORDS: usize = 5;

/// The parser state for one table of consumer group offsets, members or states.
pub(super) struct GroupTable {
    tool: &'static str,
    header: Header,
    rows: Rows,
    /// Whether a complete row has a host column after the owner column.
    has_host: bool,
    /// The group name to use if the table has no group column.
    group: String,
}

enum Rows {
    Offsets,
    Members,
    States,
    /// kafkactl's members, with the number of rows so far for each client and topic.
    Assignments(BTreeMap<String, u32>),
}

/// A row of a table of offsets.
struct OffsetRow<'a> {
    group: Option<String>,
    /// The topic and partition number, or `None` for a member without a partition.
    partition: Option<(&'a str, u32)>,
    offsets: PartitionOffsets,
    /// The cells from the owner column to the end of the row.
    owner: &'a [&'a str],
}

impl<'a> OutputReader<'a> {
    pub(super) fn group_table(&mut self, header: &Header) -> Option<Section> {
        if let Some(name) = left_out_table(header, &self.command) {
            self.found.left_out.get_or_insert(name);
            return Some(Section::LeftOut);
        }
        let (tool, rows) = if header.has_all(&["TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET"]) {
            let is_rpk = header.has("MEMBER-ID") || header.has("LOG-START-OFFSET");
            (if is_rpk { RPK } else { KAFKA }, Rows::Offsets)
        } else if header.has_all(&["TOPIC", "PARTITION", "NEWEST-OFFSET", "CONSUMER-OFFSET"]) {
            (KAFKACTL, Rows::Offsets)
        } else if header.has_all(&["CONSUMER-ID", "HOST", "#PARTITIONS"]) {
            (KAFKA, Rows::Members)
        } else if header.has_all(&["COORDINATOR", "ASSIGNMENT-STRATEGY", "#MEMBERS"]) {
            (KAFKA, Rows::States)
        } else if header.has_all(&["CLIENT-HOST", "TOPIC", "ASSIGNED-PARTITIONS"]) {
            (KAFKACTL, Rows::Assignments(BTreeMap::new()))
        } else {
            return None;
        };
        self.found
            .mark_seen(if tool == KAFKA { KAFKA } else { "a tool for groups" });
        let groups = &mut self.found.groups;
        if !matches!(rows, Rows::Assignments(_)) {
            groups.close_tables();
        }
        let group = groups
            .last_named
            .as_deref()
            .or(self.command.group())
            .unwrap_or_default()
            .to_owned();
        if matches!(rows, Rows::Assignments(_)) {
            let reading = groups.reading(&group);
            reading.lacks_owners = false;
            self.found.read_from(tool);
        }
        // The rest of a header that a terminal has wrapped.
        let is_wrapped = self
            .ahead
            .first()
            .is_some_and(|next| next.text.ends_with("CLIENT-ID") && !next.text.contains("TOPIC"));
        let has_host = header.has("HOST") || is_wrapped;
        let header = header.clone();
        Some(Section::Groups(GroupTable {
            tool,
            header,
            rows,
            has_host,
            group,
        }))
    }

    /// Reads `Consumer group 'billing' has no active members.` and `Warning: Consumer group 'billing' is rebalancing.`
    pub(super) fn read_group_notice(&mut self, line: &Line) -> bool {
        let Some((_, rest)) = line.text.split_once("Consumer group ") else {
            return false;
        };
        let notices = [
            (" has no active members", GroupState::Empty),
            (" is rebalancing", GroupState::Rebalancing),
        ];
        let notice = notices.into_iter().find_map(|(phrase, state)| {
            let name = rest
                .split_once(phrase)?
                .0
                .strip_prefix(['\'', '`', '‘'])?
                .strip_suffix(['\'', '`', '’'])?;
            Some((values::group_name(name)?, state))
        });
        let Some((name, state)) = notice else {
            return false;
        };
        self.found.groups.next_reading(name).state = Some(state);
        self.found.groups.last_named = Some(name.to_owned());
        self.found.read_from(KAFKA);
        true
    }

    /// Reads the lines of `rpk group describe` from `GROUP` to `TOTAL-LAG`.
    pub(super) fn read_group_summary(&mut self, line: &'a Line<'a>) -> bool {
        let Some((front, name)) = values::around_word(&line.text, "GROUP") else {
            return false;
        };
        let pairs = self.take_summary(Prefix::new(front), |name| {
            name.starts_with("COORDINATOR") || matches!(name, "STATE" | "BALANCER" | "MEMBERS" | "TOTAL-LAG" | "ERROR")
        });
        if pairs.is_empty() {
            return false;
        }
        let value = |wanted| pairs.iter().find(|(name, _)| name == wanted).map(|(_, value)| *value);
        self.begin(front, Section::None);
        self.found.groups.close();
        let (Some(name), Some(state)) = (values::group_name(name), value("STATE").and_then(group_state)) else {
            self.found.mark_unreadable("rpk group describe", line.number);
            return true;
        };
        let reading = self.found.groups.reading(name);
        reading.state = Some(state);
        reading.has_total_lag = value("TOTAL-LAG").is_some();
        reading.member_count = value("MEMBERS").and_then(values::member_count);
        self.found.groups.last_named = Some(name.to_owned());
        self.found.read_from(RPK);
        true
    }
}

/// Returns a description of the table if it is a known kind of group table that the advisor skips, such as that of a
/// share group.
fn left_out_table(header: &Header, command: &Command) -> Option<&'static str> {
    if header.is(&["TOPIC", "LAG"]) {
        return Some("a table of lags without their partitions");
    }
    if header.column_index("GROUP") != Some(0) {
        return header
            .has_all(&["PARTITION", "NEW-OFFSET"])
            .then_some("a table of offsets that were reset");
    }
    let has_any = |names: &[&str]| names.iter().any(|name| header.has(name));
    if header.has("NEW-OFFSET") {
        Some("a table of offsets that were reset")
    } else if command.is("kafka-streams-groups") || has_any(&["OFFSET-LAG", "ASSIGNOR", "ASSIGNMENTS", "PROCESS"]) {
        Some("a table of a streams group")
    } else if command.is("kafka-share-groups")
        || has_any(&["START-OFFSET", "MEMBER-EPOCH"])
        || header.has("#MEMBERS") && !header.has("ASSIGNMENT-STRATEGY")
    {
        Some("a table of a share group")
    } else {
        (header.len() <= 4 && has_any(&["STATE", "TYPE"]) && !header.has("#MEMBERS"))
            .then_some("a list of groups without their offsets")
    }
}

/// Parses a group state. Returns `None` for an unknown state, and for `Dead`, which means that the group does not
/// exist.
fn group_state(word: &str) -> Option<GroupState> {
    let states = [
        ("Stable", GroupState::Stable),
        ("Empty", GroupState::Empty),
        ("Rebalance", GroupState::Rebalancing),
        ("AwaitingSync", GroupState::Rebalancing),
        ("Assigning", GroupState::Rebalancing),
        ("Reconciling", GroupState::Rebalancing),
    ];
    states
        .into_iter()
        .find(|(name, _)| word.ends_with(name))
        .map(|(_, state)| state)
}

/// Reads a row of `kafka-consumer-groups` whose header `grep` has removed. Returns `false` unless its offsets and lag
/// are consistent.
pub(super) fn read_row_without_header(row: &str, command: &Command, found: &mut PasteBuilder) -> bool {
    const COLUMNS: [&str; 9] = [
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
    let cells = cells(row);
    let [.., committed, end, lag, id, host, _] = cells[..] else {
        return false;
    };
    let has_owner = host.starts_with('/') || id == "-" && host == "-";
    if !(8..=9).contains(&cells.len()) || !has_owner || !adds_up(committed, end, lag) {
        return false;
    }
    let table = GroupTable {
        tool: KAFKA,
        header: Header::new(&COLUMNS[COLUMNS.len() - cells.len()..]),
        rows: Rows::Offsets,
        has_host: true,
        group: command.group().unwrap_or_default().to_owned(),
    };
    let is_read = table.read_offsets(&cells, found).is_some();
    if is_read {
        found.read_from(KAFKA);
        found.remark("Rows of a group have no header, so a filter may have removed other partitions and members.");
    }
    is_read
}

/// Whether a member id includes the start of its UUID, which makes it unique even if the rest is truncated.
fn has_random_part(id: &str) -> bool {
    id.split('-')
        .any(|part| part.len() == 8 && part.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

fn adds_up(committed: &str, end: &str, lag: &str) -> bool {
    match [committed, end, lag].map(values::offset) {
        [Some(Some(committed)), Some(Some(end)), Some(Some(lag))] => committed + lag == end,
        [Some(None), Some(Some(_)), Some(None)] => true,
        _ => false,
    }
}

impl GroupTable {
    pub(super) fn read_row(&mut self, row: &str, found: &mut PasteBuilder) -> bool {
        // Kafka 0.9 has commas between its cells.
        let cells: Vec<&str> = cells(row).into_iter().map(|cell| cell.trim_end_matches(',')).collect();
        let read = match &mut self.rows {
            Rows::Offsets => self
                .read_offsets(&cells, found)
                .or_else(|| self.read_touching_offsets(row, found)),
            Rows::Members => self.read_member(row, &cells, found),
            Rows::States => self.read_state(&cells, found),
            Rows::Assignments(seen) => read_assignment(&self.group, &cells, seen, found),
        };
        if read.is_some() {
            found.read_from(self.tool);
        }
        read.is_some()
    }

    fn owner_column(&self) -> Option<usize> {
        OWNER_COLUMNS.iter().find_map(|name| self.header.column_index(name))
    }

    /// Parses `cells` as a row of offsets, assuming that the group name takes `1 + extra` cells because it contains
    /// spaces.
    fn offset_row<'r>(&self, cells: &'r [&'r str], extra: usize) -> Option<OffsetRow<'r>> {
        let cell = |name: &str| cells.get(self.header.column_index(name)? + extra).copied();
        let offset = |names: [&str; 2]| values::offset(names.into_iter().find_map(cell)?);
        let committed = offset(["CURRENT-OFFSET", "CONSUMER-OFFSET"])?;
        let end = offset(["LOG-END-OFFSET", "NEWEST-OFFSET"])?;
        // A row that ends early may end in the middle of a number.
        let printed_lag = if self.header.has("LAG") {
            values::offset(cell("LAG")?)?
        } else {
            None
        };
        // Without a committed offset, rpk counts from the log start, and Kafka's tool prints no lag. A lag of 0 from
        // rpk then means nothing.
        let lag = match (committed, end) {
            (Some(committed), Some(end)) => Some(end.saturating_sub(committed)),
            (Some(_), None) => printed_lag,
            (None, _) => printed_lag.filter(|lag| *lag > 0),
        };
        let partition = match (cell("TOPIC")?, cell("PARTITION")?) {
            ("-", "-") => None,
            (topic, index) => Some((values::topic_name(topic)?, values::partition_index(index)?)),
        };
        let group = self
            .header
            .column_index("GROUP")
            .map(|column| cells[column..=column + extra].join(" "));
        Some(OffsetRow {
            group,
            partition,
            offsets: PartitionOffsets {
                committed,
                end,
                lag,
                member: None,
            },
            owner: self
                .owner_column()
                .and_then(|column| cells.get(column + extra..))
                .unwrap_or_default(),
        })
    }

    fn read_offsets(&self, cells: &[&str], found: &mut PasteBuilder) -> Option<()> {
        let has_group = self.header.column_index("GROUP") == Some(0);
        if self.header.has("GROUP") && !has_group {
            return None;
        }
        let row = (0..if has_group { MAX_NAME_WORDS } else { 1 }).find_map(|extra| self.offset_row(cells, extra))?;
        let name = values::group_name(row.group.as_deref().unwrap_or(&self.group))?;
        // The host and the client id are part of the key, in case someone has shortened the member id.
        let owner = row
            .owner
            .first()
            .filter(|id| !matches!(**id, "-" | "none" | ""))
            .map(|_| row.owner.join(" "));
        let Some((topic, index)) = row.partition else {
            let owner = owner?;
            found.groups.reading(name).add_member(owner, false);
            return Some(());
        };
        let reading = found.groups.add_offsets(name, topic, index, row.offsets);
        // rpk leaves the cells empty if there is no owner. In Kafka's tool, a complete member id is followed by its
        // host.
        reading.lacks_owners |= match row.owner {
            [] => self.tool != RPK || self.owner_column().is_none(),
            [id] => self.has_host && owner.is_some() && !id.contains('/') && !has_random_part(id),
            _ => false,
        };
        if let Some(owner) = owner {
            reading.set_owner(topic, index, owner);
        }
        Some(())
    }

    fn read_touching_offsets(&self, row: &str, found: &mut PasteBuilder) -> Option<()> {
        let cells = self.header.cells_by_position(row)?;
        let cell = |name| cells.get(self.header.column_index(name)?).copied();
        adds_up(cell("CURRENT-OFFSET")?, cell("LOG-END-OFFSET")?, cell("LAG")?)
            .then(|| self.read_offsets(&cells, found))?
    }

    /// Reads a row of `--members`. The instance id and the client id can be empty, so cells are located relative to the
    /// host.
    fn read_member(&self, row: &str, cells: &[&str], found: &mut PasteBuilder) -> Option<()> {
        let has_group = self.header.has("GROUP");
        let with_slash = cells
            .iter()
            .skip(1)
            .position(|cell| cell.starts_with('/'))
            .map(|column| column + 1);
        let host = with_slash.or(self.header.column_index("HOST"))?;
        let after_host = cells.get(host + 1..)?;
        let count = |cell: &&str| values::member_count(cell);
        let partitions = after_host
            .iter()
            .skip(1)
            .find_map(count)
            .or_else(|| count(after_host.first()?))?;
        let aligned = self
            .header
            .cells_by_position(row)
            .filter(|_| row.contains("  "))
            .map(|cells| cells[0]);
        let whole_words = |name: &&str| row[name.len()..].starts_with(' ') && host > name.split(' ').count();
        let name = match has_group {
            true => aligned.filter(whole_words).unwrap_or(cells[0]),
            false => &self.group,
        };
        let reading = found.groups.reading(values::group_name(name)?);
        reading.add_member(cells[..=host].join(" "), partitions > 0);
        reading.lists_all_members = true;
        Some(())
    }

    /// Reads a row of `--state`: `billing localhost:9094 (3) range Stable 2`. An empty group has no strategy.
    fn read_state(&self, cells: &[&str], found: &mut PasteBuilder) -> Option<()> {
        let id = cells
            .iter()
            .position(|cell| cell.ends_with(')') && cell.contains('('))?;
        let address = if cells[id].starts_with('(') {
            id.checked_sub(1)?
        } else {
            id
        };
        let state = cells[id..].iter().find_map(|cell| group_state(cell))?;
        let members = values::member_count(cells.last()?)?;
        let name = if self.header.has("GROUP") {
            cells[..address].join(" ")
        } else {
            self.group.clone()
        };
        let reading = found.groups.next_reading(values::group_name(&name)?);
        (reading.state, reading.member_count) = (Some(state), Some(members));
        Some(())
    }
}

/// Reads a row of kafkactl's member table. The table has no member ids, so two rows with the same client and topic
/// count as two members.
fn read_assignment(
    group: &str,
    cells: &[&str],
    seen: &mut BTreeMap<String, u32>,
    found: &mut PasteBuilder,
) -> Option<()> {
    let [client @ .., topic, partitions] = cells else {
        return None;
    };
    let topic = values::topic_name(topic).filter(|_| !client.is_empty())?;
    let partitions = values::nodes(partitions)?;
    let client = client.join(" ");
    let rows = seen.entry(format!("{client} {topic}")).or_default();
    *rows += 1;
    let reading = found.groups.reading(group);
    for index in partitions {
        reading.set_owner(topic, index, format!("{client} {rows}"));
    }
    Some(())
}
