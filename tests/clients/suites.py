"""Runs the test suites of three Go clients on `partitura serve`, and on a real Kafka what does not pass here.

Usage: suites.py [--all] [NAME…]. A name is a part of `suite/Test`. With --all, Kafka runs every test.
"""

import json
import os
import re
import shutil
import socket
import subprocess
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field

from install import TARGET, call
from real_kafka import real_kafka
from server import Server

AIM_PERCENT = 98
# kafka-go's tests know only this port.
PORT = 9092
AT_ONCE = 4
LIMIT_S = 240
# A test that needs no broker ends long before this. The others mostly wait for it.
LIMIT_WITHOUT_BROKER_S = 15


@dataclass
class Suite:
    module: str
    environment: dict
    package: str = "."
    files: str = "*_test.go"
    # A test is left out if its source matches this.
    left_out: str = "(?!)"
    flags: tuple = ()
    # Changes to the copy: a file, a pattern for the start of one line, and code to put after that line.
    insertions: tuple = ()
    brokers: int = 1
    # Of the brokers, both here and on Kafka.
    settings: dict = field(default_factory=dict)
    # Tests that need `PORT` share one server. All others get a server each, on free ports.
    needs_port: bool = False
    at_once_on_kafka: int = AT_ONCE

    @property
    def folder(self):
        return TARGET / "suites" / self.module.rpartition("/")[2]

    @property
    def source(self):
        return self.folder / "source" / self.package


SUITES = {
    "franz-go": Suite(
        "github.com/twmb/franz-go@v1.22.4", {"KGO_TEST_RF": "1", "KGO_TEST_RECORDS": "5000"}, package="pkg/kgo",
        # This test skips KIP-848 unless an earlier one has asked for the broker's versions.
        insertions=(("consumer_test.go", r"func TestGroupSimple\(", "adm()"),),
        settings={"group.initial.rebalance.delay.ms": 0}),
    "sarama": Suite(
        "github.com/IBM/sarama@v1.62.0", {"KAFKA_VERSION": "4.3.1"}, files="functional_*_test.go",
        left_out=r"[Dd]ocker|Prox|skipIfExistingEnvironment",
        # The harness wants Toxiproxy in front of five brokers, and expects its delay in a metric.
        insertions=(
            ("functional_test.go", r"func existingEnvironment\(", """
                env.KafkaBrokerAddrs = strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
                env.KafkaVersion = os.Getenv("KAFKA_VERSION")
                return true, nil"""),
            ("functional_test.go", r"func resetProxies\(", "return"),
            ("functional_producer_test.go", r"\tminRequestLatencyInMs :=", "minRequestLatencyInMs = 0")),
        brokers=3,
        settings={"auto.create.topics.enable": "false", "default.replication.factor": 2, "min.insync.replicas": 1,
                  "group.initial.rebalance.delay.ms": 0},
        # Each process deletes and creates the same topics.
        at_once_on_kafka=1),
    "kafka-go": Suite(
        "github.com/segmentio/kafka-go@v0.4.51", {"KAFKA_VERSION": "3.7.0", "KAFKA_SKIP_NETTEST": "1"},
        # These three end the test program by a mistake in their own code.
        flags=("-test.skip=^TestReaderConsumerGroup$/^verify_offset_committed|^TestReaderConsumerGroup$/commits_on_close",),
        # Three tests start a reader before its topic exists. They need the delay that Kafka has by default.
        settings={"message.max.bytes": 100_000_000, "group.initial.rebalance.delay.ms": 3000}, needs_port=True),
}


