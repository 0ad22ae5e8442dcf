/** The Messages picture of a user's agents: a lane for each, the newest messages between them, and the faults of that time. */

import { listRecent } from "#analysis/faults/fault.ts";
import type { Run } from "#analysis/run/run.ts";
import { memoizeByObject, nodeName } from "#beam/base/index.ts";
import { World } from "#beam/world/world.ts";
import {
  countMessageEvents,
  type Envelope,
  hasBegunAt,
  readCrashes,
  readFirstMessages,
  readMessageHistory,
  readStarts,
} from "#mabeam/platform/index.ts";
import { faultsNow } from "#worker/views/instant.ts";
import { createNamer } from "./agent-names.ts";
import { copyId, createEndFinder, shortText } from "./arrows.ts";
import {
  type LaneMessage,
  LOOKS_AHEAD_US,
  OTHERS,
  type OwnRow,
  type TeamLane,
  type TeamSequence,
} from "./assigns.ts";
import { valueIn } from "./field-history.ts";
import { describeInstant, findKind, findVariant, listPhases, orderKinds } from "./protocol-steps.ts";
import type { Team } from "./team-past.ts";

/**
 * Agents that have a lane of their own in the Messages picture. The others share one lane.
 * @limit Your code
 */
export const LANES_MAX = 12;
/**
 * Messages that the Messages picture shows. A rewind shows earlier ones.
 * @limit Your code
 */
const MESSAGES_SHOWN_MAX = 40;
const [FAULTS_MAX, COLOURS_MAX, REASON_LENGTH_MAX] = [6, 6, 40];

interface SequenceRequest {
  /** The names of the field that colours the lanes, and of the one beside each lane's name. */
  readonly colouring: string | undefined;
  readonly remark: string | undefined;
  /** The id of the selected row, which always has a lane. */
  readonly selected: string | undefined;
  /** Whether the run stands still. Only then is it worth looking for the next message. */
  readonly isAtRest: boolean;
}

export function readSequence(run: Run, team: Team, request: SequenceRequest): TeamSequence {
  const { world } = run;
  const { nowUs } = world;
  const findEnds = createLaneFinder(run, team.rows);
  const history = readMessageHistory(world).map((one): LaneMessage => {
    const { id, sentUs, receivedUs, state } = one;
    const text = shortText(world.nodes, one);
    const isCurrent = sentUs === nowUs || receivedUs === nowUs;
    return {
      id,
      ...findEnds(one),
      text,
      kind: findKind(text),
      sentUs,
      receivedUs,
      isLost: state === "lost",
      isCurrent,
    };
  });
  const rows = chooseLanes(team.rows, history, request.selected);
  const ids = new Set(rows.map(({ id }) => id));
  const laneOf = (id: string): string => (ids.has(id) ? id : OTHERS);
  const messages = history
    .filter(({ from, to }) => ids.has(from) || ids.has(to))
    .slice(-MESSAGES_SHOWN_MAX)
    .map((one) => ({ ...one, from: laneOf(one.from), to: laneOf(one.to) }));
  const fromUs = messages[0]?.sentUs ?? nowUs;
  const nameOf = createNamer(team.rows);
  const told = history.map((one) => ({ ...one, from: nameOf(one.from), to: nameOf(one.to) }));
  const sinceUs = messages.length < MESSAGES_SHOWN_MAX ? 0 : fromUs;
  const faults = readFaults(run, rows, sinceUs);
  const crashes = readCrashMarks(run, team.rows, laneOf).filter(({ mark }) => mark.fromUs >= sinceUs);
  const texts = [...listFirstTexts(run), ...messages.map(({ text }) => text).sort()];
  // While the colours suffice, a yes and a no with the same tag each get one.
  const findColoured = new Set(texts.map(findVariant)).size <= COLOURS_MAX ? findVariant : findKind;
  const current = new Set(history.flatMap(({ to, isCurrent }) => (isCurrent ? to : [])));
  const starting = team.rows.filter(
    ({ id, agent }) => current.has(id) && hasBegunAt(world.nodes, agent, nowUs),
  );
  const sentences = [
    ...faultsNow(run),
    ...describeInstant(
      told,
      nowUs,
      starting.map(({ id }) => nameOf(id)),
    ),
    ...crashes.flatMap(({ mark, caption }) => (mark.fromUs === nowUs ? caption : [])),
  ];
  return {
    lanes: rows.map((row) => ({
      ...readLane(row, team, { ...request, fromUs }),
      gaps: listGaps(run, team.rows, row, faults),
    })),
    others: team.rows.filter(({ id, isCopy }) => !isCopy && !ids.has(id)).length,
    messages: messages.map((one) => ({ ...one, kind: findColoured(one.text) })),
    kinds: orderKinds(texts.map(findColoured)),
    faults: [...faults, ...crashes.map(({ mark }) => mark)].sort((a, b) => a.fromUs - b.fromUs),
    openUs: messages.some(({ receivedUs, isLost }) => receivedUs === null && !isLost) ? nowUs : 0,
    instant: sentences.length === 0 ? null : sentences.join(" "),
    nextUs: request.isAtRest ? findNextStepUs(world) : 0,
    firstUs: readFirstMessages(world.nodes)[0]?.sentUs,
    phases: [
      ...faults.map(({ fromUs: atUs, label }) => ({ atUs, caption: `Fault: ${label}.` })),
      ...crashes.map(({ mark, caption }) => ({ atUs: mark.fromUs, caption })),
      ...listPhases(told, new Set(messages.map(({ id }) => id)), nowUs),
    ].sort((a, b) => a.atUs - b.atUs),
  };
}

