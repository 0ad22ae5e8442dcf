/** Hashes, message authentication and the arithmetic of `:crypto`. */

/**
 * `:crypto` has MD5, SHA-1, SHA-2, RIPEMD-160, HMAC and PBKDF2, but no ciphers or signatures. The state of a hash prints
 * in another form.
 *
 * @difference Data modules
 */

import { hmac } from "@noble/hashes/hmac.js";
import { md5, ripemd160, sha1 } from "@noble/hashes/legacy.js";
import { sha224, sha256, sha384, sha512 } from "@noble/hashes/sha2.js";
import type { CHash } from "@noble/hashes/utils.js";
import type { Term } from "#beam/kernel/index.ts";
import { badArgument } from "../../runtime/errors.ts";
import type { NativeModule } from "../native-module.ts";
import { unsupported } from "../process-arguments.ts";
import { binaryOf, dataOf } from "./bytes.ts";

const HASHES: ReadonlyMap<Term, CHash> = new Map(
  Object.entries({ md5, ripemd160, sha: sha1, sha224, sha256, sha384, sha512 }),
);

const hashNamed = (name: Term): CHash => HASHES.get(name) ?? unsupported("hash algorithm", name);

function exor(left: Term, right: Term): Term {
  const [a, b] = [dataOf(left), dataOf(right)];
  if (a.length !== b.length) badArgument(2, "not of the same size as the 1st argument");
  return binaryOf(a.map((byte, index) => byte ^ (b[index] as number)));
}

export const CRYPTO_MODULES: readonly NativeModule[] = [
  { name: "erlang", functions: { "md5/1": (data) => binaryOf(md5(dataOf(data))) } },
  {
    name: "crypto",
    functions: {
      "hash/2": (name, data) => binaryOf(hashNamed(name)(dataOf(data))),
      "mac/4": (type, name, key, data) =>
        type === "hmac"
          ? binaryOf(hmac(hashNamed(name), dataOf(key), dataOf(data)))
          : unsupported("type of MAC", type),
      "exor/2": exor,
    },
  },
];
