/** Judges the agents against no tuning and the best fixed value, and words that verdict for the Tuning page and the command line. */

import { pluralize } from "#beam/base/index.ts";
import { formatCount } from "../figures/numbers.ts";
import { labelVariable, type VariableWords } from "../narration/variable-wording.ts";
import type { Band, Contender } from "./band.ts";
import { isClearlyMore } from "./chance.ts";

type Total = Pick<Contender, "lost" | "breaksConstraint">;

/** What the runs have lost over the same time. */
export interface Totals {
  readonly unit: NonNullable<Band["unit"]>;
  readonly agents: Total & { readonly lost: number };
  readonly untuned: Total | null;
  readonly best: (Total & Pick<Contender, "value">) | null;
}

export type Verdict =
  | "pending"
  | "tuning harms"
  | "agents break a constraint"
  | "agents keep a constraint"
  | "fixed keeps a constraint"
  | "fixed is enough"
  | "fixed is ahead"
  | "tie"
  | "agents are ahead"
  | "no fixed value suits";

/** Invariant: harm is named as soon as the run without tuning shows it. Every other verdict waits for the best fixed value. */
export function judgeTuning(
  { agents, untuned, best }: Totals,
  band: Pick<Band, "rows" | "isSearched">,
): Verdict {
  if (untuned?.lost == null) return "pending";
  if (agents.breaksConstraint && !untuned.breaksConstraint) return "agents break a constraint";
  const isKeeping = untuned.breaksConstraint && !agents.breaksConstraint;
  if (isClearlyMore(agents.lost, untuned.lost) && !isKeeping) return "tuning harms";
  if (best?.lost == null) return "pending";
  if (best.breaksConstraint && !agents.breaksConstraint) return "agents keep a constraint";
  if (agents.breaksConstraint && !best.breaksConstraint) return "fixed keeps a constraint";
  // A period without events has no verdict for any value. Otherwise a blank means that this value's run did not get there.
  const suits = ({ works }: Band["rows"][number]): boolean =>
    works.every((one, at) => one ?? band.rows.every((row) => row.works[at] === null));
  if (isClearlyMore(best.lost, agents.lost))
    return !band.isSearched || band.rows.some(suits) ? "agents are ahead" : "no fixed value suits";
  if (!best.breaksConstraint && band.rows.some((row) => row.value === best.value && suits(row)))
    return "fixed is enough";
  return isClearlyMore(agents.lost, best.lost) ? "fixed is ahead" : "tie";
}

export interface VerdictText {
  /** The verdict, and then the figures behind it. */
  readonly sentences: readonly [string, string];
  readonly tone: "pending" | "neutral" | "good" | "warning" | "bad";
}

/** Who has changed the variable. It is `off` where no tuner has done so alone. */
export type Tuner = "built-in" | "own team" | "off";

export const TUNER_TITLES: Readonly<Record<Tuner, string>> = {
  "built-in": "The agents",
  "own team": "Your agents",
  off: "This run",
};

/** A change of a live variable that did not come from the tuner. */
export interface Intervention {
  readonly kind: "force" | "propose" | "rollback" | "set_config" | "reset_config" | "freeze";
  readonly atUs: number;
  /** `process` is code in the cluster, where no input is known to have caused the change. */
  readonly by: "user" | "script" | "process";
  readonly variable: VariableWords;
  readonly value: unknown;
}

const AUTHORS = { user: "You", script: "The script", process: "A process" } as const;

/** "You forced the batch size to 32." */
function describeIntervention({ kind, by, variable, value }: Intervention): string {
  const subject =
    variable.title === undefined || variable.isLabel ? labelVariable(variable) : `the ${variable.title}`;
  const amount = [typeof value === "object" ? JSON.stringify(value) : value, variable.unit].join(" ").trim();
  const deeds: Readonly<Record<Intervention["kind"], string>> = {
    force: `forced ${subject} to ${amount}`,
    propose: `proposed ${amount} for ${subject}`,
    rollback: `rolled ${subject} back`,
    set_config: `set ${subject} to ${amount}`,
    reset_config: "reset the configuration",
    freeze: `froze ${subject}`,
  };
  return `${AUTHORS[by]} ${deeds[kind]}.`;
}

export interface VerdictWords {
  readonly intervention: Intervention | null;
  readonly tuner: Tuner;
  readonly variable: VariableWords;
  readonly period: "day" | "day so far" | "run";
  /** The best fixed value, with its unit. */
  readonly best: string;
  /** The variable's value, while it is frozen. */
  readonly frozenAt?: string | undefined;
  /** What tuning did to the tuned metric. Where nothing is lost either way, the agents' work shows only there. */
  readonly tunedMetric?: string | undefined;
}

/** "batch size". A variable whose title is no noun, as a user's often is not, is called "value". */
export function nameSubject({ title, isLabel }: VariableWords): string {
  return title === undefined || isLabel ? "value" : title;
}

const LOSS_WORDS = { requests: ["lost", "request", "requests"], events: ["had", "miss", "misses"] } as const;

