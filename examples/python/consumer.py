"""Reads the topic `orders` in the group `shipping`, until Ctrl+C."""

import os

from confluent_kafka import Consumer

consumer = Consumer({
    "bootstrap.servers": os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092"),
    "client.id": "shipping",
    "group.id": "shipping",
    "auto.offset.reset": "earliest",
    # Otherwise a consumer that starts before the first write looks for the topic again only after five minutes.
    "allow.auto.create.topics": True,
})
consumer.subscribe(["orders"])
try:
    while True:
        message = consumer.poll(0.5)
        if message is None:
            continue
        if message.error():
            print(f"error: {message.error().str()}", flush=True)
            continue
        order, customer = (message.value() or b"").decode(), (message.key() or b"").decode()
        print(f"read {order} of {customer} (partition {message.partition()}, offset {message.offset()})", flush=True)
except KeyboardInterrupt:
    pass
finally:
    # This commits the offsets, and leaves the group.
    consumer.close()