/** The kinds of a run's first messages, in the order of their first use. */
export function listFirstKinds(run: Run): readonly string[] {
  return [...new Set(listFirstTexts(run).map(findKind))];
}

const listFirstTexts = (run: Run): readonly string[] => [
  ...new Set(readFirstMessages(run.world.nodes).map(formatterOf(run))),
];

const EVENTS_MAX = 30_000;

interface Lookout {
  readonly copy: World;
  /** Names the pause between two messages that the copy has looked through. Its work holds for every moment of that pause. */
  pause: string;
}

const lookoutOf = memoizeByObject((world: World): Lookout => {
  const { scenario, seed, parameters, resources, defects } = world;
  const options = { scenario, seed, parameters, resources, defects, knownActions: world.actions };
  return { copy: new World({ ...options, isLean: true }), pause: "" };
});

/**
 * Finds when a user's agents next send or receive a message, so that "Next message" needs one seek. The platform has hundreds of
 * events of its own between two such moments. A copy of the world runs ahead, so the run itself is not touched.
 *
 * The time of the next message or input, or else a time before which there is none.
 */
function findNextStepUs(world: World): number {
  const lookout = lookoutOf(world);
  const { copy } = lookout;
  const [before, untilUs] = [countMessageEvents(world.nodes), world.nowUs + LOOKS_AHEAD_US];
  const pause = `${before} ${world.applied} ${JSON.stringify(world.inputs)}`;
  if (lookout.pause !== pause || copy.nowUs < world.nowUs) copy.restore(world.snapshot());
  lookout.pause = pause;
  const isQuiet = (): boolean => countMessageEvents(copy.nodes) === before && copy.applied === world.applied;
  const stepsMax = copy.steps + EVENTS_MAX;
  while (copy.steps < stepsMax && isQuiet() && copy.nextTimeUs() <= untilUs) copy.step();
  return isQuiet() ? Math.min(untilUs, copy.nextTimeUs()) : copy.nowUs;
}

/** The first messages stay the same throughout a run, so each is formatted once. */
const formatterOf = memoizeByObject(({ world }: Run) =>
  memoizeByObject((envelope: Envelope) => shortText(world.nodes, envelope)),
);

/** A large team gives its lanes to the selected agent, and then to the first agents that take part in the newest messages. */
function chooseLanes(
  rows: readonly OwnRow[],
  history: readonly LaneMessage[],
  selected: string | undefined,
): readonly OwnRow[] {
  const agents = rows.filter(({ isCopy }) => !isCopy);
  if (agents.length <= LANES_MAX) return rows;
  const active = new Set(history.flatMap(({ from, to }) => [from, to]));
  const rankOf = ({ id }: OwnRow): number => (id === selected ? 0 : active.has(id) ? 1 : 2);
  const chosen = new Set(rows.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, LANES_MAX));
  return rows.filter((row) => chosen.has(row));
}

/** The row of an agent's process on a node, which may be that of an old copy. */
function findRowId(rows: readonly OwnRow[], agent: string, node: number): string {
  const copy = copyId(agent, nodeName(node));
  return rows.some(({ id }) => id === copy) ? copy : agent;
}

