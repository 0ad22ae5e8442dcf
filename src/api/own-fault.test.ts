// An action with a cure is a fault like the built-in ones: it is marked, offered for repair, and told on the cards.

import { expect, test } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { incidentLines } from "#cli/summary-brief.ts";
import { readOffers } from "#dashboard/pages/shared/view/offers.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { defineFeature, defineServer, started } from "../index.ts";
import { definePlatform } from "./platform.ts";
import { runPlatform } from "./testkit/platform.ts";

const server = defineServer("printer", { init: () => started("ready") });
const jam = { title: "Jam the printer", mark: "jammed", run: () => "jammed", cure: () => "ready" };
const platformWith = (actions: object, agentActions: object = {}) =>
  definePlatform({
    features: [
      defineFeature({
        id: "office",
        services: [{ server, actions }],
        agent: { state: 0, actions: agentActions },
      }),
    ],
  });

test("it stands until its cure or the end of its process, and not at all if it was refused", async () => {
  const scenario = platformWith(
    { jam, smash: { ...jam, whyRefused: () => "it is too sturdy" } },
    { tire: { mark: "tired", run: () => 1, cure: () => 0 } },
  );
  const faults = [
    "at 1 s: jam on n1 for 1 s",
    "at 1 s: jam on n2",
    "at 1 s: jam on n3",
    "at 1 s: smash on n1",
    "at 1 s: tire on agent_01",
    "at 2.5 s: kill n3:printer",
  ];
  const { run } = await runPlatform(scenario, { until: "3s", faults });
  expect(run.world.nodes.map((node) => readServerState(node, "printer"))).toEqual([
    "ready",
    "jammed",
    "ready",
  ]);
  expect(
    run.faults
      .filter(({ cure }) => cure)
      .map(({ label, toUs }) => [label, toUs && Math.round(toUs / 1e5) / 10])
      .sort(),
  ).toEqual([
    ["agent_01 tired", null],
    ["n1 jammed", 2],
    ["n2 jammed", null],
    ["n3 jammed", 2.5],
  ]);
  expect(readClusterPicture(run).nodes.map(({ marks }) => marks)).toEqual([
    ["agent_01 tired"],
    ["jammed"],
    undefined,
  ]);
  expect(readOffers(run).cures.map(({ action }) => action)).toEqual(
    expect.arrayContaining([
      { kind: "cure_jam", target: "n2" },
      { kind: "cure_tire", target: "agent_01" },
    ]),
  );
  expect(incidentLines(run).join(" ")).toMatch(/“n2 jammed” is still on/);
});

test("a mark without a cure, and a cure whose name is taken, are refused by name", () => {
  expect(() => platformWith({ jam: { ...jam, cure: undefined } })).toThrow(
    /jam has a mark, so it needs a cure/,
  );
  expect(() => platformWith({ jam, cure_jam: { run: jam.cure } })).toThrow(/cure_jam; rename/);
});
