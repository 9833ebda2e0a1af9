//! Describes what retention and the log cleaner will do to a log.

use super::strip::SegmentFrame;
use partitura_engine::base::Micros;
use partitura_engine::log::{Breach, Cleanable, LogConfig};
use partitura_engine::server::broker::Replica;
use partitura_format::{bytes_down, counted, grouped, percent_rounded, time_exact, time_up};

/// The state of the segments in one frame of the picture, with respect to retention and compaction.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum SegmentState {
    Deleted,
    /// The segment is in the remote store.
    Remote,
    /// Several segments share the frame.
    Many,
    /// The next retention check deletes the segment.
    Expired,
    /// The segment gets the new records.
    Active,
    /// The cleaner has compacted the segment.
    Clean,
    Dirty,
    /// A closed segment, with the fraction of its retention time that is left, if there is a time limit.
    Closed(Option<f64>),
}

/// A forecast of what retention and compaction will do to one replica's log.
pub(crate) struct Cleanup<'a> {
    replica: &'a Replica,
    now: Micros,
    /// The times of the broker's next retention check and of its cleaner's next round.
    tasks: [Option<Micros>; 2],
    cleanable: Cleanable,
    /// Number of segments that the next check deletes.
    due: usize,
}

/// Describes a topic's cleanup policy and retention limits in one or two sentences.
pub(crate) fn policy(config: &LogConfig) -> String {
    // With tiered storage, the disk and the remote store have separate limits.
    if config.is_copy_enabled() {
        return tiered_policy(config);
    }

    let mut limits = Vec::new();
    if config.cleanup.delete {
        if let Some(us) = config.retention.0 {
            limits.push(format!("{} after its youngest record", time_exact(us)));
        }
        if let Some(bytes) = config.retention_bytes.0 {
            limits.push(format!("when {} are left without it", bytes_down(bytes)));
        }
    }
    let compaction = if config.cleanup.compact {
        "Compacted: the last record of each key stays. "
    } else {
        ""
    };

    if !limits.is_empty() {
        format!("{compaction}A segment is deleted {}.", limits.join(", or "))
    } else if config.cleanup.compact {
        compaction.trim_end().to_owned()
    } else {
        "Every record stays for ever.".to_owned()
    }
}

/// Names a topic's retention time in a few words. Returns `None` if anything else deletes records, too.
pub(crate) fn short_policy(config: &LogConfig) -> Option<String> {
    let is_only_limit = !config.cleanup.compact && !config.is_copy_enabled() && config.retention_bytes.0.is_none();
    if !config.cleanup.delete || !is_only_limit {
        return None;
    }
    config.retention.0.map(|us| format!("Retention: {}", time_exact(us)))
}

/// Describes the retention of the remote store and of the local disk. A limit that both share is named only for the
/// store.
fn tiered_policy(config: &LogConfig) -> String {
    let kept = |[time, size]: [Option<u64>; 2]| {
        let limits: Vec<String> = time.map(time_exact).into_iter().chain(size.map(bytes_down)).collect();
        if limits.is_empty() {
            "everything".to_owned()
        } else {
            limits.join(" or ")
        }
    };
    let total = [config.retention.0, config.retention_bytes.0];
    let local = config.disk_limits();
    let local_only = [0, 1].map(|unit| if local[unit] == total[unit] { None } else { local[unit] });
    format!("The store keeps {}, and the disk {}.", kept(total), kept(local_only))
}

impl<'a> Cleanup<'a> {
    /// Creates the forecast for a replica. `tasks` has the times of the broker's next retention check and of its
    /// cleaner's next round.
    pub(crate) fn from_replica(replica: &'a Replica, now: Micros, tasks: [Option<Micros>; 2]) -> Self {
        let log = replica.log();
        let committed = replica.high_watermark();
        let due = Breach::ALL.map(|breach| log.deletable(breach, committed, now.cast_signed()));
        Self {
            replica,
            now,
            tasks,
            cleanable: log.cleanable(committed, now.cast_signed()),
            due: due.into_iter().max().unwrap_or(0),
        }
    }

