/** Inject a fault: the permission, the cooldowns and the fixed list, all enforced here in the presenter's tab. */

import { runStore } from "#dashboard/state/hooks.ts";
import type { Action } from "#worker/protocol.ts";
import {
  FAULT_SECONDS,
  FAULT_TITLES,
  type FaultId,
  type FaultMessage,
  type FaultOwn,
  type FaultShared,
} from "../../../model/activities/fault.ts";
import type { ActivityContext } from "../activity.ts";
import { followRun, setFields, whyNoInput } from "./follow-run.ts";

/** They count down only while the run plays. */
export const COOLDOWN_SECONDS = { class: 10, student: 30 } as const;
/**
 * Nodes, from n1 on, on which students can inject a fault.
 *
 * @limit Live class
 */
const NODES_MAX = 20;
const FAULTS_KEPT = 8;

const ACTIONS: Readonly<Record<FaultId, (node: string) => Action>> = {
  crash: (target) => ({ kind: "crash_node", target }),
  isolate: (node) => ({ kind: "partition", target: "network", group: [node] }),
  pause: (target) => ({ kind: "pause_node", target }),
  slow: (target) => ({ kind: "slow_node", target, factor: 10 }),
};

interface Injection extends Pick<FaultMessage, "fault" | "node"> {
  readonly student: number;
  /** A number is the time of its input. */
  readonly stage: "queued" | "sent" | number;
  readonly outcome: string;
}

export interface FaultsState {
  readonly isOpen: boolean;
  readonly round: number;
  readonly nodes: readonly string[];
  readonly leader: string | null;
  /** Why the run takes no input now. */
  readonly blockedBy: string | null;
  readonly classSeconds: number;
  /** By student, as are the refusals. */
  readonly studentSeconds: Readonly<Record<number, number>>;
  readonly refusals: Readonly<Record<number, string | null>>;
  /** Newest first. */
  readonly injections: readonly Injection[];
}

export const NO_FAULTS: FaultsState = {
  isOpen: false,
  round: 0,
  nodes: [],
  leader: null,
  blockedBy: null,
  classSeconds: 0,
  studentSeconds: {},
  refusals: {},
  injections: [],
};

export function allowFaults(state: FaultsState, isOpen: boolean): FaultsState {
  const injections = state.injections.filter(({ stage }) => stage !== "queued");
  return { ...state, isOpen, round: state.round + 1, refusals: {}, injections };
}

export function parseFault(raw: unknown): FaultMessage | undefined {
  const { round, fault, node } = Object(raw) as Record<string, unknown>;
  const isListed = typeof fault === "string" && Object.hasOwn(FAULT_TITLES, fault);
  return isListed && typeof round === "number" && typeof node === "string"
    ? { round, fault: fault as FaultId, node }
    : undefined;
}

function whyRefused(state: FaultsState, student: number, { round, node }: FaultMessage): string | null {
  if (!state.isOpen || round !== state.round) return "The presenter did not allow faults at that time.";
  if (!state.nodes.includes(node)) return "This run has no such node.";
  if (student in state.studentSeconds) return "Your last fault was too recent.";
  return state.classSeconds > 0 ? "Another student was first." : state.blockedBy;
}

export function receiveFault(state: FaultsState, student: number, message: FaultMessage): FaultsState {
  const refusal = whyRefused(state, student, message);
  const refusals = { ...state.refusals, [student]: refusal };
  if (refusal !== null) return { ...state, refusals };
  const { fault, node } = message;
  const injection: Injection = { student, fault, node, stage: "queued", outcome: "" };
  return {
    ...state,
    refusals,
    classSeconds: COOLDOWN_SECONDS.class,
    studentSeconds: { ...state.studentSeconds, [student]: COOLDOWN_SECONDS.student },
    injections: [injection, ...state.injections].slice(0, FAULTS_KEPT),
  };
}

export function sharedOfFaults({
  isOpen,
  round,
  nodes,
  leader,
  blockedBy,
  classSeconds,
}: FaultsState): FaultShared | null {
  const cooldown = classSeconds > 0 ? `The class's next fault in ${classSeconds} s.` : null;
  return isOpen ? { round, nodes, leader, blockedBy: blockedBy ?? cooldown } : null;
}

export function ownOfFaults(
  { studentSeconds, refusals, injections }: FaultsState,
  student: number,
): FaultOwn {
  const own = injections.find((one) => one.student === student);
  const told = own === undefined ? null : `${FAULT_TITLES[own.fault]} ${own.node}: ${own.outcome || "…"}`;
  const refusal = refusals[student];
  return { waitSeconds: studentSeconds[student] ?? 0, outcome: refusal ? `Not injected. ${refusal}` : told };
}

type Context = ActivityContext<FaultsState>;

function changeNewest(context: Context, fields: Partial<Injection>): void {
  const [newest, ...older] = context.state().injections;
  if (newest !== undefined) setFields(context, { injections: [{ ...newest, ...fields }, ...older] });
}

export function runFaults(context: Context): () => void {
  return followRun(context, async (view, isSecond) => {
    const blockedBy = whyNoInput(context, view);
    const leader = runStore.getState().assigns.run?.leader ?? null;
    setFields(context, { nodes: view.nodes.slice(0, NODES_MAX), leader, blockedBy });
    const { classSeconds, studentSeconds, injections } = context.state();
    if (isSecond && blockedBy === null) {
      const left = Object.entries(studentSeconds).flatMap(([student, s]) =>
        s > 1 ? [[student, s - 1]] : [],
      );
      setFields(context, {
        classSeconds: Math.max(0, classSeconds - 1),
        studentSeconds: Object.fromEntries(left),
      });
    }
    const [newest] = injections;
    if (newest?.stage === "queued") await inject(context, newest, blockedBy);
    else if (view.fault !== null && view.fault.atUs === newest?.stage)
      changeNewest(context, { outcome: view.fault.text ?? (newest.outcome || "It is over.") });
  });
}

/** It is marked before it is given, so that a reload cannot inject it twice. A refusal costs no cooldown. */
async function inject(
  context: Context,
  { student, fault, node }: Injection,
  blockedBy: string | null,
): Promise<void> {
  changeNewest(context, { stage: "sent" });
  const reply =
    blockedBy === null
      ? await context.session.client.act({ ...ACTIONS[fault](node), student }, 1e6 * FAULT_SECONDS)
      : ({ ok: false, error: blockedBy } as const);
  if (reply.ok) return changeNewest(context, { stage: reply.value.atUs });
  context.update(({ studentSeconds: { [student]: _refunded, ...studentSeconds }, ...state }) => ({
    ...state,
    studentSeconds,
    classSeconds: 0,
    refusals: { ...state.refusals, [student]: reply.error },
    injections: state.injections.slice(1),
  }));
}
