//! The action `redrive`. Like an operator, it looks up what the DLQ has, and asks the redrive client to send that back.

use crate::apps::application::{ConsumerRole, RedriveRequest};
use crate::apps::command::AppCommand;
use crate::base::{EventId, GroupIndex, NodeId, Offset};
use crate::sim::World;
use crate::sim::accounting::unread::{ShareLetterFilter, UnreadRange};

/// What a redrive asks of whom.
struct Redrive {
    /// The number of the consumer that reads the DLQ.
    client: u8,
    requests: Vec<RedriveRequest>,
}

impl World {
    /// Redrives a group's dead letters: all of them, or `only` the one at a partition and offset.
    ///
    /// # Errors
    /// Returns the reason if the action has no effect.
    pub(crate) fn redrive(
        &mut self,
        group: GroupIndex,
        only: Option<(u16, Offset)>,
        cause: EventId,
    ) -> Result<(), &'static str> {
        let Redrive { client, requests } = self.plan_redrive(group, only)?;
        self.downstreams[group].last_redrive.clone_from(&requests);
        self.send_app_command(NodeId::Consumer(client), AppCommand::Redrive(requests), cause);
        Ok(())
    }

    /// Whether a redrive of all of a group's dead letters would have an effect now.
    #[must_use]
    pub fn can_redrive(&self, group: GroupIndex) -> bool {
        self.plan_redrive(group, None).is_ok()
    }

    /// Returns the ranges of the group's DLQ to send back, or the reason why nothing can be. `only` selects a single
    /// dead letter, by its partition and offset.
    fn plan_redrive(&self, group: GroupIndex, only: Option<(u16, Offset)>) -> Result<Redrive, &'static str> {
        let focus = self.on(self.setup.topics_of(group)[0], group);
        let application = &focus.group().application;
        if application.stream_dlq().is_some() {
            return Err("Kafka Streams has no redrive: its DLQ is a topic for another group to read");
        }
        // If only the topic's share groups have dead letters, the user probably means those.
        let of_share_groups = focus.share_dlq_ranges(&ShareLetterFilter::Topic(focus.topic().name.clone()));
        let has_letters = |dlq: &[UnreadRange]| dlq.iter().any(UnreadRange::has_records);
        if !has_letters(&focus.unread_ranges(ConsumerRole::DeadLetter)) && has_letters(&of_share_groups) {
            return Err("share groups have no redrive: another group must read their DLQ");
        }
        if !application.has_dead_letters() {
            return Err("the group has no DLQ: see failure.policy");
        }
        if focus.partitions_for(ConsumerRole::DeadLetter).next().is_none() {
            return Err("the DLQ does not exist");
        }
        if focus.partitions_for(application.redrives_to()).next().is_none() {
            return Err("the topic that the dead letters would go to does not exist");
        }
        let (number, client) = focus
            .redrive_client()
            .ok_or("the consumer of the DLQ, which redrives, does not run")?;

        // Make one request for each partition. A redrive is pointless if one in progress covers all these dead letters.
        let mut requests = Vec::new();
        let mut is_any_new = false;
        for dlq in focus.unread_ranges(ConsumerRole::DeadLetter) {
            let partition = dlq.partition;
            let is_wanted = |offset: &Offset| only.is_none_or(|letter| letter == (partition.index, *offset));
            let wanted: Vec<Offset> = dlq
                .records_from(Offset::ZERO)
                .map(|(offset, _)| offset)
                .filter(is_wanted)
                .collect();
            if let (Some(&first), Some(&last)) = (wanted.first(), wanted.last()) {
                requests.push(RedriveRequest {
                    partition,
                    offsets: first..last + 1,
                    at_us: self.now,
                });
            }
            is_any_new |= wanted.iter().any(|&offset| {
                let sent_us = dlq.locate(offset).map_or(0, |(batch, index)| batch.sent_us(index));
                !client.is_asked_to_redrive(partition, offset, sent_us)
            });
        }

        if is_any_new {
            Ok(Redrive {
                client: number,
                requests,
            })
        } else if !requests.is_empty() {
            Err("the dead letters are being sent back already")
        } else if only.is_some() {
            Err("the DLQ has no dead letter at that offset")
        } else {
            Err("the DLQ has no dead letters")
        }
    }
}