/** "lost 1 190 requests". */
function describeLoss(unit: Totals["unit"], count: number): string {
  const [verb, one, many] = LOSS_WORDS[unit];
  return `${verb} ${pluralize(count, one, many).replace(/^\d+/, count === 0 ? "no" : formatCount(count))}`;
}

/** "lost 48% fewer requests". It says 100% only of a run that lost nothing. */
function describeLead(unit: Totals["unit"], less: number, more: number): string {
  const [verb, , many] = LOSS_WORDS[unit];
  return `${verb} ${less === 0 ? 100 : Math.min(99, Math.round(100 * (1 - less / more)))}% fewer ${many}`;
}

/** "The agents lost 54 requests, against 57 without tuning." */
export function describeAgainstUntuned({ unit, agents, untuned }: Totals, tuner: Tuner): string {
  const own = `${TUNER_TITLES[tuner]} ${describeLoss(unit, agents.lost)}`;
  if (untuned?.lost == null) return `${own}.`;
  if (untuned.lost > 0) return `${own}, against ${formatCount(untuned.lost)} without tuning.`;
  return agents.lost === 0
    ? `${own}, and neither did the run without tuning.`
    : `${own}, against none without tuning.`;
}

/** The run is not the tuner's alone, so the headline says who acted, and gives the tuner neither credit nor blame. */
function describeSharedRun(
  verdict: Verdict,
  totals: Totals,
  { variable, frozenAt }: VerdictWords,
  intervention: Intervention,
): VerdictText {
  const isBroken = verdict === "agents break a constraint";
  const isHarm = isBroken || verdict === "tuning harms";
  const cause =
    frozenAt !== undefined && intervention.kind === "freeze"
      ? `The ${nameSubject(variable)} is frozen at ${frozenAt}.`
      : describeIntervention(intervention);
  const figures = isBroken
    ? `${TUNER_TITLES.off} broke a constraint that holds without tuning.`
    : describeAgainstUntuned(totals, "off");
  return { tone: isHarm ? "bad" : "neutral", sentences: [cause, figures] };
}

export function describeTuning(verdict: Verdict, totals: Totals, words: VerdictWords): VerdictText {
  const { agents, best, unit } = totals;
  const { tuner, period, intervention, tunedMetric } = words;
  if (intervention !== null) return describeSharedRun(verdict, totals, words, intervention);
  const [who, subject] = [TUNER_TITLES[tuner], nameSubject(words.variable)];
  const fixed = `A fixed ${subject} of ${words.best}`;
  const soFar = period === "day so far" ? " so far" : "";
  const [own, ofBest] = [agents.lost, best?.lost ?? 0];
  const lost = (count: number): string => describeLoss(unit, count);
  const fewer = (less: number, more: number): string => describeLead(unit, less, more);
  const ofAgents = `${who.toLowerCase()} ${LOSS_WORDS[unit][0]} ${own === 0 ? "none" : formatCount(own)}`;
  const both =
    ofBest === 0
      ? `It ${lost(0)}, ${own === 0 ? `and neither did ${who.toLowerCase()}` : `but ${ofAgents}`}.`
      : `It ${lost(ofBest)}, and ${own === 0 ? ofAgents : `${who.toLowerCase()} ${formatCount(own)}`}.`;
  const againstUntuned = describeAgainstUntuned(totals, tuner);
  const headlines: Readonly<Record<Verdict, readonly [VerdictText["tone"], string, string]>> = {
    pending: ["pending", againstUntuned, "Fixed values are being tried…"],
    "tuning harms": ["bad", "Tuning did harm here.", againstUntuned],
    "agents break a constraint": [
      "bad",
      "Tuning did harm here.",
      `${who} broke a constraint that holds without tuning.`,
    ],
    "agents keep a constraint": [
      "good",
      `The best fixed ${subject} breaks a constraint.`,
      `${who} kept it, and ${lost(own)}.`,
    ],
    "fixed keeps a constraint": [
      "warning",
      `${fixed} is ahead so far.`,
      `It keeps a constraint that ${who.toLowerCase()} broke.`,
    ],
    "fixed is enough": tunedMetric
      ? [
          "neutral",
          `${fixed} meets the objectives too${soFar}.`,
          `${who}${who.endsWith("s") ? "'" : "'s"} ${tunedMetric}.`,
        ]
      : ["neutral", `${fixed} is enough${soFar || " here"}.`, both],
    "fixed is ahead": [
      "warning",
      `${fixed} is ahead so far.`,
      ofBest === 0 ? both : `It ${fewer(ofBest, own)} than ${who.toLowerCase()}.`,
    ],
    tie: ["neutral", `${fixed} does about as well${soFar}.`, both],
    "agents are ahead": [
      "good",
      `${who} ${tuner === "off" ? "is" : "are"} ahead${soFar}.`,
      `${tuner === "off" ? "It" : "They"} ${fewer(own, ofBest)} than the best fixed ${subject}.`,
    ],
    "no fixed value suits": [
      "good",
      `No fixed ${subject} suits this ${period}.`,
      `${who} ${fewer(own, ofBest)} than the best one.`,
    ],
  };
  const [tone, ...sentences] = headlines[verdict];
  return { tone, sentences };
}
