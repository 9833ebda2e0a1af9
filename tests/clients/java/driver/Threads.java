package driver;

/** Starts threads whose failure ends the driver, so that a broken run is never taken for a result. */
final class Threads {
    interface Task {
        void run() throws Exception;
    }

    static Thread start(String name, Task task) {
        var thread = new Thread(() -> {
            try {
                task.run();
            } catch (Throwable e) {
                System.err.println("The thread " + name + " failed:");
                e.printStackTrace();
                System.exit(1);
            }
        }, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
