import asyncio
import sys

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.errors import KafkaError
from shop import HANDLER_S, SERVERS, handle, orders, report


async def send(producer, order):
    try:
        await producer.send_and_wait("orders", order.encode())
        report(order)
    except KafkaError as error:
        report(order, error)


async def write():
    async with AIOKafkaProducer(bootstrap_servers=SERVERS) as producer:
        sends = []
        for order in orders():
            sends.append(asyncio.create_task(send(producer, order)))
            await asyncio.sleep(0.1)
        await asyncio.gather(*sends)


async def read():
    consumer = AIOKafkaConsumer("orders", bootstrap_servers=SERVERS, group_id="billing", auto_offset_reset="earliest")
    async with consumer:
        async for message in consumer:
            if not handle(message.offset):
                break
            await asyncio.sleep(HANDLER_S)


asyncio.run({"write": write, "read": read}[sys.argv[1]]())
