/**
 * Ed25519 signatures of JSON values, with keys and signatures in hexadecimal.
 *
 * A key is drawn from a random stream that is seeded with its owner's name. That keeps runs reproducible, and means
 * that the keys are no secret outside the simulation.
 */

import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { createPrng } from "#beam/base/index.ts";
import { hashOf } from "./canonical.ts";

const KEY_BYTES = 32;
const RESULTS_KEPT = 4_096;

/** An operation takes milliseconds, and every replica repeats it. All are pure, so remembering them changes no run. */
const results = new Map<string, string | boolean>();

function memoised<T extends string | boolean>(key: string, compute: () => T): T {
  const result = (results.get(key) as T | undefined) ?? compute();
  if (results.size >= RESULTS_KEPT) results.clear();
  results.set(key, result);
  return result;
}

function secretKeyOf(owner: string): Uint8Array {
  const stream = createPrng("signing key", owner);
  return Uint8Array.from({ length: KEY_BYTES }, () => stream.nextBelow(256));
}

export function publicKeyOf(owner: string): string {
  return memoised(`key ${owner}`, () => bytesToHex(ed25519.getPublicKey(secretKeyOf(owner))));
}

export function signAs(owner: string, statement: object): string {
  const hash = hashOf(statement);
  return memoised(`sign ${hash} ${owner}`, () =>
    bytesToHex(ed25519.sign(hexToBytes(hash), secretKeyOf(owner))),
  );
}

/** False also for a malformed key or signature. */
export function isSignedBy(publicKey: string, statement: object, signature: string): boolean {
  if (!/^[0-9a-f]{64}$/.test(publicKey) || !/^[0-9a-f]{128}$/.test(signature)) return false;
  const hash = hashOf(statement);
  return memoised(`verify ${hash} ${publicKey} ${signature}`, () =>
    ed25519.verify(hexToBytes(signature), hexToBytes(hash), hexToBytes(publicKey), { zip215: false }),
  );
}
