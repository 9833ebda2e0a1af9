"""Tests `partitura serve` with real clients. Arguments choose the tests by a part of their names."""

import os
import re
import sys
import tempfile
import time
import traceback
from concurrent.futures import ThreadPoolExecutor

import install
from install import EXAMPLES, HERE, go, java, kafkajs, kcat, python, spring
from server import PARTITURA, PATIENCE_S, QUICK, SASL_SSL, Program, Server

TESTS = {}
# Some tests always have TLS and a user. With this variable, all have them but those of the examples.
SECURITY = SASL_SSL if os.environ.get("SASL_SSL") else []
# With PARTITURA_SWEEPS=sample, these stand for all. They need no build of a Go program or of Spring.
SAMPLE: list[str] = ["java_", "librdkafka_", "python_", "kafkajs_", "pytest_", "node_", "_scenario"]


def test(check):
    TESTS[check.__name__] = check
    return check


def own_check(client, words, name):
    """Adds a check that a client's program makes itself. The server must agree that nothing was lost or repeated."""

    def check():
        with Server(*QUICK, *(SASL_SSL if name in ["transactions", "crash"] else SECURITY)) as server:
            server.run(*words(), name)
            verdict = server.verdict()
            assert verdict["acknowledged"] > 0 and verdict["lost"] == verdict["stored_again"] == 0, verdict

    TESTS[f"{client}_{name}"] = check


for name in [
    "codecs", "classic_group", "consumer_group", "share_group", "share_dead_letters", "transactions", "crash", "streams"
]:
    own_check("java", lambda: [*java(), "Checks"], name)
for name in ["codecs", "large_record", "classic_group", "consumer_group", "transactions"]:
    own_check("librdkafka", lambda: [*python(), HERE / "librdkafka.py"], name)
for name in ["codecs", "group", "transactions"]:
    own_check("go", go, name)


def tool(server, name, words):
    with tempfile.NamedTemporaryFile("w") as config:
        print(*server.java_security(), sep="\n", file=config, flush=True)
        reach = ["--bootstrap-server", server.bootstrap, "--command-config", config.name]
        return server.run(*java(), f"org.apache.kafka.tools.{name}", *reach, *words.split())


def has(output, pattern):
    assert re.search(pattern, output, re.MULTILINE), f"No line matches `{pattern}`:\n{output}"


@test
def kafka_topics():
    with Server(*SECURITY) as server:
        tool(server, "TopicCommand", "--create --topic orders --partitions 2 --config retention.ms=60000")
        tool(server, "TopicCommand", "--alter --topic orders --partitions 3")
        described = tool(server, "TopicCommand", "--describe --topic orders")
        has(described, r"PartitionCount: 3\s+ReplicationFactor: 3\s+Configs: .*retention.ms=60000")
        has(described, r"Partition: 2\s+Leader: \d\s+Replicas: \d,\d,\d\s+Isr: \d,\d,\d")
        tool(server, "TopicCommand", "--delete --topic orders")
        assert "orders" not in tool(server, "TopicCommand", "--list")


@test
def kafka_configs():
    with Server(*SASL_SSL) as server:
        tool(server, "TopicCommand", "--create --topic orders --config retention.ms=60000")
        tool(server, "ConfigCommand", "--alter --topic orders --add-config cleanup.policy=compact "
             "--delete-config retention.ms")
        described = tool(server, "ConfigCommand", "--describe --topic orders")
        has(described, r"^\s+cleanup.policy=compact ")
        assert "retention.ms" not in described, described
        has(tool(server, "ConfigCommand", "--describe --all --broker 1"), r"^\s+min.insync.replicas=2 ")
        tool(server, "ConfigCommand", "--alter --user kit --add-config producer_byte_rate=1024")
        described = tool(server, "ConfigCommand", "--describe --user kit")
        has(described, r"'kit' are producer_byte_rate=1024.0\n.*SCRAM-SHA-512=iterations=4096")


@test
def kafka_consumer_groups():
    with Server() as server:
        server.run(*python(), EXAMPLES / "python/producer.py", SECONDS="1")
        groups = lambda words: tool(server, "consumer.group.ConsumerGroupCommand", words)
        groups("--group shipping --topic orders --reset-offsets --to-offset 4 --execute")
        has(groups("--group shipping --describe"), r"^shipping\s+orders\s+0\s+4\s+10\s+6\s")
        consumer = server.start(*python(), EXAMPLES / "python/consumer.py")
        assert consumer.wait_for(r"^read order (\d+)")[1] == "5", consumer.output()
        has(groups("--list --state"), r"^shipping\s+Stable")
        has(groups("--group shipping --describe --members"), r"^shipping\s+shipping-\S+\s+\S+\s+shipping\s+1\b")


