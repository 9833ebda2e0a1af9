//! The comparison table: one row per metric with both values, and the better side where that is clear.

use super::moved::{Moved, moved};
use partitura_engine::base::KeyId;
use partitura_engine::observe::{Better, Metric, Readings, Unit};
use partitura_format::{capitalised, grouped};
use partitura_run::derived::units::with_unit;
use partitura_run::{Run, Side};

use partitura_engine::sim::Focus;

/// Waits that add up to less than this apart differ by chance, such as those for the first metadata.
const CHANCE_US: u64 = 100_000;

/// The table that compares the metrics of two runs, divided into sections.
#[derive(Debug, Clone, PartialEq, Default)]
#[allow(missing_docs)] // Plain data.
pub struct Comparison {
    pub groups: Vec<ComparedSection>,
}

/// A section of the table.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct ComparedSection {
    /// The text of the heading.
    pub title: &'static str,
    pub rows: Vec<ComparedRow>,
}

/// One compared metric.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct ComparedRow {
    pub id: &'static str,
    /// The label of the row.
    pub name: &'static str,
    /// An explanation of the metric and how it is counted.
    pub about: String,
    /// The value on the left.
    pub left: ComparedValue,
    /// The value on the right.
    pub right: ComparedValue,
    /// The side with the better value, if the difference is clear.
    pub better: Option<Side>,
}

impl ComparedRow {
    /// Whether the two sides differ in both text and value. A missing value counts as 0, so that a row such as
    /// "keys moved", which has no left value, differs only if any have moved.
    pub fn differs(&self) -> bool {
        self.left.text != self.right.text && self.left.value.unwrap_or(0) != self.right.value.unwrap_or(0)
    }
}

/// The value of one side.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ComparedValue {
    /// The number. `None` if the metric has no value in this run.
    pub value: Option<u64>,
    /// The formatted number.
    pub text: String,
    /// The key that the value belongs to, if the row is about a single key.
    pub of: Option<String>,
}

impl Comparison {
    /// Removes the rows that `is_kept` rejects, and any section that becomes empty.
    pub fn keep_only(&mut self, is_kept: impl Fn(&ComparedRow) -> bool) {
        self.groups.retain_mut(|section| {
            section.rows.retain(&is_kept);
            !section.rows.is_empty()
        });
    }

    /// Removes the rows that are equal. After an outage, that of lost records stays: that neither run lost any is the point.
    pub fn keep_differences(&mut self) {
        let mut rows = self.groups.iter().flat_map(|section| &section.rows);
        let had_outage = rows
            .any(|row| row.id == Metric::UNAVAILABLE_MS.name && row.left.value.max(row.right.value) >= Some(CHANCE_US));
        self.keep_only(|row| row.differs() || (had_outage && row.id == Metric::LOST.name));
    }

    /// Compares the current metrics of two runs.
    #[must_use]
    pub fn from_runs(left: &Run, right: &Run) -> Self {
        let focuses = [left.focus(), right.focus()];
        let mut readings = focuses.map(Readings::new);
        let mut groups: Vec<ComparedSection> = Vec::new();
        // Each metric that can be compared gets a row. Consecutive rows of one section form a group.
        for (metric, compared) in Metric::all().filter_map(|metric| Some((metric, metric.compared?))) {
            // With neither a partition nor a key, `get` reads the value of the whole run.
            let cells = readings
                .each_mut()
                .map(|side| cell(side.get(metric, None, None), metric.unit));
            let about = capitalised(metric.about) + ".";
            let [left_us, right_us] = cells.each_ref().map(|cell| cell.value.unwrap_or(0));
            let is_chance = metric.unit == Unit::Ms && left_us.abs_diff(right_us) < CHANCE_US;
            let better = if is_chance { Better::Neither } else { compared.better };
            let row = row(metric.name, compared.label, &about, better, cells);
            match groups.last_mut().filter(|group| group.title == compared.section) {
                Some(group) => group.rows.push(row),
                None => groups.push(ComparedSection {
                    title: compared.section,
                    rows: vec![row],
                }),
            }
        }

        // These rows are about particular keys, so the loop above does not make them: the key with the most records out
        // of order, the partitions of the busiest key, and the keys that go to another partition on the right.
        if let Some(order) = groups.iter_mut().find(|group| group.title == "Order") {
            order.rows.insert(1, worst(focuses));
            order.rows.push(reads(focuses));
            order.rows.extend(moves(moved(focuses[0], focuses[1])));
        }
        Self { groups }
    }
}

