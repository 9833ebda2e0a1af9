"""Installs the clients of faults.py. Each entry of `CLIENTS` returns the words that start a program.

With `write`, a program sends ten orders a second for $SECONDS, and prints `sent order 7` or `failed order 7: why`.
With `read`, it reads in the group `billing`, prints `handled OFFSET` or `throws`, and plays its part in $FAULT.
"""

import functools
import os
import shutil
import sys

from install import HERE, TARGET, call, installed, java, python

PROGRAMS = HERE / "programs"


@functools.cache
def with_python(script):
    pins = PROGRAMS / "python" / "requirements.txt"
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "-r", pins, "--target"]
    folder = installed("faults-python", pins, lambda folder: call(*pip, folder))
    env, confluent, interpreter = python()
    return [env, f"{confluent}{os.pathsep}{folder}", interpreter, "-B", PROGRAMS / "python" / script]


def with_node(script):
    project = PROGRAMS / "node"

    def install(folder):
        for name in ["package.json", "package-lock.json", ".npmrc"]:
            shutil.copy(project / name, folder)
        call("npm", "ci", "--ignore-scripts", folder=folder)

    folder = installed("faults-node", project / "package-lock.json", install)
    shutil.copy(project / "shop.mjs", folder)
    return ["node", shutil.copy(project / script, folder)]


@functools.cache
def with_go():
    call("go", "build", "-buildvcs=false", "-o", TARGET / "faults-go", ".", folder=PROGRAMS / "go")
    return TARGET / "faults-go"


CLIENTS = {
    "java": lambda: [*java(), "Faults"],
    "franz-go": lambda: [with_go(), "franz-go"],
    "kafka-python": lambda: with_python("with_kafka_python.py"),
    "confluent-kafka": lambda: with_python("with_confluent.py"),
    "kafkajs": lambda: with_node("with-kafkajs.mjs"),
    "aiokafka": lambda: with_python("with_aiokafka.py"),
    "sarama": lambda: [with_go(), "sarama"],
    "platformatic": lambda: with_node("with-platformatic.mjs"),
    "kafka-go": lambda: [with_go(), "kafka-go"],
    "kafka-go-acks-all": lambda: [with_go(), "kafka-go-acks-all"],
}


def topic():
    """The program that prepares and inspects the topic."""
    return with_python("topic.py")
