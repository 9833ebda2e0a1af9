package driver;

import java.util.concurrent.locks.LockSupport;

/** Measures the time since its creation, in microseconds. */
final class Clock {
    private final long startNanos = System.nanoTime();
    private final long startEpochMs = System.currentTimeMillis();

    long nowUs() {
        return (System.nanoTime() - startNanos) / 1000;
    }

    long toEpochMs(long atUs) {
        return startEpochMs + atUs / 1000;
    }

    /** Sleeps until a deadline, so that late wakeups don't add up. */
    void sleepUntil(long deadlineUs) {
        while (nowUs() < deadlineUs) {
            LockSupport.parkNanos((deadlineUs - nowUs()) * 1000);
        }
    }
}
