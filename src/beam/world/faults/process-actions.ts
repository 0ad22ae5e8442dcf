/** Actions on processes: exits, suspension, floods, limits and failing callbacks. */

import { pluralize } from "../../base/index.ts";
import {
  disarmFromOutside,
  doubleFromOutside,
  exitFromOutside,
  FAULT_POINTS,
  failFromOutside,
  floodFromOutside,
  hangFromOutside,
  isTagged,
  limitFromOutside,
  resumeFromOutside,
  suspendFromOutside,
  type Term,
} from "../../kernel/index.ts";
import { serverModuleOf } from "../../otp/index.ts";
import { parseExitReason } from "../exit-reason.ts";
import { findProcess } from "../find-process.ts";
import type { World } from "../world.ts";
import type { ActionOf } from "./action.ts";
import {
  type ActionSpec,
  type Affected,
  choiceField,
  defineAction,
  type FieldSpec,
  numberField,
} from "./action-spec.ts";
import { checkProcess, onProcess, sendToProcess, whyNotAlive } from "./process-target.ts";
import { parseModule, parsePid, parseRegistered } from "./targets.ts";
import { unknownName } from "./unknown-name.ts";

const REASON: FieldSpec = {
  name: "reason",
  title: "Reason",
  unit: "",
  type: { is: "reason" },
  isOptional: false,
  initial: "shutdown",
};

const POLICIES = ["drop", "drop_oldest", "reject", "kill", "back_pressure"];

/** Keeps the floods of one plan to a million messages. */
const FLOOD_MESSAGES_PER_INPUT = 100;

/** A message that no server expects, and a request that none understands. */
const STRANGE: Readonly<Record<"unknown" | "malformed", Term>> = {
  unknown: ["unexpected_message", 0],
  malformed: ["$gen_cast", ["no_such_request", null]],
};

/** Whether it is one of the messages that `flood_process` and `send_message` put into a mailbox. */
export function isJunk(message: Term): boolean {
  return isTagged(message, "flood") || isTagged(message, "unexpected_message");
}

const ofProcess = { family: "process", target: "process", fields: [] } as const;

