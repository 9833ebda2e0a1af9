//! Facts about the lifecycle and the faults of processes.

macro_rules! processes { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// The process was killed.
    5 ProcessCrashed is MILESTONE =>
        trace "crashed",
        page "was killed",
        event "crashed" "a process is killed",
    /// Broker: its only log directory is full, and its process ends.
    108 LogDirFailed =>
        trace "has no room in its only log directory, and ends",
        page "has no disk space left: the process ended",
        event "crashed",
    /// Broker or controller: its Kafka version does not support the finalized feature levels, so its process exits.
    244 VersionTooOld { version: &'static str } is MILESTONE =>
        trace "cannot read the metadata log with {version}, and ends",
        page "cannot read the metadata log with Kafka {version}: the process ended",
        mark Symptom "{node} is too old",
        event "version too old" "a broker or a controller cannot read the metadata log, and ends",
    /// The process shut down cleanly.
    6 ProcessStopped is MILESTONE =>
        trace "stopped",
        page "stopped cleanly",
        event "stopped" "a process has ended in order",
    /// The process is suspended: it handles nothing, and its connections stay open.
    7 ProcessPaused is MILESTONE =>
        trace "stands still",
        page "is paused: its connections stay open, but it answers nothing",
        event "paused" "a process stands still",
    /// The process continues where it was suspended.
    8 ProcessResumed is MILESTONE =>
        trace "continues",
        page "continues, unaware that time has passed",
        event "resumed" "a process that stood still runs again",
    /// Broker: its process started.
    10 BrokerStarted is MILESTONE =>
        trace "started",
        page "started, and will register with the active controller",
        settings &["broker.startup.ms"],
        event "started" "a broker or a consumer starts",
    /// Broker: lost all data in its log directories.
    9 DiskLost is MILESTONE =>
        trace "lost its disk",
        page "lost its disk with all its logs",
        event "disk lost" "a broker's log directories are gone",
    /// The node's machine lost power.
    206 PowerLost is MILESTONE =>
        trace "lost power",
        page "lost power, and all that was only in its memory",
        event "power lost" "the machine of a broker or a controller loses power",
    /// Broker: lost the records from offset `to` on, which were only in the page cache when the power failed.
    216 UnflushedLost { partition: PartitionId, to: Offset, records: u32 } is MILESTONE =>
        trace "lost {records} of {partition} that were not on the disk: ends at {to}",
        page "lost {records} of {partition} that were not on the disk yet: its log now ends at {to}",
        settings &["flush.messages", "flush.ms"],
        event "unflushed records lost" "a power cut takes records of a replica that were only in memory",
    /// Broker: is shutting down, and asks the controller to move its leaderships away.
    11 ControlledShutdownStarted is MILESTONE =>
        trace "asks for a controlled shutdown",
        page "is shutting down, and asks the controller to move its leadership first",
        settings &["controlled.shutdown.enable"],
}}}