def build(suite):
    """Compiles the tests in a copy of the module, unless that is done."""
    if (suite.folder / "tests").exists():
        return
    shutil.rmtree(suite.folder, ignore_errors=True)
    module = json.loads(call("go", "mod", "download", "-json", suite.module))
    copy = shutil.copytree(module["Dir"], suite.folder / "source", copy_function=shutil.copyfile)
    call("chmod", "-R", "u+w", copy)
    for name, line, code in suite.insertions:
        file = suite.source / name
        text, found = re.subn(rf"(?m)^{line}.*\n", rf"\g<0>{code}\n", file.read_text())
        assert found == 1, f"{file} has {found} lines that start with `{line}`."
        file.write_text(text)
    call("go", "test", "-c", "-mod=mod", "-vet=off", "-tags=functional", "-o", suite.folder / "tests", folder=suite.source)


def test_functions(suite):
    text = "".join(file.read_text() for file in sorted(suite.source.glob(suite.files)))
    functions = re.finditer(r"(?ms)^func (Test\w+)\(\w+ \*testing\.T\).*?^\}", text)
    return [found[1] for found in functions if not re.search(suite.left_out, found[0])]


def run(suite, test, place, bootstrap=f"localhost:{PORT}", limit_s=LIMIT_S):
    """Runs one function in a process of its own. Returns PASS, FAIL or SKIP for it, and for each of its subtests."""
    log = suite.folder / place / f"{test}.log"
    log.parent.mkdir(exist_ok=True)
    if log.exists():
        log.replace(log.with_suffix(".earlier.log"))
    environment = {**os.environ, **suite.environment, "KAFKA_BOOTSTRAP_SERVERS": bootstrap, "KGO_SEEDS": bootstrap}
    # In this form, Go prints the result of a subtest at once. So a crash or a timeout does not hide it.
    words = [suite.folder / "tests", "-test.v=test2json", f"-test.parallel={AT_ONCE}", f"-test.run=^{test}$", *suite.flags]
    with log.open("w") as output:
        try:
            subprocess.run(words, cwd=suite.source, env=environment, stdout=output, stderr=output, timeout=limit_s)
        except subprocess.TimeoutExpired:
            print(f"Stopped after {limit_s} s.", file=output)
    text = log.read_text(errors="replace")
    started = dict.fromkeys([test, *re.findall(r"\x16=== RUN +(\S+)", text)], "FAIL")
    return started | {name: result for result, name in re.findall(r"\x16 *--- (PASS|FAIL|SKIP): (\S+)", text)}


def run_all(tests, run_one, at_once):
    """Runs the tests side by side. A failed one gets a second try alone, since a neighbour may have disturbed it."""
    with ThreadPoolExecutor(at_once) as pool:
        results = dict(zip(tests, pool.map(run_one, tests)))
    for test in tests:
        if results[test][test] == "FAIL":
            results[test] = run_one(test)
            if results[test][test] == "PASS":
                print(f"  {test} has passed only at the second try", flush=True)
    return results


def kept(file, tests, measure):
    """Returns the results of the tests. `measure` gets those that the file does not have yet."""
    results = json.loads(file.read_text()) if file.exists() else {}
    if missing := [test for test in tests if test not in results]:
        results |= measure(missing)
        file.write_text(json.dumps(results, indent=1))
    return {test: results[test] for test in tests}


def without_broker(suite, tests):
    with ThreadPoolExecutor(4 * AT_ONCE) as pool:
        return dict(zip(tests, pool.map(lambda test: run(suite, test, "alone", limit_s=LIMIT_WITHOUT_BROKER_S), tests)))


def on_kafka(suite, tests):
    print(f"  Kafka runs {len(tests)} functions", flush=True)
    with real_kafka(PORT, suite.brokers, suite.settings):
        return run_all(tests, lambda test: run(suite, test, "kafka"), suite.at_once_on_kafka)


