"""Checks with librdkafka, through confluent-kafka. The argument names one. run.py ends a check that hangs."""

import os
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
SERVERS.update(line.split("=", 1) for line in os.environ.get("LIBRDKAFKA_SECURITY", "").splitlines())


def create(topic, partitions, config=None):
    admin = AdminClient(SERVERS)
    admin.create_topics([NewTopic(topic, partitions, 3, config=config or {})])[topic].result()


def member(group, topic, settings=None):
    by_hand = {"group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False}
    consumer = Consumer({**SERVERS, **by_hand, **(settings or {})})
    consumer.subscribe([topic])
    return consumer


def read(consumer, count):
    messages = []
    while len(messages) < count:
        messages += consumer.consume(count - len(messages), 0.1)
    assert not any(message.error() for message in messages), [message.error() for message in messages]
    return messages


def codecs():
    create("bytes", 1)
    sent, start_ms = [], int(time.time()) * 1000 - 5000
    for codec in ["none", "gzip", "snappy", "lz4", "zstd"]:
        producer = Producer({**SERVERS, "compression.type": codec, "enable.idempotence": True})
        headers = [("twice", b"\x00\xff"), ("twice", None)]
        # librdkafka sends a batch as it is if the codec does not make it smaller.
        for key, value in [(codec.encode(), bytes(range(256)) * 20), (None, b""), (b"\xff", None)]:
            sent.append((key, value, headers, start_ms + len(sent)))
            producer.produce("bytes", value, key, headers=headers, timestamp=sent[-1][3])
        producer.flush()
    got = [(m.key(), m.value(), m.headers(), m.timestamp()[1]) for m in read(member("readers", "bytes"), len(sent))]
    assert got == sent, got


def large_record():
    most, value, errors = 50_000_000, os.urandom(40_000_000), {}
    create("films", 1, {"max.message.bytes": str(most)})
    create("letters", 1)
    producer = Producer({**SERVERS, "message.max.bytes": most})
    for topic in ["films", "letters"]:
        producer.produce(topic, value, on_delivery=lambda error, sent: errors.update({sent.topic(): error and error.name()}))
        producer.flush()
    assert errors == {"films": None, "letters": "MSG_SIZE_TOO_LARGE"}, errors
    assert read(member("viewers", "films"), 1)[0].value() == value


def group(settings):
    create("orders", 4)
    members = [member("billing", "orders", settings) for _ in range(2)]
    while [len(one.assignment()) for one in members] != [2, 2]:
        for one in members:
            one.poll(0.05)
    producer = Producer({**SERVERS, "enable.idempotence": True})
    for number in range(40):
        producer.produce("orders", str(number), partition=number % 4)
    producer.flush()
    assert sorted(int(message.value()) for one in members for message in read(one, 20)) == list(range(40))
    for one in members:
        one.commit(asynchronous=False)
    committed = members[0].committed([TopicPartition("orders", partition) for partition in range(4)])
    assert [one.offset for one in committed] == [10] * 4, committed
    for one in members:
        one.close()


def classic_group():
    group({"heartbeat.interval.ms": 200})


def consumer_group():
    group({"group.protocol": "consumer"})


def transactions():
    create("orders", 1)
    producer = Producer({**SERVERS, "transactional.id": "till"})
    producer.init_transactions()
    for value in ["first", "aborted", "third"]:
        producer.begin_transaction()
        producer.produce("orders", value)
        producer.flush()
        (producer.abort_transaction if value == "aborted" else producer.commit_transaction)()
    for level, values in [("committed", [b"first", b"third"]), ("uncommitted", [b"first", b"aborted", b"third"])]:
        consumer = member(level, "orders", {"isolation.level": f"read_{level}"})
        assert [message.value() for message in read(consumer, len(values))] == values, level


globals()[sys.argv[1]]()
