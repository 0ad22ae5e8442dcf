/** Runs a chapter's Elixir as the Playground does, and records its messages and its processes after each of them. */

import { ensure } from "#beam/base/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import {
  CLUSTER_PARAMETERS,
  clusterScenario,
  clusterSettings,
  compileSession,
  declaredApplication,
  loadElixir,
  sessionStart,
} from "#elixir/index.ts";
import type { Sequence } from "../assigns/sequence.ts";
import type { SupervisionAssigns } from "../assigns/supervision.ts";
import { createConsoleView } from "../console/console-view.ts";
import { stepToAnswer } from "../console/requests.ts";
import { Driver } from "../driver.ts";
import { loadConsole } from "../load-console.ts";
import { openSpec } from "../open-spec.ts";
import { ELIXIR_APPLICATION } from "../user-code.ts";
import { createView, loadView } from "../views/index.ts";

export interface ProgramDrawing {
  readonly sequence: Sequence;
  /** The program went on after the last arrow. */
  readonly isTruncated: boolean;
  /** By the event of an arrow, the processes just after it. */
  readonly moments: Readonly<Record<string, SupervisionAssigns>>;
  readonly end: SupervisionAssigns;
  /** The output with the pids of the picture, if it has any. A script alone numbers its processes differently. */
  readonly output: string | undefined;
}

const FILE = "example.exs";
const ARROWS_MAX = 30;

/** One node, whose console evaluates the program. It needs none of the Playground's fault targets, charts and journals. */
async function scenarioOf(text: string): Promise<Scenario> {
  const project = compileSession([{ file: FILE, text }], (await loadElixir()).parse);
  const application = declaredApplication(project);
  const { module, boot } = sessionStart(project, application);
  return {
    id: ELIXIR_APPLICATION,
    title: FILE,
    summary: "",
    defaultSpeed: 1,
    nodes: 1,
    link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
    schedulers: 4,
    handlerCostUs: 10,
    parameters: CLUSTER_PARAMETERS,
    withParameters: clusterScenario,
    resources: [],
    checkers: [],
    code: (parameters) => [...application.code(clusterSettings(parameters, 1)), module],
    boot,
  };
}

async function openSession(text: string): Promise<Driver | undefined> {
  if (!(await loadConsole()).ok) return undefined;
  const scenario = await scenarioOf(text);
  provideScenario(scenario);
  const spec = { scenario: scenario.id, seed: 1, inputs: [], parameters: {} };
  const opened = await openSpec(spec, (name) => Promise.reject(new Error(`an example cannot load ${name}`)));
  provideScenario(undefined);
  if (!opened.ok) return undefined;
  const run = opened.value;
  return new Driver({ run, clock: () => 0, speed: 1, playing: false, seekUs: 0, untilUs: undefined });
}

/** What the session has printed, if only its numbers differ from those of the script's output. */
function outputLike(scriptOutput: string, driver: Driver): string | undefined {
  const output = createConsoleView()
    .render(driver.run, driver.driving(), {})
    .lines.flatMap(({ kind, text }) => (kind === "entry" || kind === "result" ? [] : text))
    .join("");
  const shapeOf = (text: string): string => text.replace(/\d+/g, "0").trim();
  return shapeOf(output) === shapeOf(scriptOutput) ? output : undefined;
}

/** Undefined for a program that neither starts a process nor sends a message. Rejects with a `CompileError`. */
export async function drawProgram(code: string, scriptOutput: string): Promise<ProgramDrawing | undefined> {
  const driver = await openSession(code);
  if (driver === undefined) return undefined;
  stepToAnswer(driver, "n1");
  const whole = driver.timeline.exchanges?.sequenceOf("", true);
  if (whole === undefined || whole.arrows.length === 0) return undefined;
  await loadView("supervision");
  const readProcesses = (): SupervisionAssigns => {
    const view = ensure(createView("supervision"), "the view has been loaded");
    return view.render(driver.run, driver.driving(), {}, driver.timeline) as SupervisionAssigns;
  };
  const end = readProcesses();
  const output = scriptOutput.includes("#PID<") ? outputLike(scriptOutput, driver) : undefined;
  const arrows = whole.arrows.slice(0, ARROWS_MAX);
  const moments: Record<string, SupervisionAssigns> = {};
  for (const event of new Set(arrows.map((arrow) => arrow.event))) {
    driver.command({ kind: "seek_event", event });
    while (driver.tick());
    moments[event] = readProcesses();
  }
  const isTruncated = whole.isTruncated || arrows.length < whole.arrows.length;
  return { sequence: { participants: whole.participants, arrows }, isTruncated, moments, end, output };
}
