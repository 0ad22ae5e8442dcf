/**
 * The audit log as a file of JSON Lines: a header, then one entry a line.
 *
 * A hash chain alone does not notice a lost tail, or a chain that was computed anew. So the header names the range of
 * entries and the last hash, and is signed.
 *
 * An entry's `hash` is the SHA-256 of its other fields as compact JSON with sorted keys, `previous` among them. The
 * cluster keeps the newest 1,000 to 2,000 entries, and `mabeam audit export` writes all.
 *
 * @format Audit log
 */

import { isSignedBy, publicKeyOf, signAs } from "../signatures/index.ts";
import { type AuditEntry, hashOfEntry, NO_HASH } from "./audit-log.ts";

/**
 * The size of an audit log that `mabeam audit verify` reads.
 *
 * @limit Features
 */
export const AUDIT_FILE_BYTES_MAX = 10_000_000;

const FORMAT = "mabeam-audit-log";
const VERSION = 1;
const AUDITOR = "audit log";

interface Header {
  readonly format: string;
  readonly version: number;
  readonly first: number;
  readonly last: number;
  readonly head: string;
  readonly signature: string;
}

export interface Verdict {
  readonly status: "intact" | "tampered" | "unreadable";
  /** The number of the first entry that is wrong or missing. */
  readonly entry: number | null;
  readonly message: string;
}

export function writeAuditFile(log: readonly AuditEntry[]): string {
  const [first, last] = [log[0]?.number ?? 1, log.at(-1)?.number ?? 0];
  const statement = { format: FORMAT, version: VERSION, first, last, head: log.at(-1)?.hash ?? NO_HASH };
  const header: Header = { ...statement, signature: signAs(AUDITOR, statement) };
  return [header, ...log].map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** Undefined unless the line is a JSON object that is shallow enough to be hashed. */
function parseLine<T>(text: string): T | undefined {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== "object" || value === null) return undefined;
    return Object.values(value)
      .flat()
      .every((part) => part === null || typeof part !== "object")
      ? (value as T)
      : undefined;
  } catch {
    return undefined;
  }
}

function tampered(entry: number | null, message: string): Verdict {
  return { status: "tampered", entry, message };
}

/** `knownHash`, noted elsewhere, must be in the log: that exposes an older or another export. */
export function verifyAuditFile(text: string, knownHash?: string): Verdict {
  const [top, ...lines] = text
    .split(/\r\n?|\n/)
    .flatMap((line, index) => (line.trim() === "" ? [] : [{ line, at: index + 1 }]));
  const header = top && parseLine<Header>(top.line);
  if (header?.format !== FORMAT) {
    const cause =
      top === undefined
        ? "the file is empty"
        : `line ${top.at} is not its header, a JSON object with "format": "${FORMAT}"`;
    return { status: "unreadable", entry: null, message: `not an audit log: ${cause}` };
  }
  if (header.version !== VERSION)
    return {
      status: "unreadable",
      entry: null,
      message: `the log has format version ${JSON.stringify(header.version)}; only ${VERSION} can be read`,
    };
  const { signature, ...statement } = header;
  if (!isSignedBy(publicKeyOf(AUDITOR), statement, String(signature)))
    return tampered(null, "the header has been edited: its signature does not match");
  const { first, last, head } = header;
  const hashes: string[] = [];
  for (const [index, { line, at }] of lines.entries()) {
    const checked = checkEntry(parseLine(line), { number: first + index, at, previous: hashes.at(-1), last });
    if (typeof checked !== "string") return checked;
    hashes.push(checked);
  }
  const missing = first + hashes.length;
  if (missing <= last)
    return tampered(
      missing,
      `the log is truncated: entry ${missing} is missing, and it should go on to entry ${last}`,
    );
  if ((hashes.at(-1) ?? NO_HASH) !== head)
    return tampered(
      last,
      `entry ${last} or an earlier one has been rewritten: the last hash is not the one in the signed header`,
    );
  if (knownHash !== undefined && !hashes.includes(knownHash))
    return tampered(null, `no entry has the hash ${knownHash}: this is an older export, or another run's`);
  const range = hashes.length === 0 ? "no entries" : `entries ${first} to ${last}`;
  return { status: "intact", entry: null, message: `intact: ${range}, head ${head}` };
}

interface Expected {
  readonly number: number;
  readonly at: number;
  readonly previous: string | undefined;
  readonly last: number;
}

/** The entry's hash, or what is wrong with it. */
function checkEntry(
  entry: AuditEntry | undefined,
  { number, at, previous, last }: Expected,
): string | Verdict {
  if (number > last) return tampered(number, `line ${at} has been added: the log ends with entry ${last}`);
  if (entry === undefined)
    return tampered(
      number,
      `entry ${number} (line ${at}) is cut off or damaged: it cannot be read as an entry`,
    );
  if (entry.hash !== hashOfEntry(entry))
    return tampered(
      number,
      `entry ${number} (line ${at}) has been edited: its hash does not match its content`,
    );
  if (entry.number !== number)
    return tampered(
      number,
      `entry ${number} is missing or out of order: line ${at} holds entry ${entry.number}`,
    );
  if (previous !== undefined && entry.previous !== previous)
    return tampered(
      number - 1,
      `entry ${number - 1} has been rewritten: entry ${number} (line ${at}) follows another hash`,
    );
  return entry.hash;
}
