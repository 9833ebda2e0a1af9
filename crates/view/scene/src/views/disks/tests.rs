//! The picture of *Disks* for runs with power cuts, and with brokers that come and go.

use super::blocks::BlockState;
use super::level::DiskContent;
use super::machine::{Machine, ReplicaRole};
use super::scene::DisksScene;
use crate::details::ShownDetails;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open, open_link, open_step};
use crate::process::ProcessStatus;
use crate::shown::ShownRun;
use partitura_draw::Rect;
use partitura_engine::base::SECOND;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;

/// The pictures of the empty cluster with these parts of a link, at that second: on a desk, and on a phone.
fn scenes(parts: &str, seconds: u64) -> [DisksScene; 2] {
    let link = format!("v1;scenario=empty-cluster;{parts}");
    let playback = open_link(&link, None, Some(seconds * SECOND));
    let shown = ShownRun::from_playback(&playback, Side::Left, true, &ShownRun::default());
    [(1000.0, 600.0), (390.0, 300.0)].map(|size| {
        DisksScene::from_world(
            playback.run().focus(),
            &shown,
            ShownDetails::from_playback(&playback),
            size,
        )
    })
}

fn blocks(machine: &Machine, state: BlockState) -> u64 {
    let blocks = machine.lane(0).into_iter().flat_map(|lane| &lane.blocks);
    blocks.filter(|block| block.state == state).count() as u64
}

#[test]
fn a_power_cut_strikes_out_what_was_in_memory_and_leaves_the_disk() {
    let [scene, _] = scenes("partitions=1;rate=1;@50=power-cut:b2", 51);
    let cut = &scene.machines[1];
    let other = &scene.machines[0];
    let [on_disk, in_memory, lost] = cut.lane(0).unwrap().records;
    assert!(
        on_disk > 25 && in_memory == 0 && lost > 5,
        "{}",
        scene.description(false)
    );
    assert_eq!(
        [BlockState::Stored, BlockState::Lost].map(|state| blocks(cut, state)),
        [on_disk, lost]
    );
    assert!(blocks(other, BlockState::InMemory) > 5 && blocks(other, BlockState::Lost) == 0);
    assert_eq!((cut.status, cut.flush_mode), (ProcessStatus::PoweredOff, None));
    assert!(
        scene
            .description(false)
            .contains(&format!("The power cut has taken {lost}."))
    );
}

#[test]
fn a_new_broker_is_empty_until_copies_are_on_their_way_to_it() {
    let added = "rate=50;@5=add-broker;@6=slow-disk:b4:500;@10=reassign-topic:1,2,3,4";
    let [before, _] = scenes(added, 9);
    assert!(before.machines[3].lanes.is_empty() && before.catch_up_arrows.is_empty());
    let [during, _] = scenes(added, 11);
    let behind = during.machines[3]
        .lanes
        .iter()
        .filter(|lane| lane.role == ReplicaRole::CatchingUp);
    let ends: Vec<_> = behind.map(|lane| lane.rect.centre().x).collect();
    assert!(!ends.is_empty());
    assert_eq!(
        Vec::from_iter(during.catch_up_arrows.iter().map(|(_, [.., to])| to.x)),
        ends
    );
}

#[test]
fn each_block_is_in_its_part_of_its_machine_and_machines_do_not_overlap() {
    for (parts, seconds) in [
        ("partitions=1;rate=70;racks=2", 40),
        ("brokers=12;partitions=20;rate=30;racks=5", 6),
    ] {
        for scene in scenes(parts, seconds) {
            for (index, machine) in scene.machines.iter().enumerate() {
                let layout = machine.layout;
                assert!(Rect::new(0.0, 0.0, scene.size.0, scene.size.1).contains(&layout.frame));
                assert!(
                    scene.machines[..index]
                        .iter()
                        .all(|other| !other.layout.frame.overlaps(&layout.frame))
                );
                assert_eq!(
                    scene
                        .racks
                        .iter()
                        .filter(|rack| rack.rect.contains(&layout.frame))
                        .count(),
                    1
                );
                for block in machine.lanes.iter().flat_map(|lane| &lane.blocks) {
                    let part = layout
                        .memory
                        .filter(|_| block.state != BlockState::Stored)
                        .unwrap_or(layout.disk);
                    assert!(
                        part.contains(&block.rect) && block.rect.w > 0.0,
                        "{parts}: {block:?} in {part:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn the_level_of_a_disk_passes_the_limit_and_deleted_files_keep_their_space() {
    let link = "empty-cluster;rate=20;value.bytes=10000;alerts=on;disk.bytes=4000000;segment.ms=1000;\
                log.retention.check.interval.ms=1000;log.initial.task.delay.ms=1000;file.delete.delay.ms=8000;\
                @20.000=rate:0;@21.000=retention.ms:1000";
    let mut playback = open(link, 0);
    let mut level_at = |seconds: u64| {
        go_to(&mut playback, seconds * 1_000_000);
        let [picture, ..] = SIZES
            .map(|size| drawing(&playback, ViewId::Disks, size))
            .map(|picture| {
                assert_eq!(picture.faults(), [""; 0]);
                picture
            });
        let shown = ShownRun::from_playback(&playback, Side::Left, false, &ShownRun::default());
        let scene = DisksScene::from_world(
            playback.run().focus(),
            &shown,
            ShownDetails::from_playback(&playback),
            WIDE,
        );
        let level = scene.machines[0].level.clone().unwrap();
        let is_lit = picture.hotspots.iter().any(|hotspot| hotspot.id.starts_with("why-"));
        let has_deleted = level
            .layers
            .iter()
            .any(|(kind, rect)| *kind == DiskContent::Deleted && rect.h > 20.0);
        (level.surface < level.limit.unwrap(), is_lit, has_deleted)
    };
    assert_eq!(level_at(10), (false, false, false));
    assert_eq!(level_at(26), (true, true, true));
    assert_eq!(level_at(40), (false, false, false));
}

#[test]
fn hidden_losses_are_not_described_either() {
    let mut playback = open_step("power-cut", 4, 127_500_000);
    playback.execute(Intent::Answer(GivenAnswer::Pass));
    playback.execute(Intent::PlayClip);
    for frame in 1..=5 {
        playback.frame(frame * 100_000, || true);
    }
    assert!(playback.has_only_earlier_losses());
    let picture = drawing(&playback, ViewId::Disks, WIDE);
    let hotspot = &picture.hotspot("disks-receipts").description;
    assert!(hotspot.ends_with(" acknowledged."), "{hotspot}");
    let description = picture.sentences.join(" ");
    assert!(!description.contains("lost:"), "{description}");
}
