/** The cause of an incident: an action, or what the run has measured. Nothing is named only because it came earlier. */

import { SECOND_US } from "../../engine/base/index.ts";
import { sumBy } from "../../engine/numeric/index.ts";
import type { ActionSet } from "../../engine/world/faults/action-set.ts";
import type { Action } from "../../engine/world/input.ts";
import { readOwnService, type TelemetrySample } from "../../platform/cluster/index.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import { describeInput } from "../narration/action-descriptions.ts";
import { isScripted } from "../narration/outcome.ts";
import { isEndOf, observedSpec, roleOf } from "../run/action-role.ts";
import type { InputNote } from "../run/input-note.ts";
import type { Run } from "../run/run.ts";
import { variableNames } from "../tuning/variable-wording.ts";
import { countStranded } from "./cluster-responses.ts";
import { changesOf, readLiveTrials, type TimedProposal } from "./decisions.ts";
import { endUsOf, type Harm } from "./harm.ts";
import type { ActionCause, Cause } from "./incident.ts";
import { absenceClauses, nodesText } from "./words.ts";

type NodeStates = TelemetrySample["nodes"];

const CUTS = /^(cut_links?|partition|split)$/;
/** A change of the rate by this factor is a change of the load. */
const LOAD_FACTOR = 1.5;
/** Queues build up from this share of the capacity on. */
const SATURATION = 0.8;
/** The seconds over which a rate is averaged. */
const RATE_SECONDS = 3;
/** A user's service may have long queues, which hide an overload for a while. */
const BACKLOG_SECONDS = 12;

/** `sent` is the clients' rate before the action. */
export function describeCause(run: Run, note: InputNote, nodes: NodeStates, sent: number): ActionCause {
  const { actions, parameters } = run.world;
  const { action } = note.record;
  const spec = observedSpec(run.world, action);
  const opening = spec?.opening?.(action, parameters, sent);
  return {
    kind: "action",
    input: note.number,
    action,
    role: opening ? (opening.lasting ? "fault" : "cure") : roleOf(action, actions),
    retunes: spec?.retunes ?? null,
    text: opening?.text ?? faultText(run, note, nodes) ?? declaredText(run, note),
    lasts: cureOf(action, actions) !== undefined,
    agentsLost: takesNodesOut(note) ? countStranded({ note, nodes }) : 0,
  };
}

/** The action that ends a lasting fault. The fault of a process is left out, because a restart ends that too. */
function cureOf(action: Action, actions: ActionSet): Action | undefined {
  const spec = actions.find(action.kind);
  return spec?.target !== "process" && roleOf(action, actions) === "fault" ? spec?.end?.(action) : undefined;
}

function takesNodesOut({ record: { action } }: InputNote): boolean {
  return action.kind === "crash_node" || action.kind === "pause_node" || CUTS.test(action.kind);
}

function faultText(run: Run, note: InputNote, nodes: NodeStates): string | undefined {
  const { action } = note.record;
  const { target } = action;
  const index = run.world.nodes.findIndex(({ name }) => name === target);
  const owner =
    index === note.leaderNode ? "leader's" : index === run.world.scenario.outsideNode && "clients'";
  const machine = owner ? `The ${owner} machine, ${target},` : `Machine ${target}`;
  const process = note.isLeaderProcess ? "The leader's Raft process" : (note.processLabel ?? target);
  const isCure = roleOf(action, run.world.actions) === "cure";
  switch (action.kind) {
    case "crash_node":
      return `${machine} crashed`;
    case "pause_node":
      return `${machine} froze`;
    case "kill_process":
      return `${process} was killed`;
    case "hang_process":
      return `${process} stopped answering`;
    case "clock":
      return `The clock of ${target} was ${isCure ? "reset" : "skewed"}`;
    case "slow_node":
      return `${machine} ${isCure ? "returned to full speed" : "was slowed down"}`;
    case "storage":
      return `The disk of ${target} ${isCure ? "was repaired" : `became ${action.state.replace("_", "-")}`}`;
    case "link_quality":
      return `The link ${target} was degraded`;
    case "flap_link":
      return `The link ${target} began to go down and up`;
    case "clog_link":
      return `The link ${target} began to hold back its messages`;
    default:
      return CUTS.test(action.kind) ? cutText(run, note, nodes) : undefined;
  }
}

function cutText({ world, actionEffects }: Run, note: InputNote, nodes: NodeStates): string | undefined {
  const absent = nodes.flatMap((state, node) => (state === "cut_off" ? node : []));
  if (absent.length > 0 && note.record.action.kind === "cut_link")
    return `A cut link separated ${nodesText(absent)} from the leader`;
  if (absent.length === 1 && absent[0] === note.leaderNode)
    return `A network partition cut off the leader, ${nodesText(absent)}`;
  if (absent.length > 0) return `A network partition cut off ${nodesText(absent)}`;
  const { outsideNode } = world.scenario;
  if (outsideNode === undefined || actionEffects.at(-1)?.note.number !== note.number) return undefined;
  const lost = [...nodes.keys()].filter((node) => world.network.isCut(node, outsideNode));
  if (lost.length === 0) return undefined;
  return `The clients cannot reach ${lost.length === nodes.length ? "the cluster" : nodesText(lost)}`;
}

