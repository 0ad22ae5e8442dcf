/** The run's latest crash for the Supervisors page: its cards, its rows in the tree, and its numbered steps. */

import { type Crash, type Exit, exitsOf, liveProcess } from "#analysis/crash/crash.ts";
import {
  causeText,
  crashCards,
  crashLines,
  describeOtherCrashes,
  type NameGap,
  type Telling,
} from "#analysis/crash/crash-words.ts";
import { listLostNames } from "#analysis/crash/recovery.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { describeElixirCrash, type Pid } from "#beam/kernel/index.ts";
import { decideRestart, PARTITION_SUFFIX } from "#beam/otp/index.ts";
import { consoleSessionOf } from "#beam/world/console.ts";
import { type Deadlock, describeDeadlock } from "#beam/world/deadlock.ts";
import { valueText } from "#beam/world/messages.ts";
import { isRuntimeProcess, processName } from "#beam/world/process-name.ts";
import type { World } from "#beam/world/world.ts";
import type {
  CrashStory,
  ExitedRow,
  Restart,
  StoryStep,
  SupervisionAssigns,
} from "#worker/assigns/supervision.ts";
import { periodsOf, recordedNames } from "#worker/views/name-lanes.ts";
import { namesOf } from "#worker/views/names.ts";
import { type FactsInTree, factsInTree } from "#worker/views/process-facts.ts";
import { type DrawnExit, restartOf } from "#worker/views/restart-steps.ts";
import { formatChildId } from "./supervision-lives.ts";

type Rows = SupervisionAssigns["rows"];

/** The words count all exits, and the pictures get the first ones. */
const DRAWN_MAX = 200;
const EXCEPTION_LENGTH_MAX = 160;
/** Time for a process other than its supervisor to start a temporary child again. */
const SETTLED_US = SECOND_US / 2;

export function rowsByPid(rows: Rows): ReadonlyMap<string | null, string> {
  return new Map(Object.values(rows).map(({ pid, id }) => [pid, id]));
}

export function tellingOf(world: World, exits: readonly Exit[], formerName?: (pid: Pid) => string): Telling {
  const names = new Map<Pid, string>();
  for (const { pid, name, successor } of exits) names.set(pid, name).set(successor?.pid ?? pid, name);
  const trees: FactsInTree[] = [];
  const liveName = (pid: Pid): string | undefined => {
    const [node, process] = [world.nodes[pid.node], liveProcess(world, pid)];
    if (node === undefined || process === undefined) return undefined;
    trees[pid.node] ??= factsInTree(node);
    return trees[pid.node]?.get(process)?.label ?? processName(process);
  };
  return {
    exits,
    nameOf: (pid) =>
      pid === undefined
        ? "another process"
        : (names.get(pid) ?? liveName(pid) ?? formerName?.(pid) ?? pid.toString()),
    reasonText: (reason) =>
      describeElixirCrash(reason)?.slice(0, EXCEPTION_LENGTH_MAX) ??
      valueText(reason, 60, world.scenario.messages),
  };
}

/** The words for thousands of exits take longer than a frame, so those of a large crash are kept until it or `key` changes. */
function createWordCache<Words>(): (
  crash: Crash,
  exits: readonly Exit[],
  write: () => Words,
  key?: string,
) => Words {
  const kept = new WeakMap<
    Crash,
    { readonly exits: readonly Exit[]; readonly key: string; readonly words: Words }
  >();
  return (crash, exits, write, key = "") => {
    const last = kept.get(crash);
    if (
      last?.key === key &&
      last.exits.length === exits.length &&
      last.exits.every((exit, place) => isSameRestart(exit, exits[place] as Exit))
    )
      return last.words;
    const words = write();
    if (exits.length > DRAWN_MAX) kept.set(crash, { exits, key, words });
    return words;
  };
}

function isSameRestart({ successor: a, failedRestart }: Exit, other: Exit): boolean {
  const b = other.successor;
  return (
    a?.pid === b?.pid && a?.by === b?.by && a?.budget === b?.budget && failedRestart === other.failedRestart
  );
}

const keptStories = createWordCache<Pick<CrashStory, "cards" | "lines">>();
const keptSteps = createWordCache<readonly StoryStep[]>();

