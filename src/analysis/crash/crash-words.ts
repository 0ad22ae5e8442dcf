/** Puts the exits of a crash into words: as three cards, as a forecast, and in full. */

import { listedUpTo, nodeName, pluralize } from "#beam/base/index.ts";
import { formatTerm, type Pid, type Term } from "#beam/kernel/index.ts";
import { decideRestart, PARTITION_SUFFIX } from "#beam/otp/index.ts";
import { formatCount, formatNumber } from "../figures/numbers.ts";
import { type Budget, EXITS_MAX, type Exit, failedRestartIn, isTruncated } from "./crash.ts";
import { failedRestartText } from "./failed-restart.ts";
import { findBackUs, type LostName } from "./recovery.ts";

export interface Telling {
  /** At least one. */
  readonly exits: readonly Exit[];
  readonly nameOf: (pid: Pid | undefined) => string;
  readonly reasonText: (reason: Term) => string;
}

export interface CrashCard {
  readonly tone: "problem" | "response" | "good" | "warning";
  readonly title: string;
  readonly detail?: string;
}

/** Different names in one sentence of the full account. */
const LISTED_MAX = 100;

const PENDING = "the restart is still to come";

const RULES: Readonly<Record<string, string>> = {
  one_for_all: "one_for_all restarts all its children.",
  rest_for_one: "rest_for_one also restarts the children after it.",
};

const firstOf = ({ exits }: Telling): Exit => exits[0] as Exit;
const isLost = ({ successor }: Exit): boolean => successor === undefined;
const isRefilled = ({ successor }: Exit): boolean => successor?.isRefill === true;
const capitalized = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/** Namesakes are counted. */
function namesOf(exits: readonly Exit[]): string[] {
  return [...Map.groupBy(exits, ({ name }) => name)].map(([name, { length }]) =>
    length === 1 ? name : `${formatCount(length)} ${name} processes`,
  );
}

const inFull = (exits: readonly Exit[]): string => listedUpTo(LISTED_MAX, namesOf(exits));

function inShort(exits: readonly Exit[]): string {
  if (namesOf(exits).length <= 2) return inFull(exits);
  const [module, ...others] = new Set(exits.map(({ name }) => name.split(" ", 1)[0]));
  return `${formatCount(exits.length)} ${others.length === 0 ? `${module} ` : ""}processes`;
}

/** The new workers of refilled pools, as in "3 new Worker processes were started". `verb` is for one process and for several. */
function refillText(exits: readonly Exit[], verb: readonly [string, string]): string | undefined {
  const refilled = exits.filter(isRefilled);
  const [name, ...others] = new Set(refilled.map((exit) => exit.name));
  if (name === undefined) return undefined;
  if (refilled.length === 1) return `a new ${name} process ${verb[0]} started`;
  return `${formatCount(refilled.length)} new ${others.length === 0 ? `${name} ` : ""}processes ${verb[1]} started`;
}

function failureText({ exits }: Telling): string | undefined {
  const failure = failedRestartIn(exits);
  return failure && failedRestartText(failure);
}

/** In few words, a Registry and the partition that stops with it are one process. */
function withWholeRegistries(telling: Telling): Telling {
  const registries = new Map(
    telling.exits
      .filter(
        ({ name, by }) => name.endsWith(PARTITION_SUFFIX) && name === telling.nameOf(by) + PARTITION_SUFFIX,
      )
      .map(({ pid, by }) => [pid, by]),
  );
  if (registries.size === 0 || isTruncated(telling)) return telling;
  const exits = telling.exits
    .filter(({ pid }, place) => place === 0 || !registries.has(pid))
    .map((exit) => ({ ...exit, by: (exit.by && registries.get(exit.by)) ?? exit.by }));
  return { ...telling, exits };
}

function excessOf(budget: Budget | undefined): string {
  return budget === undefined
    ? ""
    : `${pluralize(budget.used, "restart")} in ${budget.periodS} s, ${budget.max} allowed`;
}

/** Why a process exited, as a phrase that fits any tense and number. */
export function causeText(telling: Telling, { cause, by, budget, reason, pid }: Exit): string {
  switch (cause) {
    case "input":
    case "own":
      return reason === "killed" ? "killed from outside" : `exit reason ${telling.reasonText(reason)}`;
    case "signal":
      return `exit signal from ${telling.nameOf(by)}`;
    case "link":
      return `linked to ${telling.nameOf(by)}`;
    case "reaction":
      return `in response to the exit of ${telling.nameOf(by)}`;
    case "supervisor":
      return `shut down by ${telling.nameOf(by)}`;
    case "gave_up":
      return `restart limit exceeded (${excessOf(budget)})`;
    case "auto_shutdown":
      return "automatic shutdown after a significant child";
    case "missing":
      return `unable to reach ${telling.nameOf(by)}`;
    case "node":
      return `${nodeName(pid.node)} goes down`;
    case "indirect":
      return `a later effect, with reason ${telling.reasonText(reason)}`;
  }
}

