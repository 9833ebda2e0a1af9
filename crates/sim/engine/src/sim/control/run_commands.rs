//! Executes the commands that address no topic or group: those for nodes, the network and the systems around Kafka.

use crate::apps::application::CallName;
use crate::apps::command::AppCommand;
use crate::base::{BrokerId, EventId, NodeId, System};
use crate::client::admin::GroupOperation;
use crate::local_call::ProducerCall;
use crate::node::NodeCommand;
use crate::sim::event_loop::network::Impairment;
use crate::sim::{Command, World};

impl World {
    /// Carries out a command that has no scope in the table of commands, and that needs no controller.
    pub(super) fn execute_for_run(&mut self, command: &Command, cause: EventId) {
        // `action` is the command without the name of a topic or a group in front.
        let (_, action) = command.split();
        match action {
            Command::For { .. } => self.had_no_effect(command, "an action has at most one name in front"),
            Command::DeleteGroup { group } if self.is_share_group(group) => {
                self.delete_share_group(group)
                    .unwrap_or_else(|error| self.refused(command, error));
            }
            Command::DeleteGroup { group } => {
                self.ask_coordinator(group, GroupOperation::Delete, command, cause);
            }
            Command::Admin { call, resource, value } => {
                self.admin_call(*call, &resource.0, value, command, cause);
            }
            Command::Stall { consumer, stalled } => {
                self.order_consumer(*consumer, AppCommand::Stall(*stalled), command, cause);
            }
            Command::CrashAfter { consumer, call } => self.crash_after(*consumer, *call, command, cause),
            Command::Transaction { producer, end } => self.call_transaction(*producer, *end, command, cause),
            Command::TransactionalId { producer, id } => {
                self.set_transactional_id(*producer, id, command, cause);
            }
            Command::Slow {
                consumer,
                processing_us,
            } => self.order_consumer(*consumer, AppCommand::Slow(*processing_us), command, cause),
            // This world is the region east. If it has no MirrorMaker, the fault is for the one in west.
            Command::Process {
                node: NodeId::System(System::Mirror),
                fault,
            } if self.mirror().is_none() => self.fault_mirror_in_west(*fault, command),
            Command::Process { node, fault } => {
                match self.why_not(*node, *fault) {
                    Some(why) => self.had_no_effect(command, why),
                    None => self.fault(*node, *fault, cause),
                };
            }
            Command::Rack { rack, fault } => self.fault_rack(rack, (*fault).into(), command, cause),
            Command::Leader(fault) => self.fault_leader(*fault, command),
            Command::Recover => self.recover(command),
            Command::LoseAnswer => self.lose_answer(command),
            Command::AddBroker(rack) => self.add_broker(rack.as_deref(), command, cause),
            Command::RemoveBroker(broker) => self.remove_broker(*broker, command, cause),
            Command::ReassignAll(to) => self.reassign_topics(None, to, command, cause),
            Command::SlowDisk {
                broker,
                bytes_per_s: None,
            } if self.disk_of(*broker).is_none() => {
                self.had_no_effect(command, "the disk has no limit");
            }
            Command::SlowDisk { broker, bytes_per_s } => self.set_disk(*broker, *bytes_per_s, cause),
            Command::StoreFails(_) | Command::StoreWorks | Command::SlowStore(_)
                if !self.setup.broker.has_remote_store =>
            {
                self.had_no_effect(
                    command,
                    "there is no remote store: see remote.log.storage.system.enable",
                );
            }
            Command::StoreFails(call) => self.remote_store.refuse(*call),
            Command::StoreWorks => self.remote_store.recover(),
            Command::SlowStore(read_us) => self.remote_store.set_read_time(*read_us),
            Command::Cut { from, to, both_ways } => {
                self.cut(*from, *to);
                if *both_ways {
                    self.cut(*to, *from);
                }
            }
            Command::Impair {
                from,
                to,
                delay_us,
                loss_permille,
            } => {
                self.impair(Impairment {
                    from: *from,
                    to: *to,
                    delay_us: *delay_us,
                    loss_permille: *loss_permille,
                });
            }
            Command::ServiceRate(_) | Command::Deploy(_) | Command::CrashBetween => {
                self.order_service(action, cause);
            }
            Command::ServiceWrites(writes) => self.set_service_writes(*writes, command, cause),
            Command::Region { .. } | Command::Failover(_) => self.order_regions(action, cause),
            Command::Roll { is_upgrade } => self.begin_rolling(*is_upgrade, command, cause),
            Command::Restart { node, .. } if self.version_of(*node).is_none() => {
                self.had_no_effect(command, "there is no such broker or controller");
            }
            Command::Restart { node, version } if self.is_alive(*node) && self.version_of(*node) == Some(*version) => {
                self.had_no_effect(command, "it runs with that version already");
            }
            Command::Restart { node, version } => self.restart_with(*node, *version, cause),
            Command::DiskSize(bytes) => self.resize_disks(*bytes),
            Command::Migration(step) => self.migrate(*step, command, cause),
            Command::MigrationSwitch { by_send_time } => self.switch_migration_by(*by_send_time, command),
            Command::Heal if self.network.is_sound() => self.had_no_effect(command, "the network has no fault"),
            Command::Heal => self.heal(),
            Command::HoldScript => self.hold_script(),
            Command::CatchUp if !self.has_fallen_behind() => {
                self.had_no_effect(command, "no follower has fallen behind by an action");
            }
            Command::CatchUp => {
                for broker in 1..=self.setup.brokers {
                    self.send_command(NodeId::Broker(broker), NodeCommand::CatchUp, cause);
                }
            }
            // It changes only its setting, which the next rolling restart reads.
            Command::RestartOrder(_) => {}
            _ => unreachable!("{action:?} is a command for the run, and needs an arm here"),
        }
    }

