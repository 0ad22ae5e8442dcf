/** Which agent runs which step. Only the leader's manager knows; a new leader assigns the unfinished steps again. */

import type { Context } from "#beam/kernel/index.ts";
import type { Task } from "../kinds/workflow.ts";
import { envelope } from "./messages.ts";
import { type Kind, WAITS_FOR_LOST_AGENT } from "./names.ts";

/** Longer than any step takes on a healthy agent, also behind a vote and a trial. */
export const STEP_TIMEOUT_US = 2_000_000;

/** The second attempt gives an agent time to restart, or to fail over to another node. */
const OWN_MODEL_ATTEMPTS = 2;

export type Worker = { readonly agent: string; readonly node: number };

export interface DueStep {
  readonly key: string;
  readonly id: number;
  readonly kind: Kind;
  readonly stage: number;
  readonly task: Task;
}

export type Assignment = {
  readonly key: string;
  readonly id: number;
  readonly stage: number;
  readonly title: string;
  readonly agent: string;
  readonly attempts: number;
  readonly sentUs: number;
};

interface Assigned {
  readonly assignments: readonly Assignment[];
  /** Steps that need the model of an agent that does not answer. */
  readonly lost: readonly Assignment[];
}

/** Sends each step that is new or has timed out. Assignments of steps that are no longer due are forgotten. */
export function assignSteps(
  ctx: Context,
  before: readonly Assignment[],
  due: readonly DueStep[],
  workers: readonly Worker[],
): Assigned {
  const nowUs = ctx.now();
  const isWaiting = ({ sentUs }: Assignment): boolean =>
    nowUs - sentUs < STEP_TIMEOUT_US || ctx.hasDefect(WAITS_FOR_LOST_AGENT);
  const assignments = before.filter((one) => isWaiting(one) && due.some(({ key }) => key === one.key));
  const lost: Assignment[] = [];
  for (const { key, id, kind, stage, task } of due) {
    if (assignments.some((one) => one.key === key)) continue;
    const last = before.find((one) => one.key === key);
    if (last !== undefined && task.agent !== undefined && last.attempts >= OWN_MODEL_ATTEMPTS) {
      lost.push(last);
      continue;
    }
    const agent = task.agent ?? idleAgent(ctx, workers, assignments, last?.agent);
    if (agent === undefined) continue;
    const node = workers.find((worker) => worker.agent === agent)?.node;
    if (node !== undefined)
      ctx.send(
        { name: agent, node },
        envelope({ is: "run", key, kind, input: task.input, replyTo: ctx.self }),
      );
    assignments.push({
      key,
      id,
      stage,
      title: task.title,
      agent,
      attempts: (last?.attempts ?? 0) + 1,
      sentUs: nowUs,
    });
  }
  return { assignments, lost };
}

/** A step that its agent has declined times out at once. */
export function withDeclined(
  assignments: readonly Assignment[],
  { key, agent }: Pick<Assignment, "key" | "agent">,
): readonly Assignment[] {
  return assignments.map((one) =>
    one.key === key && one.agent === agent ? { ...one, sentUs: one.sentUs - STEP_TIMEOUT_US } : one,
  );
}

/** One step at a time, so that a cancelled session wastes little. The choice is random, so that a hung agent is not asked for ever. */
function idleAgent(
  ctx: Context,
  workers: readonly Worker[],
  assignments: readonly Assignment[],
  failed: string | undefined,
): string | undefined {
  const idle = workers.filter(({ agent }) => !assignments.some((one) => one.agent === agent));
  const others = idle.filter(({ agent }) => agent !== failed);
  const choice = others.length > 0 ? others : idle;
  return choice.length === 0
    ? undefined
    : choice[ctx.drawBetween("session steps", 0, choice.length - 1)]?.agent;
}
