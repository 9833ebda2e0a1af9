//! Reads the table `[challenge]`.

use super::requirement::{self, Names};
use super::{Challenge, ChallengeDatabase, DatabaseNeed, Prices, fault_scenario, interviewer};
use crate::Glossary;
use crate::file::error::FieldResult;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::{Table, Value};
use crate::practice::Level;
use partitura_engine::base::Micros;
use partitura_engine::setup::{Setting, Setup, decimal};
use std::ops::RangeInclusive;

const FIELDS: [&str; 12] = [
    "level",
    "interviewer",
    "record",
    "subject",
    "step_ms",
    "prices",
    "best",
    "seeds",
    "healthy",
    "database",
    "trouble",
    "demand",
];
const USUAL_PRICES: Prices = Prices {
    broker: 100,
    consumer: 20,
    worker: 1,
    replica: 1,
};

/// Reads the table `[challenge]`, or returns `None` if the file has none. `setup` is the setup from the same file.
pub(crate) fn read(
    root: &Table,
    setup: &Setup,
    glossary: &Glossary,
    errors: &mut ErrorCollector,
) -> Result<Option<Challenge>, ErrorReported> {
    let Some(value) = root.get("challenge") else {
        return Ok(None);
    };
    let mut table = errors.take(value.table("a challenge"))?;
    table.only(&FIELDS, errors);
    for field in ["script", "step", "variant"]
        .into_iter()
        .filter_map(|name| root.get(name))
    {
        errors.add(field.name_error(format!("a challenge has troubles and demands, and no {}", field.name())));
    }
    // The source is the topic that receives the workload. The fields below are all read before their `?`, so that every
    // mistake is reported.
    let source = errors.take(source_of(setup).map_err(|message| value.name_error(message.to_owned())));
    let level = table.read("level", errors, read_level);
    let interviewer = interviewer::read(&table, errors);
    let [record, subject] = ["record", "subject"].map(|name| table.read(name, errors, |v| v.line().map(str::to_owned)));
    let step_us = table.read("step_ms", errors, read_millis);
    let prices = read_prices(&table, errors);
    // The cost of the best known design, the number of seeds, and the length of a run's fault-free beginning.
    let best_cost = table.read("best", errors, |best| best.integer(1..=1_000_000_000));
    let seeds = table.read_if_there("seeds", errors, |seeds| seeds.integer(5..=100));
    let healthy_until_us = table.read("healthy", errors, |healthy| match healthy.seconds()? {
        until_us @ 1_000_000..=60_000_000 => Ok(until_us),
        _ => Err(healthy.error("healthy must be 1 to 60 seconds".to_owned())),
    });

    // The file calls a fault scenario a trouble, and a requirement a demand. The range limits how many there are.
    let [databases, fault_scenarios, requirements] = [
        ("database", "a database", 1..=4),
        ("trouble", "a trouble", 1..=12),
        ("demand", "a demand", 4..=8),
    ]
    .map(|(name, what, count)| table.read(name, errors, |value| tables(value, what, count)));
    let databases = databases?;
    let fault_scenarios = fault_scenarios?;
    let requirements = requirements?;
    let names = Names {
        fault_scenarios: &names_in(&fault_scenarios, "id", errors),
        databases: &names_in(&databases, "name", errors),
    };
    let databases = errors.each(databases, read_database);
    let fault_scenarios = errors.each(fault_scenarios, |one, errors| {
        fault_scenario::read(one, names.databases, setup, errors)
    });
    let requirements = errors.each(requirements, |one, errors| {
        requirement::read(one, &names, glossary, errors)
    });
    let challenge = Challenge {
        level: level?,
        interviewer: interviewer?,
        record: record?,
        subject: subject?,
        step_us: step_us?,
        broker_records_per_s: setup.broker.records_per_s,
        prices: prices?,
        best_cost: best_cost?,
        seeds: (0..seeds?.unwrap_or(5)).map(|n| setup.seed.wrapping_add(n)).collect(),
        healthy_until_us: healthy_until_us?,
        databases: databases?,
        fault_scenarios: fault_scenarios?,
        requirements: requirements?,
        source: source?,
    };

    if challenge
        .requirements
        .iter()
        .all(|requirement| requirement.fault_scenarios().is_empty())
    {
        let message = "a challenge needs a demand with troubles, or a design that does nothing would pass";
        return Err(errors.add(value.name_error(message.to_owned())));
    }
    // The challenge's window is that of the first database that needs final counts, or 0 if none does.
    let has_other_window = |database: &ChallengeDatabase| match database.needs {
        DatabaseNeed::Records => false,
        DatabaseNeed::Counts => challenge.window_us() > 0,
        DatabaseNeed::FinalCounts(window_us) => challenge.window_us() != window_us,
    };
    if challenge.databases.iter().any(has_other_window) {
        let message = "the databases of a challenge that need counts must have the same window_ms, or none";
        return Err(errors.add(value.name_error(message.to_owned())));
    }
    Ok(Some(challenge))
}