    /// Makes a consumer's application crash after its next `call`.
    fn crash_after(&mut self, consumer: u8, call: CallName, command: &Command, cause: EventId) {
        if let Some(app) = self.consumer_app(consumer)
            && !app.config().application.calls().contains(&call)
        {
            return self.had_no_effect(command, "its application never makes that call");
        }
        self.order_consumer(consumer, AppCommand::CrashAfter(call), command, cause);
    }

    /// Makes a producer begin a transaction (`None`), commit it (`Some(true)`) or abort it.
    fn call_transaction(&mut self, producer: u8, end: Option<bool>, command: &Command, cause: EventId) {
        let found = self.nodes.producers.get(usize::from(producer).wrapping_sub(1));
        if found.is_none_or(|(producer, _)| producer.transaction().is_none()) {
            return self.had_no_effect(command, "the producer has no transactional.id");
        }
        let call = match end {
            None => ProducerCall::Begin,
            Some(true) => ProducerCall::Commit,
            Some(false) => ProducerCall::Abort,
        };
        self.send_command(NodeId::Producer(producer), NodeCommand::Transaction(call), cause);
    }

    /// Limits the throughput of a broker's disk, or lifts the limit with `None`. The limit stays when the broker
    /// restarts.
    fn set_disk(&mut self, broker: BrokerId, bytes_per_s: Option<u64>, cause: EventId) {
        let index = usize::from(broker.0).checked_sub(1);
        if let Some(disk) = index.and_then(|index| self.disks.get_mut(index)) {
            *disk = bytes_per_s;
            self.send_command(broker.into(), NodeCommand::SetDisk(bytes_per_s), cause);
        }
    }

    /// The limit of a broker's disk in bytes per second, if there is one.
    pub(crate) fn disk_of(&self, broker: BrokerId) -> Option<u64> {
        let index = usize::from(broker.0).checked_sub(1)?;
        self.disks.get(index).copied().flatten()
    }
}
