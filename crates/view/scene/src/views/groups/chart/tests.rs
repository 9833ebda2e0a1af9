//! Charts of real runs, and of an extreme one.

use super::*;
use crate::views::groups::lanes::{ChartLane, OwnershipBar};
use crate::views::groups::scene::ChartHistory;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::setup::{Setting, parse_action};
use partitura_engine::trace::{MemberActivity, SpanEnd};
use partitura_lesson::Scenario;
use partitura_run::Run;
use partitura_run::controls::chart::{ChartLanes, ChartWindow};
use partitura_run::derived::symptom::Symptoms;
use partitura_run::{Action, Plan};
use std::rc::Rc;

/// Four partitions and two busy consumers; at 12 s a third one joins, and at 30 s consumer 1 is killed.
fn run(settings: &[(&str, &str)], seconds: u64) -> Run {
    let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
    // Each protocol ignores the timeout of the other one.
    let fixed = [
        ("partitions", "4"),
        ("consumers", "2"),
        ("session.timeout.ms", "10000"),
        ("group.consumer.session.timeout.ms", "10000"),
    ];
    for (name, value) in fixed.iter().chain(settings) {
        plan.set(Setting::named(name).unwrap(), value).unwrap();
    }
    let act = |at_s: u64, text: &str| Action::new(at_s * SECOND, parse_action(text).unwrap());
    plan.actions = vec![act(12, "consumers:3"), act(30, "crash:c1")];
    let mut run = Run::open(plan).unwrap();
    run.advance_to(seconds * SECOND, || true);
    run
}

fn past(run: &Run, window: ChartWindow) -> ChartHistory {
    ChartHistory::from_run(run, &run.focus().view(), &Symptoms::from_run(run), window)
}

fn chart(run: &Run, reading: ChartLanes, window: ChartWindow, width: f64) -> Chart {
    Chart::new(&past(run, window), reading, width)
}

fn lane<'c>(chart: &'c Chart, id: &str) -> &'c ChartLane {
    let found = chart.lanes.iter().find(|lane| lane.id == id);
    found.unwrap_or_else(|| panic!("no lane {id}"))
}

fn ends(lane: &ChartLane) -> Vec<SpanEnd> {
    lane.bars.iter().map(|bar: &OwnershipBar| bar.end).collect()
}

/// Checks that nothing overlaps or leaves its index, and that there are no more parts than pixels.
fn check(chart: &Chart) {
    let inside = |x: f64, w: f64| x >= chart.axis.x0 - 0.01 && x + w <= chart.axis.x1 + 2.5 && w >= 0.0;
    let mut y = chart.top;
    for lane in &chart.lanes {
        assert!(lane.y >= y, "{} begins in the lane above", lane.id);
        y = lane.y + lane.h;
        for (index, bar) in lane.bars.iter().enumerate() {
            assert!(inside(bar.x, bar.w), "{bar:?}");
            assert!(bar.y >= lane.y && bar.y + bar.h <= y + 0.01, "{bar:?} in {}", lane.id);
            for other in &lane.bars[index + 1..] {
                let apart = bar.y != other.y || bar.x + bar.w <= other.x + 0.01 || other.x + other.w <= bar.x + 0.01;
                assert!(apart, "{bar:?} and {other:?}");
            }
        }
        for pair in lane.strip.windows(2) {
            assert!(pair[0].x + pair[0].w <= pair[1].x + 0.01, "{pair:?}");
        }
        let most = (chart.axis.x1 - chart.axis.x0) as usize + 2;
        assert!(lane.strip.len() <= most && lane.gaps.len() <= most, "{}", lane.id);
    }
    assert!(y <= chart.bottom && chart.bottom < chart.height);
    for band in &chart.bands {
        assert!(inside(band.x, band.w), "{band:?}");
    }
    let labels: Vec<_> = chart.bands.iter().filter_map(|band| band.label.as_ref()).collect();
    for (index, label) in labels.iter().enumerate() {
        assert!(inside(label.x, label.w), "{label:?}");
        for other in &labels[index + 1..] {
            let apart = label.row != other.row || label.x + label.w <= other.x || other.x + other.w <= label.x;
            assert!(apart, "{label:?} and {other:?}");
            // The line of the later label goes down to its band through the rows below.
            let through = other.row > label.row && other.x < label.x + label.w;
            assert!(!through, "{other:?} through {label:?}");
            let line = if label.is_left { label.x + label.w } else { label.x };
            let crosses = label.row > other.row && line > other.x;
            assert!(!crosses, "the line of {label:?} through {other:?}");
        }
    }
}

