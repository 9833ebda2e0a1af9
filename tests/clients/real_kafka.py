"""Starts a real Kafka, to compare with."""

import socket
import tempfile
import time
from contextlib import ExitStack, contextmanager
from pathlib import Path

from install import call, java
from server import PATIENCE_S, Program


@contextmanager
def real_kafka(port, brokers, settings):
    """An empty cluster whose brokers listen on `port` and the next ones. The first is also the controller."""
    with socket.create_server(("localhost", 0)) as free:
        controller = f"localhost:{free.getsockname()[1]}"
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        nodes = {}
        for node in range(1, brokers + 1):
            properties = {
                "node.id": node,
                "process.roles": "broker,controller" if node == 1 else "broker",
                "listeners": f"PLAINTEXT://localhost:{port + node - 1}" + (f",CONTROLLER://{controller}" if node == 1 else ""),
                "controller.listener.names": "CONTROLLER",
                "controller.quorum.voters": f"1@{controller}",
                "log.dirs": folder / f"data-{node}",
                "offsets.topic.replication.factor": brokers,
                "transaction.state.log.replication.factor": brokers,
                "transaction.state.log.min.isr": 1,
                "share.coordinator.state.topic.replication.factor": brokers,
                "share.coordinator.state.topic.min.isr": 1,
                **settings,
            }
            file = folder / f"{node}.properties"
            file.write_text("".join(f"{name}={value}\n" for name, value in properties.items()))
            call(*java(), "kafka.tools.StorageTool", "format", "--cluster-id", "q1Sh-9_ISia_zwGINzRvyQ", "--config", file)
            nodes[port + node - 1] = program = Program([*java(), "-Xmx1g", "kafka.Kafka", file])
            stack.callback(program.kill)
        end = time.monotonic() + PATIENCE_S
        # A broker opens its port when it is ready.
        while nodes:
            for own_port, program in list(nodes.items()):
                assert program.process.poll() is None and time.monotonic() < end, f"Kafka does not start:\n{program.output()}"
                with socket.socket() as probe:
                    if probe.connect_ex(("localhost", own_port)) == 0:
                        del nodes[own_port]
            time.sleep(0.2)
        yield
