/**
 * Finds the states of a user's processes that have changed since a fault began. What also changed in the calm seconds before it,
 * such as a counter, is noise.
 *
 * Invariant: it reads only the run's samples and `actionEffects`, which checkpoints hold, so it is the same after a seek.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { StateField } from "#beam/world/state-field.ts";
import { readLiveTrials } from "../incident/decisions.ts";
import type { Incident } from "../incident/incident.ts";
import type { Run } from "../run/run.ts";
import { type ApplicationStates, FIELD, type ProcessState, type StateChange } from "./states.ts";

/** The newest calm samples that show what is usual, and how far back they are looked for. */
const USUAL = { samples: 20, withinUs: 60 * SECOND_US } as const;
/** The states may need this long to return after an earlier fault. */
const AFTERMATH_US = 5 * SECOND_US;
/** Fewer readings do not show that a number is steady. */
const STEADY_READINGS_MIN = 3;
/** A number has settled if it was the same at least this long ago. */
const SETTLED_US = SECOND_US / 2;
/** A number that varies has to exceed its usual maximum by that maximum, and by at least this much. */
const RISE_MIN = 10;
/** An atom with more usual values, such as the name of the latest client, is data and no state. */
const USUAL_ATOMS_MAX = 3;
/** The states are read at this many of the newest ends of faults, and before as many faults and restarts. */
const READINGS_MAX = 3;

type Value = StateField["value"];
type Series = readonly (Value | null)[];
type Field = Omit<StateField, "kind"> & Pick<StateChange, "kind">;

export interface Reading {
  readonly atUs: number;
  readonly states: ApplicationStates;
}

/** The values of one field on one node. */
interface History {
  /** Oldest first, up to the fault. Null where the field was absent. */
  readonly before: Series;
  /** The same for this field on every node, and in the other members of a pool. A short history alone can mislead. */
  readonly listPeers: () => readonly Series[];
  readonly isSettled: boolean;
}

const varies = (series: Series): boolean => series.some((one) => one !== series[0]);

/** Whether it only rises, or with a sign of -1 only falls. */
function isTrend(series: Series, sign: number): boolean {
  return (
    varies(series) &&
    series.every((one, at) => at === 0 || sign * (Number(one) - Number(series[at - 1])) >= 0)
  );
}

/** Whether a peer takes this value among others. */
const isInTurn = (value: Value, peers: readonly Series[]): boolean =>
  peers.some((series) => varies(series) && series.includes(value));

/**
 * By change, the lower the more telling. Undefined for noise. An atom has changed if its value is new on that node, and is
 * not one that a peer takes in turn. A string has changed if it was constant and has settled on another value. A state that
 * changes and returns between two samples is not seen.
 */
function rankChange({ id, kind, value }: Field, history: History): number | undefined {
  const { before, listPeers } = history;
  const usual = new Set(before);
  if (usual.has(value)) return undefined;
  switch (kind) {
    case "status":
      return value === "running" || usual.size > 1 ? undefined : 0;
    case "restart":
      return usual.size === 1 ? 2 : undefined;
    case "text":
      return usual.size === 1 && history.isSettled ? 3 : undefined;
    case "atom": {
      const isEmptied = value === "nil" && before.at(-1) === null;
      return usual.size > USUAL_ATOMS_MAX || isEmptied || isInTurn(value, listPeers()) ? undefined : 1;
    }
    default:
      return id === FIELD.mailbox ? rankBacklog(before) : rankNumber({ id, kind, value }, history);
  }
}

const rankBacklog = (before: History["before"]): number | undefined =>
  before.every((one) => one === null) ? 4 : undefined;

/**
 * A number has changed if it was constant and has settled on another value, or has risen or fallen sharply. A counter or a
 * time only moves one way, so it is noise, and so is a number that peers take in turn.
 */
