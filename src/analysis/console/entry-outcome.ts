/** What the calls and casts of a console entry came to, as data and as the Playground's headline. */

import { listed, pluralize } from "#beam/base/index.ts";
import { formatRoundedDuration } from "../figures/numbers.ts";

/** Times count from the first request. Those that have not come yet are the moment shown. */
export interface QueuedRequest {
  /** Its place in the queue, from 1. */
  readonly number: number;
  readonly isCall: boolean;
  readonly sentUs: number;
  /** When the server took it from its mailbox, and when the server had finished it. */
  readonly beganUs: number;
  readonly endedUs: number;
  /** How long its sender was blocked, and whether it still is. */
  readonly waitedUs: number;
  readonly isWaiting: boolean;
}

export interface Queue {
  readonly kind: "queue";
  readonly server: string;
  /** The number of processes that called, or without any call the number that cast. */
  readonly senders: number;
  readonly firstSender: string;
  /** The shortest and the longest wait of a call. Null if all requests are casts. */
  readonly waitsUs: readonly [number, number] | null;
  /** The number of callers that still wait, and of requests that the server has not finished. */
  readonly waiting: number;
  readonly unhandled: number;
  /** The first ones, and the last. */
  readonly requests: readonly QueuedRequest[];
}

export interface Store {
  /** Null for the server's state. */
  readonly table: string | null;
  readonly size: number;
  /** The state, or the first rows. */
  readonly lines: readonly string[];
  readonly isChanged: boolean;
  /** Whether the request has put its key there. */
  readonly hasKey: boolean;
}

export interface Storage {
  readonly kind: "storage";
  readonly server: string;
  readonly key: string | null;
  readonly state: Store;
  readonly tables: readonly Store[];
}

export type EntryOutcome = Queue | Storage;

type Headline = readonly [title: string, detail: string];

function describeQueue({
  server,
  senders,
  firstSender,
  waitsUs,
  waiting,
  unhandled,
  requests,
}: Queue): Headline {
  const last = requests.at(-1) as QueuedRequest;
  if (waitsUs === null)
    return [
      `${senders === 1 ? firstSender : `${senders} senders`} did not wait for ${server}.`,
      unhandled > 0
        ? `It has not finished ${unhandled} of the ${last.number} casts.`
        : `It worked through the ${last.number} casts in ${formatRoundedDuration(last.endedUs)}.`,
    ];
  const [shortest, longest] = waitsUs.map(formatRoundedDuration);
  const who = senders === 1 ? firstSender : `${senders} callers`;
  if (waiting > 0)
    return [
      `${senders === 1 ? firstSender : pluralize(waiting, "caller")} ${waiting === 1 ? "is" : "are"} waiting in line for ${server}.`,
      `The longest wait is ${longest} so far.`,
    ];
  return [
    `${who} waited in line for ${server}.`,
    `It handles one request at a time, so the ${shortest === longest ? `wait was ${longest}` : `waits ranged from ${shortest} to ${longest}`}.`,
  ];
}

function describeStorage({ server, key, state, tables }: Storage): Headline {
  const nameOf = ({ table }: Store): string => (table === null ? "its own state" : `the table ${table}`);
  const changed = [state, ...tables].filter(({ isChanged }) => isChanged);
  const holders = changed.filter(({ hasKey }) => hasKey);
  const title =
    holders.length > 0
      ? `${server} stored ${key} in ${listed(holders.map(nameOf))}.`
      : `${server} changed ${listed(changed.map(nameOf))}.`;
  const other = [state, ...tables].find(({ isChanged }) => !isChanged);
  if (other === undefined) return [title, ""];
  if (other.table === null) return [title, "Its own state did not change."];
  return [title, `The table ${other.table} ${other.size === 0 ? "stayed empty" : "did not change"}.`];
}

export function describeEntryOutcome(outcome: EntryOutcome): Headline {
  return outcome.kind === "queue" ? describeQueue(outcome) : describeStorage(outcome);
}
