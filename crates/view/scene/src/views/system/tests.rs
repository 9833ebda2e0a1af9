//! Plays runs, and asks the map what it shows.

use crate::destination::Destination;
use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use partitura_draw::{Ink, Outline, Rect, Shape};
use partitura_engine::base::SECOND;
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;

/// Producers, a topic, an application with an output topic, and a group with retries and dead letters.
const PIPELINE: &str = "empty-cluster;more.topics=payments;events/rate=20;app/output.topic=payments;more.groups=sink:2;\
                        sink/group.topics=payments;sink/failure.policy=retry-topics;sink/dead.letters=on;\
                        sink/retry.delays.ms=500,900";
const REGIONS: &str = "empty-cluster;more.topics=west.events;events/rate=20;app/group.topics=events,west.events;\
                       mirror.topic=events";
/// Two applications and the producers write `quotes`. One of the applications also writes `receipts`, and has retries.
const WRITERS: &str = "empty-cluster;more.topics=quotes,receipts;rate=20;receipts/producers=0;\
                       app/output.topic=quotes,receipts;app/failure.policy=retry-topics;app/retry.delays.ms=500;\
                       app/failure.percent=30;app/processing.guarantee=exactly_once_v2;more.groups=other:1,till:1;\
                       other/output.topic=quotes;till/group.topics=quotes";
const SALTED: &str = "empty-cluster;more.topics=counts,totals;rate=40;own.keys=ad-1,ad-2;key=salt:4;counts/producers=0;\
                      totals/producers=0;commit.interval.ms=200;app/stream.operation=count;app/output.topic=counts;\
                      more.groups=merger:2;merger/group.topics=counts;merger/stream.operation=merge;\
                      merger/output.topic=totals";
const TWELVE_TOPICS: &str = "empty-cluster;more.topics=a,b,c,d,e,f,g,h,i,j,k;rate=20;partitions=6;\
                             more.groups=ga:2,gb:2;ga/group.topics=a;gb/group.topics=b,c";

fn map(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::System, WIDE)
}

fn place(map: &Drawing, part: &str) -> Rect {
    map.hotspot(&format!("part-{part}")).rect
}

/// The widths of the bands between two parts. An edge that nothing passes has none.
fn bands(map: &Drawing, from: &str, to: &str) -> Vec<f64> {
    let layer = map.layers.iter().find(|layer| layer.id == format!("edge-{from}-{to}"));
    let width = |shape: &Shape| match shape {
        Shape::Painted(Outline::Path(_), paint) if paint.opacity < 1.0 => Some(paint.stroke?.1),
        _ => None,
    };
    layer.unwrap().shapes.iter().filter_map(width).collect()
}

/// The parts in which the tiles of the named record are.
fn stops(map: &Drawing) -> Vec<&str> {
    let parts = || {
        map.hotspots
            .iter()
            .filter_map(|hotspot| Some((hotspot.id.strip_prefix("part-")?, hotspot.rect)))
    };
    let part_of = |rect: Rect| parts().find(|(_, part)| part.overlaps(&rect)).unwrap().0;
    map.tiles.iter().map(|tile| part_of(tile.rect)).collect()
}

/// The map after following the first record from that second on, for that many seconds.
fn followed(link: &str, from_s: u64, seconds: u64) -> Drawing {
    let mut playback = open(link, from_s * SECOND);
    playback.execute(Intent::FollowRecord);
    go_to(&mut playback, (from_s + seconds) * SECOND);
    map(&playback)
}

#[test]
fn each_part_is_there_once_from_left_to_right_and_they_fill_the_room() {
    let map = map(&open(PIPELINE, 6 * SECOND));
    let parts = [
        "producers of events",
        "events",
        "app",
        "payments",
        "sink",
        "retries of sink",
        "payments-dlq",
    ];
    let places = parts.map(|part| place(&map, part));
    assert!(places.is_sorted_by(|a, b| a.right() < b.x), "{places:?}");
    assert!(places[0].x < 20.0 && places[6].right() > WIDE.0 - 20.0);
    assert!(matches!(
        map.hotspot("part-payments").click.leads,
        Some(Destination::Flow(_))
    ));
    assert_eq!(map.faults(), [""; 0]);
}

