/**
 * Every node's supervision tree, flattened, with restart counts and intensity, orphans, and the focused row's exit
 * preview and history.
 */

import { Family } from "#analysis/application/family.ts";
import { backlogOf } from "#analysis/application/process-contents.ts";
import { type Exit, exitsOf, FORECAST_US, keyOf } from "#analysis/crash/crash.ts";
import { isTooLargeToCopy, survivorsOf } from "#analysis/crash/forecast.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { firstOf, loaded, nearestIn } from "#analysis/timeline/past.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import { labelNode, nodeName, SECOND_US } from "#beam/base/index.ts";
import { type Node, Pid, type Process } from "#beam/kernel/index.ts";
import { describeDeadlock } from "#beam/world/deadlock.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { processName } from "#beam/world/process-name.ts";
import { readTree, type Tree, type TreeRow } from "#beam/world/read-tree.ts";
import type { Failover, Move } from "#worker/assigns/supervision.ts";
import type { RestartBudget, SupervisionAssigns, SupervisionRow } from "#worker/assigns/views.ts";
import { Background } from "#worker/background.ts";
import { type LiveView, textParam } from "#worker/live-view.ts";
import { lanesFor } from "#worker/views/name-lanes.ts";
import { namesOf } from "#worker/views/names.ts";
import { kindOf, restartsOf } from "#worker/views/process-facts.ts";
import { purposeOf } from "#worker/views/process-purpose.ts";
import { readCrash } from "./supervision-crash.ts";
import { focusOf } from "./supervision-focus.ts";
import { formatChildId, Lives } from "./supervision-lives.ts";
import { type IsListed, LISTED_MAX, listing, looseRows, relationsOf } from "./supervision-loose.ts";
import { createPreviews } from "./supervision-preview.ts";
import { latestEntryUs, programFacts } from "./supervision-program.ts";

const LANES_MAX = 3;

/** Finding orphans scans every process, so larger nodes are rescanned only after a spawn or an exit. */
const SMALL_NODE = 5_000;

export function createSupervisionView(): LiveView<"supervision"> {
  const background = new Background();
  const known: Known = {
    lives: new Lives(),
    orphans: new Map(),
    previewOf: createPreviews(background),
    delayedExitsOf: createDelayedExits(background),
  };
  return {
    name: "supervision",
    background,
    render(run, driving, params, timeline) {
      const assigns = render(known, [run, driving, params, timeline]);
      if (!known.lives.hasFalseRoot) return assigns;
      known.lives = new Lives();
      return render(known, [run, driving, params, timeline]);
    },
  };
}

interface Known {
  lives: Lives;
  readonly previewOf: ReturnType<typeof createPreviews>;
  readonly delayedExitsOf: ReturnType<typeof createDelayedExits>;
  /** Cached orphans of each large node, keyed by its spawn count and process count at the time of the scan. */
  readonly orphans: Map<Node, Orphans>;
}

interface Orphans {
  readonly at: string;
  readonly pids: readonly string[];
  readonly names: Readonly<Record<string, string>>;
}

interface Branch {
  readonly node: Node;
  readonly family: Family;
  readonly rows: readonly TreeRow[];
  readonly ids: ReadonlyMap<TreeRow, string>;
}

function render(
  known: Known,
  [run, driving, params, timeline]: Parameters<LiveView<"supervision">["render"]>,
): SupervisionAssigns {
  const { world } = run;
  const forest = readForest(run, known, findProcess(world, textParam(params, "pid")));
  const { rows } = forest;
  const story = readCrash(run, rows, (pid) => namesOf(run).nameOf(pid), known.delayedExitsOf(run, timeline));
  const row = rows[textParam(params, "at")];
  const process = row?.pid ? findProcess(world, row.pid) : undefined;
  const reason = textParam(params, "reason") || "killed";
  const preview =
    row && process && params["forecast"] !== false
      ? known.previewOf(run, driving, { rows, row, process, reason })
      : null;
  const focus = row && {
    ...focusOf(run, known.lives, row),
    exit: preview,
    purpose: process && purposeOf(world, process),
    relations: process ? relationsOf(world, process, row, rows) : [],
  };
  const failover = readFailover(run);
  const deadlock = run.deadlocks.lasting;
  const agents = Object.values(rows).filter(({ kind, parent }) => kind === "agent" && parent === row?.parent);
  const pids = [row, { pid: story?.crash.lastNamed }, ...(story?.crash.exited ?? []), ...agents].flatMap(
    (one) => one?.pid ?? [],
  );
  const names = lanesFor(run, pids, LANES_MAX);
  const plain = params["picture"] === "application" && world.scenario.readApplication?.(run);
  return {
    ...forest,
    names,
    preview,
    focus: focus ?? null,
    restart: null,
    ...story,
    ...(deadlock && { deadlock: describeDeadlock(deadlock) }),
    ...(failover && { failover }),
    ...(plain && { plain }),
  };
}

