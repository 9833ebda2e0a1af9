//! For many sizes and counts: nothing overlaps, nothing is cut off, everything can be pointed at.

use super::*;
use crate::views::brokers::cells::Role;
use crate::views::brokers::rows::RowHead;
use crate::views::brokers::sample;
use partitura_engine::sim::ProcessState;

const SIZES: [(f64, f64); 6] = [
    (836.0, 700.0),
    (1316.0, 880.0),
    (1440.0, 640.0),
    (390.0, 560.0),
    (390.0, 844.0),
    (640.0, 420.0),
];

/// What has happened in the cluster.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Day {
    Good,
    /// Everything is broken; controllers share the processes of brokers.
    Combined,
    /// Everything is broken; controllers have their own processes.
    Isolated,
    /// The brokers have too little capacity.
    Heated,
    HeatedAndTroubled,
    /// Consumers in every state.
    Stricken,
}

fn layout(partitions: u16, brokers: u8, consumers: u8, factor: u8, size: (f64, f64)) -> Layout {
    on(Day::Good, partitions, brokers, consumers, factor, size)
}

fn on(day: Day, partitions: u16, brokers: u8, consumers: u8, factor: u8, size: (f64, f64)) -> Layout {
    with(
        GridParts::default(),
        day,
        (partitions, brokers, consumers, factor),
        size,
    )
}

fn with(parts: GridParts, day: Day, counts: (u16, u8, u8, u8), size: (f64, f64)) -> Layout {
    let (partitions, brokers, consumers, factor) = counts;
    let (dictionary, keys) = sample::keys();
    let mut captions = Captions {
        producers: "4 reporters · 240 records/s".to_owned(),
        computation: vec![
            "murmur2(\"match-7\") = 311 360 154".to_owned(),
            "311 360 154 mod 4 = 2 → P2".to_owned(),
        ],
        assignor: "range".to_owned(),
        parts,
        ..Captions::default()
    };
    let mut view = sample::view(partitions, brokers, consumers, factor);
    if matches!(day, Day::Combined | Day::Isolated | Day::HeatedAndTroubled) {
        view = sample::troubled(view, day != Day::Isolated);
    }
    if matches!(day, Day::Heated | Day::HeatedAndTroubled) {
        view = sample::heated(view);
        captions.drains = sample::drains(&view);
        captions.buffer_memory = 32 << 20;
    }
    if day == Day::Stricken {
        view = sample::stricken(view);
    }
    Layout::from_view(&view, &Palette::new(&dictionary, &keys), &captions, size)
}

#[test]
fn two_pictures_side_by_side_have_one_scale() {
    let (dictionary, keys) = sample::keys();
    let palette = Palette::new(&dictionary, &keys);
    for size in SIZES {
        let views = [sample::view(6, 3, 2, 3), sample::view(12, 4, 5, 3)];
        let counts = [Counts::from_view(&views[0]), Counts::from_view(&views[1])];
        let draw =
            |one: usize, other: usize| Layout::beside(&views[one], &palette, &Captions::default(), size, counts[other]);
        let (few, many) = (draw(0, 1), draw(1, 0));
        assert_eq!(
            (few.scale, few.grid.pitch, few.grid.detail),
            (many.scale, many.grid.pitch, many.grid.detail)
        );
        assert_eq!(
            (few.rows.len(), few.columns.len()),
            (6, 3),
            "and nothing is drawn that is not there"
        );
        assert_eq!(few.rows[5].band, many.rows[5].band, "a row is beside its row");
        assert_eq!(few.columns[2].rect, many.columns[2].rect);
        assert_eq!(few.strip.rect.y, many.strip.rect.y);
    }
}

const RULES: [fn(&Layout, &str); 6] = [
    no_two_boxes_overlap_and_all_are_on_the_canvas,
    tiles_and_watermarks_stay_in_their_cells,
    words_stay_in_their_boxes_and_apart,
    it_scrolls_only_when_one_row_does_not_fit,
    everything_that_is_there_can_be_pointed_at,
    more_space_never_leaves_less_to_see,
];