function declaredText({ world }: Run, note: InputNote): string {
  const { action } = note.record;
  const spec = world.actions.find(action.kind);
  if (spec !== undefined && spec.narration === undefined)
    return `${isScripted(world, note) ? "The script" : "You"} chose “${spec.title}”${spec.target === "world" ? "" : ` for ${note.processLabel ?? action.target}`}`;
  return describeInput(action, world.actions, {
    who: isScripted(world, note) ? "script" : "you",
    processName: () => note.processLabel ?? action.target,
    names: variableNames(world.scenario),
  });
}

/** The faults that are in force after these actions, as clauses. `own` is the incident's own action, which is left out. */
export function findStanding(
  { world, reports }: Run,
  notes: readonly InputNote[],
  nodes: NodeStates,
  own?: InputNote,
): readonly string[] {
  const { actions, parameters } = world;
  const clauses = notes.flatMap((note, at) => {
    const { action } = note.record;
    const spec = observedSpec(world, action);
    if (spec === undefined || note === own || takesNodesOut(note) || reports.about(note.number)?.refusal)
      return [];
    const later = notes.slice(at + 1).map(({ record }) => record.action);
    if (spec.retunes !== undefined)
      return later.some((one) => observedSpec(world, one)?.retunes === spec.retunes)
        ? []
        : (spec.opening?.(action, parameters, 0).lasting ?? []);
    const end = cureOf(action, actions);
    return end && !later.some((one) => isEndOf(one, end)) ? `the fault “${spec.title}” was on` : [];
  });
  // The sentence of a cut already names every node that is cut off.
  const others = nodes.map((state) =>
    state === "cut_off" && CUTS.test(own?.record.action.kind ?? "") ? "up" : state,
  );
  return [...absenceClauses(others, ["was", "were"]), ...new Set(clauses.toReversed())];
}

/** The change of the clients' rate between two times, unless it is small or may be chance. */
export function findLoadChange(
  seconds: readonly TrafficSecond[],
  fromUs: number,
  toUs: number,
  lastSeconds = RATE_SECONDS,
): (Cause & { readonly kind: "load" }) | undefined {
  const rates = seconds.filter((one) => one.sent > 0 && endUsOf(one) > fromUs && endUsOf(one) <= toUs);
  if (rates.length < RATE_SECONDS + lastSeconds) return undefined;
  const meanOf = (some: readonly TrafficSecond[]): number => sumBy(some, ({ sent }) => sent) / some.length;
  const [from, to] = [meanOf(rates.slice(0, RATE_SECONDS)), meanOf(rates.slice(-lastSeconds))];
  const [low, high] = [Math.min(from, to), Math.max(from, to)];
  const isClear = high >= LOAD_FACTOR * low && high - low > 3 * Math.sqrt(high);
  return isClear ? { kind: "load", fromPerSecond: from, toPerSecond: to } : undefined;
}

/** The cause of harm that no action began. */
export function explainHarm(
  run: Run,
  { fromUs, seconds: [first] }: Harm,
  seconds: readonly TrafficSecond[],
  proposals: readonly TimedProposal[],
): Cause {
  const changeWithin = (spanS: number) =>
    findLoadChange(seconds, fromUs - spanS * SECOND_US, fromUs + SECOND_US, 1);
  const load =
    changeWithin(2 * RATE_SECONDS) ?? (readOwnService(run.world.nodes) && changeWithin(BACKLOG_SECONDS));
  const capacity = seconds.findLast((one) => endUsOf(one) <= fromUs)?.capacity ?? 0;
  if (load && load.toPerSecond > load.fromPerSecond && (first?.sent ?? 0) >= SATURATION * capacity)
    return load;
  const covers = (startUs = Infinity, endUs: number | null = null): boolean =>
    startUs < fromUs + SECOND_US && endUs !== null && endUs > fromUs;
  const undone = proposals.findLast(
    ({ proposal, source, activeUs, rolledBackUs }) =>
      source === "live" && proposal.probation === "failed" && covers(activeUs, rolledBackUs),
  );
  if (undone) return { kind: "change", changes: changesOf(run, undone.proposal) };
  const trial = readLiveTrials(run).findLast(
    ({ verdict, isWide, startedUs, endedUs }) =>
      verdict === "harmful" && !isWide && covers(startedUs, endedUs),
  );
  return trial ? { kind: "trial", changes: changesOf(run, trial) } : { kind: "unknown" };
}