type Forest = Pick<SupervisionAssigns, "order" | "rows" | "loose" | "unlisted" | "orphans" | "orphanNames">;

function readForest(run: Run, known: Known, selected: Process | undefined): Forest {
  const { lives } = known;
  const { nodes, nowUs } = run.world;
  const order: string[] = [];
  const loose: string[] = [];
  const unlisted: Record<string, number> = {};
  const rows: Record<string, SupervisionRow> = {};
  const orphans: string[] = [];
  const orphanNames: Record<string, string> = {};
  const grown = nodes.map((node) => {
    const tree = readTree(node);
    const family = new Family(tree);
    lives.learn(tree.rows, family);
    return { node, family, tree };
  });
  lives.read(run);
  const restarted =
    run.crashes.shown?.exits.slice(0, LISTED_MAX).map(({ successor }) => successor?.pid) ?? [];
  const isListed = listing(
    nowUs,
    new Set([selected?.pid, selected?.parent, ...restarted]),
    latestEntryUs(run),
  );
  for (const { node, family, tree } of grown) {
    const { pids, names } = orphansOf(node, tree, known);
    orphans.push(...pids);
    Object.assign(orphanNames, names);
    const branch = { node, family, rows: tree.rows, ids: idsOf(tree.rows, family, lives, isListed) };
    const top = nodeRow(branch, labelNode(node.index, run.world.scenario.outsideNode));
    const factsOf = programFacts(run, node);
    const own = new Set(run.world.scenario.ownSystem?.listProcesses(node));
    order.push(node.name);
    rows[node.name] = top;
    for (const [row, id] of branch.ids) {
      order.push(id);
      rows[id] = {
        ...rowOf(run, lives, branch, row),
        ...(row.process && factsOf(row.process)),
        ...(row.process && own.has(row.process) && { isOwn: true }),
      };
    }
    const outside = looseRows({ node, tree, nodeRow: top, factsOf }, nowUs, isListed);
    unlisted[node.name] = outside.unlisted;
    for (const row of outside.rows) {
      loose.push(row.id);
      rows[row.id] = row;
    }
  }
  return { order, rows, loose, unlisted, orphans, orphanNames };
}

function orphansOf(node: Node, tree: Tree, { orphans }: Known): Orphans {
  const at = `${node.serial} ${node.processCount}`;
  const last = orphans.get(node);
  if (last?.at === at && node.processCount > SMALL_NODE) return last;
  const processes = node.slots.filter(tree.isOrphan);
  const pids = processes.map((process) => process.pid.toString());
  const found = { at, pids, names: Object.fromEntries(processes.slice(0, LISTED_MAX).flatMap(nameEntry)) };
  orphans.set(node, found);
  return found;
}

/** A process that runs an anonymous Elixir function has no other name than its pid. */
function nameEntry(process: Process): [pid: string, name: string][] {
  const [pid, name] = [process.pid.toString(), processName(process)];
  return name.startsWith("#PID") ? [] : [[pid, name]];
}

