"""Plays a consumer's own fault, and counts as faults.json does."""

import re

from fault_clients import topic
from server import Server

FAULTS = ["handler_throws", "closed_in_mid_batch", "consumer_killed"]
# Kafka's default. The timers of automatic commits run during this wait, so it changes what a killed consumer leaves.
AS_KAFKA = ["--set", "group.initial.rebalance.delay.ms=3000"]
# A consumer that has not ended so long after its first record counts as still running.
WATCH_S = 20


def play(fault, words, options):
    """Returns the figures, and no remarks: the server's verdict cannot know what an application has handled."""
    with Server(*AS_KAFKA, *options.settings) as server:
        server.run(*topic(), "create", "300")
        consumer = server.start(*words, "read", FAULT=fault)
        if fault == "consumer_killed":
            consumer.wait_for("^handled 80$")
            consumer.kill()
        else:
            consumer.wait_for("^handled 0$")
            consumer.reader.join(WATCH_S)
        is_running = consumer.reader.is_alive()
        consumer.kill()
        committed = int(server.run(*topic(), "committed"))
    return {
        "handled": len(set(re.findall(r"^handled \d+$", consumer.output(), re.MULTILINE))),
        "throws": len(re.findall("^throws$", consumer.output(), re.MULTILINE)),
        "committed": committed if committed >= 0 else None,
        "still_running": is_running,
    }, []
