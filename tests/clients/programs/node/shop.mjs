// What the JavaScript programs share.
import { setTimeout as sleep } from "node:timers/promises";

const { KAFKA_BOOTSTRAP_SERVERS, SECONDS, FAULT } = process.env;
export const servers = KAFKA_BOOTSTRAP_SERVERS.split(",");

export async function writeOrders(send) {
  const sends = [];
  for (let number = 1; number <= Number(SECONDS) * 10; number++) {
    const order = `order ${number}`;
    const failed = (error) => console.log(`failed ${order}: ${error.message}`);
    sends.push(send(order).then(() => console.log(`sent ${order}`), failed));
    await sleep(100);
  }
  await Promise.all(sends);
}

// Returns whether the program goes on.
export async function handle(offset) {
  if (FAULT === "handler_throws" && offset === 10) {
    console.log("throws");
    throw new Error("The handler has failed.");
  }
  console.log(`handled ${offset}`);
  if (FAULT === "consumer_killed") await sleep(100);
  return !(FAULT === "closed_in_mid_batch" && offset === 10);
}
