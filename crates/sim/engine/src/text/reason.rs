//! Reasons and steps in facts: small enums with their texts.

use super::{Field, FieldValue};
use partitura_format::table;

/// Declares enums whose variants have texts: first the text for a trace, then the one for the page, if it is different.
/// Names in braces are fields of the fact. Brackets contain the settings that a reason depends on.
macro_rules! reasons {
    ($($(#[$doc:meta])* $name:ident {
        $($variant:ident: $trace:literal $(, $page:literal)? $([$($setting:literal),*])?;)*
    })*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum $name {
            $(#[doc = $trace] $(#[doc = $page])? $variant,)*
        }

        impl $name {
            /// The text of this reason in a line of the trace.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => $trace,)* }
            }

            /// The text of this reason on the web page.
            #[must_use]
            pub fn words(self) -> &'static str {
                match self { $(Self::$variant => [$($page,)? $trace][0],)* }
            }

            /// The settings that the reason depends on.
            #[must_use]
            pub fn settings(self) -> &'static [&'static str] {
                match self { $(Self::$variant => &[$($($setting),*)?],)* }
            }
        }

        impl Field for $name {
            #[inline(never)]
            fn tell(self, name: &'static str, tell: &mut dyn FnMut(&'static str, FieldValue)) {
                tell(name, FieldValue::Reason(Reason::$name(self)));
            }
        }
    )*

        /// A value of any enum that `reasons!` declares, for use in text templates.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs)] // Each variant has the name of its type.
        pub enum Reason {
            $($name($name),)*
        }

        impl Reason {
            /// The text of this reason in a line of the trace.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$name(reason) => reason.name(),)* }
            }

            /// The text of this reason on the web page.
            #[must_use]
            pub fn words(self) -> &'static str {
                match self { $(Self::$name(reason) => reason.words(),)* }
            }
        }

        #[cfg(test)]
        pub(crate) const SETTINGS: &[&str] = &[$($($($($setting,)*)?)*)*];
    };
}

