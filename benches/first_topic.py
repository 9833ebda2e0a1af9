"""For serve.sh: tries to create the topic `bench` at a port until that works, and prints the time in ns.

It writes the request by hand, because a client's pauses between its tries are longer than Partitura's start.
"""

import socket
import struct
import sys
import time

TOPIC_ALREADY_EXISTS = 36
# CreateTopics, version 4: one topic with six partitions and three copies.
REQUEST = struct.pack(">hhih" "ih5sihii" "i?", 19, 4, 1, 0, 1, 5, b"bench", 6, 3, 0, 0, 30_000, False)


def is_created():
    try:
        with socket.create_connection(("127.0.0.1", int(sys.argv[1])), timeout=60) as connection:
            connection.sendall(struct.pack(">i", len(REQUEST)) + REQUEST)
            error = struct.unpack(">23xh", connection.makefile("rb").read(25))[0]
            return error in (0, TOPIC_ALREADY_EXISTS)
    except (OSError, struct.error):
        return False


print("trying", flush=True)
start = time.monotonic()
while not is_created():
    waited = time.monotonic() - start
    if waited > 120:
        sys.exit("No topic was created in two minutes.")
    # This errs by one per cent, and takes little from a server that is starting.
    time.sleep(0.001 + waited / 100)
print(time.time_ns())
