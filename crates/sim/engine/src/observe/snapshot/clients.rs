//! Views of the producers and the consumers.

use crate::apps::consumer_app::ConsumerApp;
use crate::base::NodeId;
use crate::client::consumer::ConsumerState;
use crate::client::producer::Producer;
use crate::observe::{ConsumerView, LastSentView, OwnedView, ProducerView};
use crate::sim::{Focus, ProcessState, RealMember};
use crate::trace::GroupStateName;

impl Focus<'_> {
    /// The topic's producers, with their numbers.
    pub(crate) fn producers(&self) -> impl Iterator<Item = (u8, &Producer)> {
        self.setup
            .producers_of(self.topic)
            .map(|number| (number, &self.nodes.producers[usize::from(number) - 1].0))
    }

    /// Describes the topic's simulated producers, and then the real Kafka clients that have written to it.
    pub(super) fn producer_views(&self) -> Vec<ProducerView> {
        let views = self.producers().map(|(number, producer)| ProducerView {
            node: NodeId::Producer(number),
            waiting: producer.waiting(),
            in_flight: producer.in_flight(),
            blocked: producer.is_blocked(),
            backlog: self.producer_backlog(number),
            last: producer.last_sent().map(|last| LastSentView {
                at_us: last.at_us,
                key: last.key,
                subject: last.subject,
                partition: u16::try_from(last.partition).unwrap_or(u16::MAX),
            }),
            buffered_bytes: producer.buffered_bytes(),
            throttled_until_us: producer.throttled_until(self.now),
        });
        // No broker knows what is buffered inside a real client.
        let real = self.writes().real_producers.iter().map(|number| ProducerView {
            node: NodeId::External(*number),
            waiting: 0,
            in_flight: 0,
            blocked: false,
            backlog: 0,
            last: None,
            buffered_bytes: 0,
            throttled_until_us: None,
        });
        views.chain(real).collect()
    }

    pub(super) fn consumer_views(&self) -> Vec<ConsumerView> {
        let numbered = self.nodes.consumers.iter().zip(1..=u8::MAX);
        let shown = numbered.filter(|(_, number)| self.is_wanted(*number) || self.is_alive(NodeId::Consumer(*number)));
        let real = self.real_members().into_iter();
        let real = real.filter(|member| self.trace.statistics.reads(self.topic, member.group).is_some());
        shown
            .filter(|(_, number)| self.shows(NodeId::Consumer(*number)))
            .map(|((app, _), number)| self.consumer_view(app, number))
            .chain(real.map(|member| self.real_consumer_view(&member)))
            .collect()
    }

    /// Builds the view of a real client's consumer from what its coordinator and the leaders know.
    fn real_consumer_view(&self, member: &RealMember) -> ConsumerView {
        let group = member.at_coordinator;
        let own = self.topic_partitions().map(|(id, _)| id);
        let owned = own.filter(|id| member.partitions.contains(id)).map(|id| OwnedView {
            partition: id.index,
            committed: group.committed(id),
            buffered: 0,
        });
        let owned: Vec<OwnedView> = owned.collect();
        let state = match group.state() {
            GroupStateName::PreparingRebalance | GroupStateName::CompletingRebalance => ConsumerState::Joining,
            _ => ConsumerState::Stable,
        };
        ConsumerView {
            node: NodeId::Consumer(member.number),
            client_id: Some(member.client_id.clone()),
            group: group.id().clone(),
            process: ProcessState::Running,
            process_since_us: 0,
            generation: Some(group.generation()),
            stalled: false,
            slow_us: None,
            state: state.name(),
            owned_elsewhere: member.partitions.len() - owned.len(),
            owned,
            busy: false,
            workers: Vec::new(),
            heat_permille: None,
        }
    }

    /// Describes the simulated consumer with this number: its process, its partitions and their lag.
    fn consumer_view(&self, app: &ConsumerApp, number: u8) -> ConsumerView {
        let consumer = app.consumer();
        // Partitions of the other topics of the setup are only counted, in `owned_elsewhere`.
        let owned = consumer.owned().filter(|owned| !self.is_foreign(owned.partition));
        let owned = owned.map(|owned| OwnedView {
            partition: owned.partition.index,
            committed: owned.committed,
            buffered: owned.buffered,
        });
        let owned: Vec<OwnedView> = owned.collect();

        let node = NodeId::Consumer(number);
        let workers = app.worker_tasks();
        let (process, process_since_us) = self.process(node);
        ConsumerView {
            node,
            client_id: None,
            group: consumer.config().group.clone(),
            process,
            process_since_us,
            generation: consumer.generation(),
            stalled: app.is_stalled(),
            slow_us: app.slow_us(),
            state: match process {
                ProcessState::Stopped | ProcessState::Removed => "stopped",
                ProcessState::Crashed | ProcessState::DiskLost | ProcessState::PoweredOff => "crashed",
                ProcessState::Paused => "paused",
                ProcessState::Running | ProcessState::ShuttingDown => consumer.state().name(),
            },
            owned_elsewhere: consumer.owned().len() - owned.len(),
            owned,
            busy: consumer.is_busy() || workers.iter().any(Option::is_some),
            workers,
            heat_permille: self
                .application_of(node)
                .and_then(|group| self.consumer_heat(group, app)),
        }
    }
}
