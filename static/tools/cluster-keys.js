// A file of keys in the dialog "Your cluster". Only hashes and weights are kept, so no key gets into a link.

/** Fewer different keys are more likely a stray text. */
const LEAST_KEYS = 2;
/** Only a plain word is named: a stray line, an address or a host is not. */
const PLAIN = /^[\w-]{1,40}$/;
/** A key with a smaller share is not named. */
const HEAVY = 0.02;

/**
 * Reads the bytes of a file. Returns `{ hashes, weights, total, heaviest, withoutKey, badLines, remarks }`, or undefined
 * if it has no keys. `heaviest` is `{ name, share }`, if one key stands out.
 */
export async function readKeys(bytes) {
  const [hashes, weights, name, withoutKey, badLines, remarks] = (await partitura.app).readKeys(bytes);
  const total = weights.reduce((sum, one) => sum + one, 0);
  if (hashes.length < LEAST_KEYS || !total) return undefined;
  const most = weights.reduce((a, b) => Math.max(a, b));
  // Each line of a stray text is a key that comes once. Such a line can be a password.
  const heaviest =
    most / total >= HEAVY && most !== 1
      ? { name: PLAIN.test(name) ? name : "one key", share: most / total }
      : undefined;
  return { hashes, weights, total, heaviest, withoutKey, badLines, remarks };
}

/** The share of each partition, from 0 to 1, with the Java client's hash. */
export function sharesOf({ hashes, weights, total }, partitions) {
  const shares = Array(partitions).fill(0);
  for (const [place, hash] of hashes.entries()) shares[hash % partitions] += weights[place] / total;
  return shares;
}

/** The number of keys that get another partition. */
export const moving = ({ hashes }, from, to) => hashes.filter((hash) => hash % from !== hash % to).length;
