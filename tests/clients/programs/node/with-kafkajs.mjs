import { Kafka, logLevel } from "kafkajs";
import { handle, servers, writeOrders } from "./shop.mjs";

const kafka = new Kafka({ brokers: servers, logLevel: logLevel.NOTHING });

async function write() {
  const producer = kafka.producer();
  await producer.connect();
  await writeOrders((value) => producer.send({ topic: "orders", messages: [{ value }] }));
  await producer.disconnect();
}

async function read() {
  const consumer = kafka.consumer({ groupId: "billing" });
  await consumer.connect();
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({
    eachMessage: async ({ message }) => {
      // disconnect() waits for the handler, so the handler must not wait for it.
      if (!(await handle(Number(message.offset)))) consumer.disconnect();
    },
  });
}

await { write, read }[process.argv[2]]();