/** The full account of the latest kept crash in which a process that `isOfRow` accepts, or a child of one, exited. */
export function lastCrashOf(run: Run, isOfRow: (pid: Pid) => boolean): readonly StoryStep[] {
  const isInvolved = ({ pid, spec }: Exit): boolean =>
    isOfRow(pid) || (spec !== undefined && isOfRow(spec.supervisor));
  const crash = run.crashes.recent.findLast(({ exits }) => exits.slice(0, DRAWN_MAX).some(isInvolved));
  if (crash === undefined) return [];
  const exits = exitsOf(run.world, crash);
  return keptSteps(crash, exits, () =>
    crashLines(tellingOf(run.world, exits, (pid) => namesOf(run).nameOf(pid))).map(
      ({ text, atUs, exit }) => ({
        ...{ text, atUs },
        event: exit === undefined ? null : eventIdText(exit.pid.node, exit.seq),
      }),
    ),
  );
}

/** Undefined before the first crash, and once its node has been crashed or restarted. */
export function readCrash(
  run: Run,
  rows: Rows,
  formerName: (pid: Pid) => string,
  delayed: readonly Exit[] = [],
): { readonly crash: CrashStory; readonly restart: Restart } | undefined {
  const { world, crashes, notes } = run;
  if (crashes.shown === undefined) return undefined;
  const { pid, atUs, seq, cause } = crashes.shown.exits[0];
  const outage = world.outages.items.findLast(({ node, peer }) => node === pid.node && peer === null);
  const hasHalted = crashes.shown.exits.some(({ cause }) => cause === "node");
  if (outage !== undefined && outage.atUs > atUs && (outage.isOver || !hasHalted)) return undefined;
  const exits = [...exitsOf(world, crashes.shown), ...delayed].sort((a, b) => a.atUs - b.atUs);
  const telling = tellingOf(world, exits, formerName);
  const living = rowsByPid(rows);
  const exited = placeExits(exits, rows, living);
  const note = notes.findLast((one) => one.pid === pid.toString() && one.record.atUs === atUs);
  // In a session, the console also runs scripts and the program's own functions, so its signals are told as those of iex.
  const isByUser =
    note === undefined
      ? crashes.shown.isDeliberate && cause === "signal" && consoleSessionOf(world) === undefined
      : !isScripted(world, note);
  const isDue = ({ successor, spec, reason }: Exit): boolean =>
    successor === undefined &&
    spec !== undefined &&
    decideRestart(spec.restart, reason) === "restart" &&
    isRestarting(spec.supervisor);
  const waiting = new Set(
    Object.values(rows).flatMap(({ state, parent }) => (state === "restarting" ? parent : [])),
  );
  const isRestarting = (supervisor: Pid): boolean => {
    const process = liveProcess(world, supervisor);
    return (
      process !== undefined &&
      (process.isHandling ||
        process.mailboxLength > 0 ||
        waiting.has(living.get(supervisor.toString()) ?? ""))
    );
  };
  const hasSettled = (some: readonly Exit[]): boolean =>
    hasHalted || (world.nowUs - (some.at(-1) as Exit).atUs >= SETTLED_US && !some.some(isDue));
  const isSettled = hasSettled(exits);
  const { successor } = exits[0] as Exit;
  const gaps = listNameGaps(run, exits);
  const write = (): Pick<CrashStory, "cards" | "lines"> => ({
    cards: crashCards(telling, { isByUser, isSettled, gaps }),
    lines: crashLines(telling).map(({ text }) => text),
  });
  const crash = {
    ...{ atUs, isByUser, exited },
    isLatest: (notes.at(-1)?.record.atUs ?? 0) <= atUs,
    event: eventIdText(pid.node, seq),
    restarter: living.get(String(successor?.by)) ?? null,
    ...keptStories(crashes.shown, exits, write, `${isSettled} ${gaps[0]?.name} ${gaps[0]?.backUs}`),
    lastNamed: gaps[0]?.pid.toString(),
  };
  const restart = restartOf(drawnExits(telling, exited));
  if (consoleSessionOf(world) === undefined) return { crash, restart };
  const further = tellingOf(world, listFurtherExits(run, exits), formerName);
  const told = [...exits.slice(0, DRAWN_MAX), ...further.exits];
  const deadlock = run.deadlocks.found.findLast((one) => told.some((exit) => endsDeadlock(exit, one)));
  const story = withFurtherExits(crash, further, placeExits(further.exits, rows, living), hasSettled);
  return { crash: { ...story, ...(deadlock && { deadlock: describeDeadlock(deadlock) }) }, restart };
}

/** A process whose call has timed out writes its report and exits within this time, unless it catches the timeout. */
const EXIT_AFTER_TIMEOUT_MAX_US = 10_000;

function endsDeadlock({ pid, atUs }: Exit, { members, endedUs = Number.NaN }: Deadlock): boolean {
  return (
    atUs >= endedUs && atUs - endedUs <= EXIT_AFTER_TIMEOUT_MAX_US && members.some((one) => one.pid === pid)
  );
}