#[test]
fn runs_of_any_shape_are_legible_and_no_two_parts_overlap() {
    let mut all = Vec::new();
    for link in [
        "empty-cluster",
        "empty-cluster;partitions=1;consumers=0;rate=5",
        "empty-cluster;brokers=12;partitions=128;consumers=64;rate=200",
        "empty-cluster;rate=20;@5=crash:b1;@5=crash:b2;@5=crash:b3",
        "empty-cluster;rate=20;rabbitmq.queue=on;sqs.queue=fifo;pulsar.subscription=shared;share.groups=sharing:2",
        "empty-cluster;service.topic=events;service.rate=5;service.writes=outbox;@6=crash:connect",
        &format!("{REGIONS};@5=region:east:down;@6=failover:west"),
        "empty-cluster;producers=0;rate=20",
        PIPELINE,
        WRITERS,
        SALTED,
        TWELVE_TOPICS,
    ] {
        let mut playback = open(link, 0);
        for at_us in [0, 4 * SECOND, 9 * SECOND] {
            go_to(&mut playback, at_us);
            for size in SIZES {
                let map = drawing(&playback, ViewId::System, size);
                let is_card = |id: &str| id.starts_with("part-") && !["part-east", "part-west"].contains(&id);
                let cards: Vec<_> = map.hotspots.iter().filter(|hotspot| is_card(&hotspot.id)).collect();
                let pairs = (0..cards.len()).flat_map(|a| (0..a).map(move |b| (a, b)));
                let overlaps = pairs.filter(|(a, b)| cards[*a].rect.overlaps(&cards[*b].rect));
                let overlaps = overlaps.map(|(a, b)| format!("{} covers {}", cards[a].id, cards[b].id));
                all.extend(
                    overlaps
                        .chain(map.faults())
                        .map(|fault| format!("{link} at {at_us}, {size:?}: {fault}")),
                );
            }
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn twelve_topics_fit_on_a_laptop() {
    let map = drawing(&open(TWELVE_TOPICS, 4 * SECOND), ViewId::System, SIZES[1]);
    assert_eq!(map.size, SIZES[1]);
    assert!(
        "abcdefghijk"
            .chars()
            .all(|topic| place(&map, &topic.to_string()).h >= 36.0)
    );
}

#[test]
fn the_width_of_an_edge_is_its_rate() {
    let link = "empty-cluster;partitions=1;consumers=1;rate=400;more.topics=quiet;quiet/rate=100";
    let playback = open(link, 8 * SECOND);
    let map = map(&playback);
    let [busy, quiet] = ["events", "quiet"].map(|topic| bands(&map, &format!("producers of {topic}"), topic)[0]);
    assert!((3.2..4.8).contains(&(busy / quiet)), "{busy} and {quiet}");
    let dots = map.dots();
    assert!(dots.len() > 10, "{}", dots.len());
}

#[test]
fn an_edge_is_live_only_while_records_pass() {
    let mut playback = open("empty-cluster;rate=20;@6=crash:b1;@6=crash:b2;@6=crash:b3", 5 * SECOND);
    let live = |playback: &Playback| {
        [("producers of events", "events"), ("events", "app")]
            .map(|(from, to)| !bands(&map(playback), from, to).is_empty())
    };
    assert_eq!(live(&playback), [true, true]);
    go_to(&mut playback, 12 * SECOND);
    assert_eq!(live(&playback), [false, false], "the producers still call send()");
}

#[test]
fn each_writer_has_a_live_edge_to_each_of_its_topics() {
    let map = map(&open(WRITERS, 9 * SECOND));
    for (from, to) in [
        ("producers of quotes", "quotes"),
        ("app", "quotes"),
        ("app", "receipts"),
        ("app", "retries of app"),
        ("other", "quotes"),
        ("quotes", "till"),
    ] {
        assert!(!bands(&map, from, to).is_empty(), "{from} to {to}");
    }
    assert!(
        map.hotspots
            .iter()
            .all(|hotspot| hotspot.id != "part-producers of receipts")
    );
}

#[test]
fn a_salted_count_and_its_merge_show_the_same_totals() {
    let mut playback = open(&format!("{SALTED};@8=rate:0"), 7 * SECOND);
    for (from, to) in [("app", "counts"), ("counts", "merger"), ("merger", "totals")] {
        assert!(!bands(&map(&playback), from, to).is_empty(), "{from} to {to}");
    }
    go_to(&mut playback, 11 * SECOND);
    let map = map(&playback);
    let events = playback.run().focus();
    for ad in ["ad-1", "ad-2"] {
        let sent = events.writes().about(events.dictionary().find_key(ad).unwrap()).sent;
        for step in ["part-app", "part-merger"] {
            let description = &map.hotspot(step).description;
            assert!(description.contains(&format!("{ad} has {sent}")), "{description}");
        }
    }
}

#[test]
fn a_followed_record_keeps_its_trail_in_a_topic_with_several_sources() {
    let link = "empty-cluster;more.topics=quotes;rate=20;app/output.topic=quotes;more.groups=till:1;\
                till/group.topics=quotes;quotes/own.keys=other";
    assert_eq!(stops(&followed(link, 6, 1)), ["till"]);
}

#[test]
fn a_followed_record_goes_through_all_parts() {
    assert_eq!(stops(&followed(PIPELINE, 5, 1)), ["sink"]);
    let outbox = "empty-cluster;service.topic=events;service.rate=5;service.writes=outbox";
    assert_eq!(stops(&followed(outbox, 5, 3)), ["app"]);
    assert_eq!(followed(REGIONS, 8, 2).tiles.len(), 2, "it is read, and copied");
}

#[test]
fn a_followed_record_stops_where_the_fault_is() {
    let outbox = "empty-cluster;service.topic=events;service.rate=5;service.writes=outbox;@4.5=crash:connect";
    for (link, part) in [
        (
            "empty-cluster;rate=20;@4.5=crash:b1;@4.5=crash:b2;@4.5=crash:b3",
            "producers of events",
        ),
        ("empty-cluster;rate=20;consumers=1;@4.5=crash:c1", "events"),
        (&format!("{PIPELINE};@4.5=sink/downstream:down"), "payments-dlq"),
        (outbox, "db"),
    ] {
        assert_eq!(stops(&followed(link, 5, 4)), [part], "{link}");
    }
}

#[test]
fn each_group_gets_its_own_tile_and_that_of_the_slow_one_waits() {
    let map = map(&open_step("fan-out", 3, 29 * SECOND));
    assert_eq!(stops(&map), ["server-1", "server-2", "comments"]);
    assert!(
        map.sentences
            .iter()
            .any(|sentence| sentence == "Record 47 about final waits in comments.")
    );
}

#[test]
fn a_store_shows_what_is_counted_twice_in_red() {
    let is_red = |step, at_s: u64, group: &str| {
        let map = map(&open_step("rebuild-state", step, at_s * SECOND));
        let card = map
            .layers
            .iter()
            .find(|layer| layer.id == format!("part-{group}"))
            .unwrap();
        let is_red =
            |shape: &Shape| matches!(shape, Shape::Painted(Outline::Rect(..), paint) if paint.fill == Some(Ink::Bad));
        (
            card.shapes.iter().any(is_red),
            map.hotspot(&format!("part-{group}"))
                .description
                .contains("counted twice"),
        )
    };
    assert_eq!(is_red(3, 38, "counter"), (false, false));
    assert_eq!(is_red(4, 72, "counter"), (true, true));
    assert_eq!(is_red(5, 86, "exact-counter"), (false, false));
}

#[test]
fn parts_that_are_not_connected_wait_at_the_right_and_each_part_has_its_place() {
    let link = "ad-clicks;more.topics=totals;unconnected.parts=stream-step:counter:totals,consumers:writer:billing";
    let playback = open(link, 8_000_000);
    let board = partitura_design_board::Board::from_run(playback.run());
    for size in SIZES {
        let map = drawing(&playback, ViewId::System, size);
        assert_eq!(map.faults(), [""; 0], "{size:?}");
        let x_of = |name: &str| {
            map.board_bounds
                .iter()
                .find(|(id, _)| id.name == name)
                .map(|(_, rect)| rect.x)
        };
        let places = ["web-servers", "clicks", "counter", "totals", "writer", "billing"].map(x_of);
        assert!(places[0].is_some() && places.is_sorted_by(|a, b| a < b), "{places:?}");
        assert_eq!(map.board_bounds.len(), board.parts.len());
    }
}

#[test]
fn the_right_arrow_leads_past_the_retry_topics() {
    let map = map(&open(
        "empty-cluster;rate=20;failure.policy=retry-topics;dead.letters=on;sink.dedup=on",
        6_000_000,
    ));
    let next = map.neighbour("part-app", partitura_draw::ArrowKey::Right).unwrap();
    assert!(
        map.hotspots[next].description.starts_with("Sink"),
        "{}",
        map.hotspots[next].id
    );
}
