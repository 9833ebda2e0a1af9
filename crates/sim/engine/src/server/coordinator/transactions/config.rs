//! The transaction coordinator's settings, by Kafka's names and with Kafka's defaults (`TransactionLogConfig`,
//! `TransactionStateManagerConfig`).

use crate::base::{Micros, config};

config! {
    /// The transaction coordinator's settings.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct TransactionConfig as transaction_settings {
        /// The protocol of transactions. With 2, each transaction has its own epoch, so a late request cannot end up in
        /// the next one. 0 and 1 are the protocol before Kafka 4.0.
        #[setting(1600, transaction.version, Transactions, number(0, 2))]
        pub version: u8 = 2,
        /// Largest transaction.timeout.ms that a producer may ask for.
        #[setting(1610, transaction.max.timeout.ms, Transactions, millis(1, YEARS_MS))]
        pub max_timeout_us: Micros = 900_000_000,
        /// How often a coordinator looks for transactions that have timed out. They stay open up to this much longer.
        #[setting(1620, transaction.abort.timed.out.transaction.cleanup.interval.ms, Transactions, millis(100, HOUR_MS))]
        pub abort_interval_us: Micros = 10_000_000,
        /// How long a coordinator remembers a transactional id that is not used. Its producer cannot continue after
        /// that.
        #[setting(1630, transactional.id.expiration.ms, Transactions, millis(1, YEARS_MS))]
        pub id_expiration_us: Micros = 604_800_000_000,
        /// How often a coordinator looks for transactional ids that have expired.
        #[setting(1640, transaction.remove.expired.transaction.cleanup.interval.ms, Transactions, millis(100, HOUR_MS))]
        pub expiration_interval_us: Micros = 3_600_000_000,
        /// Number of partitions of __transaction_state. Their leaders share the coordination of the transactions.
        #[setting(1650, transaction.state.log.num.partitions, Transactions, number(1, 1_000))]
        pub partitions: u16 = 50,
        /// Number of replicas of __transaction_state. With fewer brokers than this, Kafka cannot create it, and no
        /// transaction begins.
        #[setting(1660, transaction.state.log.replication.factor, Transactions, number(1, Limits::MAX_BROKERS as u64))]
        pub replication_factor: u8 = 3,
        /// The min.insync.replicas of __transaction_state.
        #[setting(1670, transaction.state.log.min.isr, Transactions, number(1, Limits::MAX_BROKERS as u64))]
        pub min_insync_replicas: u8 = 2,
    }
}
