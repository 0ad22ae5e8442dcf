import { createHash, createPublicKey, verify } from "node:crypto";
import { expect, test } from "vitest";
import { hashOf, isSignedBy, publicKeyOf, signAs } from "../signatures/index.ts";
import { appendEntry, hashOfEntry, verifyAuditFile, writeAuditFile } from "./index.ts";

function logOf(count, principal = "alice") {
  const record = {
    principal,
    role: "operator",
    action: "propose",
    resources: ["momentum"],
    detail: "ü",
    outcome: "denied",
    reason: "",
    signature: null,
  };
  return Array.from({ length: count }).reduce(
    (log, _, logIndex) => appendEntry(log, { ...record, logIndex }),
    [],
  );
}

const LOG = logOf(5);
const LINES = writeAuditFile(LOG).trimEnd().split("\n");
const rehashed = (entry) => JSON.stringify({ ...entry, hash: hashOfEntry(entry) });

test("hashes and signatures agree with OpenSSL's", () => {
  const statement = { b: [1, "ü"], a: null };
  const hash = createHash("sha256").update('{"a":null,"b":[1,"ü"]}').digest();
  const x = Buffer.from(publicKeyOf("alice"), "hex").toString("base64url");
  const key = createPublicKey({ format: "jwk", key: { kty: "OKP", crv: "Ed25519", x } });
  const signature = signAs("alice", statement);
  expect(hashOf(statement)).toBe(hash.toString("hex"));
  expect(verify(null, hash, key, Buffer.from(signature, "hex"))).toBe(true);
  const keys = [publicKeyOf("alice"), publicKeyOf("bob"), "f".repeat(64), ""];
  expect(keys.map((one) => isSignedBy(one, statement, signature))).toEqual([true, false, false, false]);
});

test("an untouched log is intact, also when it is empty or its oldest entries were dropped", () => {
  const ranges = [LOG, [], logOf(2_001)].map(
    (log) => verifyAuditFile(writeAuditFile(log)).message.split(",")[0],
  );
  expect(ranges).toEqual(["intact: entries 1 to 5", "intact: no entries", "intact: entries 1001 to 2001"]);
});

test.each([
  ["edited", LINES.with(3, LINES[3].replace("denied", "allowed")), 3, "entry 3 (line 4) has been edited"],
  [
    "edited and rehashed",
    LINES.with(3, rehashed({ ...LOG[2], outcome: "allowed" })),
    3,
    "entry 3 has been rewritten",
  ],
  ["reordered", LINES.with(2, LINES[3]).with(3, LINES[2]), 2, "entry 2 is missing or out of order"],
  ["without its first entry", LINES.toSpliced(1, 1), 1, "entry 1 is missing"],
  ["with a repeated entry", LINES.toSpliced(2, 0, LINES[2]), 3, "line 4 holds entry 2"],
  ["truncated", LINES.slice(0, -2), 4, "truncated: entry 4 is missing"],
  ["cut within a line", [...LINES.slice(0, -1), LINES[5].slice(0, 40)], 5, "entry 5 (line 6) is cut off"],
  ["extended", [...LINES, JSON.stringify(logOf(6)[5])], 6, "line 7 has been added"],
  ["computed anew", [LINES[0], ...logOf(5, "bob").map((entry) => JSON.stringify(entry))], 5, "signed header"],
  [
    "truncated with its header",
    [LINES[0].replace('"last":5', '"last":4'), ...LINES.slice(1, -1)],
    null,
    "header has been edited",
  ],
  ["deeply nested", LINES.with(1, `{"a":${"[".repeat(50_000)}${"]".repeat(50_000)}}`), 1, "damaged"],
])("a log that is %s is detected", (_how, lines, entry, message) => {
  expect(verifyAuditFile(lines.join("\n"))).toEqual({
    status: "tampered",
    entry,
    message: expect.stringContaining(message),
  });
});

test("a hash that was noted elsewhere exposes an older export", () => {
  expect(verifyAuditFile(writeAuditFile(LOG), LOG[3].hash).status).toBe("intact");
  expect(verifyAuditFile(writeAuditFile(LOG.slice(0, 3)), LOG[3].hash).status).toBe("tampered");
});

test.each(["", "a,b\n1,2", "[]", "null", LINES[1]])("%j is not an audit log", (text) => {
  expect(verifyAuditFile(text).status).toBe("unreadable");
});
