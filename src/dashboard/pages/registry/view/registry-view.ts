/** The view of the Registry page: the names that match a search, by node, and the story of one name. */

import { readOutageWindow } from "#analysis/faults/fault.ts";
import { declareFault } from "#analysis/run/action-role.ts";
import type { InputNote } from "#analysis/run/input-note.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import { type Holding, isVoluntary, NAMES_MAX } from "#analysis/run/ownership-log.ts";
import type { Run } from "#analysis/run/run.ts";
import { labelNode, nodeName } from "#beam/base/index.ts";
import { formatTerm, type Node, type Pid, type Term } from "#beam/kernel/index.ts";
import { isSupervisor, PARTITION_SUFFIX } from "#beam/otp/index.ts";
import { isRuntimeProcess } from "#beam/world/process-name.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { backendsIn, type RegistryEntry, readRegistry } from "#foundation/registry/index.ts";
import { readClusterNames, readRegistryStatus } from "#foundation/registry/switching/index.ts";
import type {
  ChosenName,
  LookupLane,
  NamePeriod,
  NameStory,
  NodeNames,
  OwnershipAssigns,
} from "#worker/assigns/registry.ts";
import { type LiveView, numberParam, textParam } from "#worker/live-view.ts";
import { createNodeReading } from "#worker/views/moment.ts";
import {
  findFailedRestarts,
  holdersOf,
  laneOf,
  periodsOf,
  type RecordedName,
  recordedNames,
} from "#worker/views/name-lanes.ts";
import { purposeOf } from "#worker/views/process-purpose.ts";
import { withSessionPids } from "#worker/views/session-pids.ts";

const LANES = { initial: 20, max: 500, inLine: 4 } as const;
const NOTES_MAX = 20;
const NEIGHBOURS_MAX = 5;
/** Names that lose their holders within this time are shown together. */
const TOGETHER_US = 1_000_000;

const entriesOn = createNodeReading((node) =>
  Map.groupBy(readRegistry(node)?.entries ?? [], ({ key }) => key),
);

function entryOn(node: Node | undefined, { kind, registry, key }: RecordedName): RegistryEntry | undefined {
  if (node === undefined || kind !== "platform") return undefined;
  return entriesOn(node)
    .get(String(key))
    ?.find(({ namespace }) => namespace === registry);
}

function plainText(value: Term): string {
  if (Array.isArray(value)) return value.map(plainText).join(", ") || "none";
  return typeof value === "string" ? value : formatTerm(value);
}

function metadataOf(name: RecordedName, { nodes }: World): string {
  const metadata = entryOn(nodes[holdersOf(name)[0]?.node ?? -1], name)?.metadata ?? {};
  return Object.entries(metadata)
    .map(([field, value]) => `${field}: ${plainText(value)}`)
    .join("; ");
}

function lookUp(node: Node, name: RecordedName, { scenario }: World): Pid | undefined {
  if (name.kind === "global") return scenario.nameTables?.lookup(node, name.registry, name.key);
  const shared = readClusterNames(node, name.registry);
  return (shared === undefined ? entryOn(node, name) : shared.find(({ key }) => key === name.key))?.pid;
}

/** Without replicas a node knows only its own processes, which is worth showing only while two nodes have a holder. */
function answersOf(name: RecordedName, world: World): ChosenName["answers"] {
  if (!name.isClusterWide || world.nodes.length === 1) return [];
  const holders = holdersOf(name);
  const isAsked = (node: Node): boolean =>
    name.kind === "global"
      ? world.scenario.nameTables !== undefined
      : backendOn(node, world)?.active === "replicated" ||
        (holders.length > 1 && holders.some((pid) => pid.node === node.index));
  const byAnswer = Map.groupBy(
    clusterNodes(world).filter((node) => node.up && isAsked(node)),
    (node) => {
      const pid = lookUp(node, name, world);
      return pid === undefined || (pid.node === node.index && !node.find(pid)) ? null : pid.toString();
    },
  );
  return Array.from(byAnswer, ([pid, nodes]) => ({ pid, nodes: nodes.map((node) => node.name) }));
}

function backendOn(node: Node, { scenario }: World): OwnershipAssigns["backend"] {
  const status = readRegistryStatus(node);
  const active = status?.active ?? readRegistry(node)?.backend;
  if (active === undefined || active === "switchable") return null;
  const canSwitch = active !== "legacy" && scenario.actions?.some(({ kind }) => kind === "switch_registry");
  const choices = canSwitch
    ? backendsIn(node.code).filter((one) => one !== "switchable" && one !== "legacy")
    : [];
  const next = status?.migration?.to ?? active;
  return { active, next: next === active ? null : next, choices };
}

