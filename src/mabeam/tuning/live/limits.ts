/** Watches which interests are past their limits, and applies an operator's changes of limits and speakers. */

import { listed } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { agentOf, closeAsStale } from "../../variables/index.ts";
import { excessOverLimit, findInterest, interestStateOf, LIMIT_MARGIN, limitOf } from "../interests/index.ts";
import { adopt, revise, reviseStudy } from "../log/index.ts";
import { byNode, levelOf, typicalLevel } from "../measure/index.ts";
import {
  type Draft,
  type Interest,
  type InterestOrder,
  type InterestState,
  isRunning,
  type Loop,
  type Reading,
  type Sample,
  studyOf,
  TUNING,
  type Tuning,
  type TuningCommand,
} from "../model/index.ts";
import { abandon, changeEpoch, memoryOf } from "./study-memory.ts";

/** The least windows of a node that a level is taken from. */
const WINDOWS_MIN = 2;
/** The standard errors by which a level must be past a limit. */
const Z = { short: 3, long: 2 } as const;

export function reviseInterests(draft: Draft, fields: Partial<InterestState>): void {
  revise(draft, { interests: { ...interestStateOf(draft.state[TUNING]), ...fields } });
}

/** The settled windows on the agreed values: those of the last seconds, and all under the present conditions. */
interface Levels {
  readonly recent: readonly Reading[];
  readonly all: readonly Reading[];
}

/** The recent windows show a large excess soon, and all of them a small one in a noisy metric. */
function isPastLimit(tuning: Tuning, interest: Interest, { recent, all }: Levels): boolean {
  const was = interestStateOf(tuning).pastLimit.includes(interest.id);
  const limit = limitOf(tuning, interest);
  const [short, long] = [typicalLevel(interest.goal, recent), typicalLevel(interest.goal, all)];
  if (short === null || long === null || short.count < 2 * WINDOWS_MIN) return was && limit !== null;
  const excessOf = (level: Sample, z: number): number =>
    excessOverLimit(interest, limit, levelOf(interest.goal, level, -z));
  if (was) return excessOf(short, 0) > 0 || (excessOf(long, 0) > 0 && excessOf(short, -Z.long) > 0);
  return (
    excessOf(short, Z.short) > LIMIT_MARGIN ||
    (excessOf(short, 0) > 0 && excessOf(long, Z.long) > LIMIT_MARGIN)
  );
}

/** Whether the log agrees with these readings on which interests are past their limits. A metric may be slow to follow a new load. */
export function areLimitsKnown({ interests }: Loop, tuning: Tuning, readings: readonly Reading[]): boolean {
  return interests.every((one) => {
    const [limit, level] = [limitOf(tuning, one), typicalLevel(one.goal, readings)];
    if (limit === null || level === null) return limit === null;
    const excess = excessOverLimit(one, limit, levelOf(one.goal, level));
    return interestStateOf(tuning).pastLimit.includes(one.id) ? excess > 0 : excess <= LIMIT_MARGIN;
  });
}

/** On the coordinator. Undefined while the log is up to date. */
export function limitNews(
  { interests }: Loop,
  tuning: Tuning,
  levels: Levels,
): (TuningCommand & { readonly kind: "limits" }) | undefined {
  if (!byNode(levels.recent).some(({ length }) => length >= WINDOWS_MIN)) return undefined;
  const pastLimit = interests.filter((one) => isPastLimit(tuning, one, levels)).map(({ id }) => id);
  return pastLimit.join() === interestStateOf(tuning).pastLimit.join()
    ? undefined
    : { kind: "limits", pastLimit };
}

/** Limits come before preferences, so the trials of other interests give way, and waiting ones are planned again. A search that has come to rest begins again. */
export function applyLimits(draft: Draft, { pastLimit }: TuningCommand & { readonly kind: "limits" }): void {
  const fresh = pastLimit.filter((id) => !interestStateOf(draft.state[TUNING]).pastLimit.includes(id));
  reviseInterests(draft, { pastLimit });
  for (const trial of draft.state[TUNING].trials)
    if (isRunning(trial) && trial.interest !== undefined && trial.startedUs === null) abandon(draft, trial);
  for (const study of draft.loop.studies) {
    if (!fresh.some((id) => findInterest(draft.loop, id)?.studies.includes(study.id))) continue;
    const { epoch } = studyOf(draft.state[TUNING], study.id);
    const own = draft.state[TUNING].trials.filter((one) => one.study === study.id && one.epoch === epoch);
    const hasSearched = own.some((one) => !isRunning(one) && fresh.includes(one.interest ?? ""));
    const memory = memoryOf(draft.state, study);
    if (hasSearched && memory.misses.slos.length === 0) restart(draft, study.id, "limit");
    else
      for (const trial of own)
        if (isRunning(trial) && trial.interest !== undefined && !pastLimit.includes(trial.interest))
          abandon(draft, trial);
  }
}

/** Earlier votes no longer tell what would pass, so the values that were refused get another trial. */
function restart(draft: Draft, id: string, cause: "limit" | "interests"): void {
  const { memory, load } = studyOf(draft.state[TUNING], id);
  if (memory === undefined) return;
  reviseStudy(draft, id, {
    memory: { ...memory, baseline: null },
  });
  changeEpoch(draft, id, cause, memory);
  reviseStudy(draft, id, { load });
}

function whyRefused({ loop, state }: Draft, order: InterestOrder): string | undefined {
  const ids = loop.interests.map(({ id }) => id);
  if (ids.length === 0) return "this run has no interests";
  if (!ids.includes(order.interest))
    return `there is no interest "${String(order.interest).slice(0, 64)}"; this run has ${listed(ids, "and")}`;
  if (order.kind === "limit")
    return order.limit === null || Number.isFinite(order.limit) ? undefined : "a limit is a number";
  const { roster } = state as { readonly roster?: readonly { readonly agent: string }[] };
  const isKnown =
    roster?.some(({ agent }) => agent === order.agent) ?? agentOf(state, order.agent) !== undefined;
  return isKnown ? undefined : `there is no agent ${order.agent}`;
}

/** Answers `["ok"]`, or `["refused", sentence]`. */
export function applyInterestOrder(draft: Draft, order: InterestOrder): Term {
  const refusal = whyRefused(draft, order);
  if (refusal !== undefined) return ["refused", refusal];
  const { moved, limits } = interestStateOf(draft.state[TUNING]);
  if (order.kind === "move") reviseInterests(draft, { moved: { ...moved, [order.agent]: order.interest } });
  else reviseInterests(draft, { limits: { ...limits, [order.interest]: order.limit } });
  for (const proposal of draft.state.proposals)
    if (proposal.state === "open" && proposal.stakes !== undefined)
      adopt(draft, closeAsStale(draft.state, proposal, draft.index));
  for (const { id } of draft.loop.studies) restart(draft, id, "interests");
  return ["ok"];
}