/// Checks thousands of drawings, so each day is a test of its own.
fn the_rules_hold_on(day: Day) {
    for size in SIZES {
        for partitions in [0, 1, 2, 3, 4, 6, 9, 12, 20, 33, 64] {
            for brokers in [1, 2, 3, 4, 5, 7, 9] {
                for consumers in [0, 1, 3, 7, 12] {
                    let layout = on(day, partitions, brokers, consumers, 3, size);
                    let case = format!("{day:?}: {partitions} × {brokers}, {consumers} consumers, {size:?}");
                    for rule in RULES {
                        rule(&layout, &case);
                    }
                }
            }
        }
        for (partitions, brokers, consumers) in [(128, 12, 64), (128, 3, 3), (4, 12, 3), (4, 3, 64)] {
            let layout = on(day, partitions, brokers, consumers, 3, size);
            let case = format!("{day:?}: {partitions} × {brokers}, {consumers} consumers, {size:?}");
            RULES.iter().for_each(|rule| rule(&layout, &case));
        }
    }
}

#[test]
fn the_rules_hold_with_the_parts_of_a_failover() {
    let close_up = GridParts {
        close_up: true,
        lost: true,
        ..GridParts::FREE
    };
    for (parts, day) in [GridParts::FREE, close_up]
        .map(|parts| [(parts, Day::Good), (parts, Day::Isolated)])
        .concat()
    {
        for size in SIZES {
            for counts in [(1, 3, 1, 3), (3, 3, 3, 3), (2, 1, 2, 1), (6, 5, 7, 3), (33, 4, 12, 3)] {
                let (layout, case) = (
                    with(parts, day, counts, size),
                    format!("{day:?}: {parts:?}, {counts:?}, {size:?}"),
                );
                RULES.iter().for_each(|rule| rule(&layout, &case));
            }
        }
    }
}

#[test]
fn the_rules_hold_on_a_good_day() {
    the_rules_hold_on(Day::Good);
}

#[test]
fn the_rules_hold_on_a_bad_day_with_combined_controllers() {
    the_rules_hold_on(Day::Combined);
}

#[test]
fn the_rules_hold_on_a_bad_day_with_isolated_controllers() {
    the_rules_hold_on(Day::Isolated);
}

#[test]
fn the_rules_hold_on_a_hot_day() {
    the_rules_hold_on(Day::Heated);
}

#[test]
fn the_rules_hold_on_a_hot_and_bad_day() {
    the_rules_hold_on(Day::HeatedAndTroubled);
}

#[test]
fn the_rules_hold_on_a_day_of_stricken_consumers() {
    the_rules_hold_on(Day::Stricken);
}

fn no_two_boxes_overlap_and_all_are_on_the_canvas(layout: &Layout, case: &str) {
    let canvas = Rect::new(0.0, 0.0, layout.grid.size.0, layout.grid.size.1);
    let mut boxes: Vec<Rect> = layout.cells.iter().map(|cell| cell.rect).collect();
    boxes.extend(layout.consumers.iter().map(|consumer| consumer.rect));
    boxes.extend(layout.rows.iter().map(|row| row.rect));
    boxes.push(layout.strip.rect);
    for (i, rect) in boxes.iter().enumerate() {
        assert!(canvas.contains(rect), "{case}: {rect:?} outside of {canvas:?}");
        assert!(rect.w > 0.0 && rect.h > 0.0, "{case}: {rect:?}");
        let other = boxes[i + 1..].iter().find(|other| other.overlaps(rect));
        assert_eq!(other, None, "{case}: overlaps {rect:?}");
    }
}

fn tiles_and_watermarks_stay_in_their_cells(layout: &Layout, case: &str) {
    for cell in &layout.cells {
        for tile in &cell.tiles {
            assert!(
                cell.rect.contains(&tile.rect),
                "{case}: {tile:?} outside of {:?}",
                cell.rect
            );
        }
        let line = cell.watermark.expect("a log with records has a line");
        let line = Rect::new(line.x, line.top, 0.0, line.bottom - line.top);
        assert!(
            cell.rect.inset(-1.0).contains(&line),
            "{case}: {line:?} outside of {:?}",
            cell.rect
        );
    }
}