/** Trouble stays on the page when an orderly handover follows it, such as an agent's return to its node. */
function storyOf(name: RecordedName, run: Run): NameStory | null {
  const periods = periodsOf(name);
  const failed = findFailedRestarts(name, run);
  const killOf = ({ left }: NamePeriod): InputNote | undefined =>
    run.notes.findLast(({ killed, pid }) => killed !== undefined && pid === left?.pid);
  const beginsTrouble = (period: NamePeriod, index: number): boolean =>
    period.state === "conflict"
      ? periods[index - 1]?.state !== "conflict"
      : (period.state === "lost" && !failed.includes(period.left?.pid ?? "")) ||
        (period.state !== "regained" && killOf(period) !== undefined);
  const trouble = periods.findLastIndex(beginsTrouble);
  const isFree = periods.at(-1)?.state === "free" && !failed.includes(periods.at(-1)?.left?.pid ?? "");
  const index = trouble > 0 && !isFree ? trouble : periods.findLastIndex(({ state }) => state === "free");
  const [before, during] = [periods[index - 1], periods[index]];
  if (before === undefined || during === undefined) return null;
  const kill = killOf(during);
  const cut = readOutageWindow(run, run.world.nowUs).outages.findLast(
    ({ effect, fromUs, toUs }) =>
      (effect === "partition" || effect === "cut") &&
      fromUs <= during.fromUs &&
      during.fromUs <= (toUs ?? during.fromUs),
  );
  const isBack = ({ state, pids: [pid = ""] }: NamePeriod): boolean =>
    (state === "held" || state === "regained") && !failed.includes(pid);
  return {
    during,
    after: periods.slice(index + 1).find(isBack) ?? null,
    killedBy: kill === undefined ? null : isScripted(run.world, kill) ? "script" : "user",
    partition: cut === undefined ? null : cut.toUs === null ? "ongoing" : "healed",
  };
}

function isHitBy(
  { record: { atUs, action }, killed, pid }: InputNote,
  holding: Holding,
  world: World,
): boolean {
  if (holding.start.atUs > atUs || (holding.end?.atUs ?? atUs) < atUs) return false;
  if (killed !== undefined) return pid === holding.pid.toString() || pid === holding.tableOwner?.toString();
  return (declareFault(world, action)?.nodes ?? [action.target]).includes(nodeName(holding.pid.node));
}

/** No holder has ever given it up. */
function isSteady({ holdings }: RecordedName): boolean {
  return !holdings.some(({ end }) => isVoluntary(end?.cause));
}

/** A name that processes take in turn, like a lock, is without a holder most of the time, so it comes last. */
function isTakenInTurn(name: RecordedName): boolean {
  return !name.isClusterWide && !isSteady(name);
}

/** The first name that the latest fault has hit, or else the first of a worker that has never given it up. */
function defaultName(names: readonly RecordedName[], { notes, world }: Run): RecordedName | undefined {
  const hits = notes
    .filter(({ record }) => /^(kill|crash|partition)$/.test(declareFault(world, record.action)?.effect ?? ""))
    .slice(-NOTES_MAX)
    .flatMap((note) => {
      const name = names.find(({ holdings }) => holdings.some((holding) => isHitBy(note, holding, world)));
      return name ? { name, target: note.record.action.target } : [];
    });
  const newest = hits.at(-1);
  // A node that crashes again before its agents are back loses only names that every node has for itself.
  const shared = hits.findLast(({ name, target }) => target === newest?.target && name.isClusterWide);
  if (newest !== undefined) return (shared ?? newest).name;
  const isWorker = (pid: Pid): boolean => {
    const process = world.nodes[pid.node]?.find(pid);
    return process !== undefined && !isSupervisor(process);
  };
  return names.find((name) => isSteady(name) && holdersOf(name).some(isWorker)) ?? names[0];
}

function unreachableFrom(index: number, world: World): number {
  return clusterNodes(world).filter(
    (other) => other.index !== index && world.network.isBlocked(index, other.index),
  ).length;
}

function isCutOff(index: number, world: World): boolean {
  return 2 * unreachableFrom(index, world) >= clusterNodes(world).length;
}

