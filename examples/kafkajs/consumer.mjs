// Reads the topic `orders` in the group `billing`, until Ctrl+C.
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import { connection } from "./connection.mjs";

const kafka = new Kafka({ clientId: "billing", ...connection, logLevel: logLevel.WARN });
const consumer = kafka.consumer({ groupId: "billing" });

// A consumer that does not leave its group keeps its partitions until its session ends.
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => consumer.disconnect());

await consumer.connect();
// The first question about a topic creates it. But its answer is "unknown topic", and kafkajs does not ask again.
const subscribe = () => consumer.subscribe({ topic: "orders", fromBeginning: true });
await subscribe().catch(() => sleep(1000).then(subscribe));
await consumer.run({
  eachMessage: async ({ partition, message }) => {
    console.log(`read ${message.value} of ${message.key} (partition ${partition}, offset ${message.offset})`);
  },
});
