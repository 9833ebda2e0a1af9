import { Consumer, Producer } from "@platformatic/kafka";
import { handle, servers, writeOrders } from "./shop.mjs";

const cluster = { clientId: "shop", bootstrapBrokers: servers };

async function write() {
  const producer = new Producer(cluster);
  await writeOrders((order) => producer.send({ messages: [{ topic: "orders", value: Buffer.from(order) }] }));
  await producer.close();
}

async function read() {
  const consumer = new Consumer({ ...cluster, groupId: "billing" });
  try {
    for await (const message of await consumer.consume({ topics: ["orders"], mode: "earliest" })) {
      if (!(await handle(Number(message.offset)))) break;
    }
  } finally {
    await consumer.close(true);
  }
}

await { write, read }[process.argv[2]]();
