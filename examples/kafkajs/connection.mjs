// Connection settings from the environment. TLS and SASL are optional.
import { readFileSync } from "node:fs";

const { KAFKA_BOOTSTRAP_SERVERS = "localhost:9092", PARTITURA_CA_FILE, KAFKA_USER, KAFKA_PASSWORD } = process.env;

export const connection = {
  brokers: KAFKA_BOOTSTRAP_SERVERS.split(","),
  ssl: PARTITURA_CA_FILE && { ca: readFileSync(PARTITURA_CA_FILE) },
  sasl: KAFKA_USER && { mechanism: "scram-sha-256", username: KAFKA_USER, password: KAFKA_PASSWORD },
};