function rankNumber(
  { id, kind, value }: Pick<Field, "id" | "kind" | "value">,
  { before, isSettled, listPeers }: History,
): number | undefined {
  const numbers = before.filter((one) => typeof one === "number");
  const now = Number(value);
  // A setting that was not there takes effect at once, but a new counter goes on changing.
  if (numbers.length === 0) return isSettled && kind === "number" ? 3 : undefined;
  const [min, max, distinct] = [Math.min(...numbers), Math.max(...numbers), new Set(numbers).size];
  const hasRisen = now - max > Math.max(RISE_MIN, Math.abs(max), max - min);
  const hasFallen = now <= min / 4 && min >= (distinct === 1 ? 1 : 4);
  const rank = kind === "size" ? 4 : isSettled ? 3 : 5;
  if (numbers.length < STEADY_READINGS_MIN && !isSettled) return undefined;
  const isDifferent = hasRisen || hasFallen || (distinct === 1 && isSettled);
  if (!isDifferent) return undefined;
  const peers = listPeers();
  const isCommon = (holds: (series: Series) => boolean): boolean =>
    peers.filter(holds).length >= Math.max(2, peers.length / 2);
  const hasTrend = (sign: number): boolean =>
    (distinct > 2 && isTrend(numbers, sign)) || isCommon((series) => isTrend(series, sign));
  if (hasTrend(1)) return kind === "size" && max >= RISE_MIN && now <= max / 4 ? rank : undefined;
  if (hasTrend(-1) || (!hasRisen && isInTurn(value, peers))) return undefined;
  // Pools and registries grow and shrink in ordinary use.
  const isSteady = distinct === 1 && !isCommon(varies) && id !== FIELD.members && id !== FIELD.names;
  return hasRisen || (hasFallen && (isSettled || min >= 4)) || (isSteady && isSettled) ? rank : undefined;
}

function listFields({ status, startedUs, fields }: ProcessState): readonly Field[] {
  const own: Field = { id: "$status", name: "", kind: "status", value: status };
  if (status === "stopped" || status === "restarting") return [own];
  return [own, { id: "$start", name: "", kind: "restart", value: startedUs }, ...fields];
}

type Index = ReadonlyMap<string, ReadonlyMap<string, Value>>;

/** Each frame looks up the same few samples. */
const indexes = new WeakMap<object, Index>();

function indexNode(states: ApplicationStates | undefined, node: number): Index | undefined {
  const { processes } = states?.[node] ?? {};
  if (processes === undefined) return undefined;
  const index =
    indexes.get(processes) ??
    new Map(processes.map((one) => [one.id, new Map(listFields(one).map(({ id, value }) => [id, value]))]));
  indexes.set(processes, index);
  return index;
}

/** The processes that run now, and those that have gone. A pool may drop its numbered members. */
function listProcesses(
  before: readonly ProcessState[],
  now: readonly ProcessState[],
): readonly ProcessState[] {
  const ids = new Set(now.map(({ id }) => id));
  const gone = before.filter(
    ({ id, parent, member, kind }) =>
      !ids.has(id) && (parent === null || ids.has(parent)) && member !== "numbered" && kind !== "store",
  );
  return [...now, ...gone.map((one): ProcessState => ({ ...one, status: "stopped" }))];
}

/**
 * The most telling first. Among equals, a later child comes first, because it may depend on the earlier ones and respond to them.
 * `usual` ends with the moment just before the fault, and `earlier` is a little before `now`.
 */
