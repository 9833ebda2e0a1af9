#!/usr/bin/env bash
# Apache Kafka 4.4.0: a replica can answer a retry as a duplicate, although no other replica ever had that batch.
#
# A former leader has a batch that was never committed. Its successor has another one at that offset, and retention
# deletes it before the former leader is back. The successor's epochs then begin at its log start offset, so it tells
# the former leader to truncate only to there. That one keeps the producer's sequence number. If it leads again, it
# acknowledges the retry with the old offset, and appends nothing. No consumer has ever seen the record.
#
# Output seen: epoch 0 ends at 1 before the deletion, and at 2 after it. The retry gets offset 1, and the log stays empty.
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
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;

public class Retry {
    static UnifiedLog open() throws Exception {
        Path folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        return UnifiedLog.create(folder.toFile(), new LogConfig(Map.of()), 0, 0,
            mock(Scheduler.class), new BrokerTopicStats(), Time.SYSTEM, 60_000,
            new ProducerStateManagerConfig(86_400_000, false), 60_000, new LogDirFailureChannel(1), true, Optional.empty());
    }

    static SimpleRecord record(String value) {
        return new SimpleRecord(System.currentTimeMillis(), value.getBytes());
    }

    static MemoryRecords uncommitted() {
        return MemoryRecords.withIdempotentRecords(Compression.NONE, 7, (short) 0, 0, record("uncommitted"));
    }

    static void deleteAll(UnifiedLog log) throws Exception {
        log.roll();
        log.updateHighWatermark(log.logEndOffset());
        log.maybeIncrementLogStartOffset(log.logEndOffset(), LogStartOffsetIncrementReason.SegmentDeletion);
        log.deleteOldSegments();
    }

    public static void main(String[] arguments) throws Exception {
        UnifiedLog former = open(), successor = open();
        for (UnifiedLog log : List.of(former, successor)) {
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record("committed")), 0);
        }
        former.appendAsLeader(uncommitted(), 0);
        successor.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record("other")), 1);
        long before = successor.endOffsetForEpoch(0).get().offset();
        deleteAll(successor);
        long after = successor.endOffsetForEpoch(0).get().offset();
        System.out.println("epoch 0 ends at " + before + ", then at " + after);

        former.truncateTo(after);
        deleteAll(former);
        long offset = former.appendAsLeader(uncommitted(), 2).firstOffset();
        System.out.println("retry: offset " + offset + ", log " + former.logStartOffset() + ".." + former.logEndOffset());
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Retry.java 2>/dev/null)
echo "$seen"

[[ $seen == "epoch 0 ends at 1, then at 2"*"retry: offset 1, log 2..2" ]]