/** The other exits in a few words, with their cause if they share one. `verb` is for one process and for several. */
function othersText(telling: Telling, verb: readonly [string, string], isOpening: boolean): string {
  const opened = (text: string): string => (isOpening ? capitalized(text) : text);
  const [first, ...others] = telling.exits as readonly [Exit, ...Exit[]];
  if (others.some(({ cause }) => cause === "node"))
    return opened(`all of ${nodeName(first.pid.node)} ${verb[0]}.`);
  if (isTruncated(telling)) return opened(`at least ${formatCount(EXITS_MAX)} processes ${verb[1]} too.`);
  const [one] = others;
  if (one === undefined) return opened(`no other process ${verb[0]}.`);
  const isShared = others.every(({ cause, by }) => cause === one.cause && by === one.by);
  const nameOf: Telling["nameOf"] = (pid) => (pid === first.pid ? "it" : telling.nameOf(pid));
  const why =
    isShared && one.by !== undefined
      ? `: ${causeText({ ...telling, nameOf }, one)}`
      : others.every(({ cause }) => cause === "link")
        ? ", through links"
        : "";
  return `${inShort(others)} ${verb[others.length === 1 ? 0 : 1]} too${why}.`;
}

function whyLetGo(type: string, reason: Term): string {
  return type === "temporary"
    ? "a temporary child is never restarted"
    : `a ${type} child is not restarted after exit reason ${formatTerm(reason, 40)}`;
}

function whyLost({ spec, reason, cause }: Exit, exited: ReadonlySet<Pid>): string {
  if (cause === "node") return "the node is down";
  if (spec === undefined) return "no supervisor";
  if (exited.has(spec.supervisor))
    return spec.isDynamic ? "dynamic children are lost with their supervisor" : "the supervisor stopped too";
  return decideRestart(spec.restart, reason) === "let_go" ? whyLetGo(spec.restart, reason) : PENDING;
}

export interface CrashLine {
  readonly text: string;
  readonly atUs: number;
  /** The first of the exits that it tells. */
  readonly exit?: Exit;
}

/** Everything that stopped and why, who started what again, and what is not back. */
export function crashLines(telling: Telling): CrashLine[] {
  const { exits, nameOf } = telling;
  const exited = new Set(exits.map(({ pid }) => pid));
  const lastUs = (exits.at(-1) as Exit).atUs;
  const lines = (heading: string, some: readonly Exit[], why: (exit: Exit) => string): [string, Exit][] =>
    [...Map.groupBy(some, why)]
      .slice(0, LISTED_MAX)
      .map(([text, group]) => [`${heading} ${inFull(group)}: ${text}.`, group[0] as Exit]);
  const starter = ({ successor }: Exit): string =>
    `by ${nameOf(successor?.by)}${successor?.budget ? ` (${excessOf(successor.budget)})` : ""}`;
  const back = exits
    .filter((exit) => !isLost(exit))
    .sort((a, b) => (a.successor?.pid.serial ?? 0) - (b.successor?.pid.serial ?? 0));
  const starts = [
    ...lines(
      "Restart of",
      back.filter((exit) => !isRefilled(exit)),
      starter,
    ),
    ...lines(
      "Replacement of",
      back.filter(isRefilled),
      ({ successor }) => `newly started under ${nameOf(successor?.by)}`,
    ),
  ];
  const failures = exits.flatMap(({ failedRestart }) => failedRestart ?? []).slice(0, LISTED_MAX);
  const truncation = {
    text: `Only the first ${formatCount(exits.length)} exits were recorded.`,
    atUs: firstOf(telling).atUs,
  };
  return [
    ...(isTruncated(telling) ? [truncation] : []),
    ...lines("Exit of", exits, (exit) => causeText(telling, exit)).map(([text, exit]) => ({
      text,
      exit,
      atUs: exit.atUs,
    })),
    ...failures.map((failure) => ({ text: failedRestartText(failure), atUs: failure.atUs })),
    ...starts.map(([text, { successor }]) => ({ text, atUs: successor?.atUs ?? lastUs })),
    ...lines("No restart of", exits.filter(isLost), (exit) => whyLost(exit, exited)).map(([text]) => ({
      text,
      atUs: lastUs,
    })),
  ];
}