fn words_stay_in_their_boxes_and_apart(layout: &Layout, case: &str) {
    let mut groups: Vec<(Rect, Vec<&Label>)> = Vec::new();
    groups.extend(
        layout
            .cells
            .iter()
            .map(|cell| (cell.rect, cell.labels.iter().collect())),
    );
    groups.extend(
        layout
            .consumers
            .iter()
            .map(|consumer| (consumer.rect, consumer.labels.iter().collect())),
    );
    groups.extend(layout.columns.iter().map(|column| {
        let badge = column.badges.iter().map(|badge| &badge.label);
        (column.rect, column.labels.iter().chain(badge).collect())
    }));
    let strip = &layout.strip;
    groups.push((strip.rect, strip.labels.iter().chain(&strip.computation).collect()));
    groups.extend(layout.rows.iter().map(|row| {
        let space = row.rect;
        let badges = row.badges.iter().map(|badge| &badge.label);
        (
            // To the left there is a margin for a sign.
            Rect::new(row.rect.x - 8.0, space.y, space.w + 18.0, space.h),
            row.labels
                .iter()
                .chain(&row.share)
                .chain(row.heat.iter().filter_map(|heat| heat.label.as_ref()))
                .chain(badges)
                .collect(),
        )
    }));
    let quorum = &layout.quorum;
    let seats = quorum.seats.iter().map(|seat| &seat.badge.label);
    let above = Rect::new(0.0, 0.0, layout.grid.size.0, layout.grid.top);
    let notes = layout.notes.iter().filter(|note| note.at.y < layout.grid.top);
    groups.push((
        above,
        seats.chain(&quorum.label).chain(&quorum.lost).chain(notes).collect(),
    ));
    for (space, labels) in groups {
        for (i, label) in labels.iter().enumerate() {
            assert!(
                space.contains(&label.bounds()),
                "{case}: {label:?} outside of {space:?}"
            );
            let other = labels[i + 1..]
                .iter()
                .find(|other| other.bounds().overlaps(&label.bounds()));
            assert_eq!(other, None, "{case}: overlaps {label:?}");
        }
    }
}

#[test]
fn the_crown_of_p2_is_on_broker_3_of_4() {
    let layout = layout(4, 4, 3, 3, SIZES[0]);
    let of_p3 = layout.cells.iter().filter(|cell| cell.partition == 3);
    let leaders: Vec<_> = of_p3.map(|cell| cell.role).collect();
    assert_eq!(leaders, [Role::Leader(5), Role::InSync(0), Role::InSync(0)]);
    let leader = layout.leader(1).expect("broker 2 leads P1");
    assert_eq!(leader.broker, BrokerId(2));
    let crown = layout.failover.crowns[1].centre;
    assert!(layout.grid.columns[1].contains(&Rect::new(crown.x, crown.y, 0.0, 0.0)));
    assert_eq!(layout.highlight(Target::Leader(1)), Some(leader.rect));
    // Broker 3 is fenced: what it says of itself does not count.
    assert_eq!(layout.leader(2).map(|cell| cell.role), Some(Role::Absent(4)));
}

#[test]
fn nothing_moves_when_something_breaks() {
    for size in SIZES {
        for partitions in [1, 4, 9, 33] {
            let (good, bad) = (
                layout(partitions, 3, 3, 3, size),
                on(Day::Combined, partitions, 3, 3, 3, size),
            );
            assert_eq!(good.grid, bad.grid);
            let places = |layout: &Layout| layout.cells.iter().map(|cell| cell.rect).collect::<Vec<_>>();
            assert_eq!(places(&good), places(&bad));
            let share = |row: &RowHead| (row.share.clone(), row.bar);
            let shares = |layout: &Layout| layout.rows.iter().map(share).collect::<Vec<_>>();
            assert_eq!(shares(&good), shares(&bad));
        }
    }
}

#[test]
fn a_dead_broker_a_fenced_one_and_a_paused_one_can_be_told_apart() {
    let layout = on(Day::Combined, 4, 5, 3, 3, SIZES[1]);
    let said = |column: usize| -> Vec<&str> { layout.columns[column].labels.iter().map(|l| l.text.as_str()).collect() };
    let classes: Vec<_> = layout
        .columns
        .iter()
        .map(|column| column.status.outline_class())
        .collect();
    assert_eq!(
        classes,
        [
            None,
            Some("gone crashed"),
            Some("fenced"),
            Some("paused"),
            Some("gone crashed")
        ]
    );
    assert!(said(1).contains(&"crashed") && said(2).contains(&"fenced") && said(3).contains(&"paused"));
    assert!(said(4).contains(&"disk lost"), "{:?}", said(4));
}