export const PROCESS_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...ofProcess,
    kind: "kill_process",
    role: "fault",
    title: "Kill a process",
    what: "It exits at once with reason killed; its links and monitors are notified.",
    fault: () => ({ mark: "killed", effect: "kill", began: (process) => `${process} was killed` }),
    fields: [choiceField("reason", "Reason", ["kill", "crash"])],
    phrases: [
      { words: "kill {target}", when: { reason: "kill" } },
      { words: "crash {target}", when: { reason: "crash" } },
    ],
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq, { reason }) => exitFromOutside(node, pid, reason, inputSeq)),
    narration: {
      en: ({ reason }, who, target) => `${who} ${reason === "kill" ? "killed" : "crashed"} ${target}`,
    },
  }),
  defineAction({
    ...ofProcess,
    kind: "exit_process",
    role: "fault",
    title: "Exit a process",
    what: "It exits with this reason, whether or not it traps exits.",
    fault: () => ({ mark: "exited", effect: "kill" }),
    fields: [REASON],
    phrases: [{ words: "end {target} with reason {reason}" }],
    aliases: [{ words: "exit {target} with reason {reason}" }, { words: "exit {target} = {reason}" }],
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq, action) => {
      // As if its own code had called `exit(Reason)`, which cannot be trapped.
      const reason = parseExitReason(action.reason);
      if (reason.ok) exitFromOutside(node, pid, reason.value, inputSeq);
    }),
    narration: { en: ({ reason }, who, target) => `${who} made ${target} exit with reason ${reason}` },
  }),
  defineAction({
    ...ofProcess,
    kind: "suspend_process",
    role: "fault",
    title: "Suspend a process",
    what: "It handles nothing, and its messages wait in its mailbox.",
    fault: () => ({
      mark: "suspended",
      effect: "hang",
      cure: "Resume {subject}",
      stands: (process) => (process?.suspensions ?? 0) > 0,
    }),
    phrases: [{ words: "suspend {target}" }],
    end: ({ target }) => ({ kind: "resume_process", target }),
    whySkipped: whyNotAlive,
    apply: onProcess(suspendFromOutside),
    narration: { en: (_, who, target) => `${who} suspended ${target}` },
  }),
  defineAction({
    ...ofProcess,
    kind: "resume_process",
    role: "cure",
    title: "Resume a process",
    what: "It continues and works through its mailbox.",
    phrases: [{ words: "resume {target}" }],
    whySkipped: checkProcess(({ isHung, suspensions }, { target }) => {
      if (isHung) return `${target} hangs; only kill ends it`;
      return suspensions === 0 ? `${target} is not suspended` : undefined;
    }),
    apply: onProcess(resumeFromOutside),
    narration: { en: (_, who, target) => `${who} resumed ${target}` },
  }),
  defineAction({
    ...ofProcess,
    kind: "hang_process",
    role: "fault",
    title: "Hang a process",
    what: "It never handles anything again and ignores even shutdown; only kill ends it.",
    fault: ({ target }) => ({
      mark: "hung",
      effect: "hang",
      began: (process) => `${process} stopped answering`,
      cure: "Kill {subject}",
      cureAction: { kind: "kill_process", target, reason: "kill" },
    }),
    phrases: [{ words: "hang {target}" }],
    whySkipped: checkProcess(({ isHung }, { target }) =>
      isHung ? `${target} hangs already; only kill ends it` : undefined,
    ),
    apply: onProcess(hangFromOutside),
    narration: { en: (_, who, target) => `${who} hung ${target}` },
  }),
  defineAction({
    ...ofProcess,
    kind: "flood_process",
    role: "fault",
    title: "Flood a mailbox",
    what: "It receives this many junk messages at once.",
    fault: () => ({ mark: "flooded" }),
    fields: [numberField("count", "Messages", [1, 1_000, 100_000], { whole: true })],
    phrases: [{ words: "flood {target} with {count} messages" }],
    inputCount: ({ count }) => Math.ceil(count / FLOOD_MESSAGES_PER_INPUT),
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq, { count }) => floodFromOutside(node, pid, count, inputSeq)),
    narration: {
      en: ({ count }, who, target) => `${who} flooded ${target} with ${pluralize(count, "message")}`,
    },
  }),
  defineAction({
    ...ofProcess,
    kind: "limit_process",
    role: "fault",
    title: "Limit a process",
    what: "Bounds its mailbox, or terminates it when its state exceeds a memory limit.",
    fault: () => ({
      mark: "limited",
      began: (process) => `${process} was given a limit`,
      cure: "Remove the limits of {subject}",
    }),
    fields: [
      numberField("mailbox", "Mailbox limit", [1, 10, 1_000_000], { whole: true, optional: true }),
      numberField("memoryBytes", "Memory limit", [1, 100_000, 1_000_000_000], {
        whole: true,
        optional: true,
      }),
      choiceField("policy", "Overflow policy", POLICIES, true),
    ],
    needsOne: true,
    phrases: [{ words: "limit {target}" }],
    clauses: { mailbox: ["mailbox ", ""], memoryBytes: ["memory ", " bytes"], policy: ["policy ", ""] },
    end: ({ target }) => ({ kind: "unlimit_process", target }),
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq, action) =>
      limitFromOutside(node, pid, limitsOf(action), inputSeq),
    ),
  }),
  defineAction({
    ...ofProcess,
    kind: "unlimit_process",
    role: "cure",
    title: "Remove limits",
    what: "Removes its mailbox and memory limits.",
    phrases: [{ words: "unlimit {target}" }],
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq) => limitFromOutside(node, pid, undefined, inputSeq)),
  }),
  defineAction({
    ...ofProcess,
    kind: "send_message",
    role: "fault",
    title: "Send an unexpected message",
    what: "It receives an unknown message or a malformed request.",
    fields: [choiceField("message", "Message", ["unknown", "malformed"])],
    phrases: [{ words: "send {target} one message, {message}" }],
    whySkipped: whyNotAlive,
    apply: sendToProcess(({ message }) => STRANGE[message]),
  }),
  defineAction({
    ...ofProcess,
    kind: "double_messages",
    role: "fault",
    title: "Duplicate messages",
    what: "Its next messages are delivered twice.",
    fields: [numberField("count", "Messages", [1, 1, 10_000], { whole: true })],
    phrases: [{ words: "double {count} messages to {target}" }],
    whySkipped: whyNotAlive,
    apply: onProcess((node, pid, inputSeq, { count }) => doubleFromOutside(node, pid, count, inputSeq)),
  }),
  defineAction({
    ...ofProcess,
    kind: "fail_next",
    role: "fault",
    title: "Fail a callback",
    what: "The next init, handler or terminate callbacks of a process or module raise injected_fault.",
    fault: ({ where }, { nodes }) => ({
      mark: `${where} fails`,
      cureAction: { kind: "disarm_all", target: "network" },
      stands: () =>
        nodes.some(({ up, armedFaults }) => up && armedFaults.some(({ point }) => point === where)),
    }),
    target: "module",
    fields: [
      choiceField("where", "Callback", FAULT_POINTS),
      numberField("count", "Repetitions", [1, 1, 10_000], { whole: true }),
    ],
    phrases: [{ words: "fail {where} of {target} {count} times" }],
    whySkipped: whyCannotFail,
    apply: failNext,
  }),
  defineAction({
    ...ofProcess,
    kind: "disarm_all",
    role: "cure",
    title: "Clear callback faults",
    what: "Cancels all pending callback failures.",
    target: "world",
    phrases: [{ words: "disarm every callback" }],
    apply({ nodes }, _, inputSeq) {
      for (const node of nodes) disarmFromOutside(node, inputSeq);
    },
  }),
];

