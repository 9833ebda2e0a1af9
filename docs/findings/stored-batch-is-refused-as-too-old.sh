#!/usr/bin/env bash
# Apache Kafka 4.4.0: with message.timestamp.before.max.ms, the retry of a stored batch is refused as invalid.
#
# A log checks the timestamps of a batch before it looks for a duplicate. If the answer to the first attempt is lost, the
# batch can have become too old by its retry. The producer is then told that a record is invalid, although it is in the log.
#
# Output seen: a retry at once gets "offset 0". A retry after 3 s gets an InvalidTimestampException, and the log has 1 record.
#
# Needs Java 25 and Maven. Calls Kafka's own classes, and starts no cluster.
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

cat > Retry.java <<'JAVA'
import static org.mockito.Mockito.mock;

import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

public class Retry {
    static String send(UnifiedLog log, long timestamp) {
        try {
            var record = new SimpleRecord(timestamp, new byte[1]);
            var batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 7L, (short) 0, 0, record);
            return "offset " + log.appendAsLeader(batch, 0).firstOffset();
        } catch (RecordValidationException error) {
            return error.invalidException().getClass().getSimpleName();
        } catch (Exception error) {
            return error.getClass().getSimpleName();
        }
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        var config = new LogConfig(Map.of("message.timestamp.before.max.ms", "2500"));
        UnifiedLog log = UnifiedLog.create(folder.toFile(), config, 0, 0, mock(Scheduler.class), new BrokerTopicStats(),
            Time.SYSTEM, 60_000, new ProducerStateManagerConfig(86_400_000, false), 60_000, new LogDirFailureChannel(1),
            true, Optional.empty());
        long timestamp = System.currentTimeMillis();
        send(log, timestamp);
        System.out.println("at once: " + send(log, timestamp));
        Thread.sleep(3_000);
        System.out.println("later: " + send(log, timestamp) + ", records: " + log.logEndOffset());
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Retry.java 2>/dev/null)
echo "$seen"

[[ $seen == "at once: offset 0"*"later: InvalidTimestampException, records: 1" ]]
