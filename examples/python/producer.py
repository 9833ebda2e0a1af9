"""Writes ten numbered orders a second to the topic `orders`."""

import os
import time

from confluent_kafka import Producer

producer = Producer({
    "bootstrap.servers": os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092"),
    "client.id": "python-shop",
    "acks": os.environ.get("ACKS", "-1"),
})


def report(error, message):
    order = message.value().decode()
    print(f"failed {order}: {error.str()}" if error else f"sent {order}", flush=True)


for number in range(1, int(os.environ.get("SECONDS", "20")) * 10 + 1):
    producer.produce("orders", key=f"customer-{number % 5}", value=f"order {number}", on_delivery=report)
    time.sleep(0.1)
    # produce() only puts the record into a queue. The answers arrive in poll() and flush().
    producer.poll(0)
producer.flush()