function limitsOf(action: ActionOf<"limit_process">) {
  const { mailbox, memoryBytes, policy = "drop" } = action;
  return {
    policy,
    ...(mailbox === undefined ? {} : { mailboxLengthMax: mailbox }),
    ...(memoryBytes === undefined ? {} : { stateBytesMax: memoryBytes }),
  };
}

/** For a process target, the next init is that of its replacement; handlers and terminate are its own. */
function failNext(world: Affected, { target, where, count }: ActionOf<"fail_next">, inputSeq: number): void {
  const process = findProcess(world, target);
  if (process !== undefined) {
    const module = serverModuleOf(process);
    const node = world.nodes[process.pid.node];
    const serial = where === "init" ? 0 : process.pid.serial;
    if (module !== undefined && node !== undefined)
      failFromOutside(node, { module, point: where, serial, left: count }, inputSeq);
    return;
  }
  const named = parseModule(target);
  if (named === undefined) return;
  const nodes = named.node === undefined ? world.nodes : [world.nodes[named.node]];
  for (const node of nodes) {
    if (node !== undefined)
      failFromOutside(node, { module: named.module, point: where, serial: 0, left: count }, inputSeq);
  }
}

function whyCannotFail(world: World, action: ActionOf<"fail_next">): string | undefined {
  const { target, where } = action;
  const process = findProcess(world, target);
  if (process === undefined && (parsePid(target) ?? parseRegistered(target)) !== undefined)
    return whyNotAlive(world, action);
  const module = process === undefined ? parseModule(target)?.module : serverModuleOf(process);
  if (module === undefined) return `${target} is not a gen_server, so it has no callbacks that could fail`;
  if (!world.code.has(module)) return unknownName("module", module, world.code.keys());
  const wanted = where === "handler" ? "handle" : where;
  const callbacks = Object.keys(world.code.get(module)?.callbacks ?? {});
  if (!callbacks.some((name) => name.startsWith(wanted)))
    return `no module ${module} has a callback for ${where}`;
  return undefined;
}
