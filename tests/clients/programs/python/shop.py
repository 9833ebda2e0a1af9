"""What the Python programs share."""

import os

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
FAULT = os.environ.get("FAULT")
HANDLER_S = 0.1 if FAULT == "consumer_killed" else 0


def orders():
    return [f"order {number}" for number in range(1, int(os.environ["SECONDS"]) * 10 + 1)]


def say(line):
    # One write, so that the lines of two threads do not mix.
    os.write(1, f"{line}\n".encode())


def report(order, error=None):
    say(f"failed {order}: {error!r}" if error else f"sent {order}")


def handle(offset):
    """Returns whether the program goes on."""
    if FAULT == "handler_throws" and offset == 10:
        say("throws")
        raise RuntimeError("The handler has failed.")
    say(f"handled {offset}")
    return not (FAULT == "closed_in_mid_batch" and offset == 10)