def on_partitura(suite, tests):
    """Returns the results, and how many records were stored again."""
    options = [f"--brokers={suite.brokers}", *(f"--set={name}={value}" for name, value in suite.settings.items())]
    stored_again = []

    @contextmanager
    def serving(name, port):
        with Server(*options, "--advertise=localhost", port=port) as server:
            yield server.bootstrap
            verdict = server.verdict()
        (suite.folder / "here" / f"{name}.server.log").write_text(server.programs[0].output() + json.dumps(verdict))
        stored_again.append(verdict["stored_again"])

    def with_own_server(test):
        with serving(test, 0) as bootstrap:
            return run(suite, test, "here", bootstrap)

    shutil.rmtree(suite.folder / "here", ignore_errors=True)
    if suite.needs_port:
        with serving("all", PORT):
            results = run_all(tests, lambda test: run(suite, test, "here"), AT_ONCE)
    else:
        results = run_all(tests, with_own_server, AT_ONCE)
    return results, sum(stored_again)


def passed(results):
    return {name for function in results.values() for name, result in function.items() if result == "PASS"}


def counted(*runs):
    """The names that count. A test with subtests counts only if it fails although none of them does."""
    functions = [function for results in runs for function in results.values()]
    names = {name for function in functions for name in function}

    def parents(children):
        return {name[:slash.start()] for name in children for slash in re.finditer("/", name)}

    failures = [{name for name in function if function[name] == "FAIL"} for function in functions]
    return (names - parents(names)).union(*(failed - parents(failed) for failed in failures))


def compare(suite, tests, is_all_on_kafka):
    """Prints the tests that do not pass here, and returns the figures of the table."""
    alone = kept(suite.folder / "alone.json", tests, lambda missing: without_broker(suite, missing))
    tests = [test for test in tests if alone[test][test] != "PASS"]
    if not tests:
        return Counter()
    here, stored_again = on_partitura(suite, tests)
    doubtful = [test for test in tests if is_all_on_kafka or set(here[test].values()) != {"PASS"}]
    kafka = kept(suite.folder / "kafka.json", doubtful, lambda missing: on_kafka(suite, missing))
    names = counted(here, kafka) - passed(alone)
    good = names & passed(here)
    only_kafka = (names - good) & passed(kafka)
    for name in sorted(names - good):
        result = here[name.partition("/")[0]].get(name, "NOT RUN")
        print(f"  {'passes only on Kafka' if name in only_kafka else 'passes on neither'}: {name} ({result} here)")
    print(f"  stored again: {stored_again}\n  logs: {suite.folder}", flush=True)
    # A test that is known not to pass on Kafka says nothing for us.
    unproven = {name for name in good if name.partition("/")[0] in kafka} - passed(kafka)
    return Counter(here=len(good), not_here=len(names - good), only_kafka=len(only_kafka), only_here=len(unproven),
                   stored_again=stored_again)


def percent(figures):
    both = figures["here"] - figures["only_here"]
    return 100 * both / max(both + figures["only_kafka"], 1)


def main(arguments):
    parts = [argument for argument in arguments if argument != "--all"] or [""]
    with socket.socket() as probe:
        # The tests would change whatever cluster is there.
        if probe.connect_ex(("localhost", PORT)) == 0:
            return f"Port {PORT} is in use: stop what listens there, then run this again."
    rows = {}
    for name, suite in SUITES.items():
        if all(part.partition("/")[0] in SUITES.keys() - {name} for part in parts):
            continue
        build(suite)
        if tests := [test for test in test_functions(suite) if any(part in f"{name}/{test}" for part in parts)]:
            print(suite.module, flush=True)
            rows[name] = compare(suite, tests, "--all" in arguments)
    total = rows["all"] = sum(rows.values(), Counter())
    if not total:
        return "No test that needs a broker has such a name."
    print("\n| Suite | Pass here | Fail or skip here | Of these, pass on Kafka | Share | Stored again |\n" + "| --- " * 6 + "|")
    for name, row in rows.items():
        print(f"| {name} | {row['here']} | {row['not_here']} | {row['only_kafka']} | {percent(row):.1f} % | {row['stored_again']} |")
    if percent(total) < AIM_PERCENT:
        return f"Less than {AIM_PERCENT} % of what passes on Kafka passes here."
    return "Records were stored again without a fault." if total["stored_again"] else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