export function compareStates(
  usual: readonly ApplicationStates[],
  now: ApplicationStates,
  earlier?: ApplicationStates,
): readonly StateChange[] {
  const listValues = (node: number, line: string, field: string): Series =>
    usual.flatMap((states) => {
      const index = indexNode(states, node);
      return index?.size ? (index.get(line)?.get(field) ?? null) : [];
    });
  const known = new Map<string, readonly Series[]>();
  const listPeers = ({ id, parent, member }: ProcessState, field: string): readonly Series[] => {
    const key = `${member ? `${parent}/` : id}\n${field}`;
    const isPeer = (one: ProcessState): boolean => (member ? one.parent === parent : one.id === id);
    const peers =
      known.get(key) ??
      (usual.at(-1) ?? []).flatMap(
        (states, node) =>
          states?.processes.filter(isPeer).map((one) => listValues(node, one.id, field)) ?? [],
      );
    known.set(key, peers);
    return peers;
  };
  const found = now.flatMap((states, node) => {
    const before = usual.at(-1)?.[node];
    if (states === null || before?.incarnation !== states.incarnation) return [];
    return listProcesses(before.processes, states.processes).flatMap((process, place) => {
      const old = indexNode(usual.at(-1), node)?.get(process.id);
      return listFields(process).flatMap((field) => {
        const from = old?.get(field.id) ?? null;
        if (old === undefined || from === field.value) return [];
        // What the members of a pool agree on depends on how many there are.
        if (from === null && (process.kind === "pool" || field.kind === "restart")) return [];
        const rank = rankChange(field, {
          before: listValues(node, process.id, field.id),
          listPeers: () => listPeers(process, field.id),
          isSettled: indexNode(earlier, node)?.get(process.id)?.get(field.id) === field.value,
        });
        return rank === undefined ? [] : { process, field, rank, place, node, from };
      });
    });
  });
  return joinNodes(found);
}

/** One field of one process on one node. `place` is that of the process in its tree. */
interface Finding {
  readonly process: ProcessState;
  readonly field: Field;
  readonly rank: number;
  readonly place: number;
  readonly node: number;
  readonly from: Value | null;
}

function joinNodes(found: Finding[]): readonly StateChange[] {
  found.sort((a, b) => a.rank - b.rank || b.place - a.place);
  const changes = [
    ...Map.groupBy(found, ({ process, field }) => `${process.id}\n${field.id}`).values(),
  ].flatMap((all): StateChange | [] => {
    if (all[0] === undefined) return [];
    const { id, parent, label, kind, note, member } = all[0].process;
    const { name, unit } = all[0].field;
    return {
      line: { id, parent, label, kind, note, ...(member && { member }) },
      ...{ field: all[0].field.id, kind: all[0].field.kind, name, ...(unit && { unit }) },
      nodes: all
        .map(({ node, from, field }) => ({ node, from, to: field.value }))
        .sort((a, b) => a.node - b.node),
    };
  });
  return changes.filter((change) => !isToldByPool(change, changes));
}

/** A change of all members is the pool's, and so is the restart of one that has only a number. */
function isToldByPool({ line, field, kind }: StateChange, changes: readonly StateChange[]): boolean {
  if (line.member === undefined) return false;
  if (kind === "restart") return line.member === "numbered";
  return changes.some((one) => one.line.id === line.parent && one.field === field);
}

/** The samples of the calm seconds before the incident's first action, and that moment itself. Empty without an action. */
function listUsual({ samples, faults, actionEffects }: Run, { inputs }: Incident): readonly Reading[] {
  const first = actionEffects.find(({ note }) => inputs.includes(note.number));
  if (first?.statesBefore === undefined) return [];
  const { atUs } = first.note.record;
  const isCalm = (us: number): boolean =>
    faults.every(({ fromUs, toUs }) => us < fromUs || us > (toUs ?? Infinity) + AFTERMATH_US);
  // The sample of the action's own instant already has its first effects.
  const calm = samples.flatMap(({ atUs: us, states }) =>
    states && us < atUs && us > atUs - USUAL.withinUs && isCalm(us) ? { atUs: us, states } : [],
  );
  return [...calm.slice(-USUAL.samples), { atUs, states: first.statesBefore }];
}

/** The changes from before the incident to a reading. */
export function findChanges(run: Run, incident: Incident, { atUs, states }: Reading): readonly StateChange[] {
  const usual = listUsual(run, incident);
  const earlier = run.samples.findLast((one) => one.atUs <= atUs - SETTLED_US);
  const changes = compareStates(
    usual.map((one) => one.states),
    states,
    earlier?.states,
  );
  const tried = readLiveTrials(run).flatMap((trial) =>
    trial.startedUs <= atUs ? trial.changes.map(({ value }) => value) : [],
  );
  // A pool that has grown to a size that the agents have tried was resized by them.
  return changes.flatMap((change) => {
    if (change.field !== FIELD.members && change.field !== FIELD.names) return change;
    const nodes = change.nodes.filter(({ to }) => to === 0 || !tried.includes(to));
    return nodes.length > 0 ? { ...change, nodes } : [];
  });
}