#[test]
fn the_chart_shows_a_join_and_a_crash() {
    let run = run(&[], 45);
    let chart = chart(&run, ChartLanes::Members, ChartWindow::Minute, 900.0);
    check(&chart);
    assert_eq!(chart.lanes.len(), 3);
    assert!(
        ends(lane(&chart, "c1")).contains(&SpanEnd::Crashed),
        "{:?}",
        lane(&chart, "c1").bars
    );
    assert!(
        ends(lane(&chart, "c2")).contains(&SpanEnd::Revoked),
        "range is eager: it gives up everything"
    );
    assert_eq!(lane(&chart, "c1").does, Some(MemberActivity::Gone));
    let past = past(&run, ChartWindow::All);
    let whys: Vec<String> = past.rebalances.into_iter().map(|told| told.why).collect();
    assert!(whys[0].ends_with("joined"), "{whys:?}");
    assert_eq!(&whys[1..], ["consumer 3 joined", "consumer 1 timed out"]);
    assert_eq!(chart.bands.len(), 3);
    assert!(
        chart.bands[2].title.contains("consumer 1 timed out"),
        "{}",
        chart.bands[2].title
    );
}

#[test]
fn a_rebalance_has_its_reason_in_every_protocol() {
    let whys = |settings: &[(&str, &str)]| -> Vec<String> {
        let past = past(&run(settings, 25), ChartWindow::All);
        past.rebalances.into_iter().skip(1).map(|told| told.why).collect()
    };
    assert_eq!(whys(&[("group.protocol", "consumer")]), ["consumer 3 joined"]);
    let cooperative = whys(&[("partition.assignment.strategy", "cooperative-sticky")]);
    assert_eq!(cooperative[0], "consumer 3 joined");
    assert!(
        cooperative[1].ends_with("joined again"),
        "moved partitions take a second rebalance: {cooperative:?}"
    );
}

#[test]
fn partitions_of_a_crashed_member_have_no_owner_until_its_session_expires() {
    let run = run(&[], 45);
    let chart = chart(&run, ChartLanes::Partitions, ChartWindow::Minute, 900.0);
    check(&chart);
    assert_eq!(chart.lanes.len(), 4);
    let longest = |lane: &ChartLane| lane.gaps.iter().map(|gap| gap.w).fold(0.0, f64::max);
    let ten_seconds = chart.axis.x(40 * SECOND) - chart.axis.x(30 * SECOND);
    let gap = chart.lanes.iter().map(longest).fold(0.0, f64::max);
    assert!(
        gap > ten_seconds * 0.7 && gap < ten_seconds * 1.6,
        "{gap} of {ten_seconds}"
    );
    let crashed = chart.lanes.iter().find(|lane| ends(lane).contains(&SpanEnd::Crashed));
    assert!(crashed.is_some_and(|lane| lane.gaps.iter().any(|gap| gap.label.is_some())));
}

#[test]
fn an_eager_assignor_stops_all_members_and_the_others_stop_none() {
    let stopped = |settings: &[(&str, &str)]| {
        let run = run(settings, 25);
        let trace = run.world().trace();
        let now = run.now();
        let history = trace.groups().all().first().unwrap();
        // The rebalances after the join: two with a cooperative assignor.
        let late = history.rebalances().filter(|one| one.from_us > 11 * SECOND);
        let stops: Vec<_> = late.map(|one| history.stops_of(one, now)).collect();
        assert!(stops.iter().all(|one| one.had_work >= 2), "{stops:?}");
        (
            stops.iter().map(|one| one.stopped).max().unwrap(),
            history.stopped_us(now),
        )
    };
    let (eager, eager_us) = stopped(&[("partition.assignment.strategy", "range")]);
    let (cooperative, cooperative_us) = stopped(&[("partition.assignment.strategy", "cooperative-sticky")]);
    let (modern, modern_us) = stopped(&[("group.protocol", "consumer")]);
    assert_eq!((eager, cooperative, modern), (2, 0, 0));
    assert!(eager_us > 0 && cooperative_us == 0 && modern_us == 0);
}

