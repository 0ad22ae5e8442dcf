/** What all incidents of a run are read from, and which action each period of harm belongs to. */

import { SECOND_US } from "../../engine/base/index.ts";
import { nodeStatesOf, readClientFigures, type TelemetrySample } from "../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../platform/foundation/consensus/index.ts";
import { readTrafficSeconds } from "../cluster/traffic.ts";
import type { ActionEffects } from "../run/action-effects.ts";
import { observedSpec } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { explainHarm } from "./causes.ts";
import { readTimedProposals, type TimedProposal } from "./decisions.ts";
import { type Clients, endUsOf, findHarms, type Harm } from "./harm.ts";
import { findOwnProposal } from "./tuning-responses.ts";

export interface History {
  readonly run: Run;
  readonly actions: readonly ActionEffects[];
  /** Undefined in a run that serves no requests. */
  readonly clients: Clients | undefined;
  readonly harms: readonly AttributedHarm[];
  readonly proposals: readonly TimedProposal[];
}

export interface AttributedHarm extends Harm {
  /** The action that began it, if one did. */
  readonly note: InputNote | undefined;
}

/** Harm that begins later than this after an action has taken effect is an incident of its own. */
const ONSET_US = 4 * SECOND_US;

export function readHistory(run: Run): History {
  const figures = readClientFigures(run.world.nodes);
  const clients = figures && {
    seconds: readTrafficSeconds(run),
    objectiveMs: figures.objectiveMs,
    errorBudget: figures.errorBudget,
  };
  // A long run drops its old samples, and without them an action's cost is not known.
  const sampledUs = (run.samples[1]?.atUs ?? 0) - SECOND_US;
  const actions = run.actionEffects.filter(({ note }) => note.record.atUs >= sampledUs);
  const history = { run, actions, clients, proposals: readTimedProposals(run) };
  const harms: AttributedHarm[] = [];
  for (const harm of clients
    ? findHarms(
        clients,
        actions.map(({ note }) => note.record.atUs),
      )
    : []) {
    const [note, last] = [attributeHarm(history, harm), harms.at(-1)];
    const isSame = note !== undefined && last !== undefined && last.toUs > note.record.atUs;
    if (isSame)
      harms.splice(-1, 1, { ...last, toUs: harm.toUs, seconds: [...last.seconds, ...harm.seconds] });
    else harms.push({ ...harm, note });
  }
  return { ...history, harms };
}

/** A killed agent is back within the second. It is blamed only for harm that begins at once and that no other action explains. */
function attributeHarm(history: Omit<History, "harms">, harm: Harm): InputNote | undefined {
  const others = history.actions.filter(({ note }) => !killsAgent(note));
  const kills = history.actions.filter(
    ({ note }) => killsAgent(note) && harm.fromUs - note.record.atUs < SECOND_US,
  );
  return (
    findAction({ ...history, actions: others }, harm) ?? findAction({ ...history, actions: kills }, harm)
  );
}

function killsAgent({ record, placed, processLabel }: InputNote): boolean {
  return record.action.kind === "kill_process" && placed.has(processLabel ?? "");
}

function findAction(history: Omit<History, "harms">, harm: Harm): InputNote | undefined {
  const { run, actions, clients, proposals } = history;
  const notes = actions.flatMap(({ note }) => (run.reports.about(note.number)?.refusal ? [] : note));
  const inFirstSecond = notes.filter(
    ({ record: { atUs } }) => atUs >= harm.fromUs && atUs < harm.fromUs + SECOND_US,
  );
  // A proposal changes nothing until its trial begins, so another action of that second comes first.
  const note =
    inFirstSecond.find(({ record }) => record.action.kind !== "propose") ??
    inFirstSecond[0] ??
    notes.findLast(({ record }) => record.atUs < harm.fromUs);
  if (note === undefined || clients === undefined) return undefined;
  const { action, atUs } = note.record;
  const own = findOwnProposal(proposals, action, atUs);
  const firstSent = clients.seconds.find(({ sent }) => sent > 0);
  const ownUs = own ? (own.activeUs ?? own.decidedUs ?? Infinity) : 0;
  const delayUs = harm.fromUs - Math.max(atUs, ownUs, firstSent ? endUsOf(firstSent) : 0);
  if (delayUs > ONSET_US) return undefined;
  if (own !== undefined || observedSpec(run.world, action)?.retunes === "live") return note;
  // A measured cause comes before an action that only preceded the harm.
  const { kind } = explainHarm(run, harm, clients.seconds, proposals);
  const isExplained =
    delayUs > SECOND_US ? kind !== "unknown" : kind === "load" && harm.seconds[0]?.failed === 0;
  return isExplained ? undefined : note;
}

/** The state of each node just before the action at `untilUs`, or now. */
export function readNodeStates({ world, actionEffects }: Run, untilUs: number): TelemetrySample["nodes"] {
  const next = actionEffects.find(({ note }) => note.record.atUs === untilUs);
  return next?.nodesBefore ?? nodeStatesOf(world, readQuorumStatus(world));
}
