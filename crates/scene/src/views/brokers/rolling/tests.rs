//! The grid shows whose turn it is, the handover, and the wait.

use super::*;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use crate::process::ProcessStatus;
use crate::shown::ShownRun;
use crate::views::brokers::Captions;
use crate::views::brokers::layout::Layout;
use partitura_run::Side;
use partitura_run::playback::Playback;

fn layout(playback: &Playback, size: (f64, f64)) -> Layout {
    let shown = ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default());
    let captions = Captions::for_brokers(&shown, playback, Side::Left, None, 0);
    Layout::from_view(&shown.view, &shown.palette, &captions, size)
}

fn lack(layout: &Layout, broker: u8) -> f64 {
    let bars = layout.rolling.iter().flat_map(|rolling| &rolling.lacks);
    bars.filter(|bar| bar.1 == BrokerId(broker)).map(|bar| bar.2.w).sum()
}

#[test]
fn the_crown_leaves_a_broker_while_it_still_runs() {
    let layout = layout(&open_step("upgrade", 1, 7_000_000), WIDE);
    let (first, rolling) = (&layout.columns[0], layout.rolling.as_ref().unwrap());
    assert_eq!(first.status, ProcessStatus::Stopping);
    assert_eq!(rolling.operators.len(), 1);
    assert!((rolling.operators[0].x - first.rect.centre().x).abs() < 0.1);
    let crowns = &layout.failover.crowns;
    assert!(crowns.len() == 3 && crowns.iter().all(|crown| crown.centre.x > first.rect.right()));
}

#[test]
fn the_barrier_breaks_without_waiting_and_holds_until_the_copies_have_caught_up() {
    use Barrier::{Broken, Closed, Holding, Open};
    let barriers = |layout: &Layout| layout.rolling.as_ref().unwrap().barriers.clone();
    assert_eq!(
        barriers(&layout(&open_step("upgrade", 2, 15_000_000), WIDE)),
        [Broken, Closed]
    );
    let mut playback = open_step("upgrade", 3, 23_000_000);
    let started = layout(&playback, WIDE);
    assert_eq!(barriers(&started), [Open, Holding]);
    go_to(&mut playback, 25_800_000);
    let later = layout(&playback, WIDE);
    assert!(0.0 < lack(&later, 2) && lack(&later, 2) < lack(&started, 2) / 2.0);
    go_to(&mut playback, 28_000_000);
    let passed = layout(&playback, WIDE);
    assert_eq!(barriers(&passed), [Open, Open]);
    assert!(lack(&passed, 2) < 0.1);
}

#[test]
fn the_track_fits_above_any_grid_and_only_a_run_with_a_restart_has_one() {
    assert!(layout(&open("empty-cluster", 3_000_000), WIDE).rolling.is_none());
    let runs = [
        (open_step("upgrade", 3, 23_000_000), 1),
        (
            open("empty-cluster;brokers=12;rate=20;@4.000=rolling-restart", 5_000_000),
            1,
        ),
        (
            open("empty-cluster;restart.order=all-at-once;@4.000=upgrade", 5_000_000),
            3,
        ),
    ];
    for ((playback, operators), size) in runs.iter().flat_map(|run| SIZES.map(|size| (run, size))) {
        let layout = layout(playback, size);
        let rolling = layout.rolling.as_ref().unwrap();
        assert!(layout.size().1 <= size.1 + 0.5, "{size:?}");
        assert_eq!(rolling.operators.len(), *operators);
        let is_above = |at: &Point| rolling.radius <= at.y && at.y + rolling.radius <= layout.grid.columns[0].y;
        assert!(rolling.operators.iter().all(is_above), "{size:?}");
    }
}
