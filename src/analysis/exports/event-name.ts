/**
 * Short names for kinds of events, which trace viewers use for grouping and colouring.
 *
 * A message is named by its leading words, after unwrapping a call or cast: `raft heartbeat`.
 */

import { EVENT_KIND, formatTerm, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import { KIND_NAMES } from "../narration/describe-record.ts";

const WORDS_MAX = 2;
const LENGTH_MAX = 40;
/** What `TraceTrimmer` leaves of a vector, which is no more a word than the vector was. */
const TRIMMED_VECTOR = /^Float\d+Array\[/;

export function eventName(record: TraceRecord): string {
  const { kind, payload } = record;
  const emitted = emittedName(record);
  if (emitted !== undefined) return emitted;
  const name = KIND_NAMES[kind];
  switch (kind) {
    case EVENT_KIND.message:
      return messageName(payload) ?? name;
    case EVENT_KIND.net_sent:
    case EVENT_KIND.net_lost:
    case EVENT_KIND.timer_fired:
    case EVENT_KIND.dropped: {
      const what = messageName(payload);
      return what === undefined ? name : `${name} ${what}`;
    }
    case EVENT_KIND.spawned:
      return `${name} ${formatTerm(payload, LENGTH_MAX)}`;
    default:
      return name;
  }
}

/** Name of the domain event behind a record; undefined for other kinds, and where payloads were not kept. */
export function emittedName({ kind, payload }: TraceRecord): string | undefined {
  return kind === EVENT_KIND.emitted && Array.isArray(payload) ? String(payload[0]) : undefined;
}

function messageName(message: Term): string | undefined {
  const body = withoutEnvelope(message);
  if (isWord(body)) return body.slice(0, LENGTH_MAX);
  if (!Array.isArray(body)) return kindField(body);
  const words: string[] = [];
  for (const item of body.slice(0, WORDS_MAX)) {
    const word = isWord(item) ? item : kindField(item);
    if (word === undefined) break;
    words.push(word);
  }
  return words.length === 0 ? undefined : words.join(" ").slice(0, LENGTH_MAX);
}

function isWord(term: Term): term is string {
  return typeof term === "string" && !TRIMMED_VECTOR.test(term);
}

/** Unwraps the payload of a gen_server cast, call or reply. */
function withoutEnvelope(message: Term): Term {
  if (!Array.isArray(message)) return message;
  if (message[0] === "$gen_cast") return message[1] as Term;
  return message[0] === "$gen_call" ? (message[2] as Term) : message;
}

function kindField(term: Term): string | undefined {
  if (typeof term !== "object" || term === null || !("kind" in term)) return undefined;
  const { kind } = term as { readonly kind: unknown };
  return typeof kind === "string" ? kind : undefined;
}
