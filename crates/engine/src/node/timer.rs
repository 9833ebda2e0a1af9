//! The timers that nodes set, by kind of node.

/// A timer. [`Ctx::timer`](super::Ctx::timer) also takes each kind directly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Of a broker.
    Broker(BrokerTimer),
    /// Of a coordinator.
    Coordinator(CoordinatorTimer),
    /// Of a controller.
    Controller(ControllerTimer),
    /// Of a client.
    Client(ClientTimer),
    /// Of an application.
    App(AppTimer),
}

/// A timer of a broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum BrokerTimer {
    /// The timeout of a parked produce may be over.
    ParkedProduce,
    /// The `max_wait` of a parked fetch may be over.
    ParkedFetch,
    /// As follower: fetch again after an error from the broker with this id.
    Fetcher(u8),
    /// As follower: the fetch from the broker with this id may have timed out.
    FetcherTimeout(u8),
    /// Heartbeat to the controller.
    BrokerHeartbeat,
    /// A request to a controller may have timed out, or a retry is due.
    ControllerLink,
    /// Check for lagging followers, every half of `replica.lag.time.max.ms`.
    IsrCheck,
    /// Repeat ISR proposals.
    AlterPartition,
    /// The slow disk has finished a write.
    Disk,
    /// A throttle time may be over.
    Throttle,
    /// Write the high watermarks to disk.
    HighWatermarkCheckpoint,
    /// The `max_wait` of a parked share fetch may be over.
    ParkedShareFetch,
    /// Locks of share groups' records may have expired.
    ShareLocks,
    /// Delete old segments.
    LogRetention,
    /// Compact logs.
    LogCleaner,
    /// Let the coordinator delete old committed offsets.
    OffsetsRetention,
    /// Repeat requests to other brokers about transactions.
    Peers,
    /// Flush the logs whose `flush.ms` is over.
    LogFlusher,
    /// Copy segments to the remote store, and delete them there.
    RemoteLogTask,
    /// A read from the remote store ends.
    RemoteRead,
}

impl From<BrokerTimer> for Timer {
    fn from(timer: BrokerTimer) -> Self {
        Self::Broker(timer)
    }
}

/// A timer of a coordinator of groups or transactions, inside a broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CoordinatorTimer {
    /// The join phase of a group may have timed out.
    JoinPhase {
        /// The group's number at this coordinator.
        group: u32,
        /// The number of the join phase.
        round: u32,
    },
    /// The sync phase of a group may have timed out.
    SyncPhase {
        /// The group's number at this coordinator.
        group: u32,
        /// The generation of the sync phase.
        generation: u32,
    },
    /// A member's session may have expired.
    Session {
        /// The group's number at this coordinator.
        group: u32,
        /// The member's number in the group.
        member: u32,
    },
    /// A member of a consumer group may have taken too long to revoke partitions (KIP-848).
    Revocation {
        /// The group's number at this coordinator.
        group: u32,
        /// The member's number in the group.
        member: u32,
    },
    /// Sessions of share group members may have expired.
    ShareSession,
    /// Delete old committed offsets.
    OffsetsRetention,
    /// Transaction coordinator: abort transactions that have timed out.
    TransactionTimeouts,
    /// Transaction coordinator: forget ids that were not used for long.
    TransactionalIdExpiration,
    /// Transaction coordinator: write again what could not be written.
    TransactionRetry,
}

impl From<CoordinatorTimer> for Timer {
    fn from(timer: CoordinatorTimer) -> Self {
        Self::Coordinator(timer)
    }
}

/// A timer of a controller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ControllerTimer {
    /// A timeout of the quorum may be over.
    Quorum,
    /// The wait of a parked metadata fetch may be over.
    ParkedMetadataFetch,
    /// A broker's session may have expired.
    BrokerSession,
    /// Look for partitions with another leader than the preferred one.
    LeaderRebalance,
    /// Look for leaderless partitions that allow an unclean election.
    UncleanElection,
    /// Create topics that the administrator wants.
    AdminRetry,
}

impl From<ControllerTimer> for Timer {
    fn from(timer: ControllerTimer) -> Self {
        Self::Controller(timer)
    }
}

/// A timer of one of Kafka's clients. A broker has a client, too, for requests to other brokers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ClientTimer {
    /// `request.timeout.ms` may be over.
    RequestTimeout,
    /// Connect to a broker again.
    Reconnect,
    /// Request metadata.
    Metadata,
    /// Consumer and administrator: the timeout of a call, such as `commitSync()`, may be over.
    CallTimeout,
    /// Consumer and administrator: repeat a request that the coordinator refused.
    GroupRetry,
    /// Producer: `linger.ms` or a retry backoff may be over.
    Sender,
    /// Producer: `delivery.timeout.ms` may be over.
    Delivery,
    /// Producer: `max.block.ms` may be over for a blocked `send()`.
    MaxBlock(u32),
    /// Producer: request a producer id again.
    ProducerId,
    /// Consumer: send a heartbeat to the group coordinator.
    GroupHeartbeat(u32),
    /// Consumer: fetch again after an error.
    FetchRetry,
    /// Consumer: an automatic commit may be due.
    AutoCommit,
    /// Any process with a reader that has no group: a backoff or a timeout may be over.
    Reader,
}

impl From<ClientTimer> for Timer {
    fn from(timer: ClientTimer) -> Self {
        Self::Client(timer)
    }
}

/// A timer of an application, or of a system around Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AppTimer {
    /// Producer: send the next record of the workload. The number identifies the schedule, so that
    /// old timers are ignored.
    Arrival(u32),
    /// Producer: a send limit allows the next record.
    SourceLimit,
    /// Producer: send the next listed record of the scenario.
    Listed,
    /// Consumer: the application has processed a record.
    Processed(u32),
    /// Consumer: a worker may have processed its record.
    Workers,
    /// Kafka Streams: a commit may be due.
    Commit,
    /// Any application: replace a producer that has failed for good.
    Reopen,
    /// Work queue: the visibility timeout of a message may be over.
    Visibility,
    /// System: take the next request, or make the next one.
    Request,
    /// Service: the registry may have taken too long.
    Registry,
    /// Connect and MirrorMaker: store the position.
    Flush,
}

impl From<AppTimer> for Timer {
    fn from(timer: AppTimer) -> Self {
        Self::App(timer)
    }
}
