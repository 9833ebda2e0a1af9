package driver;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;

/** A real cluster on loopback, with the same replicas and the same active controller as the simulated one. */
final class Cluster {
    private static final int DEDICATED_CONTROLLER_IDS = 100;
    private static final long START_TIMEOUT_US = 180_000_000;

    final Network network;
    final Admin admin;
    private final Plan.Servers plan;
    private final Map<Integer, Listener> brokerListeners = new TreeMap<>();
    private final Map<Integer, Listener> controllerListeners = new TreeMap<>();
    private final Map<Integer, Server> servers = new TreeMap<>();
    private final int electedController;
    // Below the ephemeral range, so that no connection takes the port of a server that is down.
    private int nextPort = new Random().nextInt(10_000, 30_000);

    private record Listener(String address, String advertised) {}

    Cluster(Plan.Servers plan, Path folder) throws Exception {
        this.plan = plan;
        network = new Network(plan.addedLatencyUs());
        for (int number = 1; number <= plan.brokers(); number++) {
            brokerListeners.put(number, newListener());
        }
        for (int number = 1; number <= plan.controllers(); number++) {
            controllerListeners.put(controllerId(number), newListener());
        }

        var nodes = new TreeMap<>(brokerListeners);
        nodes.putAll(controllerListeners);
        for (int id : nodes.keySet()) {
            servers.put(id, new Server(folder.resolve("node-" + id), configOf(id)));
        }
        for (Server server : servers.values()) {
            server.start();
        }

        admin = Admin.create(Plan.clientProperties("", bootstrapServers()));
        awaitBrokers();
        electedController = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    }

    String bootstrapServers() {
        return brokerListeners.values().stream().map(Listener::advertised).collect(Collectors.joining(","));
    }

    /**
     * Maps a simulated node's id to the real one, or back. We can't choose who wins the first election, so the winner
     * swaps places with the simulated one.
     */
    int translate(int id) {
        int simulatedController = controllerId(plan.activeController());
        if (id == simulatedController) {
            return electedController;
        }
        return id == electedController ? simulatedController : id;
    }

    List<Integer> translate(List<Integer> ids) {
        return ids.stream().map(this::translate).toList();
    }

    Server broker(int number) {
        return servers.get(translate(number));
    }

    Server controller(int number) {
        return servers.get(translate(controllerId(number)));
    }

    void createTopics(List<Plan.Topic> topics) throws Exception {
        var requests = new ArrayList<NewTopic>();
        for (Plan.Topic topic : topics) {
            var assignment = new HashMap<Integer, List<Integer>>();
            topic.replicas().forEach(replicas -> assignment.put(assignment.size(), translate(replicas)));
            requests.add(new NewTopic(topic.name(), assignment).configs(topic.configs()));
        }
        admin.createTopics(requests).all().get();
    }

    private int controllerId(int number) {
        return plan.combined() ? number : DEDICATED_CONTROLLER_IDS + number;
    }

    private Listener newListener() throws IOException {
        while (!isFree(nextPort)) {
            nextPort++;
        }
        int port = nextPort++;
        String host = Network.HOST.getHostAddress();
        return new Listener(host + ":" + port, host + ":" + network.proxy(port));
    }

    private static boolean isFree(int port) {
        try (var probe = new ServerSocket(port, 0, Network.HOST)) {
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    private Properties configOf(int id) {
        var roles = new ArrayList<String>();
        var listeners = new ArrayList<String>();
        var advertised = new ArrayList<String>();
        if (brokerListeners.containsKey(id)) {
            roles.add("broker");
            listeners.add("PLAINTEXT://" + brokerListeners.get(id).address());
            advertised.add("PLAINTEXT://" + brokerListeners.get(id).advertised());
        }
        if (controllerListeners.containsKey(id)) {
            roles.add("controller");
            listeners.add("CONTROLLER://" + controllerListeners.get(id).address());
            advertised.add("CONTROLLER://" + controllerListeners.get(id).advertised());
        }
        var voters = new ArrayList<String>();
        controllerListeners.forEach((voter, listener) -> voters.add(voter + "@" + listener.advertised()));

        var config = new Properties();
        config.put("node.id", String.valueOf(id));
        config.put("process.roles", String.join(",", roles));
        config.put("listeners", String.join(",", listeners));
        config.put("advertised.listeners", String.join(",", advertised));
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", String.join(",", voters));
        // The default of 128 MB would be most of a server's memory.
        config.put("log.cleaner.dedupe.buffer.size", "4194304");
        config.putAll(plan.configs());
        return config;
    }

    private void awaitBrokers() throws Exception {
        var clock = new Clock();
        while (unfencedBrokers() < plan.brokers()) {
            for (Server server : servers.values()) {
                if (!server.isAlive() || clock.nowUs() > START_TIMEOUT_US) {
                    throw new IllegalStateException("Kafka does not start:\n" + Files.readString(server.output()));
                }
            }
            Thread.sleep(200);
        }
    }

    private int unfencedBrokers() throws InterruptedException {
        try {
            return admin.describeCluster(new DescribeClusterOptions().timeoutMs(5000)).nodes().get().size();
        } catch (ExecutionException notUpYet) {
            return 0;
        }
    }
}