/** What would happen, in short. */
export function forecastText(telling: Telling): string {
  return forecastHeadline(telling, "it").join(" ").trimEnd();
}

/** What would stop, and what would follow. */
export function forecastHeadline(full: Telling, subject = firstOf(full).name): readonly [string, string] {
  const telling = withWholeRegistries(full);
  const stops = othersText(telling, ["stops", "stop"], false);
  const top = telling.exits.findLast(({ cause }) => cause === "gave_up");
  const failure = failedRestartIn(telling.exits);
  const why = failure?.holder?.isOld ? `, because the old ${failure.holder.name} still holds its name` : "";
  const escalation = top === undefined ? "" : `${top.name} exceeds its restart limit${why}. `;
  const verb = decideRestart("transient", firstOf(telling).reason) === "restart" ? "crashes" : "exits";
  return [`If ${subject} ${verb}, ${stops}`, `${escalation}${returnsText(telling)}`];
}

function returnsText(telling: Telling): string {
  const { exits, nameOf } = telling;
  const first = firstOf(telling);
  const lost = exits.filter(isLost);
  if (exits.some(({ cause }) => cause === "node")) return "";
  const exited = new Set(exits.map(({ pid }) => pid));
  if (lost.some((exit) => whyLost(exit, exited) === PENDING))
    return "The restart takes longer than the forecast covers.";
  const refill = refillText(exits, ["is", "are"]);
  if (refill !== undefined) {
    const back = exits.filter((exit) => !isLost(exit) && !isRefilled(exit));
    if (lost.length > 0)
      return `${inShort(lost)} ${lost.length === 1 ? "stays" : "stay"} down, and ${refill}.`;
    if (back.length === 0) return `${capitalized(refill)}.`;
    return `${inShort(back)} ${back.length === 1 ? "comes" : "come"} back, and ${refill}.`;
  }
  if (exits.length === 1)
    return first.successor ? `${nameOf(first.successor.by)} restarts it.` : "It stays down.";
  if (lost.length === 0 || lost.length === exits.length)
    return `${exits.length === 2 ? "Both" : "All"} ${lost.length === 0 ? "come back" : "stay down"}.`;
  if (lost.length === exits.length - 1)
    return `Only ${inShort(exits.filter((exit) => !isLost(exit)))} comes back.`;
  return `${inShort(lost)} ${lost.length === 1 ? "stays" : "stay"} down.`;
}

export interface NameGap extends LostName {
  readonly name: string;
  /** Its longest time without a holder, once that is over. */
  readonly lengthUs: number;
}

interface Circumstances {
  /** The one that ends last comes first. */
  readonly gaps?: readonly NameGap[];
  readonly isByUser: boolean;
  /** Whether what is not back by now is not about to come back. */
  readonly isSettled: boolean;
}

/** Problem, response and result, as far as they are known. */
export function crashCards(full: Telling, { isByUser, isSettled, gaps = [] }: Circumstances): CrashCard[] {
  const telling = withWholeRegistries(full);
  const { exits, nameOf, reasonText } = telling;
  const { name, reason, cause, by } = firstOf(telling);
  const actor = isByUser ? "You" : cause === "signal" ? nameOf(by) : undefined;
  const verb =
    reason === "killed" ? "killed" : decideRestart("transient", reason) === "restart" ? "crashed" : "stopped";
  const title = actor ? `${actor} ${verb} ${name}.` : `${name} ${verb === "killed" ? "was killed" : verb}.`;
  const detail =
    exits.length === 1 && reason !== "killed"
      ? `Reason: ${reasonText(reason)}`
      : othersText(telling, ["stopped", "stopped"], true);
  const response = responseCard(telling, isSettled);
  const isOver = isSettled || !exits.some(isLost);
  return [
    { tone: "problem", title, ...((isOver || exits.length > 1 || reason !== "killed") && { detail }) },
    ...(response ? [{ tone: "response" as const, ...response }] : []),
    ...(isOver && !isTruncated(telling) ? [resultCard(telling, gaps)] : []),
  ];
}

/** Tells the processes of further crashes, which the first one did not cause. */
export function describeOtherCrashes(exits: readonly Exit[], isSettled: boolean): string {
  const hasCrashed = ({ reason }: Exit): boolean =>
    reason !== "killed" && decideRestart("transient", reason) === "restart";
  const start = `${inShort(exits)} also ${exits.every(hasCrashed) ? "crashed" : "stopped"}`;
  const lost = exits.filter(isLost);
  if (lost.length === 0) return `${start}, and ${exits.length === 1 ? "was" : "were"} restarted.`;
  if (!isSettled) return `${start}.`;
  return `${start}, and ${lost.length === exits.length ? "" : `${inShort(lost)} `}did not come back.`;
}

