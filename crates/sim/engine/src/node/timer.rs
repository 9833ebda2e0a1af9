//! The timers that nodes set, grouped by kind of node.

/// A timer of any kind of node. [`Ctx::timer`](super::Ctx::timer) also accepts each of the inner types directly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timer {
    Broker(BrokerTimer),
    Coordinator(CoordinatorTimer),
    Controller(ControllerTimer),
    Client(ClientTimer),
    App(AppTimer),
}

/// A timer of a broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum BrokerTimer {
    /// `broker.startup.ms` has passed since the process started.
    Startup,
    /// A produce request in the purgatory may have timed out.
    ParkedProduce,
    /// A fetch request in the purgatory may have reached its `max_wait`.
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
    /// Retry pending ISR changes (AlterPartition requests).
    AlterPartition,
    /// The slow disk has finished a write.
    Disk,
    /// A throttle time may be over.
    Throttle,
    /// Write the high watermarks to disk.
    HighWatermarkCheckpoint,
    /// A delayed share fetch may have reached its `max_wait`.
    ParkedShareFetch,
    /// Acquisition locks of share groups may have expired.
    ShareLocks,
    /// Delete old segments.
    LogRetention,
    /// Compact logs.
    LogCleaner,
    /// Let the coordinator delete old committed offsets.
    OffsetsRetention,
    /// Retry transaction requests to other brokers.
    Peers,
    /// Flush the logs whose `flush.ms` is over.
    LogFlusher,
    /// Upload segments to the remote store, and delete expired remote segments.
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
    /// Transaction coordinator: expire transactional ids that have been idle for too long.
    TransactionalIdExpiration,
    /// Transaction coordinator: retry failed writes.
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
    /// A timeout of the KRaft quorum may have expired.
    Quorum,
    /// A delayed fetch of the metadata log may have reached its deadline.
    ParkedMetadataFetch,
    /// A broker's session may have expired.
    BrokerSession,
    /// Look for partitions that are not led by their preferred replica.
    LeaderRebalance,
    /// Look for leaderless partitions that allow an unclean election.
    UncleanElection,
    /// Retry the topic creations that the administrator has requested.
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
    /// A request may have exceeded `request.timeout.ms`.
    RequestTimeout,
    /// Connect to a broker again.
    Reconnect,
    /// Request metadata.
    Metadata,
    /// Consumer and administrator: the timeout of a call, such as `commitSync()`, may be over.
    CallTimeout,
    /// Consumer and admin client: retry a request that the coordinator rejected.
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
    /// Any process that reads without a consumer group: a backoff or a timeout may have expired.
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
    /// Producer: a rate limit now allows the next record.
    SourceLimit,
    /// Producer: send the next of the records that the scenario lists explicitly.
    Listed,
    /// Consumer: the application has processed a record.
    Processed(u32),
    /// Consumer: a worker may have processed its record.
    Workers,
    /// Kafka Streams: a commit may be due.
    Commit,
    /// Any application: replace a producer after a fatal error.
    Reopen,
    /// Another broker: a timeout may be over, such as the visibility timeout of a message.
    Visibility,
    /// System around Kafka: handle or send the next request.
    Request,
    /// Service: a request to the schema registry may have timed out.
    Registry,
    /// Connect and MirrorMaker: flush the source offsets.
    Flush,
}

impl From<AppTimer> for Timer {
    fn from(timer: AppTimer) -> Self {
        Self::App(timer)
    }
}
