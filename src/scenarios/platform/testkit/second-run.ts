/**
 * Presses the Overview's buttons on the landing page, and checks the cards or the timeline of every half second against two things that they are
 * not made from: the run's raw events, and a second run of the same seed without the action that a card blames.
 */

import { expect } from "vitest";
import { readTrafficSeconds, type TrafficSecond } from "#analysis/cluster/traffic.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import type { Incident, Timeline, TimelineBar } from "#analysis/incident/incident.ts";
import { readActionRecords, readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import type { RunCapture } from "#analysis/run/run-capture.ts";
import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { type DomainEvent, eventsNamed } from "#beam/world/domain-log.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readOffers } from "#dashboard/pages/shared/view/offers.ts";
import { readClientFigures } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

/** The titles of the buttons that are pressed in pairs. */
export const BUTTONS = {
  surge: /^10× traffic/,
  kill: /^Kill an agent/,
  crash: /^Crash the leader/,
  partition: /^Cut off a minority/,
  hang: /^Hang a service/,
} as const;

/** A button's title, and the seconds after the start of the story. */
export type Press = readonly [title: RegExp, afterS: number];

/** The clients have been sending for two seconds by then. */
const START_US = 4_300_000;
const STEP_US = SECOND_US / 2;
/** A smaller share of the blamed harm in the second run is chance. */
const CHANCE = 0.1;

interface Landing {
  readonly run: Run;
  readonly start: RunCapture;
  readonly events: readonly DomainEvent[];
}

const landings = new Map<string, Landing>();

function landingOf(seed: number, scenario = "platform"): Landing {
  const known = landings.get(`${scenario} ${seed}`);
  if (known !== undefined) return known;
  const run = new Run({
    ...optionsFor(scenario, seed, scenario === "platform" ? DEFAULT_SCENARIO.preset : {}),
    checks: false,
  });
  const events: DomainEvent[] = [];
  run.onDomainEvent = (event) => events.push(event);
  run.advance(START_US, Infinity);
  const landing = { run, start: run.capture(), events };
  landings.set(`${scenario} ${seed}`, landing);
  return landing;
}

function offersOf(run: Run): readonly ReturnType<typeof readOffers>["kill"][] {
  const { traffic, handwriting, kill, crash, faults, cures } = readOffers(run);
  // Learning together has one more button, which starts and stops the sharing of models.
  const isSharing =
    run.notes.findLast(({ record }) => record.action.kind.endsWith("_sharing"))?.record.action.kind ===
    "start_sharing";
  const kind = isSharing ? "stop_sharing" : "start_sharing";
  const sharing = run.world.actions.find(kind)
    ? { title: kind, description: "", action: { kind, target: "network" } as Action }
    : null;
  return [traffic, handwriting, kill, crash, ...faults, ...cures, sharing].filter((one) => one !== null);
}

/** The titles of all buttons on an untouched landing page. */
export function faultTitles(): readonly string[] {
  const { run, start } = landingOf(42);
  run.restore(start);
  return offersOf(run).map(({ title }) => title);
}

interface Frame {
  readonly nowUs: number;
  readonly told: Incident;
  readonly all: readonly Incident[];
  readonly cards: readonly string[];
  readonly isGreen: boolean;
  /** The standing faults, as the world shows them: nodes that are down or frozen, and hung processes. */
  readonly broken: readonly string[];
  readonly lastSecond: TrafficSecond | undefined;
}

interface Story {
  readonly inputs: readonly InputRecord[];
  readonly frames: readonly Frame[];
  readonly events: readonly DomainEvent[];
  readonly seconds: readonly TrafficSecond[];
  readonly objectiveMs: number;
  /** Each action's own record at the end. */
  readonly records: readonly Incident[];
}

function frameOf(run: Run): Frame {
  const told = readIncident(run) as Incident;
  const cards = incidentCards(told);
  const { nodes } = run.world;
  const hung = run.notes.filter(
    ({ record, pid = "" }) => record.action.kind === "hang_process" && findProcess(run.world, pid),
  );
  return {
    nowUs: run.world.nowUs,
    told,
    all: readIncidents(run),
    cards: cards.map(cardText),
    isGreen: cards.at(-1)?.tone === "good",
    broken: [
      ...nodes.flatMap(({ name, up, paused }) => (up && !paused ? [] : name)),
      ...hung.map(({ processLabel = "" }) => processLabel),
    ],
    lastSecond: readTrafficSeconds(run).at(-1),
  };
}

/** `choose` returns the actions of each half second, from the buttons on offer. */
function play(
  { run, start, events: before }: Landing,
  forS: number,
  choose: (afterS: number, offers: ReturnType<typeof offersOf>) => readonly (Action | null | undefined)[],
): Story {
  run.restore(start);
  const [events, frames, inputs]: [DomainEvent[], Frame[], InputRecord[]] = [[...before], [], []];
  run.onDomainEvent = (event) => events.push(event);
  for (let us = 0; us < forS * SECOND_US; us += STEP_US) {
    for (const action of choose(us / SECOND_US, offersOf(run))) {
      const input = action && giveInput(run.world, action);
      if (!input?.ok) throw new Error(`A button cannot be pressed at ${run.world.nowUs} µs.`);
      inputs.push(input.value);
    }
    run.advance(START_US + us + STEP_US, Infinity);
    frames.push(frameOf(run));
  }
  const objectiveMs = readClientFigures(run.world.nodes)?.objectiveMs ?? 0;
  const records = readActionRecords(run, () => true).map(({ own }) => own);
  return { inputs, frames, events, seconds: readTrafficSeconds(run), objectiveMs, records };
}

function secondsWith(
  seed: number,
  inputs: readonly InputRecord[],
  untilUs: number,
): readonly TrafficSecond[] {
  const { run, start } = landingOf(seed);
  run.restore(start);
  run.onDomainEvent = undefined;
  for (const input of inputs) run.world.schedule(input);
  run.advance(untilUs, Infinity);
  return readTrafficSeconds(run);
}

/** When the last of the agents or processes that an action hit had started again, by the raw events. Null if one has not. */
function restartedUs({ events }: Story, { cause, atUs, nodes }: Incident): number | null | undefined {
  if (cause.kind !== "action") return undefined;
  const { kind, target } = cause.action;
  const [node, name] = target.split(":");
  const starts = eventsNamed(events, "placement.copy_started");
  const nextStartUs = (id: unknown, lost: readonly number[] = []): number =>
    starts.find((one) => one.atUs >= atUs && one.data.id === id && !lost.includes(one.node))?.atUs ??
    Infinity;
  const finite = (us: number): number | null => (Number.isFinite(us) ? us : null);
  if (kind === "kill_process" && name?.startsWith("agent")) return finite(nextStartUs(name));
  if (kind === "hang_process") {
    const restarts = eventsNamed(events, "otp.child_restarted");
    const own = restarts.find(
      (one) => one.atUs > atUs && nodeName(one.node) === node && one.data.id === name,
    );
    return own?.atUs ?? null;
  }
  if (kind !== "crash_node" && kind !== "pause_node" && kind !== "partition") return undefined;
  const names: readonly string[] = cause.action.kind === "partition" ? cause.action.group : [target];
  const lost = [...nodes.keys()].filter((one) => names.includes(nodeName(one)));
  const places = new Map(starts.filter((one) => one.atUs < atUs).map((one) => [one.data.id, one.node]));
  const stranded = [...places].filter(([, place]) => lost.includes(place));
  if (stranded.length === 0) return undefined;
  return finite(Math.max(...stranded.map(([id]) => nextStartUs(id, lost))));
}

function checkFrames(story: Story): void {
  const announced = new Map<string, unknown>();
  for (const { nowUs, told, all, cards, isGreen, broken, lastSecond } of story.frames) {
    const text = cards.join(" | ");
    if (told.timeline) checkTimeline(told, story, nowUs);
    expect(text).not.toMatch(/undefined|null|NaN|Infinity|…/);
    for (const name of broken)
      expect(text, "a standing fault is named").toMatch(new RegExp(`${name}|\\d nodes`));
    if (broken.length > 0 || (lastSecond?.failed ?? 0) > 0.01 * (lastSecond?.sent ?? 0))
      expect(isGreen, text).toBe(false);
    const cureUs =
      told.cure?.atUs ??
      (told.cause.kind === "action" && told.cause.role === "fault" ? told.cause.endedUs : 0);
    const untilUs = Math.min(nowUs, Math.max(told.endUs ?? nowUs, cureUs ?? nowUs));
    const failing = story.seconds.filter(
      ({ atS, failed }) => failed > 0 && atS * SECOND_US > told.atUs && atS * SECOND_US <= untilUs,
    );
    if (failing.length > 0)
      expect(text, "no failure is denied").not.toMatch(/No request (failed|has failed so far)/);
    for (const { id, status, endUs, repairedUs, impact, timeline } of all) {
      if (timeline || impact?.harmNow) continue;
      const result = { status, endUs, repairedUs, failed: impact?.failed, late: impact?.late };
      if (announced.has(id))
        expect(result, `an announced result is final: ${text}`).toEqual(announced.get(id));
      if (status === "fixed") announced.set(id, result);
    }
  }
}

/** The harm of a story that its cards put down to one action must be missing from the run without that action. */
function checkBlame(seed: number, { frames, inputs, objectiveMs }: Story): void {
  const blames = new Map<
    string,
    { readonly record: Incident; readonly input: number; readonly untilUs: number }
  >();
  for (const { all, lastSecond } of frames)
    for (const record of all) {
      const [only] = record.timeline || !record.impact?.harmedSeconds ? [] : record.inputs;
      const untilUs = record.impact?.harmEndUs ?? (lastSecond?.atS ?? 0) * SECOND_US;
      if (only !== undefined) blames.set(record.id, { record, input: only, untilUs });
    }
  for (const { record, input, untilUs } of blames.values()) {
    const { failed = 0, late = 0 } = record.impact ?? {};
    const without = secondsWith(seed, inputs.toSpliced(input - 1, 1), untilUs).filter(
      ({ atS }) => atS * SECOND_US > record.atUs,
    );
    const costOf = (one: TrafficSecond): number =>
      failed > 0 ? one.failed : (one.p95Ms ?? 0) > objectiveMs ? (one.late ?? 0) : 0;
    const anyway = without.reduce((sum, one) => sum + costOf(one), 0);
    expect(anyway, incidentCards(record).map(cardText).join(" ")).toBeLessThanOrEqual(
      CHANCE * (failed || (late ?? 0)),
    );
  }
}

/** Returns the last cards. */
export function checkStory(presses: readonly Press[], forS: number, seed = 42): readonly string[] {
  const story = play(landingOf(seed), forS, (nowS, offers) =>
    presses.flatMap(([title, afterS]) =>
      afterS === nowS ? [offers.find((one) => title.test(one.title))?.action] : [],
    ),
  );
  checkFrames(story);
  for (const record of story.records) {
    const rawUs = restartedUs(story, record);
    if (rawUs !== undefined) expect(record.repairedUs, `the recovery of ${record.id}`).toBe(rawUs);
  }
  checkCost(story);
  checkBlame(seed, story);
  return story.frames.at(-1)?.cards ?? [];
}

/** Presses a random button every one to three seconds. Returns the incident at the end. */
export function checkRandomPresses(scenario: string, seed: number, count: number): Incident | undefined {
  let [state, nextS, left] = [seed, 0, count];
  const draw = (below: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (state >>> 16) % below;
  };
  const story = play(landingOf(seed, scenario), 2 * count + 4, (nowS, offers) => {
    if (nowS < nextS || left-- <= 0) return [];
    nextS = nowS + 1 + draw(5) / 2;
    const actions = offers.flatMap(({ action }) => action ?? []);
    return actions.length === 0 ? [] : [actions[draw(actions.length)]];
  });
  checkFrames(story);
  checkCost(story);
  return story.frames.at(-1)?.told;
}

function checkCost(story: Story): void {
  const { all = [] } = story.frames.at(-1) ?? {};
  const counted = all.reduce(
    (sum, { impact }) => sum + (impact?.failed ?? 0) + (impact?.later?.failed ?? 0),
    0,
  );
  const failures = story.seconds.map(({ failed }) => failed);
  const total = sum(failures);
  // A few failures long after an action are too few for an incident.
  const strays = story.seconds.reduce(
    (sum, { failed, sent }) => sum + (failed < Math.max(3, 0.01 * sent) ? failed : 0),
    0,
  );
  expect(counted, "no failure is counted twice").toBeLessThanOrEqual(total);
  expect(counted, "no failure is lost").toBeGreaterThanOrEqual(total - strays);
}

/** Every ordered pair of the buttons. The surge's button cannot be pressed twice. */
export function pairs(): readonly (readonly [first: keyof typeof BUTTONS, second: keyof typeof BUTTONS])[] {
  const names = Object.keys(BUTTONS) as (keyof typeof BUTTONS)[];
  return names.flatMap((first) =>
    names.flatMap((second) => (first === second && first === "surge" ? [] : [[first, second] as const])),
  );
}

/** A hung service is restarted after 20 s, and the other faults are answered within 10 s. */
export function checkPair(
  first: keyof typeof BUTTONS,
  second: keyof typeof BUTTONS,
  apartS: number,
): readonly string[] {
  const secondsFor = (name: string): number => (name === "hang" ? 23 : 10);
  const forS = Math.max(secondsFor(first), apartS + secondsFor(second));
  return checkStory(
    [
      [BUTTONS[first], 0],
      [BUTTONS[second], apartS],
    ],
    forS,
  );
}

// Compares an incident's timeline with what a test has seen for itself: its presses, the raw events and the clients' counts.

interface Raw {
  readonly inputs: readonly InputRecord[];
  readonly events: readonly DomainEvent[];
  readonly seconds: readonly TrafficSecond[];
}

/** For each kind of fault that only a press ends, whether this press does. */
const ENDS: Readonly<Record<string, (press: InputRecord["action"], target: string) => boolean>> = {
  crash_node: ({ kind, target }, node) => kind === "restart_node" && target === node,
  pause_node: ({ kind, target }, node) => /^(resume|crash)_node$/.test(kind) && target === node,
  set_inference_load: ({ kind }) => kind.endsWith("_inference_load"),
  change_handwriting: ({ kind }) => kind === "restore_handwriting",
  set_agent_behaviour: ({ kind, target }, agent) => kind === "set_agent_behaviour" && target === agent,
  partition: ({ kind }) => kind === "heal_all",
};

function checkTimeline({ timeline, atUs, endUs }: Incident, whole: Raw, nowUs: number): void {
  const { bars, marks, fromS, toS, failed, seconds } = timeline as Timeline;
  const presses = whole.inputs.filter((one) => one.atUs >= atUs && one.atUs <= nowUs);
  const events = whole.events.filter((one) => one.atUs <= nowUs);

  const drawnUs = bars.flatMap(({ fromUs, steps }) => [fromUs, ...steps.map((one) => one.atUs)]);
  for (const press of presses) expect(drawnUs, `the press at ${press.atUs} is drawn`).toContain(press.atUs);
  for (const bar of bars) checkBar(bar, presses, events);

  const counted = whole.seconds.filter(({ atS }) => atS > fromS && atS <= toS && atS * SECOND_US <= nowUs);
  expect(failed).toBe(counted.reduce((sum, one) => sum + one.failed, 0));
  const failures = (some: readonly Pick<TrafficSecond, "atS" | "failed">[]) =>
    some.flatMap((one) => (one.failed > 0 ? `${one.atS}: ${one.failed}` : []));
  expect(failures(seconds)).toEqual(failures(counted));

  // The timeline ends within its last second, so both sides leave that out.
  const isInside = (us: number): boolean =>
    us >= atUs && us <= (endUs === null ? nowUs : (toS - 1) * SECOND_US);
  const timesOf = (...kinds: readonly string[]): readonly number[] =>
    marks.flatMap(({ kind, fromUs, isResumed }) =>
      kinds.includes(kind) && !isResumed && isInside(fromUs) ? fromUs : [],
    );
  const unique = (some: readonly { readonly atUs: number }[]): readonly number[] =>
    [...new Set(some.map((one) => one.atUs))].filter(isInside);
  // A limit that an agent writes without a vote is no change of a tuned value.
  // Nor is a vote on a range, or on the value to which the controller has last moved.
  const moves = eventsNamed(events, "tuning.controller_moved").filter(({ data }) => data.from !== data.value);
  const activations = eventsNamed(events, "variables.activated");
  const isInForce = ({ atUs: decidedUs, data }: DomainEvent<"variables.proposal_decided">): boolean => {
    const isEarlier = (one: (typeof moves | typeof activations)[number]): boolean =>
      one.atUs < decidedUs && one.data.variable === data.variable;
    const move = moves.findLast(isEarlier);
    return (
      String(move?.data.value) === String(data.value) &&
      (move?.atUs ?? 0) > (activations.findLast(isEarlier)?.atUs ?? 0)
    );
  };
  const decided = eventsNamed(events, "variables.proposal_decided")
    .filter((one) => !/\.(up|down)_to$/.test(String(one.data.variable)) && !isInForce(one))
    .map(({ data }) => data.proposal);
  const forced = whole.inputs.flatMap(({ action }) => (action.kind === "force" ? action.target : []));
  const changes = [
    ...activations.filter(
      ({ data }) => decided.includes(data.proposal) || forced.includes(String(data.variable)),
    ),
    ...eventsNamed(events, "variables.rolled_back"),
  ];
  expect(timesOf("change", "rollback"), "changes").toEqual(unique(changes).toSorted((a, b) => a - b));
  // A move is dated when the leader writes it, and its event when a majority has it.
  const moved = marks.flatMap(({ kind, values }) => (kind === "move" ? Number(values.match(/\d+/)) : []));
  expect(moved.slice(0, unique(moves).length), "moves").toEqual(
    moves.filter((one) => isInside(one.atUs)).map(({ data }) => data.value),
  );
  const trials = eventsNamed(events, "tuning.trial_started").filter(
    ({ data }) => data.source === "live" && data.purpose !== "probation",
  );
  expect([...new Set(timesOf("trial", "check"))], "trials").toEqual(unique(trials));
}

function checkBar(bar: TimelineBar, presses: readonly InputRecord[], events: readonly DomainEvent[]): void {
  const { action, fromUs, toUs, steps, title } = bar;
  expect(presses.find((one) => one.atUs === fromUs)?.action).toEqual(action);
  const isEnd = ENDS[action.kind];
  const end = presses.find((one) => one.atUs > fromUs && isEnd?.(one.action, action.target));
  if (isEnd) expect(toUs, `the end of “${title}”`).toBe(end?.atUs ?? null);
  for (const { atUs, text } of steps) {
    const then = events.filter((one) => one.atUs === atUs);
    if (text.endsWith(" elected"))
      expect(
        eventsNamed(then, "raft.leader_elected").map(({ node }) => `${nodeName(node)} elected`),
      ).toContain(text);
    if (atUs !== null && / (restarted|returned)/.test(text) && !presses.some((one) => one.atUs === atUs))
      expect(then.map(({ name }) => name).join(), text).toMatch(/copy_started|child_restarted/);
  }
}
