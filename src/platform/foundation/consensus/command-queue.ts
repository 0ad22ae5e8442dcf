/**
 * Commands on their way to the log, for a server that must not wait for them.
 *
 * A command without a key, such as a user's request, is resubmitted under its sequence number, so it takes effect once.
 * A command with a key is one that its owner derives from the replicated state: it is submitted once, not while another
 * with that key is under way, and the owner derives it again if it was lost.
 */

import { type Context, isTagged, type Term } from "../../../engine/kernel/index.ts";
import { submitAsync } from "./client.ts";
import { CONSENSUS } from "./server-state.ts";
import { SESSION_WINDOW } from "./sessions.ts";

const RETRY_US = 1_000_000;
const GIVE_UP_US = 10_000_000;

type Queued = {
  readonly sequence: number;
  readonly command: Term;
  readonly key: string | null;
  readonly sinceUs: number;
  readonly sentUs: number | null;
};

export type CommandQueue = { readonly sequence: number; readonly pending: readonly Queued[] };

export const NO_COMMANDS: CommandQueue = { sequence: 0, pending: [] };

export function isQueued({ pending }: CommandQueue, key: string): boolean {
  return pending.some((one) => one.key === key);
}

export function queueCommand(ctx: Context, queue: CommandQueue, command: Term, key?: string): CommandQueue {
  if (key !== undefined && isQueued(queue, key)) return queue;
  const sequence = queue.sequence + 1;
  const added: Queued = { sequence, command, key: key ?? null, sinceUs: ctx.now(), sentUs: null };
  return { sequence, pending: submitDue(ctx, [...queue.pending, added]) };
}

/** Call it a few times a second. `abandoned` are the commands without a key whose outcome stays unknown. */
export function retryCommands(
  ctx: Context,
  queue: CommandQueue,
): { readonly queue: CommandQueue; readonly abandoned: readonly Term[] } {
  const nowUs = ctx.now();
  const isOver = ({ key, sinceUs }: Queued): boolean =>
    nowUs - sinceUs >= (key === null ? GIVE_UP_US : RETRY_US);
  const pending = submitDue(
    ctx,
    queue.pending.filter((one) => !isOver(one)),
  );
  const abandoned = queue.pending.filter((one) => one.key === null && isOver(one));
  return { queue: { ...queue, pending }, abandoned: abandoned.map(({ command }) => command) };
}

/** Undefined unless the message is the state machine's answer to one of the commands. */
export function takeAnswer(
  queue: CommandQueue,
  message: Term,
): { readonly queue: CommandQueue; readonly command: Term; readonly answer: Term } | undefined {
  if (!isTagged(message, CONSENSUS) || message[1] !== "answer" || !isTagged(message[3], "ok"))
    return undefined;
  const answered = queue.pending.find(({ sequence }) => sequence === message[2]);
  if (answered === undefined) return undefined;
  const pending = queue.pending.filter((one) => one !== answered);
  return { queue: { ...queue, pending }, command: answered.command, answer: message[3][1] };
}

function submitDue(ctx: Context, pending: readonly Queued[]): readonly Queued[] {
  const nowUs = ctx.now();
  const windowEnd = (pending[0]?.sequence ?? 0) + SESSION_WINDOW;
  return pending.map((one) => {
    const { sequence, command, key, sentUs } = one;
    const isDue = sentUs === null || (key === null && nowUs - sentUs >= RETRY_US);
    if (!isDue || sequence >= windowEnd) return one;
    const session = `commands${ctx.self.toString()}`;
    submitAsync(ctx, { session, sequence, command, tag: sequence, timeoutUs: RETRY_US });
    return { ...one, sentUs: nowUs };
  });
}
