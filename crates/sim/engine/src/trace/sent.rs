//! A summary of a request or response, in the form that the trace stores.

use crate::base::{ErrorCode, NodeId, Offset, PartitionId};
use crate::wire::{Acks, Api, FetchedPartition, Message, RequestBody, ResponseBody};

/// A summary of a sent message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)] // Plain data.
pub struct Sent {
    /// The receiver.
    pub to: NodeId,
    pub api: Api,
    pub response: bool,
    /// The first partition with records or an error, or else the first partition in the message.
    pub partition: Option<PartitionId>,
    /// Number of other partitions in the message.
    pub more: u16,
    /// `acks` of a Produce request.
    pub acks: Option<Acks>,
    /// The requested offset, or the offset of the first record.
    pub offset: Offset,
    /// Number of records in the message.
    pub records: u32,
    /// The first error in the message.
    pub error: ErrorCode,
    /// Size on the wire, in bytes.
    pub bytes: u32,
}

impl Sent {
    /// Summarises a message. `Api::Metadata` is only a placeholder, which each request and response overwrites.
    #[must_use]
    pub(crate) fn from_message(to: NodeId, message: &Message, bytes: u32) -> Self {
        let mut sent = Sent {
            to,
            api: Api::Metadata,
            response: false,
            partition: None,
            more: 0,
            acks: None,
            offset: Offset::ZERO,
            records: 0,
            error: ErrorCode::None,
            bytes,
        };
        match message {
            Message::Request(request) => {
                sent.api = request.body.api();
                sent.describe_request(&request.body);
            }
            Message::Accepted(_) | Message::Disconnect(_) | Message::Work(_) => {}
            Message::Response(response) => {
                sent.api = response.body.api();
                sent.response = true;
                sent.error = response.body.error();
                sent.describe_response(&response.body);
            }
        }
        sent
    }

    /// Returns the text template for the message's line in a trace.
    pub(super) fn line(&self) -> String {
        let fetches = matches!(self.api, Api::Fetch | Api::FetchMetadataLog);
        let nothing_new = self.records == 0 && self.error == ErrorCode::None;
        let parts = [
            ("{api}", true),
            (" response", self.response),
            (" {partition}", self.partition.is_some()),
            (" at {offset}", self.api == Api::OffsetCommit && !self.response),
            (" from {offset}", fetches && !self.response),
            (" nothing new", fetches && self.response && nothing_new),
            (" and {more} more", self.more > 0),
            (" {records}", self.records > 0),
            (" acks={acks}", self.acks.is_some()),
            (" {error}", self.error != ErrorCode::None),
        ];
        parts
            .iter()
            .filter(|(_, is_there)| *is_there)
            .map(|(part, _)| *part)
            .collect()
    }

    /// Returns the text template for the sentence that describes the message in the UI.
    pub(super) fn sentence(&self) -> &'static str {
        let has_partition = self.partition.is_some();
        let is_response = self.response;
        match (self.api, is_response, has_partition) {
            _ if self.error != ErrorCode::None && has_partition => "answered {api} of {to} for {partition}: {error}",
            _ if self.error != ErrorCode::None => "answered {api} of {to}: {error}",
            (Api::Produce, false, true) => "sent {records} for {partition} to {to}, acks={acks}",
            (Api::Produce, true, true) => "told {to} that its records for {partition} are stored",
            (Api::Fetch, false, true) => "asked {to} for records of {partition} from offset {offset}",
            (Api::Fetch, true, true) if self.records > 0 => "sent {records} of {partition} to {to}",
            (Api::Fetch | Api::FetchMetadataLog, true, _) if self.records == 0 => "told {to} that there is nothing new",
            (Api::FetchMetadataLog, false, _) => "asked {to} for the metadata log from {offset}",
            (Api::FetchMetadataLog, true, _) => "sent {to} more of the metadata log",
            (Api::BrokerHeartbeat, false, _) => "sent {to} a heartbeat",
            (Api::OffsetCommit, false, true) => "asked {to} to store offset {offset} of {partition}",
            (_, false, _) => "sent {api} to {to}",
            (_, true, _) => "answered {api} of {to}",
        }
    }

    /// Fills in the details of a request. The summary names its first partition, and counts the others in `more`.
    fn describe_request(&mut self, body: &RequestBody) {
        match body {
            RequestBody::Produce(produce) => {
                self.acks = Some(produce.acks);
                self.partition = produce.batches.first().map(|(partition, _)| *partition);
                self.more = others(produce.batches.len());
                self.records = produce.batches.iter().map(|(_, batch)| batch.len()).sum();
            }
            RequestBody::Fetch(fetch) => {
                if let Some(first) = fetch.partitions.first() {
                    self.partition = Some(first.partition);
                    self.offset = first.fetch_offset;
                }
                self.more = others(fetch.partitions.len());
            }
            RequestBody::OffsetCommit(commit) => {
                if let Some((partition, committed)) = commit.offsets.first() {
                    self.partition = Some(*partition);
                    self.offset = committed.offset;
                }
                self.more = others(commit.offsets.len());
            }
            RequestBody::ShareFetch(request) => {
                self.partition = request.partitions.first().map(|p| p.partition);
                self.more = others(request.partitions.len());
            }
            RequestBody::FetchMetadataLog(request) => self.offset = Offset(request.from),
            _ => {}
        }
    }

    /// Fills in the details of a response. The summary names one partition, if possible one with records or an error,
    /// and counts the others in `more`.
    fn describe_response(&mut self, body: &ResponseBody) {
        match body {
            ResponseBody::Produce(produced) => {
                let failed = produced.partitions.iter().find(|p| p.error != ErrorCode::None);
                if let Some(first) = failed.or_else(|| produced.partitions.first()) {
                    self.partition = Some(first.partition);
                    self.offset = first.base_offset;
                }
                self.more = others(produced.partitions.len());
            }
            ResponseBody::Fetch(fetched) => {
                let has_news = |p: &&FetchedPartition| !p.entries.is_empty() || p.error != ErrorCode::None;
                let mut with_news = fetched.partitions.iter().filter(has_news);
                if let Some(first) = with_news.next() {
                    self.partition = Some(first.partition);
                    self.offset = first.entries.first().map_or(Offset::ZERO, |e| e.base_offset);
                    // `others` takes the total, which includes `first`.
                    self.more = others(with_news.count() + 1);
                }
                self.records = fetched
                    .partitions
                    .iter()
                    .flat_map(|p| &p.entries)
                    .map(|e| e.batch.len())
                    .sum();
            }
            ResponseBody::ShareFetch(fetched) => {
                let with_records = fetched.partitions.iter().filter(|p| !p.acquired.is_empty());
                let first = with_records.clone().next().or_else(|| fetched.partitions.first());
                if let Some(first) = first {
                    self.partition = Some(first.partition);
                    self.offset = first.acquired.first().map_or(Offset::ZERO, |range| range.first);
                }
                self.more = others(fetched.partitions.len());
                let ranges = with_records.flat_map(|p| &p.acquired);
                let records: u64 = ranges.map(|range| range.span().offsets()).sum();
                self.records = u32::try_from(records).unwrap_or(u32::MAX);
            }
            ResponseBody::FetchMetadataLog(fetched) => {
                self.offset = Offset(fetched.from);
                self.records = u32::try_from(fetched.records.len()).unwrap_or(u32::MAX);
            }
            _ => {}
        }
    }
}

fn others(count: usize) -> u16 {
    u16::try_from(count.saturating_sub(1)).unwrap_or(u16::MAX)
}