/** The first holder on each node. A name without one stays on the node of its last. */
function placesOf(name: RecordedName): readonly { readonly node: number; readonly pid: Pid | null }[] {
  const holders = holdersOf(name);
  if (holders.length > 0)
    return Array.from(
      Map.groupBy(holders, ({ node }) => node),
      ([node, [pid = null]]) => ({ node, pid }),
    );
  const last = name.holdings.reduce((a, b) => ((b.end?.step ?? 0) >= (a.end?.step ?? 0) ? b : a));
  return [{ node: last.pid.node, pid: null }];
}

interface Selection {
  /** It is shown in any case. */
  readonly chosen: RecordedName | undefined;
  readonly count: number;
  /** A summary leaves out the clients' machine, and the names that several nodes have for themselves. */
  readonly isSummary: boolean;
}

function groupByNode(
  names: readonly RecordedName[],
  world: World,
  { chosen, count, isSummary }: Selection,
): readonly NodeNames[] {
  const { outsideNode } = world.scenario;
  const sorted = names.toSorted((a, b) => Number(isTakenInTurn(a)) - Number(isTakenInTurn(b)));
  const places = sorted.flatMap((name) => placesOf(name).map((place) => ({ name, ...place })));
  const rows = Array.from(Map.groupBy(places, ({ node }) => node))
    .sort(([a], [b]) => a - b)
    .filter(
      ([node, all], at) =>
        all.some(({ name }) => name === chosen) || (at < count && (!isSummary || node !== outsideNode)),
    );
  const each = LANES.inLine * Math.ceil(count / rows.length / LANES.inLine);
  const byLabel = Map.groupBy(names, ({ label }) => label);
  const isDistinct = (name: RecordedName): boolean =>
    name.isClusterWide || (byLabel.get(name.label)?.length === 1 && !isTakenInTurn(name));
  const hidesRepeated = isSummary && rows.length > 1 && names.some(({ isClusterWide }) => isClusterWide);
  return rows.map(([node, all]) => {
    const listed = all.filter(({ name }) => !hidesRepeated || name === chosen || isDistinct(name));
    const late = listed.slice(each).filter(({ name }) => name === chosen);
    const shown = [...listed.slice(0, each - late.length), ...late];
    return {
      label: labelNode(node, outsideNode),
      status: !world.nodes[node]?.up
        ? "crashed"
        : node !== outsideNode && isCutOff(node, world)
          ? "cut off"
          : "up",
      names: shown.map(({ name, pid }) => ({ id: name.id, pid: pid?.toString() ?? null })),
      moreCount: all.length - shown.length,
    };
  });
}

function lookupLaneOf(name: RecordedName, run: Run): LookupLane {
  const [pid] = holdersOf(name);
  const process = pid && run.world.nodes[pid.node]?.find(pid);
  return { ...laneOf(name, run), purpose: process && purposeOf(run.world, process) };
}

function listNeighbours(
  chosen: RecordedName,
  story: NameStory | null,
  all: readonly RecordedName[],
  run: Run,
): readonly LookupLane[] {
  const node = story?.during.left?.node ?? nodeName(placesOf(chosen)[0]?.node ?? 0);
  const measureGapUs = ({ holdings }: RecordedName): number => {
    const place = holdings.findIndex(
      ({ end }) => end && story && Math.abs(end.atUs - story.during.fromUs) < TOGETHER_US,
    );
    const end = holdings[place]?.end;
    return end === undefined ? -1 : (holdings[place + 1]?.start.atUs ?? run.world.nowUs) - end.atUs;
  };
  const labels = new Set([chosen.label]);
  // An agent also has a local name on each node that has run it, whose gaps differ from those on its tile.
  const clusterWide = new Set(all.flatMap(({ isClusterWide, label }) => (isClusterWide ? label : [])));
  return all
    .filter((name) => name.isClusterWide || !clusterWide.has(name.label))
    .filter((name) => !isTakenInTurn(name) && !isOfRuntime(name))
    .filter(({ holdings }) => holdings.some(({ pid }) => nodeName(pid.node) === node))
    .map((name) => ({ name, gapUs: measureGapUs(name) }))
    .sort((a, b) => b.gapUs - a.gapUs)
    .filter(({ name }) => !labels.has(name.label) && labels.add(name.label))
    .slice(0, NEIGHBOURS_MAX)
    .map(({ name }) => lookupLaneOf(name, run));
}

