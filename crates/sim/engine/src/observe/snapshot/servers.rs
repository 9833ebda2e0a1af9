//! Views of the brokers, the controllers and their processes.

use crate::base::{BrokerId, Micros, NodeId};
use crate::observe::{BrokerView, ControllerView};
use crate::server::broker::Broker;
use crate::sim::{Focus, ProcessState};

impl Focus<'_> {
    pub(super) fn broker_views(&self) -> Vec<BrokerView> {
        let brokers = self.nodes.brokers.iter();
        brokers.map(|(broker, _)| self.broker_view(broker)).collect()
    }

    /// Describes each controller. In combined mode, it shares its process with the broker of the same number.
    pub(super) fn controller_views(&self) -> Vec<ControllerView> {
        let views = self.controllers().map(|controller| {
            let number = controller.number();
            let broker = BrokerId(number);
            let is_combined = self.processes.controller_of(broker) == Some(number);
            let (process, _since_us) = self.process(NodeId::Controller(number));
            ControllerView {
                number,
                with_broker: is_combined.then_some(broker),
                process,
                role: controller.role(),
                epoch: controller.epoch(),
                log_end: controller.log_end(),
                high_watermark: controller.high_watermark(),
            }
        });
        views.collect()
    }

    /// Returns the state of a node's process, and when it entered that state.
    pub(super) fn process(&self, node: NodeId) -> (ProcessState, Micros) {
        let process = self.processes.of(node);
        process.map_or((ProcessState::Running, 0), |process| (process.state, process.since_us))
    }

    /// Number of registered brokers that are fenced.
    pub(crate) fn fenced_brokers(&self) -> u64 {
        self.image().brokers.values().filter(|state| state.fenced).count() as u64
    }

    fn broker_view(&self, broker: &Broker) -> BrokerView {
        let image = self.image();
        let id = broker.id();
        let leads = self.topic_id().map_or(0, |topic| {
            image
                .partitions_of(topic)
                .filter(|(_, state)| state.leader == Some(id))
                .count()
        });
        // These requests wait in the purgatory.
        let (produces, fetches) = broker.parked();
        let (process, process_since_us) = self.process(id.into());
        BrokerView {
            id,
            rack: self.setup.rack_of(id).map(str::to_owned),
            process,
            process_since_us,
            controller: self.processes.controller_of(id),
            disk_bytes_per_s: self.disk_of(id),
            heard_us: self.last_heartbeat_us(id),
            unfenced: image.brokers.get(&id).is_some_and(|state| !state.fenced),
            is_starting: broker.is_starting(),
            leads: u32::try_from(leads).unwrap_or(0),
            coordinates: self.is_alive(id.into()) && broker.coordinates(&self.group().consumer.group),
            parked_produces: u32::try_from(produces).unwrap_or(u32::MAX),
            parked_fetches: u32::try_from(fetches).unwrap_or(u32::MAX),
            // These requests wait behind an earlier one on their connection.
            held: u32::try_from(broker.held()).unwrap_or(u32::MAX),
            heartbeats_us: broker.heartbeats_us().collect(),
            // The broker's load as a share of its capacity.
            heat_permille: self.broker_heat(broker),
            queue_us: broker.queue_us(self.now),
        }
    }
}
