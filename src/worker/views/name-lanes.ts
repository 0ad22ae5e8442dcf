/** Turns the run's record of ownership into lanes: one for each name, with a cluster-wide name's nodes merged. */

import { eventIdText } from "#analysis/narration/why.ts";
import { type Holding, isVoluntary, type Moment, type NameRecord } from "#analysis/run/ownership-log.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { formatElixir, formatTerm, type Node, type Pid, type ProcessName } from "#beam/kernel/index.ts";
import { PARTITION_SUFFIX, termKey } from "#beam/otp/index.ts";
import type { World } from "#beam/world/world.ts";
import { backendsIn } from "#foundation/registry/index.ts";
import { AGENT_NAMES } from "#mabeam/agents/core/index.ts";
import type { NameLane, NamePeriod } from "../assigns/registry.ts";

const LABEL_LENGTH_MAX = 120;
const PERIODS_MAX = 5;
const PIDS_MAX = 3;

interface Description extends ProcessName, Omit<NameLane, "periods"> {
  readonly isClusterWide: boolean;
  readonly sortKey: string;
}

export interface RecordedName extends Description {
  readonly records: readonly NameRecord[];
  readonly holdings: readonly Holding[];
}

const withoutPrefix = (name: string): string => name.replace(/^Elixir\./, "");

function isClusterWide({ kind, registry }: ProcessName, { code }: World): boolean {
  if (kind !== "platform") return kind === "global";
  const backends = backendsIn(code);
  return registry === AGENT_NAMES || (backends.includes("replicated") && !backends.includes("switchable"));
}

/** What a program has named comes before what its runtime has. */
function rankOf({ kind, key }: ProcessName): number {
  if (kind !== "local") return kind === "duplicate" ? 2 : 1;
  return String(key).startsWith("Elixir.") && !String(key).endsWith(PARTITION_SUFFIX) ? 3 : 4;
}

function describe(record: NameRecord, world: World): Description {
  const { kind, registry, key } = record;
  const node = world.nodes[record.node] as Node;
  const isPlain = kind === "local" || kind === "platform";
  const format = world.scenario.nameTables === undefined ? formatTerm : formatElixir;
  const label = isPlain ? withoutPrefix(String(key)) : format(key, LABEL_LENGTH_MAX, node);
  const isWide = isClusterWide(record, world);
  const place = isWide || world.nodes.length === 1 ? "" : ` on ${node.name}`;
  const group = (kind === "local" ? "local names" : withoutPrefix(registry)) + place;
  // Printing may shorten a compound key, or give two keys the same text.
  const id = `${group}/${isPlain ? key : termKey(key)}`;
  const natural = `${group}\n${label}\n${id}`.replace(/\d+/g, (digits) => digits.padStart(9, "0"));
  return {
    kind,
    registry,
    key,
    id,
    label,
    group,
    isClusterWide: isWide,
    sortKey: `${isWide ? 0 : rankOf(record)}${natural}`,
  };
}

/** The names that lead to a process now, in every registry. */
export function namesHeldBy({ owners, world }: Run, pid: Pid): readonly string[] {
  return owners.namesOf(pid).map((record) => describe(record, world).label);
}

const descriptions = new WeakMap<NameRecord, Description>();
/** Only the newest list of a run, because checkpoints keep older arrays of records alive. */
const lists = new WeakMap<
  Run,
  { readonly from: readonly NameRecord[]; readonly names: readonly RecordedName[] }
>();

/** In the order of the page. */
export function recordedNames(run: Run): readonly RecordedName[] {
  const [from, known] = [run.owners.capture(), lists.get(run)];
  if (known?.from === from) return known.names;
  const described = (record: NameRecord): Description => {
    if (!descriptions.has(record)) descriptions.set(record, describe(record, run.world));
    return descriptions.get(record) as Description;
  };
  const names = Array.from(Map.groupBy(from, (record) => described(record).id).values(), (records) => ({
    ...described(records[0] as NameRecord),
    records,
    holdings: records.flatMap(({ holdings }) => holdings).sort((a, b) => a.start.step - b.start.step),
  })).sort((a, b) => (a.sortKey < b.sortKey ? -1 : 1));
  lists.set(run, { from, names });
  return names;
}