function chosenOf(name: RecordedName, all: readonly RecordedName[], run: Run): ChosenName {
  const { world } = run;
  const [pid] = holdersOf(name);
  const nodeCount = clusterNodes(world).length;
  const story = storyOf(name, run);
  return {
    ...lookupLaneOf(name, run),
    story,
    neighbours: listNeighbours(name, story, all, run),
    holder: pid
      ? {
          pid: pid.toString(),
          node: nodeName(pid.node),
          isCutOff: isCutOff(pid.node, world),
        }
      : null,
    isClusterWide: name.isClusterWide && nodeCount > 1,
    otherConflicts: all.filter((one) => one !== name && one.kind !== "duplicate" && holdersOf(one).length > 1)
      .length,
    answers: answersOf(name, world),
    metadata: metadataOf(name, world),
  };
}

/** Names that match by their registry, holder or metadata alone come last. */
function search(names: readonly RecordedName[], filter: string, run: Run): readonly RecordedName[] {
  const words = filter.toLowerCase().split(/\s+/);
  const isNamed = ({ label }: RecordedName): boolean =>
    words.some((word) => label.toLowerCase().includes(word));
  const found = names.filter((name) => {
    const pids = withSessionPids(run, name.holdings.map(({ pid }) => pid).join());
    const text = `${name.label} ${name.group} ${pids} ${metadataOf(name, run.world)}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  return found.sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
}

/** Such a name is listed only when it is searched for. */
function isOfRuntime({ kind, key, label }: RecordedName): boolean {
  return (
    kind === "local" &&
    (isRuntimeProcess({ name: String(key), label: "" }) || label.endsWith(PARTITION_SUFFIX))
  );
}

const isAlias = (key: unknown): boolean => typeof key === "string" && key.startsWith("Elixir.");

/** The names of a user's system, if the run has any. The platform's are then listed only when they are searched for. */
function preferOwn(names: readonly RecordedName[], wanted: string, { world }: Run): readonly RecordedName[] {
  const pids = new Set(
    world.nodes.flatMap((node) => world.scenario.ownSystem?.listProcesses(node) ?? []).map(({ pid }) => pid),
  );
  const isOwn = ({ key, holdings }: RecordedName): boolean =>
    isAlias(key) || holdings.some(({ pid }) => pids.has(pid));
  if (world.scenario.ownSystem === undefined || !names.some(isOwn)) return names;
  return names
    .filter((name) => isOwn(name) || name.id === wanted || name.label === wanted)
    .sort((a, b) => Number(isAlias(b.key)) - Number(isAlias(a.key)));
}

export function createRegistryView(): LiveView<"ownership"> {
  return {
    name: "ownership",
    render(run, _driving, params) {
      const { world } = run;
      const names = recordedNames(run);
      const [wanted, filter] = [textParam(params, "name"), textParam(params, "filter").trim()];
      const matching = (filter === "" ? preferOwn(names, wanted, run) : search(names, filter, run)).filter(
        (name) => filter !== "" || name.id === wanted || name.label === wanted || !isOfRuntime(name),
      );
      const asked = matching.filter(({ id, label }) => id === wanted || label === wanted);
      const chosen = defaultName(asked.length > 0 ? asked : matching, run);
      const count = Math.min(LANES.max, Math.max(1, numberParam(params, "count", LANES.initial)));
      const rows = groupByNode(matching, world, {
        chosen,
        count,
        isSummary: filter === "" && count <= LANES.initial,
      });
      const ids = new Set(rows.flatMap((row) => row.names.map(({ id }) => id)));
      const shown = matching.filter(({ id }) => ids.has(id));
      const nodes = clusterNodes(world);
      const home = nodes[(chosen && holdersOf(chosen)[0]?.node) ?? -1] ?? nodes.find(({ up }) => up);
      return withSessionPids(run, {
        ...{ nodes: rows, lanes: shown.map((name) => laneOf(name, run)), nowUs: world.nowUs, count },
        matchCount: matching.length,
        canShowMore: shown.length < matching.length && count < LANES.max,
        reachedLimit: run.owners.capture().length >= NAMES_MAX ? NAMES_MAX : null,
        chosen: chosen === undefined ? null : chosenOf(chosen, preferOwn(names, chosen.id, run), run),
        backend: home === undefined ? null : backendOn(home, world),
        hasCut: nodes.some(({ index }) => unreachableFrom(index, world) > 0),
      });
    },
  };
}