/// Builds a row of the table. `better` says whether a higher or a lower value wins, which decides the marked side.
fn row(
    id: &'static str,
    name: &'static str,
    about: &str,
    better: Better,
    [left, right]: [ComparedValue; 2],
) -> ComparedRow {
    ComparedRow {
        id,
        name,
        about: about.to_owned(),
        better: better_side(better, left.value, right.value),
        left,
        right,
    }
}

fn cell(value: Option<u64>, unit: Unit) -> ComparedValue {
    ComparedValue {
        value,
        text: value.map_or_else(|| "–".to_owned(), |n| with_unit(n, unit)),
        of: None,
    }
}

/// The key with the most records out of order in each run.
fn worst(focuses: [Focus; 2]) -> ComparedRow {
    let cells = focuses.map(|focus| {
        let worst = key_with_max(focus, |focus, key| focus.reads().about(key).out_of_order);
        ComparedValue {
            of: worst.map(|(key, _)| focus.dictionary().key_text(key).to_string()),
            ..cell(Some(worst.map_or(0, |(_, count)| count)), Unit::Count)
        }
    });
    let about = "The key with the most records out of order, and their number.";
    row("worst", "of the worst key", about, Better::Less, cells)
}

/// Builds the row with the number of partitions that must be read to aggregate the left run's busiest key.
fn reads(focuses: [Focus; 2]) -> ComparedRow {
    const ABOUT: &str = "Partitions with records about the busiest key. To add them up, all of these must be read.";
    let busiest = key_with_max(focuses[0], |focus, key| focus.writes().about(key).sent);
    let key = busiest.map(|(key, _)| &**focuses[0].dictionary().key_text(key));
    let cells = focuses.map(|focus| {
        let known = key.filter(|key| focus.dictionary().find_key(key).is_some());
        let partitions = known.map(|key| Metric::PARTITIONS_OF_KEY.read(focus, None, Some(key)));
        cell(partitions, Unit::Count)
    });
    let about = key.map_or_else(|| ABOUT.to_owned(), |key| format!("{ABOUT} The key is {key}."));
    row("reads", "reads for a total", &about, Better::Less, cells)
}

/// The keys and records whose partition differs from the left run.
fn moves(moved: Moved) -> [ComparedRow; 2] {
    let count = |id, name, about, n| {
        let cells = [None, Some(n)].map(|n| cell(n, Unit::Count));
        row(id, name, about, Better::Neither, cells)
    };
    let about =
        "Keys that go to another partition than on the left. Their old records stay behind, so their order ends there.";
    let mut keys = count("moved-keys", "keys moved", about, moved.keys);
    keys.right.text += &format!(" of {}", grouped(moved.of_keys));
    let about = "Records that went to another partition than on the left.";
    [keys, count("moved-records", "records moved", about, moved.records)]
}

/// The key with the highest count, and that count. The earlier key wins a tie. `None` if all counts are zero.
fn key_with_max(focus: Focus, count: fn(Focus, KeyId) -> u64) -> Option<(KeyId, u64)> {
    // `max_by_key` returns the last of equal elements, so the keys are reversed.
    let subjects = (0..focus.writes().subjects.len())
        .rev()
        .filter_map(|index| focus.dictionary().key_at(index));
    let max = subjects
        .map(|key| (key, count(focus, key)))
        .max_by_key(|(_, count)| *count);
    max.filter(|(_, max)| *max > 0)
}

