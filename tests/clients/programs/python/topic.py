"""Prepares and inspects the topic `orders`: `create COUNT` with so many records, `values`, or `committed`."""

import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from shop import SERVERS

CLUSTER = {"bootstrap.servers": SERVERS, "log_level": 0}
READER = {**CLUSTER, "group.id": "billing", "enable.auto.commit": False, "enable.partition.eof": True}


def create(count):
    admin = AdminClient(CLUSTER)
    admin.create_topics([NewTopic("orders", 1, 3)])["orders"].result()
    producer = Producer({**CLUSTER, "enable.idempotence": True})
    for number in range(int(count)):
        producer.produce("orders", f"order {number}")
    producer.flush()


def values():
    consumer = Consumer(READER)
    consumer.assign([TopicPartition("orders", 0, OFFSET_BEGINNING)])
    while not (message := consumer.poll()).error():
        print(message.value().decode())
    assert message.error().name() == "_PARTITION_EOF", message.error()


def committed():
    print(Consumer(READER).committed([TopicPartition("orders", 0)])[0].offset)


{"create": create, "values": values, "committed": committed}[sys.argv[1]](*sys.argv[2:])
