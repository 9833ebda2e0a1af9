//! Captions beside the picture: how much the producers send, how the partition of the last key was found,
//! and how the lags develop.

use super::computation::lines;
use super::failover::facts::FailoverFacts;
use super::parts::GridParts;
use super::rolling::RollingFacts;
use crate::alerts::Lamp;
use crate::marks::pointed;
use crate::real_clients::{client_name, has_only_real_producers, producer_names};
use crate::shown::ShownRun;
use crate::target::Target;
use crate::views::brokers::Captions;
use partitura_engine::base::KeyId;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use partitura_run::Side;
use partitura_run::format::{counted, grouped};
use partitura_run::playback::Playback;

/// The captions at one moment. They explain the partition of `about`, or of the last key if `about` is `None`.
#[must_use]
pub fn captions(world: Focus, view: &ClusterView, about: Option<KeyId>) -> Captions {
    let producers = counted(view.producers.len() as u64, "producer");
    let limit = world.setup().limits.records;
    Captions {
        producers: if world.is_record_limit_reached() {
            format!("stopped at {} records", grouped(limit))
        } else if let Some(names) = producer_names(world) {
            format!("{names} · {} records/s", grouped(world.measured_rate().into()))
        } else {
            let own = format!("{producers} · {} records/s", grouped(u64::from(world.rate())));
            match perf_test(world) {
                Some(test) if world.rate() == 0 => test,
                Some(test) => format!("{test} · {own}"),
                None => own,
            }
        },
        computation: lines(world, view, about),
        no_computation: false,
        assignor: match (view.group.protocol, world.group().consumer.strategies.first()) {
            ("consumer", _) => "consumer protocol".to_owned(),
            _ if let Some(real) = world.own_real_members().first() => {
                client_name(real.at_coordinator.assignor().unwrap_or("assignor"))
            }
            (_, strategy) => strategy.map_or("", |strategy| strategy.name()).to_owned(),
        },
        drains: world.drain(),
        buffer_memory: match has_only_real_producers(world) {
            true => 0,
            false => world.topic().producer.buffer_memory,
        },
        ..Captions::default()
    }
}

/// The console's performance test while it runs, with its acknowledged records per second since its start.
fn perf_test(world: Focus) -> Option<String> {
    let producer = world.console_producer()?;
    let total = &Some(producer.test()?.report())
        .filter(|report| !report.has_ended)?
        .total;
    let rate = total.records * 1_000_000 / world.now().saturating_sub(total.from_us).max(1);
    Some(format!(
        "{} records/s in a perf test · to {}",
        grouped(rate),
        producer.topic()
    ))
}

impl Captions {
    /// The captions of `shown`, with what only the view *Brokers* needs. `selected` keeps its row, and `page` counts
    /// the requests for the next partitions.
    pub fn for_brokers(
        shown: &ShownRun,
        playback: &Playback,
        side: Side,
        selected: Option<Target>,
        page: usize,
    ) -> Self {
        let mut parts = shown.details.chosen().map_or(GridParts::FREE, GridParts::from_details);
        // The rows of a step are the same before and after its question.
        let pointers = playback
            .step()
            .filter(|_| playback.is_lesson())
            .map_or(&[][..], |step| &step.highlight);
        let run = playback.runs().or_left(side);
        let mut pinned = pointed(
            pointers,
            &shown.view,
            (run.world().dictionary(), &shown.palette),
            |_, _| None,
        )
        .targets;
        parts.buffer &= !has_only_real_producers(run.focus());
        pinned.extend(selected.filter(|_| !parts.close_up));
        pinned.sort_by_key(|target| format!("{target:?}"));
        pinned.dedup();
        let mut failover = FailoverFacts::new(run, &shown.troubles, parts.close_up);
        // These numbers could be the answer to an open question.
        if playback.is_asking() && playback.is_lesson() {
            parts.countdown = false;
            failover.partitions.iter_mut().for_each(|partition| partition.lost = 0);
        }
        let (rolling, lamps) = (
            RollingFacts::from_world(run.focus()),
            Lamp::all(run.focus(), &shown.view),
        );
        (parts.rolling, parts.lamps) = (rolling.is_some(), !lamps.is_empty());
        Self {
            parts,
            rolling,
            lamps,
            troubles: shown.marked_troubles(),
            failover,
            pinned,
            page,
            ..(*shown.captions).clone()
        }
    }
}

/// Formats a number with thousands separators and a minus sign if it is negative.
pub fn signed(number: i32) -> String {
    let minus = if number < 0 { "−" } else { "" };
    format!("{minus}{}", grouped(u64::from(number.unsigned_abs())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::setup::parse_action;
    use partitura_lesson::Scenario;
    use partitura_run::{Plan, Run};
    use std::rc::Rc;

    #[test]
    fn the_producers_show_a_performance_test_while_it_runs() {
        let plan = Plan::new(Rc::new(Scenario::built_in("empty-cluster").unwrap()));
        let mut run = Run::open(plan).unwrap();
        run.advance_to(5_000_000, || true);
        let topic = run.focus().topic().name.clone();
        let test = format!("perf-test:{topic}:num.records=5000,record.size=100,throughput=500");
        run.act(parse_action(&test).unwrap()).unwrap();
        let [during, after] = [10, 20].map(|seconds| {
            run.advance_to(seconds * 1_000_000, || true);
            captions(run.focus(), &run.focus().view(), None).producers
        });
        let (rate, _) = during.split_once(" records/s in a perf test").expect(&during);
        assert!((450..=500).contains(&rate.parse::<u32>().unwrap()), "{during}");
        assert!(after.ends_with(" · 0 records/s"), "{after}");
    }
}