/** Row ids from the root down, in the order of the tree; rows that are not listed have none. */
function idsOf(
  rows: readonly TreeRow[],
  family: Family,
  lives: Lives,
  isListed: IsListed,
): Map<TreeRow, string> {
  const ids = new Map<TreeRow, string>();
  const roots = new Set<string>();
  const listed = new Map<TreeRow, number>();
  for (const row of rows) {
    const parent = family.parentOf(row);
    if (parent === undefined) {
      // A program may start several supervisors of one module.
      ids.set(row, roots.has(row.path) ? `${row.path} ${row.process?.pid}` : row.path);
      roots.add(row.path);
      continue;
    }
    const above = ids.get(parent);
    const chief = parent.process?.pid;
    if (above === undefined) continue;
    const isOfMany = chief !== undefined && lives.isOfMany(chief);
    const count = listed.get(parent) ?? 0;
    if (isOfMany && !isListed(row.process, count)) continue;
    listed.set(parent, count + 1);
    const name = isOfMany ? nameOfMany(row, count, lives) : formatChildId(row.child?.id);
    ids.set(row, `${above}/${name}`);
  }
  return ids;
}

/** Children that share an id are told apart by a number each, or by pid where their start is no longer known. */
function nameOfMany({ process, label }: TreeRow, place: number, lives: Lives): string {
  if (process === undefined) return `${label} restarting ${place + 1}`;
  return lives.byPid(process.pid)?.name ?? `${label} ${process.pid.toString()}`;
}

function nodeRow({ node, rows }: Branch, label: string): SupervisionRow {
  return {
    id: node.name,
    parent: null,
    depth: 0,
    kind: "node",
    label,
    pid: null,
    state: !node.up ? "down" : node.paused ? "paused" : "running",
    strategy: null,
    restart: null,
    shutdown: null,
    significant: false,
    autoShutdown: null,
    restarts: node.incarnation - 1,
    lives: node.incarnation,
    dueUs: null,
    budget: null,
    childCount: rows.filter(({ depth }) => depth === 1).length,
    hiddenCount: 0,
  };
}

function rowOf(run: Run, lives: Lives, { node, family, ids }: Branch, row: TreeRow): SupervisionRow {
  const { child, supervisor, process } = row;
  const id = ids.get(row) as string;
  const parent = family.parentOf(row);
  const past = lives.of(id);
  const restarts = restartsOf(row);
  const children = family.childrenOf(row);
  return {
    id,
    parent: (parent === undefined ? undefined : ids.get(parent)) ?? node.name,
    depth: row.depth,
    kind: row.process === undefined ? row.kind : kindOf(row.process),
    label: process === undefined ? row.label : processName(process, child?.id),
    backlog: backlogOf(process, run.world.nowUs),
    pid: process?.pid.toString() ?? null,
    state: stateOf(row),
    strategy: supervisor?.strategy ?? null,
    restart: child?.restart ?? null,
    shutdown: child === undefined ? null : shutdownText(child.shutdown),
    significant: child?.significant ?? false,
    autoShutdown:
      supervisor === undefined || supervisor.autoShutdown === "never" ? null : supervisor.autoShutdown,
    restarts,
    lives: Math.max(past?.count ?? 1, restarts + 1),
    dueUs: child?.restartDueUs ?? null,
    budget: supervisor === undefined ? null : budgetOf(run.world.nowUs, supervisor),
    isDynamic: process !== undefined && lives.isOfMany(process.pid),
    childCount: children.length,
    ...hiddenAmong(children, { family, ids }),
  };
}

function hiddenAmong(
  children: readonly TreeRow[],
  { family, ids }: Pick<Branch, "family" | "ids">,
): Pick<SupervisionRow, "hiddenCount" | "hiddenTotal"> {
  const sizeOf = (rows: readonly TreeRow[]): number =>
    rows.reduce((sum, row) => sum + 1 + sizeOf(family.childrenOf(row)), 0);
  const hidden = children.filter((one) => !ids.has(one));
  const hiddenTotal = sizeOf(hidden);
  return { hiddenCount: hidden.length, ...(hiddenTotal > hidden.length && { hiddenTotal }) };
}

function stateOf({ child, process }: TreeRow): SupervisionRow["state"] {
  if (process !== undefined) return process.suspensions > 0 ? "suspended" : "running";
  return child?.pid === "restarting" ? "restarting" : "stopped";
}

function shutdownText(shutdown: number | string): string {
  return typeof shutdown === "number" ? `${shutdown} ms` : shutdown;
}

