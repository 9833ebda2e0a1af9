"""Plays the faults of faults.json under real producers, and lists what differs from real Kafka. No part of CI.

Usage: faults.py [FAULT…] [CLIENT…]. All runs go at once, each on its own server. `leader_silent` takes six minutes.
"""

import json
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from install import EXAMPLES, HERE, go, java, kafkajs, python
from server import Server

KAFKA = json.loads((HERE / "faults.json").read_text())["runs"]
# The action, and for how many seconds the producer writes. The fault comes after its 30th record.
FAULTS = {
    "answer_lost": ("lose-answer", 15),
    "leader_killed": ("leader:crash", 35),
    "leader_stopped_cleanly": ("leader:stop", 20),
    "leader_silent": ("leader:pause", 325),
}
CLIENTS = {
    "java": lambda: [*java(), "Write"],
    "confluent-kafka": lambda: [*python(), EXAMPLES / "python/producer.py"],
    "kafkajs": lambda: kafkajs("producer.mjs"),
    "franz-go": lambda: [*go(), "write"],
}
# The time for the last answers. A record that has none by then counts as neither sent nor failed.
GRACE_S = 10


def stored_orders(server):
    """The numbers in the topic. A marker shows where it ends."""
    marker = "import confluent_kafka as k, sys; p = k.Producer({'bootstrap.servers': sys.argv[1]})\n" \
        "p.produce('orders', 'end'); p.flush()"
    server.run(*python(), "-c", marker, server.bootstrap)
    consumer = server.start(*python(), EXAMPLES / "python/consumer.py")
    consumer.wait_for("^read end ")
    return [int(number) for number in re.findall(r"^read order (\d+)", consumer.output(), re.MULTILINE)]


def play(fault, words):
    action, seconds = FAULTS[fault]
    with Server() as server:
        producer = server.start(*words, SECONDS=str(seconds))
        producer.wait_for("^sent order 30$")
        server.act(action)
        producer.reader.join(seconds + GRACE_S)
        end = time.monotonic()
        has_ended = not producer.reader.is_alive()
        producer.kill()
        if fault != "answer_lost":
            server.act("recover")
        stored = stored_orders(server)
        verdict = server.verdict()
    sent = {int(line.split()[2]): at for at, line in producer.lines if line.startswith("sent order ")}
    kept = sorted(sent[number] for number in set(stored) & set(sent)) + ([] if has_ended else [end])
    firsts, highest, late = dict.fromkeys(stored), 0, 0
    for number in firsts:
        late += number < highest
        highest = max(highest, number)
    return verdict, {
        "lost": len(set(sent) - set(stored)),
        "duplicates": len(stored) - len(firsts),
        "late": late,
        "errors": sum(line.startswith("failed order ") for _, line in producer.lines),
        "longest_stall_s": round(max(after - before for before, after in zip(kept, kept[1:])), 1),
    }


def main(names):
    if unknown := set(names) - {*FAULTS, *CLIENTS}:
        sys.exit(f"There is no {', '.join(unknown)}. Choose from: {', '.join([*FAULTS, *CLIENTS])}.")
    chosen = lambda table: [name for name in table if name in names] or list(table)
    python()
    words = {client: CLIENTS[client]() for client in chosen(CLIENTS)}
    runs = [(fault, client) for fault in chosen(FAULTS) for client in words]
    with ThreadPoolExecutor(len(runs)) as pool:
        results = list(pool.map(lambda run: play(run[0], words[run[1]]), runs))

    print("Each cell has Partitura's figure, and in brackets those of the runs on Kafka.\n")
    print("| fault | client | lost | duplicates | late | errors | longest stall in s |\n" + "| --- " * 7 + "|")
    differences = []
    for (fault, client), (verdict, figures) in zip(runs, results):
        cells = []
        for name, figure in figures.items():
            real = [run[name] for run in KAFKA[fault][client]]
            cells.append(f"{figure} ({', '.join(map(str, real))})")
            if not min(real) <= figure <= max(real):
                differences.append(f"{fault}, {client}, {name}: {cells[-1]}")
        print(f"| {fault} | {client} | {' | '.join(cells)} |")
        for said, seen in [("lost", "lost"), ("stored_again", "duplicates")]:
            if verdict[said] != figures[seen]:
                differences.append(f"{fault}, {client}: the verdict has {said} {verdict[said]}, not {figures[seen]}")
    print("\nOutside of the range on Kafka:", *differences or ["nothing"], sep="\n- ")


if __name__ == "__main__":
    main(sys.argv[1:])
