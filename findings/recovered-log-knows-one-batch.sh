#!/usr/bin/env bash
# Apache Kafka 4.4.0: after kill -9, a log recognizes only the last batch of a producer as a duplicate, not the last five.
#
# The recovery reads all batches again. But it then writes a snapshot, which has only the last batch of each producer, and
# the log loads that. The retry of an earlier batch is refused as out of order, although the batch is in the log.
#
# Output seen: the retry of the second of three batches gets "offset 1" before, and an OutOfOrderSequenceException after.
#
# Needs Java 17 and Maven. Calls Kafka's own classes, and starts no cluster.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

cat > pom.xml <<'XML'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId><artifactId>finding</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>4.4.0</version></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>5.14.2</version></dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime

cat > Snap.java <<'JAVA'
import static org.mockito.Mockito.mock;

import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

public class Snap {
    static UnifiedLog open(Path folder, boolean wasClean) throws Exception {
        return UnifiedLog.create(folder.toFile(), new LogConfig(Map.of()), 0, 0, mock(Scheduler.class),
            new BrokerTopicStats(), Time.SYSTEM, 60_000, new ProducerStateManagerConfig(86_400_000, false), 60_000,
            new LogDirFailureChannel(1), wasClean, Optional.empty());
    }

    static String send(UnifiedLog log, int sequence) {
        try {
            var record = new SimpleRecord(System.currentTimeMillis(), new byte[1]);
            var batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 7L, (short) 0, sequence, record);
            return "offset " + log.appendAsLeader(batch, 0).firstOffset();
        } catch (Exception error) {
            return error.getClass().getSimpleName();
        }
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        UnifiedLog log = open(folder, true);
        for (int sequence = 0; sequence < 3; sequence++) send(log, sequence);
        System.out.println("before: " + send(log, 1));
        log = open(folder, false); // The first one was never closed, as after kill -9.
        System.out.println("after: " + send(log, 1) + ", last batch: " + send(log, 2));
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Snap.java 2>/dev/null)
echo "$seen"

[[ $seen == "before: offset 1"*"after: OutOfOrderSequenceException, last batch: offset 2" ]]
