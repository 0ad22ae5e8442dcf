/** Two ways to watch the loop: at each change of a replica's state, and a few times a second from outside. */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { turnsOf } from "#beam/world/checkers/turns.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { type ConfigState, configStateOf } from "#foundation/config/index.ts";
import { CONFIG_SERVER } from "#foundation/service/index.ts";
import { firstProblem, joinMachineChanges } from "../../../checkers/index.ts";
import type { Proposal, VariablesState } from "../../../variables/index.ts";
import { type Loop, type LoopView, loopOf, type Trial, TUNER, TUNING } from "../../model/index.ts";

export const SOURCE = "Google SRE Workbook, chapter 16";

export type LoopState = VariablesState & LoopView;

export interface Step {
  readonly before: LoopState;
  readonly after: LoopState;
  readonly loop: Loop;
  readonly nodes: readonly Node[];
}

interface Rule<T> {
  /** What this step has brought that the rule is about. */
  subjects(step: Step): readonly T[];
  problemWith(subject: T, step: Step): string | undefined;
}

type Description = Pick<Checker, "id" | "title">;

export function stepChecker<T>(description: Description, { subjects, problemWith }: Rule<T>): Checker {
  return {
    ...description,
    source: SOURCE,
    create(world) {
      const changes = joinMachineChanges(world);
      return watch({
        memory: [changes],
        subscriptions: [changes.subscription],
        blame: (node) => node.currentSeq,
        look(node, compared) {
          const { before, after } = changes.change ?? {};
          if (before === undefined || !(TUNING in before)) return undefined;
          const step = { before, after, loop: loopOf(node), nodes: world.nodes } as Step;
          return firstProblem(subjects(step), (subject) => {
            compared();
            return problemWith(subject, step);
          });
        },
      });
    },
  };
}

/** Entries keep their identity until they change. */
function changed<T>(before: readonly T[], after: readonly T[]): readonly T[] {
  return before === after ? [] : after.filter((one, at) => one !== before[at] && !before.includes(one));
}

export function changedTrials({ before, after }: Step): readonly Trial[] {
  return changed(before[TUNING].trials, after[TUNING].trials);
}

export function changedProposals({ before, after }: Step): readonly Proposal[] {
  return changed(before.proposals, after.proposals);
}

/** The search trials that this step has opened. */
export function openedIn(step: Step): readonly Trial[] {
  const isNew = ({ number, source, purpose }: Trial): boolean =>
    number > step.before[TUNING].trialCount && source === "live" && purpose === "search";
  // A replica that catches up applies many entries in one step, and its state before says nothing about the last of them.
  const isOneEntry =
    step.before[TUNING].studies === step.after[TUNING].studies &&
    step.before.variables === step.after.variables;
  return isOneEntry ? changedTrials(step).filter(isNew) : [];
}

/** A winner expires by each agent's own clock, so it is only due while all clocks are this close to the log's. */
export const SKEW_MAX_US = 3_000_000;

export function areClocksClose({ nodes, before }: Step): boolean {
  const { nowUs } = before[TUNING];
  return nodes.every((node) => Math.abs(node.localUs(0) + (node.clock?.offsetUs ?? 0) - nowUs) < SKEW_MAX_US);
}

/** Only of a server that has handled all its messages. */
export function idleConfigOn(node: Node): ConfigState | undefined {
  const pid = node.up && !node.paused ? node.names.get(CONFIG_SERVER) : undefined;
  const process = pid && node.find(pid);
  if (!process || process.busy || process.frame !== undefined || process.mailboxLength > 0) return undefined;
  return configStateOf(process);
}

/** A state of affairs, which the key identifies from one look to the next. */
export interface Finding {
  readonly key: string;
  readonly text: string;
}

interface Watch {
  /** How long a finding may last. */
  readonly graceUs: number;
  /** Undefined while the run has nothing that the rule is about. */
  find(nodes: readonly Node[]): readonly Finding[] | undefined;
}

const LOOK_EVERY_US = 200_000;
/** While all nodes are paused nobody looks, and nothing could be put right either. */
const GAP_MAX_US = 300_000;

export function lastingChecker(description: Description, { graceUs, find }: Watch): Checker {
  return {
    ...description,
    source: SOURCE,
    create(world) {
      const turns = turnsOf(TUNER)(world);
      const last = new Cell({ atUs: 0, lastedUs: new Map<string, number>() });
      return watch({
        memory: [turns, last],
        subscriptions: [turns.subscription],
        look(_node, compared) {
          const { atUs, lastedUs } = last.value;
          if (turns.change !== true || world.nowUs - atUs < LOOK_EVERY_US) return undefined;
          const findings = find(world.nodes);
          if (findings !== undefined) compared();
          const passedUs = Math.min(GAP_MAX_US, world.nowUs - atUs);
          const next = new Map(
            findings?.map(({ key }) => [key, (lastedUs.get(key) ?? -passedUs) + passedUs]),
          );
          last.value = { atUs: world.nowUs, lastedUs: next };
          return findings?.find(({ key }) => (next.get(key) ?? 0) >= graceUs)?.text;
        },
      });
    },
  };
}