@test
def kcat_modes():
    with Server(*SECURITY) as server, tempfile.NamedTemporaryFile("w") as lines:
        # Log lines would mix with the records.
        settings = [f"-X{line}" for line in ["log_level=0", *server.librdkafka_security()]]
        run = lambda words: server.run(*kcat(), "-b", server.bootstrap, "-q", *settings, *words.split())
        print("anna:tea", "ben:", sep="\n", file=lines, flush=True)
        run(f"-P -t orders -K : -Z -H shop=1 -H shop=2 -X transactional.id=till -l {lines.name}")
        has(run("-L -t orders"), r"partition 0, leader \d, replicas: \d,\d,\d, isrs: \d,\d,\d")
        read = run("-C -t orders -c 2 -Z -f %o/%k/%s/%h;")
        assert read == "0/anna/tea/shop=1,shop=2;1/ben/NULL/shop=1,shop=2;", read
        has(run("-Q -t orders:0:1"), r"^orders \[0\] offset 0$")
        has(run("-G billing -X auto.offset.reset=earliest -c 1 -f %k ^ord.*"), "^anna$")


def example(words):
    """The consumer starts first, when there is no topic yet."""
    with Server() as server:
        consumer = server.start(*words("consumer"))
        sent = server.run(*words("producer"), SECONDS="1")
        for number in range(1, 11):
            has(sent, f"^sent order {number}$")
            consumer.wait_for(f"^read order {number} of customer-{number % 5} ")


@test
def python_example():
    example(lambda name: [*python(), EXAMPLES / f"python/{name}.py"])


@test
def kafkajs_example():
    example(lambda name: kafkajs(f"{name}.mjs"))


@test
def spring_example():
    with Server() as server:
        shop = server.start(*spring())
        for line in ["sent order 1", "paid order 8 from orders", "paid order 7 from orders-retry", "gave up order 13"]:
            shop.wait_for(f"^{line}$")


def fixture(name, words):
    """Adds the test of an example, which starts a server by itself."""
    TESTS[f"{name}_fixture"] = lambda: Program(words(), {"PARTITURA": str(PARTITURA)}).finish()


fixture("pytest", lambda: [*python(), "-m", "pytest", "-q", "-p", "no:cacheprovider", EXAMPLES / "python"])
fixture("node", lambda: kafkajs("orders.test.mjs"))
fixture("go", install.go_example)
fixture("junit", lambda: ["mvn", "-q", "-B", "-f", EXAMPLES / "junit", "test"])


def scenario(name, figure, **environment):
    """The example writes until the script's fault shows in the verdict."""
    with Server(name, *QUICK) as server:
        producer = server.start(*kafkajs("producer.mjs"), SECONDS=str(PATIENCE_S), **environment)
        while server.verdict()[figure] == 0:
            assert producer.process.poll() is None, f"The verdict has no {figure}:\n{producer.output()[-4000:]}"
            time.sleep(0.1)


@test
def lost_answer_scenario():
    scenario("lost-answer", "stored_again")


@test
def isolated_leader_scenario():
    scenario("isolated-leader", "lost", ACKS="1")


def passes(name):
    start = time.monotonic()
    try:
        TESTS[name]()
        result = "ok"
    except Exception:
        print(traceback.format_exc())
        result = "FAILED"
    print(f"test {name} ... {result} ({time.monotonic() - start:.1f} s)", flush=True)
    return result == "ok"


def main(parts):
    if not parts and os.environ.get("PARTITURA_SWEEPS") == "sample":
        parts = SAMPLE
    if not parts:
        # Downloads overlap. If one fails, the tests that need it try again, and report the reason.
        install.TARGET.mkdir(parents=True, exist_ok=True)
        with ThreadPoolExecutor() as pool:
            for job in [lambda: (java(), spring()), python, lambda: (go(), install.go_example())]:
                pool.submit(job)
    results = [passes(name) for name in TESTS if not parts or any(part in name for part in parts)]
    is_fine = bool(results) and all(results)
    print(f"test result: {'ok' if is_fine else 'FAILED'}. {sum(results)} passed; {results.count(False)} failed")
    return 0 if is_fine else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
