"""Starts `partitura serve`, and programs that connect to it."""

import json
import os
import re
import subprocess
import threading
import time
import urllib.request

from install import ROOT

PARTITURA = ROOT / os.environ.get("PARTITURA", "target/debug/partitura")
# With these, a dead leader is replaced after two seconds instead of nine.
QUICK = ["--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=400"]
SASL_SSL = ["--tls", "--user", "kit:made-up"]
# Only a program that hangs meets this limit.
PATIENCE_S = 120


class Program:
    """A running program. `lines` has its output so far, each line with its time."""

    def __init__(self, words, environment=None):
        self.process = subprocess.Popen(
            words, env={**os.environ, **(environment or {})}, text=True, errors="replace",
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.lines = []
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self):
        with self.process.stdout as output:
            for line in output:
                self.lines.append((time.monotonic(), line))

    def output(self):
        return "".join(line for _, line in self.lines)

    def wait_for(self, pattern):
        """Waits until a line matches, and returns the match."""
        end = time.monotonic() + PATIENCE_S
        while True:
            may_come = self.reader.is_alive() and time.monotonic() < end
            if found := re.search(pattern, self.output(), re.MULTILINE):
                return found
            assert may_come, f"No line matches `{pattern}`:\n{self.output()[-4000:]}"
            time.sleep(0.02)

    def finish(self):
        """Waits for a successful end, and returns the output."""
        self.reader.join(PATIENCE_S)
        assert not self.reader.is_alive(), f"It does not end:\n{self.output()[-4000:]}"
        assert self.process.wait() == 0, f"It has failed:\n{self.output()[-4000:]}"
        return self.output()

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.reader.join()


class Server:
    """A cluster on free ports. The end of `with` ends it, and all programs that it has started."""

    def __init__(self, *options, port=0):
        self.programs = [Program([PARTITURA, "serve", "--port", str(port), *options])]

    def __enter__(self):
        try:
            ready = self.programs[0].wait_for(r"^ready: bootstrap (\S+) page (http://[^/]+)\S*(?: ca (.*))?$")
        except AssertionError:
            self.programs[0].kill()
            raise
        self.bootstrap, self.url, self.authority = ready.groups()
        return self

    def __exit__(self, kind, error, trace):
        for program in reversed(self.programs):
            program.kill()
        if error:
            print(f"The server has printed:\n{self.programs[0].output()}")

    def java_security(self):
        """The lines of a Java client's properties for `SASL_SSL`, if the server has that."""
        login = 'org.apache.kafka.common.security.scram.ScramLoginModule required username="kit" password="made-up";'
        return ["security.protocol=SASL_SSL", "sasl.mechanism=SCRAM-SHA-512", f"sasl.jaas.config={login}",
                "ssl.truststore.type=PEM", f"ssl.truststore.location={self.authority}"] if self.authority else []

    def librdkafka_security(self):
        return ["security.protocol=SASL_SSL", "sasl.mechanism=SCRAM-SHA-256", "sasl.username=kit",
                "sasl.password=made-up", f"ssl.ca.location={self.authority}"] if self.authority else []

    def start(self, *words, **environment):
        addresses = {
            "KAFKA_BOOTSTRAP_SERVERS": self.bootstrap, "PARTITURA_URL": self.url,
            "PARTITURA_CA_FILE": self.authority or "", "JAVA_SECURITY": "\n".join(self.java_security()),
            "LIBRDKAFKA_SECURITY": "\n".join(self.librdkafka_security()),
        }
        self.programs.append(Program(words, {**addresses, **environment}))
        return self.programs[-1]

    def run(self, *words, **environment):
        return self.start(*words, **environment).finish()

    def ask(self, path, body=None):
        # A proxy of the environment cannot reach this machine's loopback.
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"{self.url}/api/{path}", body, PATIENCE_S) as answer:
            return answer.read()

    def act(self, action):
        self.ask("actions", action.encode())

    def verdict(self):
        return json.loads(self.ask("verdict"))
