import sys
import time

from kafka import KafkaConsumer, KafkaProducer
from shop import HANDLER_S, SERVERS, handle, orders, report


def write():
    producer = KafkaProducer(bootstrap_servers=SERVERS.split(","))
    for order in orders():
        answer = producer.send("orders", order.encode())
        answer.add_callback(lambda order, _: report(order), order)
        answer.add_errback(report, order)
        time.sleep(0.1)
    producer.flush()
    producer.close()


def read():
    consumer = KafkaConsumer(
        "orders", bootstrap_servers=SERVERS.split(","), group_id="billing", auto_offset_reset="earliest")
    try:
        for message in consumer:
            if not handle(message.offset):
                break
            time.sleep(HANDLER_S)
    finally:
        consumer.close()


{"write": write, "read": read}[sys.argv[1]]()
