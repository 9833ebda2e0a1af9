package driver;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;

/** One run of a plan on a cluster. Its clock starts when it is created. */
final class Run {
    /** Short timeouts, so that a frozen broker costs only one sample. */
    private static final String SAMPLER = "request.timeout.ms=700\ndefault.api.timeout.ms=1500";
    private static final int SAMPLES_PER_PROGRESS_DOT = 5;

    final Plan plan;
    final Cluster cluster;
    final History history = new History();
    final Clock clock = new Clock();
    final List<Downstream> downstreams;
    final Map<Integer, ConsumerApp> consumers = new ConcurrentHashMap<>();

    Run(Plan plan, Cluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
        downstreams = plan.groups().stream().map(group -> new Downstream()).toList();
    }

    History play() throws Exception {
        for (int index = 0; index < plan.producers().size(); index++) {
            Threads.start("producer-" + (index + 1), new ProducerApp(this, index)::sendAll);
        }
        Thread sampler = Threads.start("sampler", this::sample);
        for (Plan.TimedAction step : plan.actions()) {
            clock.sleepUntil(step.atUs());
            step.action().apply(this);
        }
        clock.sleepUntil(plan.endUs());
        sampler.join();

        for (String topic : producedTopics()) {
            try {
                history.logs.put(topic, Logs.read(this, topic));
            } catch (TimeoutException offline) {
                // The table shows that the metrics of this log were not measured.
            }
        }
        return history;
    }

    Properties clientProperties(String file) {
        return Plan.clientProperties(file, cluster.bootstrapServers());
    }

    ConsumerApp consumer(int number) {
        if (!consumers.containsKey(number)) {
            throw new IllegalStateException("Cannot act on consumer " + number + ": it has not started");
        }
        return consumers.get(number);
    }

    int initialPartitions(String topic) {
        return plan.topics().stream().filter(other -> other.name().equals(topic)).findFirst().orElseThrow().replicas().size();
    }

    void report(int group, ConsumerRecord<String, String> record, History.Outcome outcome) {
        history.deliveries.add(new History.Delivery(RecordIds.of(record), clock.nowUs(), group, outcome));
    }

    /** Makes an admin call in the background. A refusal is a result, because some lessons provoke one. */
    void callAdmin(Action action, Threads.Task call) {
        Threads.start("admin", () -> {
            try {
                call.run();
            } catch (ExecutionException refused) {
                history.refusedRequests.add(action + ": " + refused.getCause());
            }
        });
    }

    private List<String> producedTopics() {
        return plan.producers().stream().map(Plan.Producer::topic).distinct().toList();
    }

    private void sample() throws InterruptedException {
        var admin = Admin.create(clientProperties(SAMPLER));
        for (long atUs = plan.sampleIntervalUs(); atUs <= plan.endUs(); atUs += plan.sampleIntervalUs()) {
            clock.sleepUntil(atUs);
            var owners = owners();
            history.samples.add(new History.Sample(atUs, describeTopics(admin), owners));
            if (history.samples.size() % SAMPLES_PER_PROGRESS_DOT == 0) {
                System.err.print('.');
            }
        }
    }

    private List<History.Ownership> owners() {
        var owners = new ArrayList<History.Ownership>();
        consumers.forEach((number, app) -> {
            if (app.isRunning()) {
                app.owned.forEach(owned -> owners.add(new History.Ownership(app.group, number, owned.topic(), owned.partition())));
            }
        });
        return owners;
    }

    private Map<String, List<History.PartitionState>> describeTopics(Admin admin) throws InterruptedException {
        var topics = new HashMap<String, List<History.PartitionState>>();
        try {
            var described = admin.describeTopics(producedTopics()).allTopicNames().get(plan.sampleIntervalUs(), TimeUnit.MICROSECONDS);
            described.forEach((name, topic) -> topics.put(name, topic.partitions().stream().map(this::stateOf).toList()));
        } catch (ExecutionException | java.util.concurrent.TimeoutException noBrokerAnswers) {
            // This sample has no leaders and ISRs.
        }
        return topics;
    }

    private History.PartitionState stateOf(TopicPartitionInfo partition) {
        boolean hasLeader = partition.leader() != null && partition.leader().id() >= 0;
        return new History.PartitionState(hasLeader ? cluster.translate(partition.leader().id()) : 0, partition.isr().size());
    }
}
