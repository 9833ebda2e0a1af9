//! Valid requests and damaged ones, in any order, between random faults. Nothing may panic, each response must be one
//! that its version can carry, and the journal must replay. `fuzz/README.md` says how to run it for longer.

use crate::client::{self, Cluster};
use crate::samples::{Known, sample};
use crate::share;
use kafka_protocol::messages::{ApiKey, InitProducerIdResponse, JoinGroupResponse, ResponseHeader};
use kafka_protocol::protocol::Decodable;
use partitura_engine::base::Random;
use partitura_serve::{ErrorInjection, Outgoing, offered_versions};
use rand::RngExt;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

const FAULTS: [&str; 10] = [
    "leader:crash",
    "leader:stop",
    "leader:pause",
    "leader:isolate",
    "leader:lose-disk",
    "lose-answer",
    "cut:b2:app",
    "power-cut:b3",
    "crash:ctrl1",
    "elect:unclean",
];

fn damage(frame: &mut Vec<u8>, random: &mut Random) {
    // The batch of a write keeps a right checksum, so that its other fields are looked at.
    let batch = frame
        .windows(5)
        .position(|bytes| bytes == [0, 0, 0, 0, 2])
        .filter(|_| frame[1] == 0 && frame.len() > 90);
    for _ in 0..random.random_range(1..4) {
        let index = random.random_range(0..frame.len());
        let extremes: [&[u8]; 6] = [
            &[0; 8],
            &[0xff; 8],
            &[0x7f, 0xff],
            &[0x80, 0, 0, 0],
            &[0x7f, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff],
            &[1],
        ];
        match random.random_range(0..10) {
            0 => frame.truncate(index + 1),
            1 => frame.insert(index, random.random()),
            2..6 => frame[index] = random.random(),
            _ => frame[index..]
                .iter_mut()
                .zip(extremes[random.random_range(0..6)])
                .for_each(|(byte, new)| *byte = *new),
        }
    }
    if let Some(epoch_at) = batch.filter(|at| (4..frame.len().saturating_sub(9)).contains(at)) {
        let length = u32::from_be_bytes(frame[epoch_at - 4..epoch_at].try_into().unwrap()) as usize;
        if let Some(covered) = frame.get(epoch_at + 9..epoch_at + length) {
            let checksum = crc32c::crc32c(covered).to_be_bytes();
            frame[epoch_at + 5..epoch_at + 9].copy_from_slice(&checksum);
        }
    }
}

/// Keeps the member id and the producer id of a response, so that later requests get further.
fn learn((key, version): (ApiKey, i16), mut response: bytes::Bytes, known: &mut Known) {
    ResponseHeader::decode(&mut response, key.response_header_version(version)).unwrap();
    if key == ApiKey::JoinGroup {
        let joined = JoinGroupResponse::decode(&mut response, version).unwrap();
        (known.member, known.generation) = (
            if joined.error_code == 25 {
                "".into()
            } else {
                joined.member_id
            },
            joined.generation_id,
        );
    } else if key == ApiKey::InitProducerId {
        let given = InitProducerIdResponse::decode(&mut response, version).unwrap();
        if given.error_code == 0 {
            known.producer = (given.producer_id.0, given.producer_epoch);
        }
    }
}

fn play(seed: u64) {
    let mut random = Random::named(seed, "fuzz");
    let mut known = Known::default();
    let offered = offered_versions();
    let mut cluster = Cluster::new(&[
        ("log.retention.check.interval.ms", "3000"),
        ("segment.ms", "2000"),
        ("log.cleaner.backoff.ms", "2000"),
        ("share.auto.offset.reset", "earliest"),
    ]);
    known.topic = share::topic_id(&mut cluster);
    let share_session = client::frame(&share::fetch("m", 0, known.topic, &[]), 1).unwrap();
    let mut awaited = BTreeMap::new();
    for _ in 0..600 {
        let (key, versions) = &offered[if random.random_range(0..5) == 0 {
            0
        } else {
            random.random_range(0..offered.len())
        }];
        let version = random.random_range(versions.clone());
        known.sequence = random.random_range(0..3);
        let frame = sample(*key, version, &known);
        let is_damaged = random.random_range(0..3) == 0;
        for broker in 1..=3 {
            let socket = cluster.connect(broker);
            let mut frame = frame.clone();
            if matches!(key, ApiKey::ShareFetch | ApiKey::ShareAcknowledge) {
                cluster.gateway.receive(socket, share_session.clone().into());
            }
            if is_damaged {
                damage(&mut frame, &mut random);
            } else {
                awaited.insert(socket, (*key, version));
            }
            cluster.gateway.receive(socket, frame.into());
        }
        match random.random_range(0..100) {
            0 => _ = cluster.gateway.act(FAULTS[random.random_range(0..FAULTS.len())]),
            8..12 => {
                _ = cluster
                    .gateway
                    .inject_error(ErrorInjection::new(&format!("{key:?}"), "REQUEST_TIMED_OUT"));
            }
            1..5 => _ = cluster.gateway.act("recover"),
            5..8 => cluster.wait_ms(5_000),
            _ => cluster.wait_ms(random.random_range(0..20)),
        }
        for (socket, outgoing) in cluster.gateway.take_outgoing() {
            match (outgoing, awaited.remove(&socket)) {
                (Outgoing::Response(response), Some(asked)) => learn(asked, response.slice(4..), &mut known),
                // A damaged request can name something in a text that is too long for a response.
                (Outgoing::Close(Some(why)), _) => {
                    assert!(!why.contains("cannot answer") || why.contains("too long"), "{why}");
                }
                _ => {}
            }
            cluster.gateway.close(socket, None);
        }
    }
    cluster.finish();
}

/// Damaged messages of SASL, none of which has the password. No write may get through after them.
#[test]
fn no_damaged_authenticate_makes_it_panic() {
    let mut random = Random::named(0, "fuzz");
    let known = Known::default();
    let mut cluster = crate::authentication::with_users(&[]);
    for _ in 0..1_000 {
        let socket = cluster.connect(1);
        let is_scram = random.random_range(0..2);
        let mut frames = vec![sample(ApiKey::SaslHandshake, is_scram, &known)];
        frames.extend((is_scram..=2 * is_scram).map(|version| sample(ApiKey::SaslAuthenticate, version, &known)));
        let index = random.random_range(0..frames.len());
        damage(&mut frames[index], &mut random);
        for frame in frames.into_iter().chain([sample(ApiKey::Produce, 5, &known)]) {
            cluster.gateway.receive(socket, frame.into());
        }
        cluster.wait_ms(5);
        cluster.gateway.close(socket, None);
    }
    assert_eq!(cluster.finish().report.clients, []);
}

#[test]
fn no_request_makes_the_gateway_panic() {
    let number = |name| std::env::var(name).map_or(0, |text| text.parse().unwrap());
    let first = number("FUZZ_SEED");
    let until = Instant::now() + Duration::from_secs(number("FUZZ_SECONDS"));
    let seeds = (first..).take_while(|seed| *seed < first + 10 || Instant::now() < until);
    let (played, failed): (Vec<u64>, Vec<u64>) =
        seeds.partition(|seed| std::panic::catch_unwind(|| play(*seed)).is_ok());
    println!("{} runs of 1800 requests", played.len() + failed.len());
    assert_eq!(failed, [0; 0], "these seeds have failed");
}