    /// Returns the state of a frame's segments, and a short label for it.
    pub(crate) fn state(&self, frame: &SegmentFrame) -> (SegmentState, String) {
        match frame.segments.len() {
            0 if frame.is_freed => (SegmentState::Deleted, "freed".to_owned()),
            0 => (SegmentState::Deleted, "deleted".to_owned()),
            1 => self.segment_state(frame.segments.start),
            count => (SegmentState::Many, counted(count as u64, "segment")),
        }
    }

    /// Returns the state of the segment at `index`, and a short label for it.
    fn segment_state(&self, index: usize) -> (SegmentState, String) {
        let log = self.replica.log();
        let config = log.config();
        let segment = &log.segments()[index];
        // `due` is the number of segments that the next retention check deletes. With tiered storage, a segment stays
        // until it is copied to the remote store.
        if index < self.due {
            let label = if self.waits_for_upload(index) {
                "not copied"
            } else {
                "expired"
            };
            return (SegmentState::Expired, label.to_owned());
        }
        if index + 1 == log.segments().len() {
            return (SegmentState::Active, "active".to_owned());
        }
        if config.cleanup.compact {
            return if segment.base < self.cleanable.first_dirty {
                (SegmentState::Clean, "clean".to_owned())
            } else {
                (SegmentState::Dirty, "dirty".to_owned())
            };
        }

        let expires_at = if segment.bytes > 0 {
            log.expires_at(segment)
        } else {
            None
        };
        let left_us = expires_at.map(|at| (at - self.now.cast_signed()).max(0).cast_unsigned());
        // The limits are a time and a size. `share_left` is the fraction of that time that the segment has left.
        let [retention_us, _] = config.disk_limits();
        let share_left = left_us
            .zip(retention_us)
            .map(|(left_us, retention_us)| left_us as f64 / retention_us.max(left_us).max(1) as f64);
        // With tiered storage, the label says whether the segment is copied. Otherwise it counts down to its deletion.
        let label = if config.is_copy_enabled() && !self.waits_for_upload(index) {
            "copied".to_owned()
        } else if !config.is_copy_enabled()
            && let Some(left_us) = left_us
        {
            format!("{} left", time_up(left_us))
        } else {
            "closed".to_owned()
        };
        (SegmentState::Closed(share_left), label)
    }

    /// Whether the segment at that index must stay on the disk until the remote store has it.
    fn waits_for_upload(&self, index: usize) -> bool {
        let log = self.replica.log();
        let end = self.replica.log().segment_end(index);
        log.config().is_copy_enabled() && end > log.start() && log.latest_tiered().is_none_or(|last| last + 1 < end)
    }

    /// Describes what retention or the cleaner does to the log next. Returns an empty string if nothing is due soon.
    pub(crate) fn next(&self) -> String {
        let log = self.replica.log();
        // `due` is the number of segments that the next retention check deletes.
        if self.due > 0 && self.waits_for_upload(0) {
            return "A segment stays until it is copied.".to_owned();
        }
        // With tiered storage, no record is deleted, and the segments' own labels say which leave the disk.
        if log.config().is_copy_enabled() {
            return String::new();
        }

        // The time until the broker's next retention check, and until its cleaner's next round, as text.
        let [until_check, until_cleaning] = self
            .tasks
            .map(|due_us| due_us.map(|due_us| time_up(due_us.saturating_sub(self.now))));
        if self.due > 0
            && let Some(until_check) = until_check
        {
            let offset = grouped(log.segment_end(self.due - 1).0);
            return format!("In {until_check}, retention deletes everything before offset {offset}.");
        }

        let Some(until_cleaning) = until_cleaning else {
            return String::new();
        };
        let cleanable = &self.cleanable;
        let dirty = percent_rounded(cleanable.dirty_permille());
        if cleanable.is_due {
            format!("{dirty} dirty: the cleaner starts in {until_cleaning}.")
        } else if log.config().cleanup.compact && cleanable.dirty_bytes > 0 {
            let min_ratio = percent_rounded(log.config().min_dirty_ratio.0.into());
            format!("{dirty} dirty: the cleaner waits for more than {min_ratio}.")
        } else {
            String::new()
        }
    }
}
