/** A figure without a browser or a worker: its outcome, action and steps at any time, on the same driver and views as in the page. */

import type { Run } from "#analysis/run/run.ts";
import type { RunFacts } from "#analysis/run/run-facts.ts";
import { readResource } from "#api/node/resources.ts";
import { ensure } from "#beam/base/index.ts";
import { accepted } from "#dashboard/parts/figures/connection.ts";
import {
  applyEffects,
  commandsTo,
  type Effect,
  type EffectTarget,
} from "#dashboard/parts/figures/effects.ts";
import { type FigureOptions, type FigureSpec, figureSpec } from "#dashboard/parts/figures/spec.ts";
import type { TopicInput, TopicParts } from "#dashboard/parts/picture/contract.ts";
import { loadTopic } from "#dashboard/parts/use-page.tsx";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { Driver } from "#worker/driver.ts";
import { inputFacts } from "#worker/input-facts.ts";
import { openSpec } from "#worker/open-spec.ts";
import { codeIn } from "#worker/user-code.ts";
import { createView, loadView } from "#worker/views/index.ts";

export interface FigureReading extends TopicParts {
  readonly steps: NonNullable<TopicParts["steps"]>;
  readonly run: RunAssigns;
  readonly assigns: TopicInput<FigureSpec["page"]>["assigns"];
  readonly params: FigureSpec["params"];
}

export interface HeadlessFigure {
  readonly spec: FigureSpec;
  simulation(): Run;
  /** Where it would stop now; a press may have moved that. */
  endUs(): number;
  hasPicture(): boolean;
  /** It throws if the page has no picture. */
  read(): FigureReading;
  /** The same moment with other parameters of the page. Undefined if it then has no picture. */
  readWith(params: FigureSpec["params"]): FigureReading | undefined;
  /** What the run knows now, beyond its picture. */
  facts(): Promise<RunFacts>;
  seek(us: number): FigureReading;
  /** Presses the primary button now, and goes on for `forUs`: by default to where the figure would stop. */
  press(forUs?: number): Promise<FigureReading>;
}

/** One run for several figures, whose buttons only play. The first to open starts it. */
export interface SharedRun {
  driver?: Driver;
  /** Resolves when no other figure needs an earlier moment. The figure has the run to itself until it waits again. */
  waitForTurn(atUs: number): Promise<void>;
}

async function startDriver(spec: FigureSpec): Promise<Driver> {
  const run = codeIn(spec.parameters)
    ? await (await import("./project-run.ts")).openProject(spec)
    : accepted(await openSpec(spec, async (name) => readResource(name)));
  run.world.flights.recording = true;
  return new Driver({
    run,
    clock: () => 0,
    speed: spec.speed,
    playing: false,
    seekUs: 0,
    untilUs: undefined,
  });
}

async function drive(spec: FigureSpec, shared?: SharedRun): Promise<Driver> {
  await loadView(spec.page);
  await shared?.waitForTurn(spec.startUs);
  const driver = shared?.driver ?? (await startDriver(spec));
  if (shared) shared.driver = driver;
  goTo(driver, spec.startUs);
  return driver;
}

function goTo(driver: Driver, us: number): number {
  const problem = driver.command({ kind: "seek", us });
  if (problem !== undefined) throw new Error(problem);
  while (driver.tick());
  return driver.run.world.nowUs;
}

async function readFacts(driver: Driver): Promise<RunFacts> {
  await loadView("facts");
  const driving = { ...driver.driving(), ...inputFacts(driver.run) };
  return createView("facts")?.render(driver.run, driving, {}, driver.timeline) as RunFacts;
}

/** It opens at the figure's start. An action that the run does not accept throws. */
export async function openFigure(options: FigureOptions, shared?: SharedRun): Promise<HeadlessFigure> {
  const opening = figureSpec(options);
  let driver = await drive(opening, shared);
  let spec = opening;
  let selection: string | null = null;
  const effects: Effect[] = [];
  const { features } = driver.run.world.scenario;
  const topicOf = await loadTopic(spec.page, { ...spec, features });
  const find = (params = spec.params): FigureReading | undefined => {
    const { page, button, startUs, speed } = spec;
    const driving = { ...driver.driving(), ...inputFacts(driver.run), speed };
    const run = createView("run")?.render(driver.run, driving, {}, driver.timeline) as RunAssigns;
    const assigns = createView(page)?.render(
      driver.run,
      driving,
      params,
      driver.timeline,
    ) as FigureReading["assigns"];
    const topic = topicOf?.({
      ...{ run, params, selection, startUs, playing: false, drawTimeUs: () => run.nowUs },
      ...commandsTo((effect) => effects.push(effect)),
      assigns,
      select: (target) => (selection = target),
      setParams: (next) => (spec = { ...spec, params: next }),
    });
    if (!topic) return undefined;
    const action = button === undefined ? topic.action : { label: button, onPress: () => undefined };
    return { ...topic, action, steps: topic.steps ?? [], run, assigns, params };
  };
  const read = (): FigureReading =>
    ensure(find(), `the page ${spec.page} has no picture of ${spec.scenario}`);
  const seek = (us: number): FigureReading => {
    goTo(driver, us);
    return read();
  };
  const target: EffectTarget = {
    seek: async (us) => goTo(driver, us),
    act: async (action, forUs) => accepted(driver.act(action, forUs)),
    plan: async (coming) => accepted(driver.plan(coming)),
    transport: async (command) => driver.command(command),
    open: async (next) => (driver = await drive(next)),
  };
  const press = async (forUs?: number): Promise<FigureReading> => {
    const { action, run } = read();
    effects.length = 0;
    ensure(action.onPress, `"${action.label}" cannot be pressed at ${run.nowUs} µs`)();
    const { isPast: isRewound, branch } = driver.timeline;
    const after = await applyEffects(effects, target, {
      opening,
      spec: { ...spec, inputs: branch.given },
      run,
      isRewound,
    });
    spec = after.spec;
    return seek(forUs === undefined ? spec.endUs : after.nowUs + forUs);
  };
  const facts = (): Promise<RunFacts> => readFacts(driver);
  const hasPicture = (): boolean => find() !== undefined;
  return {
    spec,
    simulation: () => driver.run,
    endUs: () => spec.endUs,
    hasPicture,
    read,
    readWith: find,
    facts,
    seek,
    press,
  };
}