/// The side with the better value. Differences of less than 2 % count as chance.
fn better_side(better: Better, left: Option<u64>, right: Option<u64>) -> Option<Side> {
    let left = left?;
    let right = right?;
    // A fiftieth is 2 %.
    let is_clear = left.abs_diff(right).saturating_mul(50) >= left.max(right) && left != right;
    let less = if left < right { Side::Left } else { Side::Right };
    match better {
        Better::Less if is_clear => Some(less),
        Better::More if is_clear => Some(less.other()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::setup::{Setting, parse_action};
    use partitura_engine::sim::Command;
    use partitura_lesson::Scenario;
    use partitura_run::Plan;
    use std::rc::Rc;

    fn run(settings: &[(&str, &str)]) -> Run {
        let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        for (name, value) in settings {
            plan.set(Setting::named(name).unwrap(), value).unwrap();
        }
        let mut run = Run::open(plan).unwrap();
        run.advance_to(6_000_000, || true);
        run
    }

    fn find<'a>(table: &'a Comparison, id: &str) -> &'a ComparedRow {
        let mut rows = table.groups.iter().flat_map(|group| &group.rows);
        rows.find(|row| row.id == id).unwrap_or_else(|| panic!("no row {id}"))
    }

    #[test]
    fn a_table_of_chosen_metrics_has_no_empty_section() {
        let mut table = Comparison::from_runs(&run(&[]), &run(&[]));
        table.keep_only(|row| row.id == "lost");
        let ids = |section: &ComparedSection| section.rows.iter().map(|row| row.id).collect::<Vec<_>>();
        assert_eq!(table.groups.iter().map(ids).collect::<Vec<_>>(), [["lost"]]);
    }

    #[test]
    fn without_keys_the_load_is_even_but_order_is_lost_and_each_total_reads_all_partitions() {
        let keys = [
            ("partitions", "4"),
            ("keys", "hot:60"),
            ("rate", "400"),
            ("processing.ms", "1"),
        ];
        let table = Comparison::from_runs(
            &run(&[&keys[..], &[("key", "subject")]].concat()),
            &run(&[&keys[..], &[("key", "none"), ("linger.ms", "5")]].concat()),
        );
        for (id, better) in [("skew", Some(Side::Right)), ("reads", Some(Side::Left)), ("sent", None)] {
            assert_eq!(find(&table, id).better, better, "{id}: {:?}", find(&table, id));
        }
        assert_eq!(find(&table, "reads").left.value, Some(1));
        assert_eq!(find(&table, "reads").right.value, Some(4));
        assert_eq!(find(&table, "out_of_order").left.value, Some(0));
        assert!(find(&table, "moved-keys").right.value > Some(0));
        assert_eq!(find(&table, "moved-keys").left.text, "–");
    }

    #[test]
    fn a_run_compared_with_itself_has_no_better_side() {
        let left = run(&[]);
        let right = run(&[]);
        let table = Comparison::from_runs(&left, &right);
        let rows: Vec<_> = table.groups.iter().flat_map(|group| &group.rows).collect();
        assert_eq!(rows.len(), 33);
        assert!(rows.iter().all(|row| row.better.is_none()));
        assert_eq!(find(&table, "sent").left, find(&table, "sent").right);
        assert_eq!(find(&table, "moved-records").right.value, Some(0));
    }

    #[test]
    fn added_partitions_count_towards_the_skew_while_they_are_empty() {
        let settings = [("partitions", "4"), ("rate", "400")];
        let left = run(&settings);
        let mut right = run(&settings);
        right.act(Command::AddPartitions(8)).unwrap();
        right.advance_to(6_500_000, || true);
        let table = Comparison::from_runs(&left, &right);
        let skew = find(&table, "skew");
        assert!(skew.right.value > skew.left.value.map(|left| left * 3 / 2), "{skew:?}");
    }

    #[test]
    fn records_lost_with_a_disk_do_not_count_as_lag() {
        let mut run = run(&[("replication.factor", "1"), ("rate", "400")]);
        for action in ["lose-disk:b1", "start:b1"] {
            run.act(parse_action(action).unwrap()).unwrap();
            run.advance_to(run.now() + 500_000, || true);
        }
        let lag = run
            .focus()
            .view()
            .partitions
            .iter()
            .filter_map(|row| Some(row.progress.committed_lag?.offsets()))
            .sum();
        let table = Comparison::from_runs(&run, &run);
        assert_eq!(find(&table, "lag").left.value, Some(lag));
    }

    #[test]
    fn an_ordinary_crash_shows_that_nothing_is_lost_and_no_winner_by_chance() {
        let [mut left, mut right] = ["1", "all"].map(|acks| run(&[("acks", acks), ("replication.factor", "3")]));
        let has_lost_row = |left: &Run, right: &Run| {
            let mut table = Comparison::from_runs(left, right);
            assert_eq!(find(&table, "blocked_ms").better, None);
            table.keep_differences();
            table
                .groups
                .iter()
                .flat_map(|group| &group.rows)
                .any(|row| row.id == "lost")
        };
        assert!(!has_lost_row(&left, &right));
        for run in [&mut left, &mut right] {
            run.act(parse_action("crash:b1").unwrap()).unwrap();
            run.advance_to(20_000_000, || true);
        }
        assert!(has_lost_row(&left, &right));
    }

    #[test]
    fn a_tiny_difference_does_not_make_a_side_better() {
        assert_eq!(better_side(Better::Less, Some(1_000), Some(1_010)), None);
        assert_eq!(better_side(Better::Less, Some(1_000), Some(1_100)), Some(Side::Left));
        assert_eq!(
            better_side(Better::Less, Some(1), Some(0)),
            Some(Side::Right),
            "one lost record is one too many"
        );
        assert_eq!(better_side(Better::More, Some(10), Some(20)), Some(Side::Right));
        assert_eq!(better_side(Better::Less, None, Some(20)), None);
    }
}