function responseCard(telling: Telling, isSettled: boolean): Omit<CrashCard, "tone"> | undefined {
  const { exits, nameOf } = telling;
  const { pid, name, spec, successor, reason } = firstOf(telling);
  const top = exits.findLast(({ cause }) => cause === "gave_up" || cause === "auto_shutdown");
  if (top !== undefined) {
    const why = top.budget
      ? (failureText(telling) ?? `${excessOf(top.budget)}.`)
      : "A significant child had ended.";
    const then = top.successor ? ` ${nameOf(top.successor.by)} restarted the whole branch.` : "";
    return { title: `${top.name} ${top.budget ? "gave up" : "shut down"}.`, detail: `${why}${then}` };
  }
  const alone = exits.some((exit) => exit.spec?.supervisor === pid && !isLost(exit))
    ? "The new supervisor started its children again."
    : `${spec?.strategy ?? "It"} restarts only the crashed child.`;
  if (successor?.budget !== undefined)
    return {
      title: `${nameOf(successor.by)} restarted it.`,
      detail: `${firstOf(telling).failedRestart ? "An earlier attempt failed. " : ""}${RULES[spec?.strategy ?? ""] ?? alone}`,
    };
  if (successor !== undefined && !successor.isRefill)
    return { title: `${nameOf(successor.by)} started it again.` };
  if (spec === undefined) return { title: `${name} had no supervisor, and nobody has restarted it.` };
  const supervisor = nameOf(spec.supervisor);
  if (decideRestart(spec.restart, reason) === "restart") {
    const detail = failureText(telling);
    return {
      title: `${supervisor} ${isSettled ? "could not restart" : "is restarting"} it.`,
      ...(detail && { detail }),
    };
  }
  const detail = `${capitalized(whyLetGo(spec.restart, reason))}.`;
  return isSettled || successor !== undefined
    ? { title: `${supervisor} did not restart it.`, detail }
    : undefined;
}

function describeMissingNames(gaps: readonly NameGap[]): CrashCard | undefined {
  const names = [...new Set(gaps.flatMap(({ name, backUs }) => (backUs === null ? name : [])))];
  if (names.length === 0) return undefined;
  return {
    tone: "warning",
    title: `A lookup does not find ${names.length > 2 ? pluralize(names.length, "name") : names.join(" or ")}.`,
    detail: "The processes are back, but the registry lost its table.",
  };
}

/** A process registers its name before it initialises. If that takes longer than this, the two times are told apart. */
const SLOW_INIT_US = 1_000;

/** `gap` is the one that ended last. */
function describeNames(telling: Telling, gap: NameGap | undefined): string {
  const first = firstOf(telling);
  if (gap !== undefined && gap.lengthUs > 0) {
    const text = `The name ${gap.name} had no holder for ${formatNumber(gap.lengthUs, "µs")}.`;
    if (gap.pid !== first.pid) return text;
    const initUs = (first.successor?.atUs ?? 0) - (gap.backUs ?? 0);
    if (initUs > SLOW_INIT_US) return `${text} The rest was initialisation.`;
  }
  return first.address === undefined
    ? "The new process has another pid."
    : "The same name leads to the new process.";
}

function resultCard(telling: Telling, gaps: readonly NameGap[]): CrashCard {
  const { exits } = telling;
  const first = firstOf(telling);
  const lost = exits.filter(isLost);
  const refill = refillText(exits, ["was", "were"]);
  if (lost.length === 0) {
    const missing = describeMissingNames(gaps);
    if (missing !== undefined) return missing;
    const backUs = findBackUs(exits, gaps) - first.atUs;
    const when = backUs === 0 ? "at once" : `in ${formatNumber(backUs, "µs")}`;
    if (refill !== undefined)
      return { tone: "good", title: `${capitalized(refill)}.`, detail: `Recovered ${when}.` };
    return {
      tone: "good",
      title: `${exits.length === 1 ? "Back" : "All back"} ${when}.`,
      detail: describeNames(telling, gaps[0]),
    };
  }
  const exited = new Set(exits.map(({ pid }) => pid));
  const [why = "", ...others] = new Set(lost.map((exit) => whyLost(exit, exited)));
  const title = `${exits.length === 1 ? "It" : inShort(lost)} did not come back.`;
  if (refill !== undefined) return { tone: "warning", title, detail: `${capitalized(refill)}.` };
  const detail = `${capitalized(why)}.`;
  return { tone: "warning", title, ...(exits.length > 1 && others.length === 0 && { detail }) };
}
