//! Draws the release of the cluster's feature levels. Beside it is a refused finalization, the `min.insync.replicas`
//! that finalizing has set, or the versions of the controllers. Only runs that simulate versions have these badges.

use super::Cluster;
use super::rolling::new_ink;
use crate::drawing::Sheet;
use partitura_draw::symbols::{Badge, padlock};
use partitura_draw::{Ink, Point};
use partitura_engine::base::Micros;
use partitura_engine::observe::PartitionView;
use partitura_engine::server::controller::Controller;
use partitura_engine::sim::Command;
use partitura_engine::wire::KafkaVersion;
use partitura_format::joined;

const BADGE_TOP: f64 = 10.0;
const BADGE_GAP: f64 = 4.0;
const PADLOCK_OFFSET: f64 = 9.0;
const PADLOCK_SIZE: f64 = 16.0;
const PADLOCK_WIDTH: f64 = 22.0;

/// How long a refused finalization is shown.
const SHOWN_US: Micros = 3_000_000;

/// Draws the version badges in the upper left corner. The badge of the feature levels is filled and has a padlock once
/// no older version can start.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let world = sheet.focus.world();
    let above = cluster.grid.above;
    // The stage has the controller in that corner, and no control for the versions.
    if !world.uses_versions() || sheet.style.stage_tab.is_some() {
        return;
    }

    let release = world.features().release();
    // The upgrade is final once 4.0, the newest of the old versions, cannot run with the feature levels.
    let is_final = !KafkaVersion::V4_0.can_run(world.features());
    let release_badge = if is_final {
        Badge {
            is_filled: true,
            ..Badge::new(format!("finalized: {release}"), new_ink())
        }
    } else {
        Badge {
            is_filled: false,
            ..Badge::new(format!("features of {release}"), Ink::Soft)
        }
    };
    let mut badges = vec![release_badge];

    // The second badge shows the first that applies: a finalization that was just refused, the cluster-wide
    // `min.insync.replicas`, or the versions of dedicated controllers.
    // Finalizing can set a cluster-wide minimum that overrides the one in the brokers' configuration files. That
    // matters once an ISR is below the files' value, and a lower minimum gets a warning.
    let is_short = |row: &PartitionView| row.isr.len() < world.setup().broker.min_insync_replicas.into();
    let has_short_isr = cluster.view.partitions.iter().any(is_short);
    if let Some(refused) = world.last_not_done()
        && sheet.now < refused.at_us + SHOWN_US
        && let Command::Finalize(version) = refused.command
    {
        badges.push(Badge {
            is_filled: true,
            ..Badge::new(format!("✕ {} refused", version.name()), Ink::Bad)
        });
    } else if let Some(minimum) = world.metadata().configs.min_insync_replicas()
        && has_short_isr
    {
        let is_lower = minimum < world.setup().broker.min_insync_replicas;
        let ink = if is_lower { Ink::Warn } else { Ink::Soft };
        badges.push(Badge::new(format!("min ISR {minimum}"), ink));
    } else if !world.setup().combined {
        let versions = world.controllers().map(Controller::version);
        let versions = joined(versions.map(KafkaVersion::name), ", ");
        badges.push(Badge::new(format!("controller {versions}"), Ink::Soft));
    }

    // From left to right: the padlock, and as many badges as fit.
    let font = sheet.badge_font();
    let mut shapes = Vec::new();
    let mut position = Point::new(cluster.grid.columns[0].x, above.y + BADGE_TOP);
    if is_final {
        shapes.extend(padlock(
            Point::new(position.x + PADLOCK_OFFSET, position.y + PADLOCK_OFFSET),
            PADLOCK_SIZE,
            new_ink(),
        ));
        position.x += PADLOCK_WIDTH;
    }
    for badge in badges.into_iter().map(|badge| badge.sized(font)) {
        if position.x + badge.width() > sheet.size.0 {
            break;
        }
        shapes.extend(badge.shapes(position));
        sheet.keep_clear(badge.frame(position));
        position.x += badge.width() + BADGE_GAP;
    }
    sheet.layer("versions", shapes);
}
