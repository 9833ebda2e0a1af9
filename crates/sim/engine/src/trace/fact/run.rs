//! Facts about the run as a whole, and about the messages and connections between nodes.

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
    /// A key rule was refused, because it needs more distinct keys than the simulation can hold.
    69 KeyRuleRefused { keys: u64 } is MILESTONE =>
        trace "refused: no room for {keys} keys",
        page "could not use {keys} keys: that is too many",
    /// The node sent a message to another node.
    2 Sent(sent: Sent) =>
        trace "",
        page sent.sentence(),
    /// The node closed a connection, because a response timed out or because there is no other way to report an error.
    3 Disconnected { from: NodeId } =>
        trace "closes its connection to {from}",
        page "closed its connection to {from}",
    /// Broker: responded to a real client with an error that a test has injected.
    232 ErrorInjected { client: NodeId, error: ErrorCode } is MILESTONE =>
        trace "answers {client} with the injected error {error}",
        page "answered {client} with the injected error {error}",
        mark Symptom "injected error",
    /// Broker: stored a write of a real client, but the connection broke before the response arrived.
    234 AnswerLost { client: NodeId } is MILESTONE =>
        trace "its answer to {client} is lost",
        page "stored the records of {client}, but the connection broke before the answer arrived",
        settings &["enable.idempotence"],
        mark Symptom "answer lost",
    /// Real client: received fetched records. The brokers cannot know whether it processes them.
    235 FetchedExternally { partition: PartitionId, from: Offset, offsets: u32 } =>
        trace "fetched {partition} from {from}, offsets: {offsets}",
        page "fetched {partition} from offset {from} on",
    /// The peer closed a connection, or the connection could not be established.
    4 ConnectionLost { with: NodeId } =>
        trace "lost its connection to {with}",
        page "lost its connection to {with}",
}}}
