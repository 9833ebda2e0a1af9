package driver;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Utils;

/** The process of a broker, a controller, or both. */
final class Server {
    private static final String CLUSTER_ID = "q1Sh-9_ISia_zwGINzRvyQ";

    private final Path folder;
    private final Path configFile;
    private Process process;

    Server(Path folder, Properties config) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.configFile = folder.resolve("server.properties");
        config.put("log.dirs", folder.resolve("data").toString());
        config.put("metadata.log.dir", folder.resolve("metadata").toString());
        try (var writer = Files.newBufferedWriter(configFile)) {
            config.store(writer, null);
        }
        format();
    }

    private void format() throws IOException {
        String[] arguments = {"format", "--ignore-formatted", "--cluster-id", CLUSTER_ID, "--config", configFile.toString()};
        if (StorageTool.execute(arguments, new PrintStream(OutputStream.nullOutputStream())) != 0) {
            throw new IOException("Cannot format " + folder);
        }
    }

    void start() throws IOException {
        if (isAlive()) {
            throw new IllegalStateException("Cannot start " + folder.getFileName() + ": its last process is still running");
        }
        // Several servers share one machine, so they get the flags that start fastest and need the fewest threads.
        var builder = new ProcessBuilder("java", "-Xms256m", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-cp", System.getProperty("java.class.path"), "kafka.Kafka", configFile.toString());
        process = builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(output().toFile())).start();
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    Path output() {
        return folder.resolve("output.txt");
    }

    void crash() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    void stop() {
        process.destroy();
    }

    void signal(String name) throws IOException, InterruptedException {
        if (new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor() != 0) {
            throw new IOException("Cannot send SIG" + name + " to " + folder.getFileName());
        }
    }

    /** Kills the process, and replaces its data directory with an empty one. The metadata log stays. */
    void loseDisk() throws IOException, InterruptedException {
        crash();
        Utils.delete(folder.resolve("data").toFile());
        format();
    }
}
