"""Plays the faults of faults.json under real clients, and lists what differs from real Kafka. No part of CI."""

import argparse
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import fault_consumers
import fault_producers
from fault_clients import CLIENTS, topic
from install import HERE

KAFKA = json.loads((HERE / "faults.json").read_text())["runs"]
PLAYS = {fault: side.play for side in [fault_producers, fault_consumers] for fault in side.FAULTS}
# Each run has a server of its own. Programs that all start at once would hold each other up.
AT_ONCE = 20
START_EVERY_S = 1


def parse():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"only these of: {', '.join([*PLAYS, *CLIENTS])}")
    parser.add_argument("--leader-last", action="store_true", help="make the leader the last bootstrap address")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a setting of the server")
    options = parser.parse_args()
    if unknown := set(options.names) - {*PLAYS, *CLIENTS}:
        parser.error(f"There is no {', '.join(unknown)}. --help lists the names.")
    options.settings = [word for setting in options.set for word in ["--set", setting]]
    return options


def is_as_on_kafka(name, figure, real):
    if figure is None or None in real:
        return figure in real
    slack = 1 if name == "longest_stall_s" else 0
    return min(real) - slack <= figure <= max(real) + slack


def print_table(fault, runs):
    """Returns the differences."""
    names = list(KAFKA[fault]["java"][0])
    print(f"\n| {fault} | {' | '.join(names)} |\n" + "| --- " * (len(names) + 1) + "|")
    differences = []
    for client, run in runs.items():
        if run.exception():
            differences.append(f"{fault}, {client}: the run has failed: {run.exception()!r}")
            continue
        figures, remarks = run.result()
        cells = []
        for name in names:
            real = [each[name] for each in KAFKA[fault][client]]
            cells.append(f"{figures[name]} ({', '.join(map(str, dict.fromkeys(real)))})")
            if not is_as_on_kafka(name, figures[name], real):
                remarks.append(f"{name} {cells[-1]}")
        print(f"| {client} | {' | '.join(cells)} |")
        if remarks:
            differences.append(f"{fault}, {client}: {'; '.join(remarks)}")
    return differences


def main():
    options = parse()
    chosen = lambda table: [name for name in table if name in options.names] or list(table)
    topic()
    words = {client: CLIENTS[client]() for client in chosen(CLIENTS)}
    runs = {fault: {} for fault in chosen(PLAYS)}
    with ThreadPoolExecutor(AT_ONCE) as pool:
        # The long runs begin first.
        for fault in sorted(runs, key=lambda fault: fault != "leader_silent"):
            for client in [client for client in words if client in KAFKA[fault]]:
                runs[fault][client] = pool.submit(PLAYS[fault], fault, words[client], options)
                time.sleep(START_EVERY_S)

    print("Each cell has Partitura's figure, and in brackets those of the runs on Kafka.")
    differences = [line for fault in runs for line in print_table(fault, runs[fault])]
    print("\nOutside of the range on Kafka (stalls: by more than 1 s):", *differences or ["nothing"], sep="\n- ")
    return any(run.exception() for each in runs.values() for run in each.values())


if __name__ == "__main__":
    sys.exit(main())
