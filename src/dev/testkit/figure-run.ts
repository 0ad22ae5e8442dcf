/** A figure without a browser or a worker: its outcome, action and steps at any time, on the same driver and views as in the page. */

import { ensure } from "../../engine/base/index.ts";
import { overridesAfter } from "../../engine/world/edition.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import { Driver } from "../../host/driver.ts";
import { inputFacts } from "../../host/input-facts.ts";
import { readResource } from "../../host/node/resources.ts";
import { openSpec } from "../../host/open-spec.ts";
import type { Parameters, Reply, Transport } from "../../host/protocol.ts";
import { createView, loadView } from "../../host/views/index.ts";
import { type FigureOptions, type FigureSpec, figureSpec } from "../../web/figures/spec.ts";
import { stepsOf } from "../../web/figures/steps.ts";
import { loadTopic } from "../../web/pages/use-page.tsx";
import type { TopicInput, TopicParts } from "../../web/picture/contract.ts";

export interface FigureReading extends Required<TopicParts> {
  readonly run: RunAssigns;
  readonly assigns: unknown;
}

export interface HeadlessFigure {
  readonly spec: FigureSpec;
  read(): FigureReading;
  seek(us: number): FigureReading;
  /** Presses the primary button now, and goes on for `forUs`: by default to where the figure would stop. */
  press(forUs?: number): Promise<FigureReading>;
}

function accepted<T>(reply: Reply<T>): T {
  if (!reply.ok) throw new Error(reply.error);
  return reply.value;
}

async function drive(spec: FigureSpec): Promise<Driver> {
  await loadView(spec.page);
  const run = accepted(await openSpec(spec, async (name) => readResource(name)));
  run.world.flights.recording = true;
  const driver = new Driver({
    run,
    clock: () => 0,
    speed: spec.speed,
    playing: false,
    seekUs: 0,
    untilUs: undefined,
  });
  command(driver, { kind: "seek", us: spec.startUs });
  return driver;
}

/** Playback needs a wall clock, so only commands that go to a time have an effect. */
function command(driver: Driver, transport: Transport): void {
  if (transport.kind !== "seek" && transport.kind !== "step_time") return;
  const problem = driver.command(transport);
  if (problem !== undefined) throw new Error(problem);
  while (driver.tick());
}

/** It opens at the figure's start. An action that the run does not accept throws. */
export async function openFigure(options: FigureOptions): Promise<HeadlessFigure> {
  const spec = figureSpec(options);
  let driver = await drive(spec);
  let { params } = spec;
  let selection: string | null = null;
  let restart: Parameters | undefined;
  const { features } = driver.run.world.scenario;
  const topicOf = await loadTopic(spec.page, { scenario: spec.scenario, features });
  const read = (): FigureReading => {
    const driving = { ...driver.driving(), ...inputFacts(driver.run) };
    const run = createView("run")?.render(driver.run, driving, {}, driver.timeline) as RunAssigns;
    const assigns = createView(spec.page)?.render(driver.run, driving, params, driver.timeline);
    const topic = topicOf?.({
      ...{ run, params, selection, playing: false, drawTimeUs: () => run.nowUs },
      assigns: assigns as TopicInput<typeof spec.page>["assigns"],
      select: (target) => (selection = target),
      setParams: (next) => (params = next),
      act: (action) => void accepted(driver.act(action)),
      transport: (transport) => command(driver, transport),
      rerun: (changes) => (restart = overridesAfter(run.parameterSpecs, run.parameters, changes)),
    });
    const parts = ensure(topic ?? undefined, `the page ${spec.page} has no picture of ${spec.scenario}`);
    return { ...parts, steps: stepsOf(parts, run, spec.startUs), run, assigns };
  };
  const seek = (us: number): FigureReading => {
    command(driver, { kind: "seek", us });
    return read();
  };
  const press = async (forUs = spec.endUs - spec.startUs): Promise<FigureReading> => {
    const { label, onPress } = read().action;
    ensure(onPress, `"${label}" cannot be pressed at ${driver.run.world.nowUs} µs`)();
    if (restart !== undefined) driver = await drive({ ...spec, parameters: restart });
    restart = undefined;
    return seek(driver.run.world.nowUs + forUs);
  };
  return { spec, read, seek, press };
}
