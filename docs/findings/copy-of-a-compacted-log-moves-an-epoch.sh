#!/usr/bin/env bash
# Apache Kafka 4.4.0: a replica that copies a compacted log has other ends of its leader epochs than the original.
#
# A follower begins an epoch at the first batch of it that it gets. If the cleaner has removed the first ones, the epoch
# before seems to end later. As leader, that replica does not tell a former leader to truncate records that were never
# committed, as long as they are at these offsets. The logs then differ below the high watermark.
#
# Output seen: epoch 0 ends at offset 2 in the original, before and after the cleaner, and at 4 in its copy.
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

cat > Copy.java <<'JAVA'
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

public class Copy {
    static UnifiedLog open() throws Exception {
        Path folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        return UnifiedLog.create(folder.toFile(), new LogConfig(Map.of("cleanup.policy", "compact")), 0, 0,
            mock(Scheduler.class), new BrokerTopicStats(), Time.SYSTEM, 60_000,
            new ProducerStateManagerConfig(86_400_000, false), 60_000, new LogDirFailureChannel(1), true, Optional.empty());
    }

    static long endOfFirstEpoch(UnifiedLog log) {
        return log.endOffsetForEpoch(0).get().offset();
    }

    public static void main(String[] arguments) throws Exception {
        UnifiedLog original = open();
        String[] keys = {"a", "b", "c", "c", "c"};
        for (int offset = 0; offset < keys.length; offset++) {
            var record = new SimpleRecord(System.currentTimeMillis(), keys[offset].getBytes(), new byte[1]);
            original.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), offset < 2 ? 0 : 1);
        }
        original.roll();
        original.updateHighWatermark(keys.length);
        System.out.println("before: " + endOfFirstEpoch(original));

        var cleaner = new Cleaner(0, new SkimpyOffsetMap(1 << 16), 1 << 16, 1 << 16, 0.75,
            mock(org.apache.kafka.storage.internals.utils.Throttler.class), Time.SYSTEM, partition -> {});
        cleaner.clean(new LogToClean(original, 0, keys.length, false));

        UnifiedLog copy = open();
        while (copy.logEndOffset() < original.logEndOffset()) {
            var records = (FileRecords) original.read(copy.logEndOffset(), 1 << 16, FetchIsolation.LOG_END, true).records;
            var bytes = java.nio.ByteBuffer.allocate(records.sizeInBytes());
            records.readInto(bytes, 0);
            copy.appendAsFollower(MemoryRecords.readableRecords(bytes), 1);
        }
        System.out.println("after: " + endOfFirstEpoch(original) + ", copy: " + endOfFirstEpoch(copy));
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Copy.java 2>/dev/null)
echo "$seen"

[[ $seen == "before: 2"*"after: 2, copy: 4" ]]
