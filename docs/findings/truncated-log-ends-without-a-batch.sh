#!/usr/bin/env bash
# Apache Kafka 4.4.0: a compacted log that is truncated can end in offsets that have no batch.
#
# The log then ends at the offset of the truncation, also if the cleaner has removed the records before it. A read of
# those offsets gets nothing, so a reader's position stays below the end of the log until a new record comes.
#
# Output seen: the log starts at 0 and ends at 2, and a read from 0 gets 0 bytes.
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

cat > Gap.java <<'JAVA'
import static org.mockito.Mockito.mock;

import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

public class Gap {
    static UnifiedLog open() throws Exception {
        Path folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        return UnifiedLog.create(folder.toFile(), new LogConfig(Map.of("cleanup.policy", "compact")), 0, 0,
            mock(Scheduler.class), new BrokerTopicStats(), Time.SYSTEM, 60_000,
            new ProducerStateManagerConfig(86_400_000, false), 60_000, new LogDirFailureChannel(1), true, Optional.empty());
    }

    public static void main(String[] arguments) throws Exception {
        UnifiedLog log = open();
        for (int offset = 0; offset < 4; offset++) {
            var record = new SimpleRecord(System.currentTimeMillis(), "key".getBytes(), new byte[1]);
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), 0);
        }
        log.roll();
        log.updateHighWatermark(4);
        var cleaner = new Cleaner(0, new SkimpyOffsetMap(1 << 16), 1 << 16, 1 << 16, 0.75,
            mock(org.apache.kafka.storage.internals.utils.Throttler.class), Time.SYSTEM, partition -> {});
        cleaner.clean(new LogToClean(log, 0, 4, false));

        log.truncateTo(2);
        int bytes = log.read(0, 1 << 16, FetchIsolation.LOG_END, true).records.sizeInBytes();
        System.out.println("start: " + log.logStartOffset() + ", end: " + log.logEndOffset() + ", bytes: " + bytes);
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Gap.java 2>/dev/null)
echo "$seen"

[[ $seen == "start: 0, end: 2, bytes: 0" ]]
