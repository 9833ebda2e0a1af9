//! Kafka's error codes.

use std::fmt;

macro_rules! errors {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $kafka:literal, $retriable:literal, $refresh:literal;)*) => {
        /// The error of a response, with Kafka's code and name (`org.apache.kafka.common.protocol.Errors`).
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[repr(i16)]
        #[allow(missing_docs)] // Each has Kafka's name.
        pub enum ErrorCode {
            $($(#[$doc])* $name = $code,)*
        }

        impl ErrorCode {
            /// All codes.
            pub const ALL: &[ErrorCode] = &[$(ErrorCode::$name),*];

            /// Kafka's name, such as `NOT_LEADER_OR_FOLLOWER`.
            pub fn name(self) -> &'static str {
                match self { $(ErrorCode::$name => $kafka,)* }
            }

            /// Whether a client may repeat the request.
            pub fn is_retriable(self) -> bool {
                match self { $(ErrorCode::$name => $retriable,)* }
            }

            /// Whether a client should refresh its metadata before it retries (`InvalidMetadataException`).
            pub fn refreshes_metadata(self) -> bool {
                match self { $(ErrorCode::$name => $refresh,)* }
            }
        }
    };
}

errors! {
    /// No error.
    None = 0, "NONE", false, false;
    /// The offset is not in the log.
    OffsetOutOfRange = 1, "OFFSET_OUT_OF_RANGE", false, false;
    /// The broker does not know the partition.
    UnknownTopicOrPartition = 3, "UNKNOWN_TOPIC_OR_PARTITION", true, true;
    /// The partition has no leader.
    LeaderNotAvailable = 5, "LEADER_NOT_AVAILABLE", true, true;
    /// This broker is not the partition's leader.
    NotLeaderOrFollower = 6, "NOT_LEADER_OR_FOLLOWER", true, true;
    /// The request timed out.
    RequestTimedOut = 7, "REQUEST_TIMED_OUT", true, false;
    /// A batch is larger than `max.message.bytes`.
    MessageTooLarge = 10, "MESSAGE_TOO_LARGE", false, false;
    /// The connection closed before the response arrived.
    NetworkException = 13, "NETWORK_EXCEPTION", true, true;
    /// The coordinator is still loading its groups and offsets.
    CoordinatorLoadInProgress = 14, "COORDINATOR_LOAD_IN_PROGRESS", true, false;
    /// There is no coordinator yet.
    CoordinatorNotAvailable = 15, "COORDINATOR_NOT_AVAILABLE", true, false;
    /// This broker does not coordinate the group.
    NotCoordinator = 16, "NOT_COORDINATOR", true, false;
    /// The ISR is smaller than `min.insync.replicas`, and nothing was written.
    NotEnoughReplicas = 19, "NOT_ENOUGH_REPLICAS", true, false;
    /// The batch was written, but the ISR is smaller than `min.insync.replicas`.
    NotEnoughReplicasAfterAppend = 20, "NOT_ENOUGH_REPLICAS_AFTER_APPEND", true, false;
    /// The request has an older generation of the group.
    IllegalGeneration = 22, "ILLEGAL_GENERATION", false, false;
    /// The members have no assignor in common.
    InconsistentGroupProtocol = 23, "INCONSISTENT_GROUP_PROTOCOL", false, false;
    /// The group does not know the member.
    UnknownMemberId = 25, "UNKNOWN_MEMBER_ID", false, false;
    /// The session timeout is outside the broker's bounds.
    InvalidSessionTimeout = 26, "INVALID_SESSION_TIMEOUT", false, false;
    /// The group is rebalancing, and the member must join again.
    RebalanceInProgress = 27, "REBALANCE_IN_PROGRESS", false, false;
    /// The client's user has no ACL for this on the topic.
    TopicAuthorizationFailed = 29, "TOPIC_AUTHORIZATION_FAILED", false, false;
    /// The client's user has no ACL for this on the group.
    GroupAuthorizationFailed = 30, "GROUP_AUTHORIZATION_FAILED", false, false;
    /// The client's user has no ACL for this on the transactional id.
    TransactionalIdAuthorizationFailed = 53, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", false, false;
    /// The client's user has no ACL for this on the cluster.
    ClusterAuthorizationFailed = 31, "CLUSTER_AUTHORIZATION_FAILED", false, false;
    /// The client could not authenticate.
    SaslAuthenticationFailed = 58, "SASL_AUTHENTICATION_FAILED", false, false;
    /// The cluster has not finalized the feature, or a broker's version does not know the levels.
    UnsupportedVersion = 35, "UNSUPPORTED_VERSION", false, false;
    /// A topic with this name exists.
    TopicAlreadyExists = 36, "TOPIC_ALREADY_EXISTS", false, false;
    /// The number of partitions is invalid.
    InvalidPartitions = 37, "INVALID_PARTITIONS", false, false;
    /// The replication factor is zero, or larger than the number of brokers.
    InvalidReplicationFactor = 38, "INVALID_REPLICATION_FACTOR", false, false;
    /// The replica assignment is invalid.
    InvalidReplicaAssignment = 39, "INVALID_REPLICA_ASSIGNMENT", false, false;
    /// This controller is not the active one.
    NotController = 41, "NOT_CONTROLLER", true, false;
    /// The request is invalid.
    InvalidRequest = 42, "INVALID_REQUEST", false, false;
    /// The sequence number does not follow the last one.
    OutOfOrderSequenceNumber = 45, "OUT_OF_ORDER_SEQUENCE_NUMBER", false, false;
    /// The batch is already in the log.
    DuplicateSequenceNumber = 46, "DUPLICATE_SEQUENCE_NUMBER", false, false;
    /// The producer epoch is older than the latest one.
    InvalidProducerEpoch = 47, "INVALID_PRODUCER_EPOCH", false, false;
    /// The broker does not know the producer id.
    UnknownProducerId = 59, "UNKNOWN_PRODUCER_ID", false, false;
    /// The request carries an older leader epoch than the broker knows.
    FencedLeaderEpoch = 74, "FENCED_LEADER_EPOCH", true, true;
    /// The request carries a newer leader epoch than the broker knows.
    UnknownLeaderEpoch = 75, "UNKNOWN_LEADER_EPOCH", true, false;
    /// The request has an older broker epoch than the controller knows.
    StaleBrokerEpoch = 77, "STALE_BROKER_EPOCH", false, false;
    /// The high watermark is not reliable yet, because it has not reached the start offset of the new leader's epoch.
    OffsetNotAvailable = 78, "OFFSET_NOT_AVAILABLE", true, false;
    /// A follower has asked for an offset that is only in the remote store (KIP-405).
    OffsetMovedToTieredStorage = 109, "OFFSET_MOVED_TO_TIERED_STORAGE", false, false;
    /// The member must join again with the member id in this response (KIP-394).
    MemberIdRequired = 79, "MEMBER_ID_REQUIRED", false, false;
    /// The preferred leader is dead or not in sync.
    PreferredLeaderNotAvailable = 80, "PREFERRED_LEADER_NOT_AVAILABLE", true, true;
    /// The group has `group.max.size` members (KIP-389).
    GroupMaxSizeReached = 81, "GROUP_MAX_SIZE_REACHED", false, false;
    /// Another process has joined with the same `group.instance.id` (KIP-345).
    FencedInstanceId = 82, "FENCED_INSTANCE_ID", false, false;
    /// No eligible leader is alive.
    EligibleLeadersNotAvailable = 83, "ELIGIBLE_LEADERS_NOT_AVAILABLE", true, true;
    /// The partition already has the right leader.
    ElectionNotNeeded = 84, "ELECTION_NOT_NEEDED", true, true;
    /// The update is based on an outdated version.
    InvalidUpdateVersion = 95, "INVALID_UPDATE_VERSION", false, false;
    /// A broker with this id is already alive.
    DuplicateBrokerRegistration = 101, "DUPLICATE_BROKER_REGISTRATION", false, false;
    /// The broker is not registered.
    BrokerIdNotRegistered = 102, "BROKER_ID_NOT_REGISTERED", false, false;
    /// A proposed ISR member is fenced, shutting down or newly registered.
    IneligibleReplica = 107, "INELIGIBLE_REPLICA", false, false;
    /// The request changed the leader, and the sender is no longer the leader.
    NewLeaderElected = 108, "NEW_LEADER_ELECTED", false, false;
    /// Another live member has this `group.instance.id` (KIP-848).
    UnreleasedInstanceId = 111, "UNRELEASED_INSTANCE_ID", false, false;
    /// The group has members, so it cannot be deleted.
    NonEmptyGroup = 68, "NON_EMPTY_GROUP", false, false;
    /// The group does not exist.
    GroupIdNotFound = 69, "GROUP_ID_NOT_FOUND", false, false;
    /// The coordinator knows another member epoch. The member must drop its partitions and join again (KIP-848).
    FencedMemberEpoch = 110, "FENCED_MEMBER_EPOCH", false, false;
    /// The coordinator does not have the requested assignor (KIP-848).
    UnsupportedAssignor = 112, "UNSUPPORTED_ASSIGNOR", false, false;
    /// The member epoch is out of date. The member must retry after its next heartbeat (KIP-848).
    StaleMemberEpoch = 113, "STALE_MEMBER_EPOCH", false, false;
    /// A share consumer acknowledged a record that it does not hold (KIP-932).
    InvalidRecordState = 121, "INVALID_RECORD_STATE", false, false;
    /// An error without a code of its own.
    UnknownServerError = -1, "UNKNOWN_SERVER_ERROR", false, false;
    /// A batch is larger than a segment.
    RecordListTooLarge = 18, "RECORD_LIST_TOO_LARGE", false, false;
    /// A record's timestamp is too far from the broker's clock.
    InvalidTimestamp = 32, "INVALID_TIMESTAMP", false, false;
    /// The topic's settings forbid the request.
    PolicyViolation = 44, "POLICY_VIOLATION", false, false;
    /// A setting is invalid.
    InvalidConfig = 40, "INVALID_CONFIG", false, false;
    /// The state of the transaction does not allow the request.
    InvalidTxnState = 48, "INVALID_TXN_STATE", false, false;
    /// The producer id is not that of the transactional id.
    InvalidProducerIdMapping = 49, "INVALID_PRODUCER_ID_MAPPING", false, false;
    /// The timeout is above `transaction.max.timeout.ms`.
    InvalidTransactionTimeout = 50, "INVALID_TRANSACTION_TIMEOUT", false, false;
    /// The last change of the transaction is not finished yet.
    ConcurrentTransactions = 51, "CONCURRENT_TRANSACTIONS", true, false;
    /// A newer coordinator has written a marker for this producer.
    TransactionCoordinatorFenced = 52, "TRANSACTION_COORDINATOR_FENCED", false, false;
    /// A record is invalid, such as one without a key in a compacted topic.
    InvalidRecord = 87, "INVALID_RECORD", false, false;
    /// An open transaction has offsets for the partition (KIP-447).
    UnstableOffsetCommit = 88, "UNSTABLE_OFFSET_COMMIT", true, false;
    /// A newer producer has the same transactional id.
    ProducerFenced = 90, "PRODUCER_FENCED", false, false;
    /// The transaction has failed, but the producer can abort it and continue.
    TransactionAbortable = 120, "TRANSACTION_ABORTABLE", false, false;
    /// The partition is not being reassigned.
    NoReassignmentInProgress = 85, "NO_REASSIGNMENT_IN_PROGRESS", false, false;
    /// Offsets cannot be deleted while a member reads their topic.
    GroupSubscribedToTopic = 86, "GROUP_SUBSCRIBED_TO_TOPIC", false, false;
    /// The name of the topic is invalid, or no client may write the topic.
    InvalidTopicException = 17, "INVALID_TOPIC_EXCEPTION", false, false;
    /// The `group.id` is empty.
    InvalidGroupId = 24, "INVALID_GROUP_ID", false, false;

    // Only real clients receive the codes below. A test can inject each of them.
    CorruptMessage = 2, "CORRUPT_MESSAGE", true, false;
    InvalidFetchSize = 4, "INVALID_FETCH_SIZE", false, false;
    BrokerNotAvailable = 8, "BROKER_NOT_AVAILABLE", false, false;
    ReplicaNotAvailable = 9, "REPLICA_NOT_AVAILABLE", true, true;
    StaleControllerEpoch = 11, "STALE_CONTROLLER_EPOCH", false, false;
    OffsetMetadataTooLarge = 12, "OFFSET_METADATA_TOO_LARGE", false, false;
    InvalidRequiredAcks = 21, "INVALID_REQUIRED_ACKS", false, false;
    InvalidCommitOffsetSize = 28, "INVALID_COMMIT_OFFSET_SIZE", false, false;
    UnsupportedSaslMechanism = 33, "UNSUPPORTED_SASL_MECHANISM", false, false;
    IllegalSaslState = 34, "ILLEGAL_SASL_STATE", false, false;
    UnsupportedForMessageFormat = 43, "UNSUPPORTED_FOR_MESSAGE_FORMAT", false, false;
    SecurityDisabled = 54, "SECURITY_DISABLED", false, false;
    OperationNotAttempted = 55, "OPERATION_NOT_ATTEMPTED", false, false;
    KafkaStorageError = 56, "KAFKA_STORAGE_ERROR", true, true;
    LogDirNotFound = 57, "LOG_DIR_NOT_FOUND", false, false;
    ReassignmentInProgress = 60, "REASSIGNMENT_IN_PROGRESS", false, false;
    DelegationTokenAuthDisabled = 61, "DELEGATION_TOKEN_AUTH_DISABLED", false, false;
    DelegationTokenNotFound = 62, "DELEGATION_TOKEN_NOT_FOUND", false, false;
    DelegationTokenOwnerMismatch = 63, "DELEGATION_TOKEN_OWNER_MISMATCH", false, false;
    DelegationTokenRequestNotAllowed = 64, "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED", false, false;
    DelegationTokenAuthorizationFailed = 65, "DELEGATION_TOKEN_AUTHORIZATION_FAILED", false, false;
    DelegationTokenExpired = 66, "DELEGATION_TOKEN_EXPIRED", false, false;
    InvalidPrincipalType = 67, "INVALID_PRINCIPAL_TYPE", false, false;
    FetchSessionIdNotFound = 70, "FETCH_SESSION_ID_NOT_FOUND", true, false;
    InvalidFetchSessionEpoch = 71, "INVALID_FETCH_SESSION_EPOCH", true, false;
    ListenerNotFound = 72, "LISTENER_NOT_FOUND", true, true;
    TopicDeletionDisabled = 73, "TOPIC_DELETION_DISABLED", false, false;
    UnsupportedCompressionType = 76, "UNSUPPORTED_COMPRESSION_TYPE", false, false;
    ThrottlingQuotaExceeded = 89, "THROTTLING_QUOTA_EXCEEDED", true, false;
    ResourceNotFound = 91, "RESOURCE_NOT_FOUND", false, false;
    DuplicateResource = 92, "DUPLICATE_RESOURCE", false, false;
    UnacceptableCredential = 93, "UNACCEPTABLE_CREDENTIAL", false, false;
    InconsistentVoterSet = 94, "INCONSISTENT_VOTER_SET", false, false;
    FeatureUpdateFailed = 96, "FEATURE_UPDATE_FAILED", false, false;
    PrincipalDeserializationFailure = 97, "PRINCIPAL_DESERIALIZATION_FAILURE", false, false;
    SnapshotNotFound = 98, "SNAPSHOT_NOT_FOUND", false, false;
    PositionOutOfRange = 99, "POSITION_OUT_OF_RANGE", false, false;
    UnknownTopicId = 100, "UNKNOWN_TOPIC_ID", true, true;
    InconsistentTopicId = 103, "INCONSISTENT_TOPIC_ID", true, true;
    InconsistentClusterId = 104, "INCONSISTENT_CLUSTER_ID", false, false;
    TransactionalIdNotFound = 105, "TRANSACTIONAL_ID_NOT_FOUND", false, false;
    FetchSessionTopicIdError = 106, "FETCH_SESSION_TOPIC_ID_ERROR", true, false;
    MismatchedEndpointType = 114, "MISMATCHED_ENDPOINT_TYPE", false, false;
    UnsupportedEndpointType = 115, "UNSUPPORTED_ENDPOINT_TYPE", false, false;
    UnknownControllerId = 116, "UNKNOWN_CONTROLLER_ID", false, false;
    UnknownSubscriptionId = 117, "UNKNOWN_SUBSCRIPTION_ID", false, false;
    TelemetryTooLarge = 118, "TELEMETRY_TOO_LARGE", false, false;
    InvalidRegistration = 119, "INVALID_REGISTRATION", false, false;
    ShareSessionNotFound = 122, "SHARE_SESSION_NOT_FOUND", true, false;
    InvalidShareSessionEpoch = 123, "INVALID_SHARE_SESSION_EPOCH", true, false;
    FencedStateEpoch = 124, "FENCED_STATE_EPOCH", false, false;
    InvalidVoterKey = 125, "INVALID_VOTER_KEY", false, false;
    DuplicateVoter = 126, "DUPLICATE_VOTER", false, false;
    VoterNotFound = 127, "VOTER_NOT_FOUND", false, false;
    InvalidRegularExpression = 128, "INVALID_REGULAR_EXPRESSION", false, false;
    RebootstrapRequired = 129, "REBOOTSTRAP_REQUIRED", false, false;
    StreamsInvalidTopology = 130, "STREAMS_INVALID_TOPOLOGY", false, false;
    StreamsInvalidTopologyEpoch = 131, "STREAMS_INVALID_TOPOLOGY_EPOCH", false, false;
    StreamsTopologyFenced = 132, "STREAMS_TOPOLOGY_FENCED", false, false;
    ShareSessionLimitReached = 133, "SHARE_SESSION_LIMIT_REACHED", true, false;
    GroupDeletionFailed = 134, "GROUP_DELETION_FAILED", false, false;
    StreamsTopologyDescriptionUpdateFailed = 135, "STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED", false, false;
    ControllerIdNotRegistered = 136, "CONTROLLER_ID_NOT_REGISTERED", false, false;
}

impl ErrorCode {
    /// Whether this is an authorization or authentication error.
    pub fn is_auth_error(self) -> bool {
        matches!(
            self,
            Self::TopicAuthorizationFailed
                | Self::GroupAuthorizationFailed
                | Self::TransactionalIdAuthorizationFailed
                | Self::ClusterAuthorizationFailed
                | Self::SaslAuthenticationFailed
        )
    }
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
