package driver;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.requests.RequestHeader;

/** TCP proxies in front of all listeners. They add latency, and can cut off a client as if it had been killed. */
final class Network {
    static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final Clock clock = new Clock();
    private final long latencyUs;
    private final Set<String> killedClients = ConcurrentHashMap.newKeySet();

    /** A request or a response, with its size prefix. Without bytes, it marks the end of the stream. */
    private record Frame(long dueUs, byte[] bytes) {}

    Network(long latencyUs) {
        this.latencyUs = latencyUs;
    }

    /** Starts a proxy for a listener, and returns the proxy's port. */
    int proxy(int serverPort) throws IOException {
        var listener = new ServerSocket(0, 0, HOST);
        Threads.start("proxy", () -> {
            while (true) {
                Socket client = listener.accept();
                Threads.start("connection", () -> connect(client, serverPort));
            }
        });
        return listener.getLocalPort();
    }

    /** Drops all further requests of a client, so that it can neither commit nor leave its group. */
    void kill(String clientId) {
        killedClients.add(clientId);
    }

    private void connect(Socket client, int serverPort) throws IOException {
        try {
            var server = new Socket(HOST, serverPort);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Threads.start("responses", () -> forward(server, client, false));
            forward(client, server, true);
        } catch (IOException serverIsDown) {
            client.close();
        }
    }

    private void forward(Socket from, Socket to, boolean carriesRequests) {
        var inFlight = new LinkedBlockingQueue<Frame>();
        Threads.start("delay", () -> deliver(inFlight, to));
        try {
            var input = new DataInputStream(new BufferedInputStream(from.getInputStream()));
            byte[] bytes = readFrame(input);
            String clientId = carriesRequests ? clientIdOf(bytes) : "";
            while (!killedClients.contains(clientId)) {
                inFlight.add(new Frame(clock.nowUs() + latencyUs, bytes));
                bytes = readFrame(input);
            }
        } catch (IOException closed) {
            // The other side finds out below, after the frames that are still in flight.
        }
        inFlight.add(new Frame(clock.nowUs() + latencyUs, null));
    }

    private void deliver(BlockingQueue<Frame> inFlight, Socket to) throws InterruptedException {
        try (to) {
            while (true) {
                Frame frame = inFlight.take();
                clock.sleepUntil(frame.dueUs());
                if (frame.bytes() == null) {
                    return;
                }
                to.getOutputStream().write(frame.bytes());
            }
        } catch (IOException closed) {
            // The thread that reads this socket fails, too, and tells the other side.
        }
    }

    private static byte[] readFrame(DataInputStream input) throws IOException {
        int size = input.readInt();
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).array();
        input.readFully(bytes, Integer.BYTES, size);
        return bytes;
    }

    private static String clientIdOf(byte[] request) {
        return RequestHeader.parse(ByteBuffer.wrap(request).position(Integer.BYTES)).clientId();
    }
}
