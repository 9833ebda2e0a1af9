import sys
import time

from confluent_kafka import Consumer, Producer
from shop import HANDLER_S, SERVERS, handle, orders, report


def write():
    producer = Producer({"bootstrap.servers": SERVERS})
    for order in orders():
        producer.produce("orders", order, on_delivery=lambda error, message: report(message.value().decode(), error))
        time.sleep(0.1)
        producer.poll(0)
    producer.flush()


def read():
    consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "billing", "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders"])
    try:
        while True:
            message = consumer.poll(0.5)
            if message is None or message.error():
                continue
            if not handle(message.offset()):
                break
            time.sleep(HANDLER_S)
    finally:
        consumer.close()


{"write": write, "read": read}[sys.argv[1]]()
