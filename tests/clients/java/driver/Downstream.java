package driver;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The service that a group's consumers call. It decides which attempts fail. */
final class Downstream {
    volatile boolean isDown;
    volatile int failurePercent;
    volatile List<String> poisonSubjects = List.of();
    volatile List<Position> poisonPositions = List.of();

    record Position(int partition, long offset) {}

    boolean isPoison(String subject, RetryHeader origin) {
        return poisonSubjects.contains(subject) || poisonPositions.contains(new Position(origin.partition(), origin.offset()));
    }

    /** Whether an attempt at a good record succeeds. */
    boolean accepts() {
        return !isDown && ThreadLocalRandom.current().nextInt(100) >= failurePercent;
    }
}
