//! A requirement of a challenge: the numeric limits that must hold, and the fault scenarios in which they must hold.

use crate::file::error::FieldResult;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value};
use crate::{BUILT_IN, Glossary, Text};
use partitura_engine::setup::decimal::shorten;
use partitura_engine::setup::did_you_mean;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A kind of violation that a requirement can limit. The worst kind comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ViolationKind {
    /// Records that do not reach a database.
    Lost,
    /// Records that reach a database, although the service has no row for them.
    Invented,
    /// Duplicate effects of a record in a database.
    Twice,
    /// Records that arrive after a later one about the same subject.
    OutOfOrder,
    /// Malformed records that are skipped without being kept in a dead-letter topic.
    Discarded,
    /// The longest time from `send()` to the database, in microseconds.
    Late,
}

impl ViolationKind {
    /// All kinds of violation, worst first.
    pub const ALL: [Self; 6] = [
        Self::Lost,
        Self::Invented,
        Self::Twice,
        Self::OutOfOrder,
        Self::Discarded,
        Self::Late,
    ];

    /// The violation's name in `at_most` and in the output of the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::Invented => "invented",
            Self::Twice => "twice",
            Self::OutOfOrder => "out_of_order",
            Self::Discarded => "discarded",
            Self::Late => "late",
        }
    }
}

/// The maximum allowed for each kind of violation. A kind without an entry has no limit.
pub type ViolationLimits = BTreeMap<ViolationKind, u64>;

/// A requirement that a design must meet to pass a challenge.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Requirement {
    /// The requirement as a statement about the design: `Loses no click when a broker dies`.
    pub title: String,
    /// How the requirement is tested.
    pub test: RequirementTest,
    /// Text that the challenge's author adds to the hint of a verdict.
    pub hint: Option<Text>,
    /// The id of a built-in lesson to recommend instead of the one that the verdict would choose.
    pub lesson: Option<&'static str>,
}

/// How a requirement is tested.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RequirementTest {
    /// The design must cost at most this many dollars a month.
    Cost(u64),
    /// The limits must hold in every run of the listed fault scenarios.
    Played {
        /// Indexes into the challenge's fault scenarios. Never empty.
        fault_scenarios: Vec<usize>,
        /// The index of the database that the requirement applies to, or `None` for all databases.
        database: Option<usize>,
        /// The limits on violations. They always include [`ViolationKind::Lost`], [`ViolationKind::Invented`] and
        /// [`ViolationKind::Discarded`], so a design that does nothing meets no requirement.
        limits: ViolationLimits,
    },
}

impl Requirement {
    /// Returns the indexes of the fault scenarios that test the requirement.
    #[must_use]
    pub fn fault_scenarios(&self) -> &[usize] {
        match &self.test {
            RequirementTest::Cost(_) => &[],
            RequirementTest::Played { fault_scenarios, .. } => fault_scenarios,
        }
    }

    /// Returns the requirement's limits for the database at `index`, or `None` if the requirement does not apply to it.
    #[must_use]
    pub fn limits_for(&self, index: usize) -> Option<&ViolationLimits> {
        match &self.test {
            RequirementTest::Played { database, limits, .. } if database.is_none_or(|own| own == index) => Some(limits),
            _ => None,
        }
    }
}

/// The names of the fault scenarios and databases that a requirement can refer to.
pub(super) struct Names<'n> {
    pub(super) fault_scenarios: &'n [&'n str],
    pub(super) databases: &'n [&'n str],
}

/// Reads a requirement. All fields are read before the first `?`, so that all their errors are reported.
pub(super) fn read(
    mut table: Table,
    names: &Names,
    glossary: &Glossary,
    errors: &mut ErrorCollector,
) -> Result<Requirement, ErrorReported> {
    table.only(&["title", "troubles", "database", "at_most", "hint", "lesson"], errors);
    let title = table.read("title", errors, |title| title.line().map(str::to_owned));
    let hint = table
        .get("hint")
        .map(|hint| glossary.paragraph(&hint, errors))
        .transpose();
    let lessons = BUILT_IN.map(|(id, _)| id);
    let lesson = table.read_if_there("lesson", errors, |lesson| index_of(lesson, "lesson", &lessons));
    let test = read_test(&table, names, errors);
    Ok(Requirement {
        title: title?,
        test: test?,
        hint: hint?,
        lesson: lesson?.map(|index| lessons[index]),
    })
}

/// Reads how a requirement is tested: by its cost, or by limits that must hold in some fault scenarios.
fn read_test(table: &Table, names: &Names, errors: &mut ErrorCollector) -> Result<RequirementTest, ErrorReported> {
    let mut at_most = table.read("at_most", errors, |value| value.table("at_most"))?;
    let known: Vec<&'static str> = ViolationKind::ALL
        .map(ViolationKind::name)
        .into_iter()
        .chain(["cost"])
        .collect();
    at_most.only(&known, errors);
    if let Some(cost) = at_most.get("cost") {
        if at_most.fields().len() > 1 || table.get("troubles").or(table.get("database")).is_some() {
            let message = "a demand with cost is not played, so it has no troubles, database or other limits";
            return Err(errors.add(cost.name_error(message.to_owned())));
        }
        return errors.take(cost.integer(1..=1_000_000_000)).map(RequirementTest::Cost);
    }
    let fault_scenarios = table.read("troubles", errors, |value| match value.list()?.as_slice() {
        [] => Err(value.error("troubles must name at least one trouble".to_owned())),
        list => list
            .iter()
            .map(|one| index_of(one, "trouble", names.fault_scenarios))
            .collect(),
    });
    let database = table.read_if_there("database", errors, |name| index_of(name, "database", names.databases));

    // These limits apply even if the file does not name them, so that a design that does nothing fails.
    let mut limits = ViolationLimits::from([
        (ViolationKind::Lost, 0),
        (ViolationKind::Invented, 0),
        (ViolationKind::Discarded, 0),
    ]);
    for kind in ViolationKind::ALL {
        let limit = at_most.read_if_there(kind.name(), errors, |limit| match kind {
            ViolationKind::Late => limit.seconds(),
            _ => limit.integer(0..=1_000_000_000),
        });
        if let Some(limit) = limit? {
            limits.insert(kind, limit);
        }
    }
    Ok(RequirementTest::Played {
        fault_scenarios: fault_scenarios?,
        database: database?,
        limits,
    })
}

/// Returns the index of `value` in `names`, or an error that says there is no such `kind`.
pub(super) fn index_of(value: &Value, kind: &str, names: &[&str]) -> FieldResult<usize> {
    let name = value.line()?;
    names.iter().position(|known| *known == name).ok_or_else(|| {
        let hint = did_you_mean(name, names.iter().copied());
        value.error(format!("there is no {kind} {}{hint}", shorten(name)))
    })
}
