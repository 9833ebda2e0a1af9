"""Plays a broker's fault under one producer, and counts as faults.json does."""

import json
import random
import re
import time

from fault_clients import topic
from server import Server

# The action, and for how many seconds it lasts.
FAULTS = {
    "answer_lost": ("lose-answer", 5),
    "leader_killed": ("leader:crash", 25),
    "leader_stopped_cleanly": ("leader:stop", 15),
    "leader_silent": ("leader:pause", 320),
}
# The producer writes for so long before the fault. The age of its metadata decides much, above all for kafkajs.
BEFORE_S = 20
AFTER_S = 5
# The time for the last answers. A record that has none by then counts as neither sent nor failed.
GRACE_S = 10


def bootstrap(server, is_leader_first):
    status = json.loads(server.ask("status"))
    leader = next(each for each in status["topics"] if each["name"] == "orders")["partitions"][0]["leader"]
    brokers = sorted(status["brokers"], key=lambda broker: (broker["id"] == leader) != is_leader_first)
    return ",".join(f"127.0.0.1:{broker['port']}" for broker in brokers)


def count(lines, stored, cut_off_at):
    sent = {int(line.split()[2]): at for at, line in lines if line.startswith("sent order ")}
    kept = sorted(sent[number] for number in set(stored) & set(sent)) + ([cut_off_at] if cut_off_at else [])
    firsts, highest, late = dict.fromkeys(stored), 0, 0
    for number in firsts:
        late += number < highest
        highest = max(highest, number)
    return {
        "lost": len(set(sent) - set(stored)),
        "duplicates": len(stored) - len(firsts),
        "late": late,
        "errors": sum(line.startswith("failed order ") for _, line in lines),
        "longest_stall_s": round(max(after - before for before, after in zip(kept, kept[1:])), 1),
    }


def play(fault, words, options):
    """Returns the figures, and where the server's verdict disagrees with them."""
    action, seconds = FAULTS[fault]
    with Server(*options.settings) as server:
        server.run(*topic(), "create", "0")
        servers = bootstrap(server, not options.leader_last)
        total = str(BEFORE_S + seconds + AFTER_S)
        producer = server.start(*words, "write", SECONDS=total, KAFKA_BOOTSTRAP_SERVERS=servers)
        producer.wait_for(f"^sent order {BEFORE_S * 10}$")
        # Right after an answer, a fault would never meet a record that is on its way.
        time.sleep(random.random())
        server.act(action)
        time.sleep(seconds)
        if fault != "answer_lost":
            server.act("recover")
        producer.reader.join(AFTER_S + GRACE_S)
        cut_off_at = time.monotonic() if producer.reader.is_alive() else None
        producer.kill()
        stored = [int(number) for number in re.findall(r"^order (\d+)", server.run(*topic(), "values"), re.MULTILINE)]
        verdict = server.verdict()
    figures = count(producer.lines, stored, cut_off_at)
    said = {"lost": verdict["lost"] + verdict["missing_without_acks"], "duplicates": verdict["stored_again"]}
    return figures, [f"the verdict has {name} {said[name]}" for name in said if said[name] != figures[name]]