/**
 * The changes that the cards tell. They keep the states that a fault had at its end, also where other faults go on, and those that
 * a restart or a later fault has wiped out.
 */
export function findToldChanges(
  run: Run,
  incident: Incident,
  readNow: () => Reading,
): readonly StateChange[] {
  const { bars = [] } = incident.timeline ?? {};
  const endsUs = bars.flatMap(({ toUs }) => toUs ?? []).slice(-READINGS_MAX);
  const atEnds = [...new Set([...endsUs, findOverUs(incident)])].flatMap((us) =>
    findChanges(run, incident, findReading(run, us) ?? readNow()),
  );
  const resetsUs = [
    ...atEnds.flatMap(({ kind, nodes }) => (kind === "restart" ? nodes.map(({ to }) => Number(to)) : [])),
    ...bars.map(({ fromUs }) => fromUs),
  ];
  const beganUs = listUsual(run, incident).at(-1)?.atUs ?? Infinity;
  const readings = resetsUs
    .flatMap((us) => findReadingBefore(run, us) ?? [])
    .filter(({ atUs }) => atUs > beganUs);
  const wiped = [...new Map(readings.map((one) => [one.atUs, one])).values()]
    .slice(-READINGS_MAX)
    .flatMap((one) => findChanges(run, incident, one))
    .filter(({ kind }) => kind !== "status" && kind !== "restart");
  const isState = ({ kind }: StateChange): number => Number(kind === "status" || kind === "atom");
  return [...Map.groupBy([...atEnds, ...wiped], ({ line, field }) => `${line.id}\n${field}`).values()]
    .map((same) => same.reduce(addNodes))
    .sort((a, b) => isState(b) - isState(a));
}

/** Adds the nodes on which only another reading shows the change. */
function addNodes(change: StateChange, other: StateChange): StateChange {
  const added = other.nodes.filter(({ node }) => change.nodes.every((one) => one.node !== node));
  return { ...change, nodes: [...change.nodes, ...added].sort((a, b) => a.node - b.node) };
}

/** When the incident's fault was cured, or else when it was over. It is infinite until then. */
export function findOverUs({ cause, cure, endUs, timeline }: Incident): number {
  if (timeline || cause.kind !== "action") return endUs ?? Infinity;
  if (cure) return cure.atUs;
  // A surge stays in force after the agents have dealt with it.
  const stands = cause.role === "fault" && cause.endedUs === null && cause.effect !== "strain";
  if (stands || endUs === null) return Infinity;
  return (Math.floor(Math.max(endUs, cause.endedUs ?? 0) / SECOND_US) + 1) * SECOND_US;
}

/** The last reading that the run has kept up to that time. The sample of an action's own instant already has its effects. */
function findReadingBefore({ samples, actionEffects }: Run, toUs: number): Reading | undefined {
  const sample = samples.findLast(({ atUs }) => atUs <= toUs);
  const action = actionEffects.findLast(({ note }) => note.record.atUs <= toUs);
  if (action?.statesBefore && action.note.record.atUs >= (sample?.atUs ?? 0))
    return { atUs: action.note.record.atUs, states: action.statesBefore };
  return sample?.states && { atUs: sample.atUs, states: sample.states };
}

/** The first reading that the run has kept from that time on. */
function findReading({ samples, actionEffects }: Run, fromUs: number): Reading | undefined {
  const sample = samples.find(({ atUs }) => atUs >= fromUs);
  const action = actionEffects.find(({ note }) => note.record.atUs >= fromUs);
  if (action?.statesBefore && action.note.record.atUs <= (sample?.atUs ?? Infinity))
    return { atUs: action.note.record.atUs, states: action.statesBefore };
  return sample?.states && { atUs: sample.atUs, states: sample.states };
}
