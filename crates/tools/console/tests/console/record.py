#!/usr/bin/env python3
"""Runs the commands of one-node.json on a real Kafka 4.4.0, and writes what they print into that file.

Needs Java 25, Maven and kcat 1.7.1. Starts a cluster of one node on two free ports. It is not part of the tests.
`record.py 3010 3011` runs only the commands with these numbers. KAFKA_LIB may name a folder that has the jars.
"""
import json
import os
import re
import shlex
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

FILE = Path(__file__).resolve().with_name("one-node.json")
JARS = [
    "org.apache.kafka:kafka_2.13:4.4.0",
    "org.apache.kafka:kafka-tools:4.4.0",
    "org.apache.logging.log4j:log4j-slf4j-impl:2.25.5",
]
CLASSES = {
    "kafka-configs": "ConfigCommand",
    "kafka-console-consumer": "consumer.ConsoleConsumer",
    "kafka-console-producer": "ConsoleProducer",
    "kafka-consumer-perf-test": "ConsumerPerformance",
    "kafka-delete-records": "DeleteRecordsCommand",
    "kafka-dump-log": "DumpLogSegments",
    "kafka-get-offsets": "GetOffsetShell",
    "kafka-log-dirs": "LogDirsCommand",
    "kafka-producer-perf-test": "ProducerPerformance",
    "kafka-topics": "TopicCommand",
}
LOGGING = """rootLogger=WARN,err
appender.err.type=Console
appender.err.name=err
appender.err.target=SYSTEM_ERR
appender.err.layout.type=PatternLayout
appender.err.layout.pattern=[%d] %p %m (%c)%n
"""
DATA = "/var/lib/kafka/data-1"


def download():
    dependency = "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></dependency>"
    Path("pom.xml").write_text(
        "<project><modelVersion>4.0.0</modelVersion><groupId>r</groupId><artifactId>r</artifactId><version>1</version>"
        f"<dependencies>{''.join(dependency.format(*jar.split(':')) for jar in JARS)}</dependencies></project>"
    )
    subprocess.run("mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib -DincludeScope=runtime".split(), check=True)
    return "lib"


def record(recording, java, places):
    """Runs one command. `places` has our port and folder for those in the file."""
    command = recording["command"]
    for theirs, ours in places:
        command = command.replace(theirs, ours)
    name, *words = shlex.split(command)
    for file, text in recording.get("files", {}).items():
        Path(file).write_text(text.replace(*places[0]))
    program = [*java, f"org.apache.kafka.tools.{CLASSES[name]}"] if name in CLASSES else [name]
    done = subprocess.run(program + words, input=recording.get("stdin", ""), capture_output=True, text=True, timeout=90)
    recording.pop("usage", None)
    for stream, text in [("stdout", done.stdout), ("stderr", done.stderr)]:
        for theirs, ours in places:
            text = text.replace(ours, theirs)
        text = text.replace(str(Path.cwd()), "/opt/kafka")
        text, *usage = re.split(r"(?m)^Option +Description.*$|^Usage: kcat .*$", text)
        if usage:
            recording["usage"] = "follows"
        recording[stream] = re.sub(r"(?m)^\t(at |\.\.\. \d+ more).*\n", "", text)
    recording["status"] = done.returncode


def main():
    java = ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dlog4j2.configurationFile=log.properties"]
    java += ["-cp", (os.environ.get("KAFKA_LIB") or download()) + "/*"]
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(2)]
    port, control = [one.getsockname()[1] for one in sockets]
    for one in sockets:
        one.close()
    Path("log.properties").write_text(LOGGING)
    Path("server.properties").write_text(
        f"process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:{control}\n"
        f"listeners=PLAINTEXT://localhost:{port},CONTROLLER://localhost:{control}\ncontroller.listener.names=CONTROLLER\n"
        f"log.dirs={Path.cwd()}/data\noffsets.topic.replication.factor=1\n"
        "transaction.state.log.replication.factor=1\ntransaction.state.log.min.isr=1\n"
    )
    storage = "kafka.tools.StorageTool format --cluster-id cGFydGl0dXJhLWNvbnNvbA --config server.properties"
    subprocess.run(java + storage.split(), check=True, capture_output=True)
    node = subprocess.Popen([*java, "kafka.Kafka", "server.properties"], stderr=subprocess.DEVNULL)
    content = json.loads(FILE.read_text())
    try:
        subprocess.run(["kcat", "-b", f"localhost:{port}", "-L", "-m", "90"], check=True, capture_output=True)
        for recording in content["recordings"]:
            if len(sys.argv) == 1 or str(recording["n"]) in sys.argv:
                record(recording, java, [(":9092", f":{port}"), (DATA, f"{Path.cwd()}/data")])
    finally:
        node.kill()
        node.wait()
        lines = ",\n".join(json.dumps(recording) for recording in content["recordings"])
        FILE.write_text(f'{{"cluster": {json.dumps(content["cluster"])}, "recordings": [\n{lines}\n]}}\n')


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        main()
