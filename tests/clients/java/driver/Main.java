package driver;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;

/** Plays a scenario on real Apache Kafka. Usage: `driver.Main PLAN.json HISTORY.json`. It stops when its input is closed. */
public final class Main {
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("partitura-kafka");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(folder)));
        Threads.start("driver", () -> {
            play(new File(arguments[0]), new File(arguments[1]), folder);
            System.exit(0);
        });

        // The pipe closes however the parent ends, so no broker outlives it.
        System.in.readAllBytes();
        System.exit(1);
    }

    private static void play(File planFile, File historyFile, Path folder) throws Exception {
        var json = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        json.registerSubtypes(Action.class.getPermittedSubclasses());
        Plan plan = json.readValue(planFile, Plan.class);

        System.err.print("starting Kafka, ");
        var cluster = new Cluster(plan.servers(), folder);
        cluster.createTopics(plan.topics());
        System.err.print("warming up, ");
        WarmUp.run(plan, cluster);

        System.err.print("playing " + plan.endUs() / 1_000_000 + " s ");
        json.writeValue(historyFile, new Run(plan, cluster).play());
    }

    private static void cleanUp(Path folder) {
        // SIGKILL also ends a frozen broker.
        var servers = ProcessHandle.current().children().toList();
        servers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> server.onExit().join());
        try {
            Utils.delete(folder.toFile());
        } catch (IOException e) {
            System.err.println("Cannot delete " + folder + ": " + e);
        }
    }
}
