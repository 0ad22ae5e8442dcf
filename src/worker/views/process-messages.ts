/** The newest messages to and from a process that the traces still hold, as a sequence diagram. */

import { unwrap, withSharedLifeline } from "#analysis/console/sequence.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { formatElixir, isTagged, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import { valueText } from "#beam/world/messages.ts";
import type { Sequence, SequenceArrow } from "../assigns/sequence.ts";
import { findBySerial } from "./find-by-serial.ts";
import { namesOf } from "./names.ts";

const MESSAGES_MAX = 12;
const SEARCHED_MAX = 25 * MESSAGES_MAX;
const OWN_MAX = 3;
const TEXT_LENGTH_MAX = 200;
/** The inspector has room for so many lifelines beside the process's own. More peers share one. */
const PEERS_MAX = 2;

interface ProcessId {
  readonly node: number;
  readonly serial: number;
}

const pidText = ({ node, serial }: ProcessId): string => `<${nodeName(node)}.${serial}>`;

/** Timers and messages to itself leave room for the exchanges with others, which a busy loop would push out. */
function newestOf(all: readonly TraceRecord[]): readonly TraceRecord[] {
  if (all.length <= MESSAGES_MAX) return all;
  const own = all.filter((record) => new Set(endsOf(record).map(pidText)).size === 1);
  const older = new Set(own.slice(0, -OWN_MAX));
  return all.filter((record) => !older.has(record)).slice(-MESSAGES_MAX);
}

/** Those to and from a process that the traces still hold, oldest first. */
export function tracedMessages(run: Run, self: ProcessId): readonly TraceRecord[] {
  return run.world.nodes
    .flatMap(({ trace }) => trace.messagesOf(self.node, self.serial, SEARCHED_MAX))
    .filter(({ payload }) => !isConsoleProtocol(payload))
    .sort((a, b) => a.timeUs - b.timeUs || a.node - b.node || a.seq - b.seq);
}

/** Gives a process's name, or else its pid. */
export function processNames(run: Run): (id: ProcessId) => string {
  const names = namesOf(run);
  return (id) => {
    const node = run.world.nodes[id.node];
    const process = node && findBySerial(node, id.serial);
    return (process ? names.nameOf(process.pid) : names.childName(pidText(id))) ?? pidText(id);
  };
}

export function recentMessages(run: Run, self: ProcessId, isElixir: boolean): Sequence {
  const records = newestOf(tracedMessages(run, self));
  const plainNameOf = processNames(run);
  const nameOf = (id: ProcessId): string => {
    const name = plainNameOf(id);
    return id.node === self.node || name === pidText(id) ? name : `${name} on ${nodeName(id.node)}`;
  };
  const everyone = new Map([self, ...records.flatMap(endsOf)].map((id) => [pidText(id), nameOf(id)]));
  const participants = [...everyone].map(([id, name]) => ({ id, name }));
  const home = run.world.nodes[self.node];
  const print = (term: Term): string =>
    isElixir && home
      ? formatElixir(term, TEXT_LENGTH_MAX, home)
      : valueText(term, TEXT_LENGTH_MAX, run.world.scenario.messages);
  const arrows = records.map((record): SequenceArrow => {
    const [from = 0, to = 0] = endsOf(record).map((end) =>
      participants.findIndex(({ id }) => id === pidText(end)),
    );
    const [kind, content] = unwrap(record.payload);
    return { event: eventIdText(record.node, record.seq), from, to, kind, text: print(content) };
  });
  return participants.length > 1 + PEERS_MAX
    ? withSharedLifeline({ participants, arrows }, 1)
    : { participants, arrows };
}

/** How a console hands an entry to its evaluator, and gets the answer. */
function isConsoleProtocol(message: Term): boolean {
  return isTagged(message, "$iex") || (isTagged(message, "evaluated") && message.length === 5);
}

/** The sender and the receiver. A timer or a notice of the runtime has no sender. */
export function endsOf({ node, actor, peerNode, peer }: TraceRecord): readonly ProcessId[] {
  const receiver = { node, serial: actor };
  return [peer === 0 ? receiver : { node: peerNode, serial: peer }, receiver];
}