reasons! {
    /// Why a broker was fenced.
    FenceWhy {
        SessionExpired: "no heartbeat for broker.session.timeout.ms"
            ["broker.session.timeout.ms", "broker.heartbeat.interval.ms"];
        ShutDown: "it has stopped", "it has shut down";
        Restarted: "it has registered again", "it has restarted";
    }

    /// Why a replica was elected leader. The usual reasons have an empty text in the trace.
    Election {
        First: "", "the first live replica in the assignment" ["replication.factor"];
        FromIsr: "", "the first live replica in the ISR" ["replication.factor"];
        Preferred: ", the preferred leader", "the preferred leader, which is in sync again"
            ["auto.leader.rebalance.enable", "leader.imbalance.check.interval.seconds"];
        FromElr: ", from the ELR", "the ISR is empty, and this replica in the ELR has all committed records"
            ["eligible.leader.replicas.version", "min.insync.replicas"];
        LastKnown: ", the last known leader", "ISR and ELR are empty, and it is the last known leader"
            ["eligible.leader.replicas.version", "min.insync.replicas"];
        Unclean: ", UNCLEAN", "an unclean election, so records that it lacks are lost"
            ["unclean.leader.election.enable"];
    }

    /// Where a consumer's position comes from.
    PositionWhy {
        Reset: "auto.offset.reset" ["auto.offset.reset"];
        Committed: "committed offset", "the group's committed offset";
        Seek: "seek()", "the application called seek()";
    }

    /// Why a batch left the accumulator.
    BatchWhy {
        Full: "full", "it is full" ["batch.size"];
        Linger: "linger.ms is over" ["linger.ms"];
        Retry: "retry", "retry.backoff.ms is over" ["retry.backoff.ms"];
        Split: "was split", "it was part of a batch that was too large" ["batch.size"];
        MemoryExhausted: "buffer.memory is exhausted", "buffer.memory is used up" ["buffer.memory"];
        Along: "goes along", "another batch goes to the same broker" ["batch.size"];
        Flush: "flush", "the application waits for all its records" [];
    }

    /// The state of a group, by Kafka's name (`ClassicGroupState`).
    GroupStateName {
        Empty: "Empty";
        PreparingRebalance: "PreparingRebalance";
        CompletingRebalance: "CompletingRebalance";
        Stable: "Stable";
        Dead: "Dead";
        Assigning: "Assigning";
        Reconciling: "Reconciling";
    }

    /// Why the epoch of a consumer group was raised (KIP-848).
    EpochWhy {
        MemberJoined: "a member came", "a member joined" ["group.protocol"];
        SubscriptionChanged: "a member reads other topics", "new subscription" ["group.protocol"];
        PartitionsChanged: "the partitions are others", "new partitions" ["group.protocol"];
        MemberLeft: "a member left" ["group.protocol"];
        SessionExpired: "a session ended", "a member timed out" ["group.consumer.session.timeout.ms"];
        RevocationTimedOut:
            "a member gave nothing up in time", "a member did not give up its partitions in time" ["max.poll.interval.ms"];
    }

    /// A member's step towards its target assignment (KIP-848).
    ReconcileStep {
        Revoke: "is to give up", "told {consumer} to give up {partitions} partitions before it leaves epoch {epoch}";
        Released:
            "has given up", "learned that {consumer} gave up {partitions} partitions, which are free now: epoch \
                             {epoch}";
        Assign: "gets", "told {consumer} to take {partitions} free partitions, in epoch {epoch}";
        Enter: "keeps", "let {consumer} keep its {partitions} partitions in epoch {epoch}, without a pause";
    }

    /// Why an application paused a partition.
    PauseWhy {
        NotDue: "its next record is not due", "its next record is not due yet";
        Stopped: "stopped at a record", "it cannot process the next record, and does not skip it";
        ForwardFailed: "its copy is not stored", "the copy of the next record cannot be written";
    }

    /// A change in the delivery state of records in a share group (KIP-932).
    ShareStep {
        Acquired: "acquired by",
            "gave {records} of {partition} from offset {first} to {member}, delivery {delivery_count}: no other \
             consumer gets them until the lock ends";
        Accepted: "accepted by",
            "finished {records} of {partition} from offset {first}: {member} accepted them, delivery {delivery_count}";
        Released: "released by",
            "may give {records} of {partition} from offset {first} to others: {member} released them, delivery \
             {delivery_count}";
        Rejected: "rejected by",
            "archived {records} of {partition} from offset {first}: {member} rejected them, delivery {delivery_count}";
        Renewed: "lock renewed by",
            "renewed the lock on {records} of {partition} from offset {first}: {member} needs longer, delivery \
             {delivery_count}";
        LockExpired: "lock expired of",
            "may give {records} of {partition} from offset {first} to others: {member} did not answer within \
             group.share.record.lock.duration.ms, delivery {delivery_count}"
            ["group.share.record.lock.duration.ms"];
        SessionEnded: "session ended of",
            "may give {records} of {partition} from offset {first} to others: {member} is gone, delivery \
             {delivery_count}";
        Archived: "archived, had last by",
            "archived {records} of {partition} from offset {first}: {member} had them last, and \
             group.share.delivery.count.limit allows {delivery_count} deliveries"
            ["group.share.delivery.count.limit"];
        AcknowledgeRefused: "acknowledgement refused of",
            "refused a late acknowledgement of {records} of {partition} from offset {first}: {member} no longer has \
             them"
            ["group.share.record.lock.duration.ms"];
        DeadLettered: "dead-lettered, had last by",
            "wrote {records} of {partition} from offset {first} to the DLQ: {member} had them last, \
             delivery {delivery_count}"
            ["errors.deadletterqueue.topic.name"];
        DeadLetterLost: "lost their dead letter, had last by",
            "gave up writing {records} of {partition} from offset {first} to the DLQ, and archived them \
             anyway: {member} had them last, delivery {delivery_count}"
            ["errors.deadletterqueue.topic.name"];
    }
}

table! {
    /// Why a coordinator aborts a transaction and fences its producer.
    #[derive(Hash)]
    pub enum FenceProducerWhy {
        /// `transaction.timeout.ms` is over.
        Timeout = "transaction.timeout.ms is over",
        /// Another producer has called `initTransactions()`.
        NewProducer = "a new producer has the same transactional.id",
    }
}
