/**
 * The newest actions on the platform, each with the events that followed it. Incidents are read from these, because the
 * domain log soon evicts them.
 *
 * Invariant: bounded; the earliest events are kept, so that a response keeps its time.
 */

import { type EventName, formatTerm } from "#beam/kernel/index.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { findProcess } from "#beam/world/find-process.ts";
import type { Messages } from "#beam/world/messages.ts";
import type { World } from "#beam/world/world.ts";
import type { TelemetrySample } from "#mabeam/platform/index.ts";
import type { ApplicationStates } from "../application/states.ts";
import type { Dip } from "../incident/incident.ts";
import { type CrashCount, withCrash } from "./crash-counts.ts";
import type { InputNote } from "./input-note.ts";
import type { Scoreboard } from "./scoreboard.ts";

export interface ActionEffects {
  readonly note: InputNote;
  readonly steps: ActionSpec["steps"];
  /** The state of each node just before it. */
  readonly nodesBefore: TelemetrySample["nodes"];
  /** The processes of a user's application just before it. */
  readonly statesBefore?: ApplicationStates;
  /** The events up to the next action, also those that answer an earlier one. */
  readonly events: readonly DomainEvent[];
  /** The crashes of supervised processes up to the next action. Unlike the events, they are all counted. */
  readonly crashes?: readonly CrashCount[];
  /** When a supervisor started the successor of the process that it killed. A child that returns with its supervisor has no restart event. */
  readonly replacedUs?: number;
  /** Present for an action that may lower the score, such as a change of the data, and null until an agent has been validated. */
  readonly dip?: Dip | null;
  /** What its feature said of it when the next input came, or at the last whole second if that was not final. */
  readonly outcome?: ReturnType<NonNullable<Messages["outcome"]>> | undefined;
}

/**
 * Actions whose incidents the pages and `--summary` can tell: the newest.
 * @limit Size of a world
 */
const INCIDENT_ACTIONS_MAX = 40;
const KEPT_PER_NAME = 200;
const KEPT_NAMES = new Set<EventName>([
  "raft.leader_elected",
  "otp.child_restarted",
  "health.changed",
  "placement.node_lost",
  "placement.lease_gained",
  "placement.copy_started",
]);
/** Shares of the validation rows: a fall that is no noise, and the distance from the earlier score that counts as recovered. */
const DIP = { fall: 0.05, recovery: 0.03 } as const;
/** A later fall has another cause. */
const FALL_WITHIN_US = 10_000_000;

export function withAction(
  all: readonly ActionEffects[],
  note: InputNote,
  world: World,
  scoreboard: Scoreboard,
): readonly ActionEffects[] {
  const { scenario, actions } = world;
  const spec = actions.find(note.record.action.kind);
  if (scenario.features === undefined || spec === undefined || spec.isOrdinaryUse) return all;
  const { kind, target } = note.record.action;
  const setsTraining =
    (kind === "force" || kind === "propose") && scenario.affectsTraining?.(world.nodes, target);
  const mayLowerScore = spec.retunes === "training" || spec.whyScoreFalls !== undefined || setsTraining;
  const dip = mayLowerScore && { dip: startDip(scoreboard, note.record.atUs) };
  const sample = tryReading(world, () => scenario.sampleTelemetry?.(world) as TelemetrySample | undefined);
  const statesBefore = tryReading(world, () => scenario.ownSystem?.application?.sample(world));
  return [
    ...all.slice(1 - INCIDENT_ACTIONS_MAX),
    {
      note,
      steps: spec.steps,
      nodesBefore: sample?.nodes ?? [],
      events: [],
      ...dip,
      ...(statesBefore && { statesBefore }),
    },
  ];
}

