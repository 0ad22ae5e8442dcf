// A new kind of fault needs only its own definition. This file has two, and nothing else in the repository names them.

import { expect, test } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { faultBehind } from "#analysis/explanation/silence.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { incidentLines } from "#cli/summary-brief.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { faultsNow } from "#worker/views/instant.ts";
import { notesOn } from "../../../parts/picture/cluster/wording.ts";
import { readActionMarks } from "./action-marks.ts";
import { readOffers } from "./offers.ts";

const onNode = { family: "node", target: "node", fields: [], what: "", apply: () => undefined };
const SPECS = [
  {
    ...{
      ...onNode,
      kind: "overheat",
      role: "fault",
      title: "Overheat",
      phrases: [{ words: "overheat {target}" }],
    },
    end: ({ target }) => ({ kind: "cool", target }),
    fault: ({ target }) => ({
      mark: "overheated",
      began: (machine) => `${machine} overheated`,
      ended: (machine) => `${machine} cooled down`,
      still: `${target} is still hot`,
      cure: `Cool ${target}`,
    }),
  },
  { ...onNode, kind: "cool", role: "cure", title: "Cool", phrases: [{ words: "cool {target}" }] },
] as unknown as readonly ActionSpec[];

const options = optionsFor("platform", 7, {
  nodes: 3,
  agentsPerNode: 1,
  taskEveryMs: 1_000,
  trialEveryTasks: 0,
});
const scenario = { ...options.scenario, actions: [...(options.scenario.actions ?? []), ...SPECS] };
const run = new Run({ ...options, scenario, checks: false });
run.advance(1_000_000, Infinity);
const start = run.capture();

function give(...actions: readonly unknown[]): void {
  for (const action of actions) expect(giveInput(run.world, action as Action).ok).toBe(true);
  run.advance(run.world.nowUs + 2_000_000, Infinity);
}

const notesOfN2 = (): readonly string[] => notesOn(readClusterPicture(run), 1).map(({ text }) => text);
const story = (): string => incidentText(readIncident(run) ?? expect.unreachable());

test("the picture, the menu, the cards, the charts, Why? and the summary know it from its declaration", () => {
  run.restore(start);
  give({ kind: "overheat", target: "n2" });
  expect(notesOfN2()).toContain("overheated");
  expect(story()).toMatch(/n2,? overheated\..* n2 is still hot\.$/);
  expect(readActionMarks(run, [])).toMatchObject([{ label: "n2 overheated" }]);
  expect(faultBehind({ run, events: [] }, { silent: 1, observer: 0, atUs: run.world.nowUs })).toBe(1);
  const { cures } = readOffers(run);
  expect(cures).toMatchObject([{ title: "Cool n2", action: { kind: "cool", target: "n2" } }]);
  give(cures[0]?.action);
  expect(run.faults).toMatchObject([{ fromUs: 1_000_001, toUs: 3_000_001, endedBy: 2 }]);
  expect([notesOfN2().includes("overheated"), readOffers(run).cures]).toEqual([false, []]);
  expect(readActionMarks(run, []).map(({ label }) => label)).toEqual(["n2 overheated", "Cool n2"]);
  expect(incidentLines(run).join()).toMatch(/overheated.*cooled down at 3/);
});

test("beside other faults it has its own bar, which its own cure ends", () => {
  run.restore(start);
  give({ kind: "overheat", target: "n2" }, { kind: "slow_node", target: "n2", factor: 20 });
  expect(notesOfN2()).toContain("overheated +1");
  give({ kind: "cool", target: "n2" }, { kind: "slow_node", target: "n2", factor: 1 });
  expect(readIncident(run)?.timeline?.bars).toMatchObject([
    { title: "n2 overheated", steps: [{ text: expect.stringMatching(/cooled down$/) }] },
    { title: "n2 20× slower", steps: [{ text: expect.stringMatching(/full speed$/) }] },
  ]);
});

test("the button that slows the machines turns into its cure", () => {
  run.restore(start);
  give(readOffers(run).slow.action);
  expect([run.faults[0]?.label, ...notesOfN2()]).toEqual(["Machines at half speed", "at half speed"]);
  give(readOffers(run).slow.action);
  expect(run.world.nodes.map(({ slowness }) => slowness)).toEqual([1, 1, 1]);
  expect(readOffers(run).slow.isReverse).toBe(false);
  expect(readActionMarks(run, []).at(-1)?.label).toBe("Speed up the machines");
});

test("a picture that is stepped through tells it and its cure at their instants", () => {
  run.restore(start);
  const told = ["overheat", "cool"].map((kind) => {
    giveInput(run.world, { kind, target: "n1" } as unknown as Action);
    run.advance(run.world.nowUs + 1, Infinity);
    return faultsNow(run).join();
  });
  expect(told).toEqual([expect.stringMatching(/n1,? overheated\.$/), "Machine n1 cooled down."]);
});
