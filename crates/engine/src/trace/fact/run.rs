//! The facts of the run, and what passes between nodes.

macro_rules! run { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// A command of the user or the scenario.
    0 Commanded(command: CommandFact) is MILESTONE =>
        trace "",
        page "",
    /// The simulation reached its limit of records: the producers stop.
    1 RecordLimitReached { records: u64 } is MILESTONE =>
        trace "limit of {records} records reached, producers stop",
        page "reached its limit of {records} records: the producers stop",
        mark Symptom "record limit",
    /// A rule for keys was refused: it needs more keys than there is room for.
    69 KeyRuleRefused { keys: u64 } is MILESTONE =>
        trace "refused: no room for {keys} keys",
        page "could not use {keys} keys: that is too many",
    /// A message left for another node.
    2 Sent(sent: Sent) =>
        trace "",
        page sent.sentence(),
    /// Closed its connection, because an answer did not come in time or an error has no other answer.
    3 Disconnected { from: NodeId } =>
        trace "closes its connection to {from}",
        page "closed its connection to {from}",
    /// Broker: a request of a real client gets an error that a test has ordered.
    232 ErrorInjected { client: NodeId, error: ErrorCode } is MILESTONE =>
        trace "answers {client} with the injected error {error}",
        page "answered {client} with the injected error {error}",
        mark Symptom "injected error",
    /// Broker: has stored a write of a real client, but the connection broke before the answer arrived.
    234 AnswerLost { client: NodeId } is MILESTONE =>
        trace "its answer to {client} is lost",
        page "stored the records of {client}, but the connection broke before the answer arrived",
        settings &["enable.idempotence"],
        mark Symptom "answer lost",
    /// Real client: records have reached it. No broker knows what it does with them.
    235 FetchedExternally { partition: PartitionId, from: Offset, offsets: u32 } =>
        trace "fetched {partition} from {from}, offsets: {offsets}",
        page "fetched {partition} from offset {from} on",
    /// The other side closed a connection, or it could not be made.
    4 ConnectionLost { with: NodeId } =>
        trace "lost its connection to {with}",
        page "lost its connection to {with}",
}}}
