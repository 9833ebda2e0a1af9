#!/usr/bin/env bash
# Apache Kafka 4.4.0: a replica that a reassignment has removed stays an eligible leader replica (KIP-966).
#
# Its broker deletes the log. If a second reassignment adds it again, it can win a clean election before it has copied a
# record. The ISR must be below min.insync.replicas all the time. That is 2 here, as the controller computes it for any
# partition of a topic whose partition 0 has two replicas.
#
# Output seen: "replicas [1], ISR [1], ELR [2]" after the removal, and at the end "leader 2 RECOVERED".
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
  </dependencies>
</project>
XML
mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime

cat > Elr.java <<'JAVA'
import java.util.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.*;
import org.apache.kafka.server.common.MetadataVersion;

public class Elr {
    static PartitionRegistration state = new PartitionRegistration.Builder().setReplicas(new int[] {1, 2})
        .setIsr(new int[] {1, 2}).setLeader(1).setDirectories(DirectoryId.unassignedArray(2))
        .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED).setLeaderEpoch(0).setPartitionEpoch(0).build();

    static void change(String what, Set<Integer> alive, java.util.function.Consumer<PartitionChangeBuilder> how) {
        var builder = new PartitionChangeBuilder(state, Uuid.randomUuid(), 0, alive::contains,
            MetadataVersion.latestProduction(), 2, true).setDefaultDirProvider(broker -> DirectoryId.UNASSIGNED);
        how.accept(builder);
        state = state.merge((PartitionChangeRecord) builder.build().orElseThrow().message());
        System.out.printf("%s: replicas %s, ISR %s, ELR %s, leader %d %s%n", what, Arrays.toString(state.replicas),
            Arrays.toString(state.isr), Arrays.toString(state.elr), state.leader, state.leaderRecoveryState);
    }

    public static void main(String[] arguments) {
        change("2 falls behind", Set.of(1, 2), builder -> builder.setTargetIsr(List.of(1)));
        change("2 is removed", Set.of(1, 2), builder -> builder.setTargetRemoving(List.of(2)));
        change("2 is added", Set.of(1, 2), builder -> builder.setTargetReplicas(List.of(1, 2)).setTargetAdding(List.of(2)));
        change("1 is fenced", Set.of(2), builder -> builder.setTargetIsr(List.of()));
    }
}
JAVA
seen=$(java -cp 'lib/*' Elr.java 2>/dev/null)
echo "$seen"

[[ $seen == *"replicas [1], ISR [1], ELR [2]"*"leader 2 RECOVERED" ]]