#[test]
fn the_chart_is_valid_in_every_width_and_protocol() {
    for settings in [
        &[][..],
        &[("group.protocol", "consumer")],
        &[("partition.assignment.strategy", "sticky")],
    ] {
        for seconds in [0, 13, 31] {
            let run = run(settings, seconds);
            for reading in [ChartLanes::Members, ChartLanes::Partitions] {
                for (window, _) in ChartWindow::ALL {
                    for width in [0.0, 320.0, 700.0, 1600.0] {
                        check(&chart(&run, reading, window, width));
                    }
                }
            }
        }
    }
}

#[test]
fn spans_narrower_than_a_pixel_are_joined() {
    let run = run(&[], 13);
    let mut past: ChartHistory = past(&run, ChartWindow::All);
    let one = past.spans[0];
    // A thousand changes of owner in a second, of an axis of ten minutes.
    past.now_us = 600 * SECOND;
    past.spans = (0..1_000)
        .map(|n| partitura_engine::trace::OwnershipSpan {
            from_us: 20 * SECOND + n * 1_000,
            until_us: 20 * SECOND + n * 1_000 + 900,
            end: SpanEnd::Revoked,
            ..one
        })
        .collect();
    for reading in [ChartLanes::Members, ChartLanes::Partitions] {
        let chart = Chart::new(&past, reading, 700.0);
        check(&chart);
        let bars: usize = chart.lanes.iter().map(|lane| lane.bars.len()).sum();
        assert!(bars <= 4, "{bars}");
    }
}

fn axis(window: ChartWindow, now_us: Micros, width: f64) -> Axis {
    let (from_us, until_us) = window.at(now_us);
    Axis {
        from_us,
        until_us,
        now_us,
        x0: 100.0,
        x1: 100.0 + width,
    }
}

#[test]
fn the_axis_ends_now_unless_the_run_is_young() {
    assert_eq!(ChartWindow::Short.at(5_000_000), (0, 20_000_000));
    assert_eq!(ChartWindow::Short.at(50_000_000), (30_000_000, 50_000_000));
    assert_eq!(ChartWindow::Minute.at(24_000_000), (0, 30_000_000));
    assert_eq!(ChartWindow::Minute.at(50_000_000), (0, 60_000_000));
    assert_eq!(ChartWindow::Minute.at(70_000_000), (10_000_000, 70_000_000));
    assert_eq!(ChartWindow::All.at(50_000_000), (0, 50_000_000));
    let axis = axis(ChartWindow::Short, 50_000_000, 400.0);
    assert_eq!(
        (axis.x(0), axis.x(40_000_000), axis.x(60_000_000)),
        (100.0, 300.0, 500.0)
    );
    assert_eq!(axis.visible_range(1, 2), None);
    assert_eq!(axis.visible_range(0, 40_000_000), Some((100.0, 300.0)));
}

#[test]
fn ticks_are_at_round_moments_and_apart() {
    for (window, now, width) in [
        (ChartWindow::Short, 33_100_000, 900.0),
        (ChartWindow::Minute, 3_000_000_000, 250.0),
        (ChartWindow::All, 86_400_000_000, 600.0),
        (ChartWindow::All, 0, 10.0),
    ] {
        let ticks = axis(window, now, width).ticks();
        let near = ticks.windows(2).any(|pair| pair[1].0 - pair[0].0 < APART - 1.0);
        assert!(!near && !ticks.is_empty(), "{window:?} {now} {width}: {ticks:?}");
    }
    assert_eq!(axis(ChartWindow::Short, 33_100_000, 900.0).ticks()[0].1, "00:14");
}
