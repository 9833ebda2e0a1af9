// Writes ten numbered orders a second to the topic `orders`.
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import { connection } from "./connection.mjs";

const { SECONDS = "20", ACKS = "-1" } = process.env;
const kafka = new Kafka({ clientId: "shop", ...connection, logLevel: logLevel.NOTHING });
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
await producer.connect();

async function send(number) {
  const message = { key: `customer-${number % 5}`, value: `order ${number}` };
  try {
    await producer.send({ topic: "orders", acks: Number(ACKS), messages: [message] });
    console.log(`sent ${message.value}`);
  } catch (error) {
    console.log(`failed ${message.value}: ${error.message}`);
  }
}

// As in a web shop, the next order does not wait for the answer to the last one.
const sends = [];
for (let number = 1; number <= Number(SECONDS) * 10; number++) {
  sends.push(send(number));
  await sleep(100);
}
await Promise.all(sends);
await producer.disconnect();