/** The budget as if a child failed now. OTP compares whole seconds, so restarts `period` seconds apart share a window. */
function budgetOf(nowUs: number, supervisor: NonNullable<TreeRow["supervisor"]>): RestartBudget {
  const { intensity, period } = supervisor;
  const oldestS = Math.floor(nowUs / SECOND_US) - period;
  const restartsUs = supervisor.restartsUs.filter((atUs) => Math.floor(atUs / SECOND_US) >= oldestS);
  return { used: restartsUs.length, max: intensity, periodS: period, restartsUs };
}

/** The replay lacks a whole entry, so it cannot tell the effects of a kill from those of the entry's other expressions. */
const SOLE_KILL = /^\s*Process\.exit\([^;\n]*\)\s*$/;

/** The exits that a user's kill caused through a timer or by polling. They are those that a replay without the kill does not have. */
function createDelayedExits(
  background: Background,
): (run: Run, timeline: Timeline | undefined) => readonly Exit[] {
  let comparedUs: number | undefined;
  let survivors: ReadonlySet<number> | undefined;
  function* replay(
    { run: { world }, branch }: Timeline,
    inputUs: number,
    untilUs: number,
  ): Generator<void, void> {
    const checkpoint = nearestIn(branch, ({ nowUs }) => nowUs < inputUs) ?? firstOf(branch);
    const snapshot = loaded(branch, checkpoint).capture.world;
    try {
      survivors = yield* survivorsOf(
        { world, snapshot },
        branch.given.filter(({ atUs }) => atUs < inputUs),
        untilUs,
      );
    } catch {
      // A mistake in a user's code that only the copy has reached must not halt the run itself.
    }
  }
  return ({ world, notes, crashes: { shown } }, timeline) => {
    if (shown?.suspects === undefined || timeline === undefined || isTooLargeToCopy(world)) return [];
    const { atUs } = shown.exits[0];
    const given = notes.filter(({ number }) => number > (world.scenario.script?.length ?? 0));
    const kill = notes.findLast(({ record }) => record.atUs <= atUs);
    if (kill === undefined || !given.includes(kill)) return [];
    const { action } = kill.record;
    if (action.kind === "console" && !SOLE_KILL.test(action.text)) return [];
    if (comparedUs !== atUs) {
      [comparedUs, survivors] = [atUs, undefined];
      background.start("delayed exits", replay(timeline, kill.record.atUs, atUs + FORECAST_US));
    }
    // The replay lacks the later inputs too, so it says nothing about what follows them.
    const next = given.find((note) => note !== kill && note.record.atUs >= kill.record.atUs);
    return exitsOf(world, shown.suspects).filter(
      (exit) => survivors?.has(keyOf(exit.pid)) && (next === undefined || exit.atUs < next.record.atUs),
    );
  };
}

// Finds the children that the distributed supervisor has just restarted. It reads start events, because a lost node reports no exits.

const SHOWN_US = 30 * SECOND_US;
/** Starts this close together belong to one failover. */
const TOGETHER_US = 2 * SECOND_US;

function readFailover({ domain, crashes, world }: Run): Failover | undefined {
  const nodes = new Map<string, string>();
  let moves: (Move & { readonly atUs: number })[] = [];
  for (const { data, node, atUs } of eventsOfNames(domain, "placement.copy_started")) {
    const [child, to] = [String(data.id), nodeName(node)];
    const from = nodes.get(child);
    nodes.set(child, to);
    if (from === undefined || world.nowUs - atUs >= SHOWN_US + TOGETHER_US) continue;
    // A restart on the same node is shown with its crash, not as a failover.
    if (from === to && data.pid instanceof Pid && crashes.nameOf(data.pid) !== undefined) continue;
    const others = moves.filter((move) => move.child !== child && atUs - move.atUs < TOGETHER_US);
    moves = [...others, { child, pid: String(data.pid), from, to, atUs }];
  }
  const atUs = moves.at(-1)?.atUs;
  return atUs === undefined || world.nowUs - atUs >= SHOWN_US ? undefined : { atUs, moves };
}