/// Returns the topic that receives the workload. Its `producers` is 0 if a service writes to it.
fn source_of(setup: &Setup) -> Result<partitura_engine::setup::TopicSetup, &'static str> {
    let mut source = setup.topics[Challenge::source_topic(setup)].clone();
    let is_served = !setup.systems.service_topic.is_empty();
    let rate = if is_served {
        source.producers = 0;
        setup.systems.service_rate
    } else {
        source.workload.rate.per_second
    };
    if rate == 0 || source.workload.keys.is_empty() || !is_served && source.producers == 0 {
        return Err("a challenge needs a workload: own.keys, and a rate or a service.rate above 0");
    }
    Ok(source)
}

fn tables<'a>(value: &Value<'a>, what: &'static str, count: RangeInclusive<usize>) -> FieldResult<Vec<Table<'a>>> {
    let tables = value.tables(what)?;
    if count.contains(&tables.len()) {
        return Ok(tables);
    }
    let name = value.name();
    let min = count.start();
    let max = count.end();
    let message = format!(
        "a challenge has {min} to {max} of [[challenge.{name}]], not {}",
        tables.len()
    );
    Err(value.name_error(message))
}

/// Returns the name of each table, so that others can refer to it even if the table has a mistake. Reports duplicate
/// names.
fn names_in<'a>(tables: &[Table<'a>], field: &str, errors: &mut ErrorCollector) -> Vec<&'a str> {
    let mut names = Vec::new();
    for value in tables.iter().map(|table| table.get(field)) {
        let name = value.as_ref().and_then(|value| value.line().ok()).unwrap_or_default();
        if let Some(value) = value
            && !name.is_empty()
            && names.contains(&name)
        {
            errors.add(value.error(format!("{} is there twice", decimal::shorten(name))));
        }
        names.push(name);
    }
    names
}

fn read_level(value: &Value) -> FieldResult<Level> {
    let name = value.line()?;
    let level = Level::ALL.into_iter().find(|level| level.name() == name);
    level.ok_or_else(|| value.error("level must be junior, senior or staff".to_owned()))
}

fn read_millis(value: &Value) -> FieldResult<Micros> {
    let us = decimal::parse(&value.scalar()?, 3).ok().filter(|us| *us <= 600_000_000);
    us.ok_or_else(|| value.error(format!("{} must be 0 to 600 000 milliseconds", value.name())))
}

/// Reads the optional table `prices`. A price that is left out is the usual one.
fn read_prices(table: &Table, errors: &mut ErrorCollector) -> Result<Prices, ErrorReported> {
    let Some(mut prices) = table.read_if_there("prices", errors, |prices| prices.table("prices"))? else {
        return Ok(USUAL_PRICES);
    };
    let names = ["broker", "consumer", "worker", "replica"];
    prices.only(&names, errors);
    let [broker, consumer, worker, replica] =
        names.map(|name| prices.read_if_there(name, errors, |price| price.integer(0..=1_000_000)));
    Ok(Prices {
        broker: broker?.unwrap_or(USUAL_PRICES.broker),
        consumer: consumer?.unwrap_or(USUAL_PRICES.consumer),
        worker: worker?.unwrap_or(USUAL_PRICES.worker),
        replica: replica?.unwrap_or(USUAL_PRICES.replica),
    })
}

/// Reads one `[[challenge.database]]`: what the database must receive, and how long a write to it takes.
fn read_database(mut table: Table, errors: &mut ErrorCollector) -> Result<ChallengeDatabase, ErrorReported> {
    table.only(
        &["name", "needs", "window_ms", "write_ms", "round_trip_ms", "dedup_ms"],
        errors,
    );
    let name = table.read("name", errors, |value| {
        let text = value.line()?;
        let name = Setting::SINK_NAME.canonical(text);
        name.map_err(|message| value.error(message))
    });
    let write_us = table.read("write_ms", errors, read_millis);
    let round_trip_us = table.read_if_there("round_trip_ms", errors, |value| match read_millis(value)? {
        us if write_us.is_ok_and(|write_us| us > write_us) => {
            Err(value.error("round_trip_ms is a part of write_ms, so it cannot be longer".to_owned()))
        }
        us => Ok(us),
    });
    let dedup_us = table.read_if_there("dedup_ms", errors, read_millis);
    let window_us = table.read_if_there("window_ms", errors, read_millis)?;
    let needs = table.read("needs", errors, |needs| match (needs.line()?, window_us) {
        ("records", None) => Ok(DatabaseNeed::Records),
        ("counts", None) => Ok(DatabaseNeed::Counts),
        ("final-counts", Some(window_us @ 1..)) => Ok(DatabaseNeed::FinalCounts(window_us)),
        _ => Err(needs.error("needs must be records or counts, or final-counts with a window_ms".to_owned())),
    });
    Ok(ChallengeDatabase {
        name: name?,
        needs: needs?,
        write_us: write_us?,
        round_trip_us: round_trip_us?.unwrap_or(0),
        dedup_us: dedup_us?.unwrap_or(0),
    })
}
