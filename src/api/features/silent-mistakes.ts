/** Finds and words the mistakes of a user's own agents that raise no error. Each becomes a note, and the run goes on unchanged. */

import { type Context, isTagged, Raise, type Term } from "#beam/kernel/index.ts";
import { isRecord, recordNote } from "#mabeam/platform/index.ts";
import { RUN_PARAMETERS } from "./values.ts";

/** The callback that a note is about. */
export interface NotedCallback {
  readonly agent: string;
  readonly kind: string;
  /** As its language spells it. */
  readonly name: string;
}

const STATE_DEPTH_MAX = 8;
const ARGUMENTS: Readonly<Record<string, string>> = {
  init: "ctx, agent",
  onStart: "ctx, state, agent",
  step: "ctx, state, agent",
  onMessage: "ctx, message, state, agent",
  onVote: "ctx, ballot, state, agent",
};

const USE_MESSAGES = "To find out whether an agent is up, send it a message and set a timer.";

/** What each function of a context that knows only its own node does, and what to do instead. */
const LOCAL_CALLS = {
  monitor: (name: string) =>
    `monitors ${name} by its name. A name is known only on its own node, so a healthy agent on another node is reported as down. ${USE_MESSAGES}`,
  whereis: (name: string) =>
    `looks up ${name} with whereis, which finds only the agents on its own node. ${USE_MESSAGES}`,
  sendAfter: (name: string) =>
    `sends to ${name} with ctx.sendAfter, which reaches only the agents on its own node. Use sendToSelf for the delay, and then sendToAgent.`,
  list: () =>
    "lists processes, and gets only those of its own node. agent.peers has the names of all other agents.",
} as const;

function note(ctx: Context, { agent, kind, name }: NotedCallback, key: string, text: string): void {
  recordNote(ctx, `${kind} ${key}`, `In ${name}, ${agent} (${kind}) ${text}`);
}

/** Notes a call that sees only the agent's own node, if it is about other agents and the cluster has other nodes. */
export function noteLocalCall(
  ctx: Context,
  callback: NotedCallback,
  call: keyof typeof LOCAL_CALLS,
  target?: unknown,
): void {
  const isPeer = typeof target === "string" && /^agent_\d+$/.test(target) && target !== callback.agent;
  if ((isPeer || call === "list") && RUN_PARAMETERS.valuesIn(ctx)[0]?.["nodes"] !== 1)
    note(ctx, callback, call, LOCAL_CALLS[call](String(target)));
}

/** Notes an exit that would end an OTP process for good. Any other exit is a crash on purpose. */
export function noteOrderlyExit(ctx: Context, callback: NotedCallback, thrown: unknown): void {
  if (!(thrown instanceof Raise) || thrown.class !== "exit") return;
  const reason = isTagged(thrown.reason, "shutdown") ? "shutdown" : thrown.reason;
  if (reason !== "normal" && reason !== "shutdown") return;
  const text = `exits with the reason ${reason}, but its supervisor starts it again. An agent cannot end itself: mark it as ended in its state, and let its callbacks do nothing.`;
  note(ctx, callback, "exit", text);
}

/** The path of the first value that has become `NaN` or `undefined`, followed by that value. Unchanged parts are not entered. */
function findBrokenValue(before: Term, after: Term, depth: number): readonly string[] | undefined {
  if (Number.isNaN(after) || after === undefined) return [String(after)];
  if (depth === STATE_DEPTH_MAX || !(Array.isArray(after) || isRecord(after))) return undefined;
  const old = (typeof before === "object" && before !== null ? before : {}) as Record<string, Term>;
  for (const [key, value] of Object.entries(after)) {
    if (Object.is(value, old[key]) && Object.hasOwn(old, key)) continue;
    const found = findBrokenValue(old[key], value as Term, depth + 1);
    if (found !== undefined) return [key, ...found];
  }
  return undefined;
}

/** Notes a value of a TypeScript state that a callback has turned into `NaN` or `undefined`. */
export function noteBrokenValue(ctx: Context, callback: NotedCallback, before: Term, after: Term): void {
  const found = Object.is(before, after) ? undefined : findBrokenValue(before, after, 0);
  if (found === undefined) return;
  const [path, value] = [found.slice(0, -1), found.at(-1)];
  const args = ARGUMENTS[callback.name];
  const advice = [
    args === undefined
      ? ""
      : ` Check the spelling of fields, and the order of the arguments: ${callback.name}(${args}).`,
    value === "undefined" ? " For a value that is missing on purpose, use null." : "",
  ];
  const text = `sets ${path.join(".") || "its state"} to ${value}.${advice.join("")}`;
  note(ctx, callback, `value ${path[0] ?? ""}`, text);
}
