use super::*;
use crate::log::BatchSequence;

#[test]
fn a_read_starts_with_the_batch_that_contains_the_offset() {
    let log = Log::sample(&[2; 600]);
    for from in [0, 1, 511, 512, 513, 1023] {
        let read = log.read(Offset(from), log.end(), 1, true);
        assert_eq!(read.len(), 1, "the first batch always fits");
        assert_eq!(read[0].base_offset, from / 2 * 2);
    }
    assert!(log.read(log.end(), log.end(), 1, true).is_empty());
}

#[test]
fn a_read_ends_at_the_high_watermark_and_at_the_limit() {
    let log = Log::sample(&[2; 10]);
    let size = log.read(Offset::ZERO, Offset(2), 1, true)[0].batch.size_bytes();
    assert_eq!(log.read(Offset::ZERO, Offset(7), u32::MAX, true).len(), 3); // the batch that holds offset 7 is not whole below it
    assert_eq!(log.read(Offset(4), log.end(), 2 * size, true).len(), 2);
    assert!(log.read(Offset(4), log.end(), size - 1, false).is_empty());
    assert_eq!(log.bytes_between(Offset(4), log.end(), u64::MAX), u64::from(size) * 8);
}

#[test]
fn a_truncation_removes_whole_batches_and_returns_the_first_ones() {
    let mut log = Log::sample(&[2; 600]);
    let removed = log.truncate_to(Offset(514)).expect("there is something to cut");
    assert_eq!((log.end(), removed.records), (Offset(514), 1200 - 514));
    let first: Vec<Offset> = removed.first.iter().map(|entry| entry.base_offset).collect();
    assert_eq!(first, [514, 516, 518, 520], "eight records");
    assert_eq!(log.entries_backwards().next().unwrap().base_offset, 512);

    let removed = log.truncate_to(Offset(511)).expect("in the middle of a batch");
    assert_eq!((log.end(), removed.records), (Offset(511), 4));
    assert_eq!(log.entries_backwards().next().unwrap().end_offset(), 510);
    assert!(log.truncate_to(Offset(511)).is_none(), "there is nothing more to cut");
}

#[test]
fn a_truncated_log_forgets_the_producers_of_removed_batches() {
    let mut log = Log::default();
    let numbered = |producer_id, base| {
        let sequence = BatchSequence {
            producer_id,
            epoch: 0,
            base,
        };
        (Batch::sample(0, 2).renumbered(Some(sequence)), sequence)
    };
    let (first, sequence) = numbered(1, 0);
    log.append(first, 0);
    log.append(numbered(1, 2).0, 0);
    log.append(numbered(2, 0).0, 0);
    log.truncate_to(Offset(2));
    let known: Vec<_> = log
        .producers()
        .iter()
        .map(|(id, state)| (id, state.kept().len()))
        .collect();
    assert_eq!(known, [(1, 1)]);
    let again = log.producers().check(sequence, 2, false).unwrap().unwrap();
    assert_eq!((again.base_offset, again.last_offset), (Offset(0), Offset(1)));
}

#[test]
fn a_truncated_log_continues_under_the_next_leader() {
    let mut log = Log::sample(&[2; 3]);
    log.truncate_to(Offset(2));
    log.assign_epoch(4);
    assert_eq!(log.append(Batch::sample(0, 2), 4), 2);
    assert_eq!(log.epochs().starts(), [(0, Offset(0)), (4, Offset(2))]);
    assert_eq!(
        log.end_offset_for(3),
        Some(EpochEnd {
            epoch: 0,
            end_offset: Offset(2)
        })
    );
    let read = log.read(Offset::ZERO, log.end(), u32::MAX, true);
    assert_eq!(read.iter().map(|e| e.leader_epoch).collect::<Vec<_>>(), [0, 4]);
}

#[test]
fn logs_diverge_where_their_epochs_do() {
    /// A log with that many records from the leader of each epoch.
    fn written(by: &[(LeaderEpoch, u32)]) -> Log {
        let mut log = Log::default();
        for (epoch, count) in by {
            log.assign_epoch(*epoch);
            log.append(Batch::sample(0, *count), *epoch);
        }
        log
    }
    let parts_at = |own: &[_], leader: &[_]| written(own).diverges_at(&written(leader));
    assert_eq!(parts_at(&[(0, 3)], &[(0, 5)]), 3, "it is only behind");
    assert_eq!(parts_at(&[(0, 5)], &[(0, 3), (1, 4)]), 3); // the next leader lacked two records
    assert_eq!(parts_at(&[(0, 3), (1, 2)], &[(0, 3), (2, 1)]), 3); // it has led itself, alone
    assert_eq!(parts_at(&[(0, 2), (1, 2), (3, 2)], &[(0, 2), (2, 9), (4, 1)]), 2);
    assert_eq!(parts_at(&[(0, 3)], &[(4, 1)]), 0, "the leader had nothing");
    assert_eq!(parts_at(&[(2, 3)], &[(0, 1)]), 3, "the leader is yet to begin");
    assert_eq!(parts_at(&[], &[(0, 1)]), 0);
}

#[test]
fn deleting_records_moves_the_log_start() {
    let mut log = Log::sample(&[2; 3]);
    log.delete_records_before(Offset(3));
    assert_eq!(
        (log.start(), log.epochs().starts()),
        (Offset(3), [(0, Offset(3))].as_slice())
    );
    log.delete_records_before(Offset(1));
    assert_eq!(log.start(), 3, "never back");
    log.delete_records_before(Offset(100));
    assert_eq!(log.start(), 6, "not beyond the end");
}

proptest::proptest! {
    #[test]
    fn repeated_reads_return_every_record_once(
        sizes in proptest::collection::vec(1u32..6, 1..400),
        limit in 1u32..3_000,
        from in 0u64..2_000,
    ) {
        let log = Log::sample(&sizes);
        let mut next = from.min(log.end().0);
        while next < log.end().0 {
            let read = log.read(Offset(next), log.end(), limit, true);
            proptest::prop_assert!(!read.is_empty(), "a read always comes on");
            proptest::prop_assert!(read[0].base_offset <= next && next < read[0].end_offset().0);
            proptest::prop_assert!(read.windows(2).all(|pair| pair[0].end_offset() == pair[1].base_offset));
            next = read[read.len() - 1].end_offset().0;
        }
        proptest::prop_assert_eq!(log.end(), next);
    }
}

#[test]
fn after_any_restart_a_log_knows_only_the_last_batch_of_a_producer() {
    let sequence = |base| BatchSequence {
        producer_id: 1,
        epoch: 0,
        base,
    };
    for after_clean_stop in [true, false] {
        let mut log = Log::default();
        for base in 0..3 {
            log.append(Batch::sample(base, 1).renumbered(Some(sequence(base))), 0);
        }
        let is_known = |log: &Log| [1, 2].map(|base| log.producers().duplicate(sequence(base), 1).is_some());
        assert_eq!(is_known(&log), [true, true]);
        log.reload_producers(after_clean_stop, 0, Micros::MAX);
        assert_eq!(is_known(&log), [false, true]);
    }
}

#[test]
fn a_marker_is_no_record_after_its_producer_has_expired() {
    let mut log = Log::sample(&[2]);
    let marker = crate::log::Marker {
        producer_id: 1,
        epoch: 0,
        commit: true,
        coordinator_epoch: 0,
    };
    log.append(Batch::of_marker(marker, crate::base::NodeId::Broker(1), 0), 0);
    assert_eq!((log.end(), log.records()), (Offset(3), 2));
    log.producers_mut().expire(10, 1);
    assert_eq!(log.records(), 2);
}
