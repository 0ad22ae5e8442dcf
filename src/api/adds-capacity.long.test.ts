// A variable that declares the direction in which it adds capacity, in the service templates of both languages.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { summarizePlatform } from "#mabeam/platform/index.ts";
import { runPlatform } from "./testkit/platform.ts";
import { scenarioOfElixir } from "./user-code/elixir/load-elixir.ts";
import { loadCode } from "./user-code/load.ts";

const TYPESCRIPT = readFileSync("examples/request-service.ts", "utf8");
const ELIXIR = readFileSync("examples/request-service.ex", "utf8");
const SURGE_US = 5_000_000;

function edit(text, ...replacements) {
  for (const [old, next] of replacements) {
    expect(text).toContain(old);
    text = text.replace(old, next);
  }
  return text;
}

const inTypeScript = async (fields, ...edits) =>
  loadCode({ fileName: "service.ts", text: edit(TYPESCRIPT, ['load: "app.sent",', fields], ...edits) });

const inElixir = (options) =>
  scenarioOfElixir({
    fileName: "service.ex",
    text: edit(ELIXIR, ['tune: ["app.workers": App.workers()]', options]),
  });

const tune = (keys) => `tune: ["app.workers": [initial: 3, min: 2, max: 64, ${keys}]]`;

const variables = (fields) => `settings: ["app.workers": App.workers()],
  variables: [[name: :workers, setting: "app.workers", objective: [metric: "app.latency_ms"], ${fields}]]`;

const HIGHER = 'load: "app.sent", addsCapacity: "higher",';

/** The setting divides 192 workers, so a lower value gives more of them. */
const AS_DIVISOR = [
  ['Number(settings["app.workers"])', 'Math.ceil(192 / Number(settings["app.workers"]))'],
  ["...WORKERS,", "initial: 64, min: 3, max: 96,"],
];

async function runSurge(scenario) {
  const { run } = await runPlatform(scenario, {
    until: "9s",
    faults: `at ${SURGE_US / 1e6} s: configure app.traffic = 5`,
    parameters: { nodes: 5, trialEveryTasks: 2 },
  });
  const summary = summarizePlatform(run.world.nodes, run.world);
  return { ...summary, lost: summary.objectives.find(({ id }) => id === "in_time").total.bad };
}

test.each([
  ['addsCapacity: "higher"', () => inTypeScript(HIGHER), "workers.up_to", 64],
  [
    'addsCapacity: "lower"',
    () => inTypeScript('load: "app.sent", addsCapacity: "lower",', ...AS_DIVISOR),
    "workers.down_to",
    3,
  ],
  ["adds_capacity in tune", () => inElixir(tune("adds_capacity: :higher")), "workers.up_to", 64],
  [
    "adds_capacity in variables",
    () => inElixir(variables('load: "app.sent", adds_capacity: :higher')),
    "workers.up_to",
    64,
  ],
])(
  "with %s, a range is agreed at the start, and the first surge needs no trial",
  async (_, load, name, bound) => {
    const { proposals, ranges, moves, lost } = await runSurge(await load());
    expect(proposals[0]).toMatchObject({ variable: name, value: bound, outcome: "accepted" });
    expect(ranges).toMatchObject([{ variable: "workers", bound }]);
    const [{ from, value, atUs }] = moves;
    expect(Math.sign(value - from)).toBe(Math.sign(bound - from));
    expect(atUs - SURGE_US).toSatisfy((us) => us > 0 && us < 1_000_000);
    expect(lost).toBeLessThan(100);
  },
);

test("without it, the first surge is left to the trials", async () => {
  const { moves, lost } = await runSurge(await inTypeScript('load: "app.sent",'));
  expect(moves).toBeUndefined();
  expect(lost).toBeGreaterThan(200);
});

test("a load that counts three rows for each request is not taken for a backlog", async () => {
  const scenario = await inTypeScript(
    'load: "app.rows", addsCapacity: "higher",',
    ['recordMetric(ctx, "app.sent");', '$& recordMetric(ctx, "app.rows", 3);'],
    ["metrics: {", '$& "app.rows": { kind: "counter", title: "Rows" },'],
    ["initial: 3,", "initial: 30,"],
  );
  const { run } = await runPlatform(scenario, { until: "12s", parameters: { nodes: 5, trialEveryTasks: 2 } });
  const { moves, rollbacks, variables } = summarizePlatform(run.world.nodes);
  expect([moves, rollbacks]).toEqual([undefined, []]);
  expect(variables.workers.value).toBeLessThan(30);
});

test("a service that is overloaded from its start is relieved by the controller", async () => {
  const scenario = await inTypeScript(HIGHER, ["SECOND = 15", "SECOND = 75"]);
  const { run } = await runPlatform(scenario, { until: "3s", parameters: { nodes: 5, trialEveryTasks: 2 } });
  expect(summarizePlatform(run.world.nodes).moves.at(-1).value).toBeGreaterThan(6);
});

test.each([
  ['load: "app.sent", addsCapacity: true,', "addsCapacity must be one of higher, lower; got true"],
  ['load: "app.sent", addCapacity: "higher",', "did you mean addsCapacity?"],
  ['addsCapacity: "higher",', "addsCapacity needs load"],
  [`${HIGHER} candidates: () => 4,`, "addsCapacity needs the type float or integer, without candidates"],
])("TypeScript refuses %s", async (fields, message) => {
  await expect(inTypeScript(fields)).rejects.toThrow(message);
});

test.each([
  [tune("adds_capacity: :more"), "adds_capacity must be one of higher, lower; got more"],
  [tune("add_capacity: :higher"), /has no option add_capacity; there are: .*adds_capacity/],
  [
    'tune: ["app.mode": [initial: :a, choices: [:a, :b], adds_capacity: :higher]]',
    "adds_capacity needs the type float or integer",
  ],
  [
    'tune: ["app.a": [initial: 1, max: 4, adds_capacity: :higher], "app.b": [initial: 1, max: 4, adds_capacity: :lower]]',
    "variable b: a adds capacity too",
  ],
  [variables("adds_capacity: :higher"), "adds_capacity needs load"],
  [variables('load: "app.sent", add_capacity: :higher'), "did you mean adds_capacity?"],
])("Elixir refuses %s", async (options, message) => {
  await expect(inElixir(options).then(runSurge)).rejects.toThrow(message);
});

test("it is refused where nothing counts the answers", async () => {
  const text = edit(readFileSync("examples/tuned-cache.ex", "utf8"), [
    "scale: :log,",
    '$& load: "cache.reads", adds_capacity: :higher,',
  ]);
  const scenario = await scenarioOfElixir({ fileName: "cache.ex", text });
  await expect(runPlatform(scenario, { until: "1s" })).rejects.toThrow("nothing counts the answers");
});
