/**
 * An incident exercise: an alert fires, the run pauses, and the player diagnoses it with a few inspections ("looks").
 *
 * Invariants
 * - The correct answer is read from the run: the fault that was active when the alert fired.
 * - Everything depends only on the run, the inspections and the answer. Uninspected data is not revealed.
 */

import { eventIdText } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Action, InputRecord } from "#beam/world/faults/action.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { describeAction } from "#beam/world/faults/describe-action.ts";
import { SERVER_NODES } from "../model/on-call-shop.ts";
import { type Finding, firstLostUs, lookInto } from "./look.ts";
import { bestLook, fitting, type LookId, looksAt, NOTHING, type Suspect, suspectsAmong } from "./suspects.ts";

/** The id of the incident scenario. Each of its runs contains one incident. */
export const INCIDENTS = "on-call";
/** One more inspection than any incident needs. */
export const LOOKS_MAX = 4;

const RIGHT = 100;
const PER_LOOK = 10;
const PER_SECOND = 1;

/** The alert that opens an incident. Value and threshold are in ms. */
export type Call = {
  readonly atUs: number;
  /** The event that raised the alert. */
  readonly event: string;
  readonly value: number;
  readonly threshold: number;
};

/** The player's diagnosis, and the seconds that had passed since the alert. */
export type Answer = { readonly suspect: Suspect; readonly lostS: number };

export type Verdict = {
  readonly truth: Suspect;
  readonly isRight: boolean;
  /** When the fault, or the transient stall, began. */
  readonly struckUs: number;
  /** When the first call timed out after that; null if the front end no longer has the record. */
  readonly firstLostUs: number | null;
  /** Whether the answer is consistent with all inspections made. `others` are the other suspects that are. */
  readonly fits: boolean;
  readonly others: readonly Suspect[];
  /** A sequence of inspections that identifies the cause, each chosen from the results of the earlier ones. */
  readonly enough: readonly Finding[];
  readonly looks: number;
  readonly lostS: number;
  /** The points for a right answer minus the cost of reaching it; 0 for a wrong answer. */
  readonly points: number;
};

/** The first alert of the run; undefined before it. */
export function callOf({ domain }: Run): Call | undefined {
  const raised = domain.since(0).find((event) => event.name === "alerts.raised");
  if (raised === undefined) return undefined;
  const { value, threshold } = raised.data;
  const event = eventIdText(raised.node, raised.seq);
  return { atUs: raised.atUs, event, value, threshold };
}

export function findingsOf(run: Run, looks: readonly LookId[]): readonly Finding[] {
  const known = looksAt(SERVER_NODES);
  return looks
    .filter((look) => known.includes(look))
    .slice(0, LOOKS_MAX)
    .map((look) => lookInto(run, look));
}

export function judge(
  run: Run,
  call: Call,
  findings: readonly Finding[],
  { suspect, lostS }: Answer,
): Verdict {
  const struck = run.world.inputs.filter(({ atUs }) => atUs <= call.atUs);
  const truth = causeOf(struck);
  const isRight = suspect === truth;
  let left = suspectsAmong(SERVER_NODES);
  for (const { look, sign } of findings) left = fitting(left, look, sign);
  const looks = findings.length;
  const struckUs = struck[0]?.atUs ?? call.atUs;
  return {
    truth,
    isRight,
    struckUs,
    firstLostUs: firstLostUs(run, struckUs),
    fits: left.includes(suspect),
    others: left.filter((other) => other !== suspect),
    enough: solve(run),
    looks,
    lostS,
    points: isRight ? Math.max(0, RIGHT - looks * PER_LOOK - lostS * PER_SECOND) : 0,
  };
}

/** The suspect for the first of these faults that no later input has ended. */
export function causeOf(struck: readonly InputRecord[]): Suspect {
  let lasting: readonly Action[] = [];
  for (const { action } of struck) {
    const others = lasting.filter((fault) => !isEnd(action, fault));
    lasting = others.length < lasting.length ? others : [...lasting, action];
  }
  const [fault] = lasting;
  if (fault === undefined || !("target" in fault)) return NOTHING;
  return `${SERVER_NODES.find((server) => fault.target.includes(server))}.${fault.kind}`;
}

function isEnd(action: Action, fault: Action): boolean {
  const end = CORE_ACTIONS.endOf(fault);
  return end !== undefined && describeAction(end, CORE_ACTIONS) === describeAction(action, CORE_ACTIONS);
}

/** Finds the cause from inspections alone, always choosing the most informative one. */
export function solve(run: Run): readonly Finding[] {
  const found: Finding[] = [];
  let suspects = suspectsAmong(SERVER_NODES);
  while (suspects.length > 1) {
    const look = bestLook(suspects, looksAt(SERVER_NODES));
    if (look === undefined) break;
    const finding = lookInto(run, look);
    found.push(finding);
    suspects = fitting(suspects, look, finding.sign);
  }
  return found;
}
