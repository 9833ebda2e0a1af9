"""A fixture for pytest: one `partitura serve` for all tests, and an empty cluster for each."""

import http.client
import json
import os
import re
import subprocess

import pytest
from confluent_kafka import Producer


class Kafka:
    def __init__(self, ready):
        found = re.match(r"ready: bootstrap (\S+) page http://([^/]+)/#live(?:;token=(\S+))?", ready)
        self.bootstrap, self.host, token = found.groups()
        self.headers = {"Authorization": f"Bearer {token}"} if token else {}

    def api(self, path, **body):
        connection = http.client.HTTPConnection(self.host)
        method = "GET" if path == "verdict" else "POST"
        connection.request(method, f"/api/{path}", body and json.dumps(body) or None, self.headers)
        answer = json.load(response := connection.getresponse())
        assert response.status == 200, answer
        return answer


@pytest.fixture(scope="session")
def server():
    words = [os.environ.get("PARTITURA", "partitura"), "serve", "--port", "0"]
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True) as process:
        yield Kafka(process.stdout.readline())
        process.terminate()


@pytest.fixture
def kafka(server):
    server.api("reset")
    return server


def test_an_order_survives_two_errors(kafka):
    kafka.api("errors", request="Produce", error="NOT_ENOUGH_REPLICAS", times=2)
    producer = Producer({"bootstrap.servers": kafka.bootstrap})
    producer.produce("orders", "order 1")
    kafka.api("wait", **{"for": "fault-hit"})
    producer.flush()
    verdict = kafka.api("verdict")
    assert (verdict["acknowledged"], verdict["stored_again"], verdict["injected"][0]["times"]) == (1, 0, 2)
