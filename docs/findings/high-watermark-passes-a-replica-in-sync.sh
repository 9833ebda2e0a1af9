#!/usr/bin/env bash
# Apache Kafka 4.4.0: when its metadata are late, a leader commits a record that a member of the ISR does not have.
#
# If the controller elects that member next, a record that was acknowledged with acks=all is lost, with all disks intact.
# There are two ways. In both, the script plays the controller and the followers.
#
# 1. The leader gets a partition state twice: in the answer to its proposal, and then in the metadata. The second time,
#    Partition.makeLeader drops the next proposal, to add broker 3, which the controller accepts.
# 2. The leader learns in one update that it has lost and regained the partition. It keeps the log end offset of broker 3,
#    which has truncated its log for the leader in between.
#
# Output seen: with metadata in time the high watermark stays at broker 3's end. In both ways it passes that end.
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

cat > Races.java <<'JAVA'
import static org.mockito.Mockito.*;

import java.nio.file.*;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import kafka.cluster.DelayedOperations;
import kafka.cluster.Partition;
import org.apache.kafka.common.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.*;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.partition.*;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpoints;
import org.apache.kafka.storage.internals.log.*;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import scala.Option;

/** Broker 1 as the leader of a partition on brokers 1, 2 and 3, with Kafka's own Partition and UnifiedLog. */
public class Races {
    static final long LAG_MS = 30_000;
    long now = 1_000_000;
    final Uuid topic = Uuid.randomUuid();
    final List<CompletableFuture<LeaderAndIsr>> proposals = new ArrayList<>();
    final UnifiedLog log;
    final Partition partition;

    Races() throws Exception {
        Time time = mock(Time.class);
        when(time.milliseconds()).thenAnswer(call -> now);
        var folder = Files.createDirectory(Files.createTempDirectory(Path.of("."), "log").resolve("t-0"));
        log = UnifiedLog.create(folder.toFile(), new LogConfig(Map.of("min.insync.replicas", "2")), 0, 0,
            mock(Scheduler.class), new BrokerTopicStats(), time, 60_000, new ProducerStateManagerConfig(60_000, false),
            60_000, new LogDirFailureChannel(1), true, Optional.of(topic));
        var cache = mock(MetadataCache.class);
        when(cache.getAliveBrokerEpoch(anyInt())).thenReturn(Optional.of(1L));
        var controller = mock(AlterPartitionManager.class);
        when(controller.submit(any(), any())).thenAnswer(call -> {
            proposals.add(new CompletableFuture<>());
            return proposals.get(proposals.size() - 1);
        });
        partition = new Partition(new TopicPartition("t", 0), LAG_MS, 1, () -> 1L, time,
            mock(AlterPartitionListener.class), mock(DelayedOperations.class), cache, mock(LogManager.class), controller,
            Option.apply(topic));
        partition.setLog(log, false);
    }

    void metadata(int leaderEpoch, int partitionEpoch, int... isr) {
        var state = new PartitionRegistration.Builder().setReplicas(new int[] {1, 2, 3}).setIsr(isr).setLeader(1)
            .setDirectories(DirectoryId.unassignedArray(3)).setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
            .setLeaderEpoch(leaderEpoch).setPartitionEpoch(partitionEpoch).build();
        partition.makeLeader(state, false, mock(OffsetCheckpoints.class), Option.apply(topic), Option.empty());
    }

    void append() {
        partition.appendRecordsToLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(now, new byte[1])),
            AppendOrigin.CLIENT, 1, RequestLocal.noCaching(), VerificationGuard.SENTINEL, (short) 0);
    }

    void fetch(int follower, long from) throws Exception {
        var position = log.read(from, 0, FetchIsolation.LOG_END, false).fetchOffsetMetadata;
        partition.updateFollowerFetchState(partition.getReplica(follower).get(), position, 0, now, log.logEndOffset(), 1);
    }

    void answer(int partitionEpoch, Integer... isr) {
        proposals.remove(0).complete(new LeaderAndIsr(1, 0, List.of(isr), LeaderRecoveryState.RECOVERED, partitionEpoch));
    }

    /** Returns the high watermark. The controller has broker 3 in the ISR, whose log ends at 1. */
    static long withdrawnProposal(boolean isMetadataLate) throws Exception {
        var leader = new Races();
        leader.metadata(0, 0, 1, 2, 3);
        leader.append();
        leader.now += LAG_MS + 1;
        leader.fetch(2, 1);
        leader.partition.maybeShrinkIsr();
        leader.answer(1, 1, 2);
        if (!isMetadataLate) leader.metadata(0, 1, 1, 2);
        leader.fetch(3, 1); // Broker 3 has caught up, and the leader proposes it.
        if (isMetadataLate) leader.metadata(0, 1, 1, 2);
        leader.answer(2, 1, 2, 3); // The controller accepts. Its next metadata do not arrive, and broker 3 stalls.
        leader.append();
        leader.now += LAG_MS + 1;
        leader.fetch(2, 2);
        return leader.log.highWatermark();
    }

    /** Returns the high watermark. Broker 3 is in the ISR, and its log ends at 0. */
    static long missedLeader() throws Exception {
        var leader = new Races();
        leader.metadata(0, 0, 1, 2, 3);
        leader.append();
        leader.fetch(3, 1);
        // Broker 1 hears nothing. Broker 2 leads in epoch 1, so broker 3 truncates to 0. Then broker 1 leads again.
        leader.metadata(2, 2, 1, 2, 3);
        leader.fetch(2, 0);
        leader.fetch(2, 1);
        return leader.log.highWatermark();
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("metadata in time: high watermark " + withdrawnProposal(false) + ", broker 3 ends at 1");
        System.out.println("metadata late: high watermark " + withdrawnProposal(true) + ", broker 3 ends at 1");
        System.out.println("a leader was missed: high watermark " + missedLeader() + ", broker 3 ends at 0");
        System.exit(0);
    }
}
JAVA
seen=$(java -cp 'lib/*' Races.java 2>/dev/null)
echo "$seen"

[[ $seen == *"in time: high watermark 1,"*"late: high watermark 2,"*"missed: high watermark 1,"* ]]