/** The times in which only the process that is now an agent's old copy ran, with that copy's row. */
function listCopyTimes(
  { world }: Run,
  rows: readonly OwnRow[],
  agent: string,
): readonly (TeamLane["gaps"][number] & { readonly id: string })[] {
  const starts = readStarts(world.nodes, agent).map(({ node, atUs }) => ({
    id: findRowId(rows, agent, node),
    atUs,
  }));
  return starts.flatMap(({ id, atUs }, at) => {
    const toUs = starts.slice(at).find((later) => later.id === agent)?.atUs ?? null;
    return id === agent ? [] : { id, fromUs: at === 0 ? 0 : atUs, toUs };
  });
}

/** Returns a function that gives a message's two lanes. One that has not arrived was meant for the old copy if no other ran yet. */
function createLaneFinder(run: Run, rows: readonly OwnRow[]): ReturnType<typeof createEndFinder> {
  const findEnds = createEndFinder(rows);
  const copyTimes = new Map(
    rows.flatMap(({ agent, isCopy }) => (isCopy ? [[agent, listCopyTimes(run, rows, agent)] as const] : [])),
  );
  return (message) => {
    const { to, toNode, sentUs } = message;
    const copy = copyTimes
      .get(to)
      ?.findLast(({ fromUs, toUs }) => fromUs <= sentUs && sentUs < (toUs ?? Infinity));
    return { ...findEnds(message), ...(toNode === null && copy && { to: copy.id }) };
  };
}

function listGaps(
  run: Run,
  rows: readonly OwnRow[],
  row: OwnRow,
  faults: TeamSequence["faults"],
): TeamLane["gaps"] {
  if (row.isCopy) return [];
  const starts = readStarts(run.world.nodes, row.agent);
  const outages = faults.flatMap(({ fromUs, hit }) => {
    const toUs = starts.find(({ atUs }) => atUs >= fromUs)?.atUs ?? null;
    return hit.includes(row.id) && (toUs !== null || !row.isWorking) ? { fromUs, toUs } : [];
  });
  return [...listCopyTimes(run, rows, row.agent).map(({ fromUs, toUs }) => ({ fromUs, toUs })), ...outages];
}

function readLane(
  row: OwnRow,
  { rows, past }: Team,
  { colouring = "", remark = "", fromUs }: SequenceRequest & { readonly fromUs: number },
): Omit<TeamLane, "gaps"> {
  const changes = past.changes.filter(
    ({ agent, node, atUs }) =>
      agent === row.agent && atUs >= fromUs && findRowId(rows, agent, node) === row.id,
  );
  const values = [
    ...valueIn(changes[0]?.before ?? row.fields, colouring).map((value) => [0, value] as const),
    ...changes.flatMap(({ atUs, after }) => valueIn(after, colouring).map((value) => [atUs, value] as const)),
  ];
  return {
    id: row.id,
    remark: valueIn(row.fields, remark).map((value) => `${remark} ${value}`)[0] ?? "",
    values: values.filter(([, value], at) => value !== values[at - 1]?.[1]),
  };
}

function readFaults(run: Run, rows: readonly OwnRow[], sinceUs: number): TeamSequence["faults"] {
  return listRecent(run.faults, FAULTS_MAX)
    .filter(({ toUs }) => (toUs ?? Infinity) >= sinceUs)
    .map(({ label, fromUs, toUs, input, effect, subject, nodes }) => {
      const { placed } = run.notes.findLast(({ number }) => number === input) ?? {};
      const isHit = ({ agent, isCopy }: OwnRow): boolean => {
        const node = placed?.get(agent) ?? null;
        if (effect === "kill") return !isCopy && subject === agent;
        return effect === "crash" && !isCopy && node !== null && nodes.includes(nodeName(node));
      };
      return { label, fromUs, toUs, hit: rows.filter(isHit).map(({ id }) => id) };
    });
}

export function shortReason({ reason }: { readonly reason: string }): string {
  return reason.length > REASON_LENGTH_MAX ? `${reason.slice(0, REASON_LENGTH_MAX - 1)}…` : reason;
}

/** The crashes that the agents' own callbacks have caused, each as a fault without a duration and as a sentence. */
function readCrashMarks(
  { world }: Run,
  rows: readonly OwnRow[],
  laneOf: (id: string) => string,
): readonly { readonly mark: TeamSequence["faults"][number]; readonly caption: string }[] {
  return readCrashes(world.nodes).map((crash) => {
    const [id, reason] = [findRowId(rows, crash.agent, crash.node), shortReason(crash)];
    return {
      mark: { label: `crash: ${reason}`, fromUs: crash.atUs, toUs: crash.atUs, hit: [laneOf(id)] },
      caption: `${createNamer(rows)(id)} crashes (${reason}).`,
    };
  });
}