export function holdersOf({ holdings }: RecordedName): readonly Pid[] {
  return holdings.flatMap(({ pid, end }) => (end === undefined ? pid : []));
}

function stateOf(
  kind: ProcessName["kind"],
  count: number,
  left: NamePeriod["left"],
  before?: NamePeriod,
): NamePeriod["state"] {
  if (count === 0) return isVoluntary(left?.cause) ? "free" : "lost";
  if (count > 1 && kind !== "duplicate") return "conflict";
  return before?.state === "lost" || before?.state === "conflict" ? "regained" : "held";
}

function firstPids(held: ReadonlySet<Holding>): readonly string[] {
  const pids: string[] = [];
  for (const { pid } of held) if (pids.push(pid.toString()) === PIDS_MAX) break;
  return pids;
}

/** Oldest first, from the time on for which every holder is still known. */
export function periodsOf({ kind, holdings, records }: RecordedName): readonly NamePeriod[] {
  const droppedStep = records.reduce((step, record) => Math.max(step, record.droppedStep), -1);
  const changes = holdings
    .flatMap((holding) => [holding.start, holding.end ?? []].flat().map((at: Moment) => ({ at, holding })))
    .sort((a, b) => a.at.step - b.at.step);
  const held = new Set<Holding>();
  const periods: NamePeriod[] = [];
  for (const { at, holding } of changes) {
    const { pid, end } = holding;
    const left =
      held.delete(holding) && end
        ? { pid: pid.toString(), node: nodeName(pid.node), cause: end.cause }
        : null;
    if (left === null) held.add(holding);
    if (at.step < droppedStep) continue;
    const event = eventIdText(at.node, at.seq);
    // No other process can look a name up in the middle of an event.
    const replaced = periods.at(-1)?.event === event ? periods.pop() : undefined;
    const state = stateOf(kind, held.size, left, periods.at(-1));
    const holders = { pids: firstPids(held), holderCount: held.size };
    periods.push({
      event,
      fromUs: at.atUs,
      toUs: null,
      ...holders,
      state,
      left: left ?? replaced?.left ?? null,
    });
  }
  return periods.map((period, index) => ({ ...period, toUs: periods[index + 1]?.fromUs ?? null }));
}

/** The pids of the holders that came and went in a crash whose restart failed at first. */
export function findFailedRestarts({ holdings }: RecordedName, { crashes }: Run): readonly string[] {
  if (holdings.length < 2) return [];
  return crashes.recent.flatMap(({ exits, serials }) => {
    const endsUs = exits.flatMap(({ failedRestart, successor }) =>
      failedRestart ? (successor ?? failedRestart).atUs : [],
    );
    const endUs = Math.max(...endsUs);
    return holdings.flatMap(({ pid, start, end }) =>
      pid.serial > (serials[pid.node] ?? 0) && start.atUs >= exits[0].atUs && end && end.atUs <= endUs
        ? pid.toString()
        : [],
    );
  });
}

/** Of several failed restarts in a row, a lane has only the last. */
export function laneOf(name: RecordedName, run: Run): NameLane {
  const { id, label, group } = name;
  const failed = findFailedRestarts(name, run);
  const periods: NamePeriod[] = [];
  for (const period of periodsOf(name)) {
    if (failed.includes(period.pids[0] ?? "")) {
      const earlier = periods.at(-2)?.failedRestarts ?? 0;
      if (earlier > 0) periods.splice(-2);
      periods.push({ ...period, failedRestarts: earlier + 1 });
    } else periods.push(period);
  }
  return { id, label, group, periods: periods.slice(-PERIODS_MAX) };
}

/** The lane of each of these processes' first name, whether it holds that name now or did earlier. */
export function lanesFor(run: Run, pids: readonly string[], countMax: number): readonly NameLane[] {
  const found = new Map<string, RecordedName | null>(pids.map((pid) => [pid, null]));
  for (const name of recordedNames(run))
    for (const { pid } of name.holdings)
      if (found.get(pid.toString()) === null) found.set(pid.toString(), name);
  return [...new Set(found.values())]
    .filter((name) => name !== null)
    .slice(0, countMax)
    .map((name) => laneOf(name, run));
}