/** `placed` has a row for each further exit. A process that has crashed several times is in the sentence only once. */
function withFurtherExits(
  story: CrashStory,
  further: Telling,
  placed: readonly ExitedRow[],
  hasSettled: (exits: readonly Exit[]) => boolean,
): CrashStory {
  if (placed.length === 0) return story;
  const places = new Map(placed.map(({ id }, place) => [id, place]));
  for (const { id } of story.exited) places.delete(id);
  const kept = new Set(places.values());
  const exits = further.exits.filter((_, place) => kept.has(place));
  return {
    ...story,
    exited: [...story.exited, ...placed.filter((_, place) => kept.has(place))],
    lines: [...new Set([...story.lines, ...crashLines(further).map(({ text }) => text)])],
    ...(exits.length > 0 && { others: describeOtherCrashes(exits, hasSettled(exits)) }),
  };
}

/** The exits of the other crashes that followed the same console entry as `told`, in order of time. */
function listFurtherExits({ world, crashes, notes }: Run, told: readonly Exit[]): readonly Exit[] {
  const inputBefore = ({ atUs }: Exit) => notes.findLast(({ record }) => record.atUs <= atUs);
  const input = inputBefore(told[0] as Exit);
  if (input !== undefined && input.record.action.kind !== "console") return [];
  const pids = new Set(told.map(({ pid }) => pid));
  return crashes.recent
    .filter(({ exits: [first] }) => !pids.has(first.pid) && inputBefore(first) === input)
    .flatMap((crash) => exitsOf(world, crash).slice(0, DRAWN_MAX))
    .sort((a, b) => a.atUs - b.atUs)
    .slice(0, DRAWN_MAX);
}

/** An exit belongs to the row of its successor or of its child specification. Otherwise it gets a row below its supervisor's. */
function placeExits(exits: readonly Exit[], rows: Rows, living: ReturnType<typeof rowsByPid>): ExitedRow[] {
  const byPid = new Map(exits.filter(({ kind }) => kind === "supervisor").map((exit) => [exit.pid, exit]));
  const parentOf = ({ spec, pid }: Exit): string => {
    const above = spec && byPid.get(spec.supervisor);
    return above ? rowOf(above) : (living.get(String(spec?.supervisor)) ?? nodeName(pid.node));
  };
  const rowOf = (exit: Exit): string => {
    const { successor, spec, pid } = exit;
    return (
      living.get(String(successor?.pid)) ??
      `${parentOf(exit)}/${spec?.isDynamic === false ? formatChildId(spec.id) : pid}`
    );
  };
  return exits.slice(0, DRAWN_MAX).map((exit) => {
    const id = rowOf(exit);
    return {
      id,
      parent: rows[id]?.parent ?? parentOf(exit),
      label: exit.name,
      kind: exit.kind === "supervisor" ? "supervisor" : "worker",
      pid: exit.pid.toString(),
      isPartition: exit.name.endsWith(PARTITION_SUFFIX),
      isIncidental: isRuntimeProcess({ name: exit.address, label: exit.label }),
      isBack: exit.successor !== undefined,
      isRefilled: exit.successor?.isRefill === true,
      wasUnsupervised: exit.spec === undefined,
    };
  });
}

function drawnExits(telling: Telling, exited: readonly ExitedRow[]): DrawnExit[] {
  return exited.map(({ id: row }, place) => {
    const exit = telling.exits[place] as Exit;
    const reason = telling.reasonText(exit.reason);
    return [
      exit,
      place === 0
        ? { row, reason, kind: "exited" }
        : { row, reason, kind: "stopped", cause: causeText(telling, exit) },
    ];
  });
}

// What a crash did to registered names. A crash is not over until a lookup finds its processes again.

/**
 * The names of restarted processes, and those that living processes lost with a registry's table. The gap that ended last
 * comes first, and one that lasts comes before it.
 */
function listNameGaps(run: Run, exits: readonly Exit[]): readonly NameGap[] {
  const gaps = listLostNames(run.world, exits, recordedNames(run)).map(({ of: name, ...lost }): NameGap => {
    const lengthsUs = periodsOf(name).flatMap(({ holderCount, fromUs, toUs }) =>
      holderCount === 0 && fromUs >= lost.lostUs && toUs !== null && toUs <= (lost.backUs ?? 0)
        ? toUs - fromUs
        : [],
    );
    return { ...lost, name: name.label, lengthUs: Math.max(0, ...lengthsUs) };
  });
  return gaps.sort((a, b) => (b.backUs ?? Number.MAX_VALUE) - (a.backUs ?? Number.MAX_VALUE));
}
