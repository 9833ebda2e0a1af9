package driver;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/** A step of the scenario's script. `apply` must not block, or the later steps would be late. */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
sealed interface Action {
    void apply(Run run) throws Exception;

    enum Fault { CRASH, STOP, START, PAUSE, RESUME, LOSE_DISK }

    record ServerFault(int number, boolean controller, Fault fault) implements Action {
        public void apply(Run run) throws Exception {
            Server server = controller ? run.cluster.controller(number) : run.cluster.broker(number);
            switch (fault) {
                case CRASH -> server.crash();
                case STOP -> server.stop();
                case START -> server.start();
                case PAUSE -> server.signal("STOP");
                case RESUME -> server.signal("CONT");
                case LOSE_DISK -> server.loseDisk();
            }
        }
    }

    record StartConsumer(int consumer, int group, int stage, Plan.Group config) implements Action {
        public void apply(Run run) {
            var app = new ConsumerApp(run, consumer, group, stage, config);
            var predecessor = run.consumers.put(consumer, app);
            Threads.start("consumer-" + consumer, () -> {
                if (predecessor != null) {
                    predecessor.awaitStop();
                }
                app.pollUntilStopped();
            });
        }
    }

    record StopConsumer(int consumer) implements Action {
        public void apply(Run run) {
            run.consumer(consumer).stop();
        }
    }

    record CrashConsumer(int consumer) implements Action {
        public void apply(Run run) {
            run.consumer(consumer).crash();
        }
    }

    record SlowConsumer(int consumer, Long processingUs) implements Action {
        public void apply(Run run) {
            run.consumer(consumer).slowUs = processingUs;
        }
    }

    record StallConsumer(int consumer, boolean stalled) implements Action {
        public void apply(Run run) {
            run.consumer(consumer).isStalled = stalled;
        }
    }

    record SetOutage(int group, boolean down) implements Action {
        public void apply(Run run) {
            run.downstreams.get(group).isDown = down;
        }
    }

    record SetFailurePercent(int group, int percent) implements Action {
        public void apply(Run run) {
            run.downstreams.get(group).failurePercent = percent;
        }
    }

    record SetPoison(int group, List<String> subjects, List<Downstream.Position> positions) implements Action {
        public void apply(Run run) {
            run.downstreams.get(group).poisonSubjects = subjects;
            run.downstreams.get(group).poisonPositions = positions;
        }
    }

    record Redrive(int group) implements Action {
        public void apply(Run run) {
            Threads.start("redrive", () -> sendBack(run, run.plan.groups().get(group)));
        }

        private void sendBack(Run run, Plan.Group config) throws Exception {
            var properties = run.clientProperties(Logs.CONSUMER);
            properties.put("group.id", config.deadLetters().groupId());
            try (var consumer = new KafkaConsumer<String, String>(properties);
                    var producer = new KafkaProducer<String, String>(run.clientProperties(config.producerProperties()))) {
                Logs.assignAll(consumer, config.deadLetters().topics().get(0));
                var writes = new ArrayList<Future<?>>();
                for (var record : Logs.readToEnd(consumer)) {
                    writes.add(producer.send(RetryHeader.forward(record, config.stages().get(0).topics().get(0), null, 0)));
                    run.report(group, record, History.Outcome.REDRIVEN);
                }
                for (Future<?> write : writes) {
                    write.get();
                }
                consumer.commitSync();
            }
        }
    }

    record AddPartitions(String topic, int total, List<List<Integer>> replicas) implements Action {
        public void apply(Run run) {
            var partitions = NewPartitions.increaseTo(total, replicas.stream().map(run.cluster::translate).toList());
            run.callAdmin(this, () -> run.cluster.admin.createPartitions(Map.of(topic, partitions)).all().get());
        }
    }

    record Reassign(String topic, int partition, List<Integer> replicas) implements Action {
        public void apply(Run run) {
            var target = Optional.of(new NewPartitionReassignment(run.cluster.translate(replicas)));
            var request = Map.of(new TopicPartition(topic, partition), target);
            run.callAdmin(this, () -> run.cluster.admin.alterPartitionReassignments(request).all().get());
        }
    }

    record ElectLeaders(String topic, boolean unclean) implements Action {
        public void apply(Run run) {
            var type = unclean ? ElectionType.UNCLEAN : ElectionType.PREFERRED;
            run.callAdmin(this, () -> run.cluster.admin.electLeaders(type, partitionsOf(run, List.of(topic))).partitions().get());
        }
    }

    record AlterTopic(String topic, Map<String, String> configs) implements Action {
        public void apply(Run run) {
            var changes = new ArrayList<AlterConfigOp>();
            configs.forEach((name, value) ->
                    changes.add(new AlterConfigOp(new ConfigEntry(name, value), value == null ? OpType.DELETE : OpType.SET)));
            var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            run.callAdmin(this, () -> run.cluster.admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get());
        }
    }

    record SetQuota(String name, Double bytesPerSecond) implements Action {
        public void apply(Run run) {
            var eachClient = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
            var change = new ClientQuotaAlteration(eachClient, List.of(new ClientQuotaAlteration.Op(name, bytesPerSecond)));
            run.callAdmin(this, () -> run.cluster.admin.alterClientQuotas(List.of(change)).all().get());
        }
    }

    record DeleteRecords(String topic, int partition, long offset) implements Action {
        public void apply(Run run) {
            var request = Map.of(new TopicPartition(topic, partition), RecordsToDelete.beforeOffset(offset));
            run.callAdmin(this, () -> run.cluster.admin.deleteRecords(request).all().get());
        }
    }

    record ResetOffsets(int group, boolean toEarliest) implements Action {
        public void apply(Run run) {
            Plan.Stage stage = run.plan.groups().get(group).stages().get(0);
            run.callAdmin(this, () -> {
                var specs = new HashMap<TopicPartition, OffsetSpec>();
                for (TopicPartition partition : partitionsOf(run, stage.topics())) {
                    specs.put(partition, toEarliest ? OffsetSpec.earliest() : OffsetSpec.latest());
                }
                var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
                var listed = run.cluster.admin.listOffsets(specs).all().get();
                listed.forEach((partition, found) -> offsets.put(partition, new OffsetAndMetadata(found.offset())));
                run.cluster.admin.alterConsumerGroupOffsets(stage.groupId(), offsets).all().get();
            });
        }
    }

    private static Set<TopicPartition> partitionsOf(Run run, List<String> topics) throws Exception {
        var partitions = new HashSet<TopicPartition>();
        for (var topic : run.cluster.admin.describeTopics(topics).allTopicNames().get().values()) {
            topic.partitions().forEach(info -> partitions.add(new TopicPartition(topic.name(), info.partition())));
        }
        return partitions;
    }
}