#[test]
fn a_crashed_consumer_stays_and_says_how_it_comes_back() {
    let layout = on(Day::Stricken, 4, 3, 4, 3, SIZES[0]);
    let said = |place: usize| -> Vec<&str> { layout.consumers[place].labels.iter().map(|l| l.text.as_str()).collect() };
    assert_eq!(said(0), ["consumer 1", "crashed", "start again…", "not read now"]);
    assert!(said(1).contains(&"paused") && said(2).contains(&"no poll()"));
    assert!(
        layout.consumers[0].title.contains("Its partitions wait"),
        "{}",
        layout.consumers[0].title
    );
    assert!(layout.group.labels[1].text.starts_with("PreparingRebalance"));
}

#[test]
fn a_crashed_consumer_leaves_its_rows_to_their_new_owner() {
    let mut view = sample::view(4, 3, 2, 3);
    view.consumers[0].process = ProcessState::Crashed;
    let draw = |view: &ClusterView| sample::drawn(view, SIZES[0]);
    let before = draw(&view);
    assert!(before.consumers[0].rect.y < before.consumers[1].rect.y);
    let all = view.consumers[0].owned.clone();
    view.consumers[1].owned.extend(all);
    let after = draw(&view);
    assert_eq!(
        after.consumers[1].rect.h,
        after.grid.row_top(3) + after.grid.cell_height() - after.grid.row_top(0)
    );
    assert!(
        after.consumers[0].rect.y > after.consumers[1].rect.bottom(),
        "on the bench"
    );
}

#[test]
fn more_rows_show_less_of_each() {
    let detail = |partitions| layout(partitions, 3, 3, 3, SIZES[0]).grid.detail;
    assert_eq!([4, 6, 12].map(detail), [Detail::Full, Detail::Medium, Detail::Line]);
}

fn it_scrolls_only_when_one_row_does_not_fit(layout: &Layout, case: &str) {
    let space = SIZES
        .iter()
        .find(|size| case.contains(&format!("{size:?}")))
        .expect("a size");
    assert!((layout.size().0 - space.0).abs() < 1e-9, "{case}");
    if layout.size().1 > space.1 + 1e-6 {
        assert_eq!(layout.rows.len(), 1, "{case}: more rows could be summed up");
    }
}

fn everything_that_is_there_can_be_pointed_at(layout: &Layout, case: &str) {
    let canvas = Rect::new(0.0, 0.0, layout.grid.size.0, layout.grid.size.1);
    let mut targets = vec![Target::Producers, Target::Computation];
    targets.extend(Some(Target::Group).filter(|_| !layout.grid.parts.close_up));
    targets.extend(layout.rows.iter().map(|row| Target::Partition(row.partition)));
    targets.extend(layout.columns.iter().map(|column| Target::Broker(column.broker)));
    targets.extend(
        layout
            .cells
            .iter()
            .map(|cell| Target::Replica(cell.partition, cell.broker)),
    );
    targets.extend(layout.leader(0).map(|_| Target::HighWatermark(0)));
    targets.extend(
        layout
            .consumers
            .iter()
            .map(|consumer| Target::Consumer(consumer.number)),
    );
    for target in targets {
        let rect = layout
            .highlight(target)
            .unwrap_or_else(|| panic!("{case}: no {target:?}"));
        assert!(canvas.contains(&rect), "{case}: {target:?} at {rect:?}");
    }
    assert_eq!(layout.highlight(Target::Partition(128)), None);
}

fn more_space_never_leaves_less_to_see(layout: &Layout, case: &str) {
    let plain = Grid::new(
        Counts {
            partitions: layout.rows.len(),
            brokers: layout.columns.len(),
            consumers: layout.consumers.len(),
            controllers: layout.quorum.seats.len(),
            limited: layout.grid.limited,
            computes: true,
            parts: layout.grid.parts,
            has_summary: layout.summary.is_some(),
        },
        layout.size(),
    );
    assert!(layout.grid.detail >= plain.detail, "{case}");
}

#[test]
fn sixty_four_rows_are_ten_and_a_summary() {
    let layout = layout(64, 3, 3, 3, SIZES[0]);
    assert!((layout.grid.size.1 - 700.0).abs() < 1e-9);
    assert_eq!(
        (layout.rows.len(), layout.summary.expect("a summary").marks.len()),
        (10, 54)
    );
}

#[test]
fn more_space_makes_larger_type() {
    let scale = |partitions, size| layout(partitions, 3, 3, 3, size).scale;
    assert!((scale(4, (836.0, 700.0)) - 1.0).abs() < 1e-9);
    assert!(scale(4, (1316.0, 880.0)) > 1.1);
}
