"""For serve.sh: creates the topic `bench` at a port, writes one record, and reads it back as a member of a group.

It tries each step until that works, and prints the step with the time in ns. It writes the requests by hand, because a
client's pauses between its tries are longer than Partitura's start.
"""

import socket
import struct
import sys
import time

PRODUCE, FETCH, METADATA, OFFSET_FETCH, FIND_COORDINATOR, JOIN_GROUP, SYNC_GROUP, CREATE_TOPICS = 0, 1, 3, 9, 10, 11, 14, 19
TOPIC_ALREADY_EXISTS = 36
BOOTSTRAP = int(sys.argv[1])
VALUE = b"the first record"


def text(data):
    return struct.pack(">h", len(data)) + data


def sized(data):
    return struct.pack(">i", len(data)) + data


GROUP = text(b"readers")
# Lists with one topic, and with its partition 0.
TOPIC = struct.pack(">i", 1) + text(b"bench")
PARTITION = TOPIC + struct.pack(">ii", 1, 0)


class Response:
    """Sends a request on a connection of its own, and reads the fields of its response in order."""

    def __init__(self, port, key, version, body):
        with socket.create_connection(("127.0.0.1", port), timeout=60) as connection, connection.makefile("rb") as stream:
            connection.sendall(sized(struct.pack(">hhi", key, version, 1) + text(b"first") + body))
            self.rest = stream.read(struct.unpack(">i", stream.read(4))[0])[4:]

    def take(self, form):
        fields = struct.unpack_from(">" + form, self.rest)
        self.rest = self.rest[struct.calcsize(">" + form):]
        return fields[0] if len(fields) == 1 else fields

    def text(self):
        return self.take(f"{max(self.take('h'), 0)}s")


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def create():
    """Six partitions with three copies."""
    request = TOPIC + struct.pack(">ihiii?", 6, 3, 0, 0, 30_000, False)
    return Response(BOOTSTRAP, CREATE_TOPICS, 4, request).take("15xh") in (0, TOPIC_ALREADY_EXISTS)


def find_leader():
    response, ports = Response(BOOTSTRAP, METADATA, 1, TOPIC), {}
    for _ in range(response.take("i")):
        broker, _, ports[broker], _ = response.take("i"), response.text(), response.take("i"), response.text()
    for _ in range(response.take("18xi")):
        index, leader = response.take("2xii")
        if index == 0:
            return ports.get(leader)
        for _ in ("replicas", "isr"):
            response.take(f"{4 * response.take('i')}x")


def write(leader):
    # No key and no headers. Each varint is twice its number.
    record = bytes([0, 0, 0, 1, 2 * len(VALUE)]) + VALUE + b"\0"
    now = time.time_ns() // 1_000_000
    checked = struct.pack(">hiqqqhiiB", 0, 0, now, now, -1, -1, -1, 1, 2 * len(record)) + record
    batch = bytes(8) + sized(struct.pack(">ibI", -1, 2, crc32c(checked)) + checked)
    return Response(leader, PRODUCE, 3, struct.pack(">hhi", -1, -1, 30_000) + PARTITION + sized(batch)).take("19xh") == 0


def find_coordinator():
    response = Response(BOOTSTRAP, FIND_COORDINATOR, 0, GROUP)
    error, _, port = response.take("h4x"), response.text(), response.take("i")
    return error == 0 and port


def join(coordinator):
    """As the only member, it assigns the partition to itself, and asks for the group's offset."""
    protocols = text(b"consumer") + struct.pack(">i", 1) + text(b"range") + sized(bytes(2) + TOPIC + sized(b""))
    response = Response(coordinator, JOIN_GROUP, 2, GROUP + struct.pack(">ii", 45_000, 300_000) + text(b"") + protocols)
    (error, generation), _, _, member = response.take("4xhi"), response.text(), response.text(), text(response.text())
    assignments = struct.pack(">i", 1) + member + sized(bytes(2) + PARTITION + sized(b""))
    sync = GROUP + struct.pack(">i", generation) + member + assignments
    return (
        error == 0
        and Response(coordinator, SYNC_GROUP, 0, sync).take("h") == 0
        and Response(coordinator, OFFSET_FETCH, 2, GROUP + PARTITION).rest.endswith(bytes(2))
    )


def read(leader):
    request = struct.pack(">iiiib", -1, 500, 1, 1 << 20, 0) + PARTITION + struct.pack(">qi", 0, 1 << 20)
    return VALUE in Response(leader, FETCH, 4, request).rest


def until_done(step, *arguments):
    start = time.monotonic()
    while (waited := time.monotonic() - start) < 120:
        try:
            if result := step(*arguments):
                print(step.__name__, time.time_ns(), flush=True)
                return result
        except (OSError, struct.error):
            pass
        # This errs by one per cent, and takes little from a server that is starting.
        time.sleep(0.001 + waited / 100)
    sys.exit(f"The step {step.__name__} has not worked in two minutes.")


print("trying", flush=True)
until_done(create)
leader = until_done(find_leader)
until_done(write, leader)
until_done(join, until_done(find_coordinator))
until_done(read, leader)
