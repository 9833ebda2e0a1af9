//! Brokers do not read from throttled clients.

use crate::{CheckContext, InvariantError};

/// **A broker does not read from the connection of a throttled client**: the connection stays muted until the throttle
/// time is over, or is closed (KIP-219, `ClientQuotaManager.throttle`, `ThrottledChannel`).
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for broker in context.touched_brokers() {
        context.count_check();
        if let Some((client, until)) = broker.throttled_but_read(context.world.now()) {
            let message = format!(
                "{} reads from {client}, which it holds back until {until} µs",
                broker.id()
            );
            return Err(InvariantError::new(message));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_read_from_a_throttled_connection_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.broker.producer_byte_rate = 200);
        assert_eq!(cluster.violation(), None);
        let leader = cluster.leader();
        cluster.world.corrupt_broker(leader).corrupt_throttled();
        assert_eq!(cluster.violation(), Some("throttled-unread"));
    }
}