/** Asks the features again about the actions for which `findEvents` gives the events that followed them. */
export function withOutcomes(
  all: readonly ActionEffects[],
  world: World,
  findEvents: (action: ActionEffects) => readonly DomainEvent[] | undefined,
): readonly ActionEffects[] {
  return all.reduce((updated, one, at) => {
    const events = findEvents(one);
    const outcome =
      events && tryReading(world, () => world.scenario.messages?.outcome?.(world, one.note.record, events));
    if (outcome === undefined)
      return events && one.outcome ? updated.with(at, { ...one, outcome: undefined }) : updated;
    // An outcome that was awaited is dated by the first look that finds it final, unless it has its own time.
    const atUs = outcome.atUs ?? (one.outcome?.pending ? world.nowUs : one.note.record.atUs);
    return updated.with(at, { ...one, outcome: { ...outcome, atUs } });
  }, all);
}

/** Notes the kills whose process the started child replaces: it has the same name, or the same id under a new supervisor. */
export function withSuccessor(
  all: readonly ActionEffects[],
  { node, atUs, data }: DomainEvent<"otp.child_started">,
  world: World,
): readonly ActionEffects[] {
  return all.reduce((updated, one, at) => {
    const { killed, pid } = one.note;
    if (killed?.node !== node || one.replacedUs !== undefined || String(data.pid) === pid) return updated;
    const { name, child } = killed;
    const isSuccessor =
      name === null
        ? child?.id === formatTerm(data.id) && findProcess(world, child.supervisor) === undefined
        : world.nodes[node]?.names.get(name) === data.pid;
    return isSuccessor ? updated.with(at, { ...one, replacedUs: atUs }) : updated;
  }, all);
}

/** The scoreboard has to have the event already. */
export function withEffect(
  all: readonly ActionEffects[],
  event: DomainEvent,
  scoreboard: Scoreboard,
): readonly ActionEffects[] {
  const newest = all.at(-1);
  if (newest === undefined) return all;
  if (event.name === "agent.evaluated") {
    // A fall belongs to the newest action that can cause one. An earlier fall is followed until the score has recovered.
    const last = all.findLast(({ dip }) => dip !== undefined);
    if (last === undefined) return all;
    return all.map((one) =>
      one === last || (one.dip?.fell && one.dip.recovered === null)
        ? { ...one, dip: followDip(one, scoreboard, event.atUs) }
        : one,
    );
  }
  const crashes = event.name === "otp.child_terminated" && withCrash(newest.crashes, event);
  const counted = crashes ? { ...newest, crashes } : newest;
  if (
    !(KEPT_NAMES.has(event.name) || all.some((one) => isAbout(one, event))) ||
    newest.events.filter(({ name }) => name === event.name).length >= KEPT_PER_NAME
  )
    return crashes ? all.with(-1, counted) : all;
  return all.with(-1, { ...counted, events: [...newest.events, event] });
}

function isAbout({ note, steps }: ActionEffects, { name, data }: DomainEvent): boolean {
  if (name === "variables.vote_cast") return data.agent === note.record.action.target;
  if (name === "registry.registered") return data.key === note.processLabel;
  return steps !== undefined && Object.hasOwn(steps, name);
}

function startDip(scoreboard: Scoreboard, lowestUs: number): Dip | null {
  const now = scoreboard.accuracy()?.mean;
  return now === undefined ? null : { before: now, lowest: now, lowestUs, now, fell: null, recovered: null };
}

/** It follows each validation, because the run's samples are a second apart and would miss the lowest point. */
function followDip({ dip, note }: ActionEffects, scoreboard: Scoreboard, atUs: number): Dip | null {
  if (dip == null) return startDip(scoreboard, atUs);
  const now = scoreboard.accuracy()?.mean ?? dip.now;
  const { before, lowest, fell, recovered } = dip;
  if (fell === null ? atUs - note.record.atUs > FALL_WITHIN_US : recovered !== null) return { ...dip, now };
  return {
    ...dip,
    now,
    ...(now < lowest && { lowest: now, lowestUs: atUs }),
    fell: fell ?? (before - now > DIP.fall ? { atUs } : null),
    recovered: fell && before - now < DIP.recovery ? { atUs } : null,
  };
}
