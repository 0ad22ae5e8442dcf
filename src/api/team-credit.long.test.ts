// What the cards, the timeline and the comparison tell of a user's own team beside a service.

import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { incidentCards, incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { listTimeline } from "#analysis/incident/timeline-text.ts";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import { Run } from "#analysis/run/run.ts";
import { describeVerdict } from "#analysis/variants/team-verdict.ts";
import { describeIncident } from "#dashboard/pages/overview/ui/overview-topic.tsx";
import { createOverviewView } from "#dashboard/pages/overview/view/overview-view.ts";
import { createTuningView } from "#dashboard/pages/tuning/view/tuning-view.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { voteSteps } from "#worker/views/why-vote.ts";
import { defineFeature, defineServer, noreply, started } from "../index.ts";
import { settingsOf } from "./options.ts";
import { definePlatform, propose, readVariable, recordMetric } from "./platform.ts";
import { loadCode } from "./user-code/load.ts";
import { playModel } from "./user-code/testkit/play-model.ts";

type Step = readonly [atS: number, variable: string, value: number | string];

interface Story {
  readonly steps: readonly Step[];
  readonly faults?: string;
  readonly rejects?: boolean;
  readonly hasRequests?: boolean;
  readonly parameters?: Readonly<Record<string, string>>;
}

const SURGE = "at 5 s: configure app.traffic = 5";
const TICK_US = 100_000;

/** Answers are late unless the service has two workers for each unit of traffic. */
const service = {
  server: defineServer<number>("clients", {
    init(ctx) {
      ctx.sendAfter(1_000_000, ctx.self, "tick");
      return started(1);
    },
    handleInfo(ctx, _message, traffic) {
      ctx.sendAfter(TICK_US, ctx.self, "tick");
      for (let sent = 0; sent < traffic; sent++) {
        recordMetric(ctx, "app.sent");
        recordMetric(ctx, "app.latency_ms", Number(readVariable(ctx, "workers")) >= 2 * traffic ? 50 : 900);
      }
      return noreply(traffic);
    },
  }),
  onConfig: (_ctx, settings) => Number(settings["app.traffic"]),
};

/** The first agent makes the story's proposals at their times. */
function play(
  { steps, faults = "", rejects, hasRequests = true, parameters = {} }: Story,
  untilS: number,
): Run {
  const scripted = {
    count: 3,
    everyMs: 100,
    state: 0,
    step(ctx, done, { index }) {
      const [atS = Infinity, variable, value] = steps[done] ?? [];
      if (index > 0 || ctx.now() < atS * 1e6) return done;
      propose(ctx, variable, value);
      return done + 1;
    },
    onMessage: (_ctx, _message, done) => done,
    onVote: (_ctx, _ballot, state) => ({ state, decision: rejects ? "reject" : "accept" }),
  };
  const feature = defineFeature({
    id: "app",
    defaults: { nodes: 3 },
    agents: { scripted },
    services: [service],
    settings: {
      "app.workers": { title: "Workers", initial: 3, min: 1, max: 500, isWhole: true },
      "app.traffic": { initial: 1, min: 1, max: 5 },
    },
    metrics: { "app.sent": { kind: "counter" }, "app.latency_ms": { kind: "histogram" } },
    ...(hasRequests && {
      requests: { sent: "app.sent", latency: "app.latency_ms", withinMs: 400, traffic: "app.traffic" },
    }),
    variables: [
      { name: "workers", setting: "app.workers" },
      { name: "share", type: "float", min: 0, max: 1, initial: 1 },
      { name: "policy", type: "choice", choices: ["fifo", "lifo"], initial: "fifo" },
    ],
  });
  const scenario = definePlatform({ features: [feature] });
  const run = new Run({ ...settingsOf(scenario, { faults, parameters }), isLean: false, checks: false });
  run.advance(untilS * 1e6, Number.POSITIVE_INFINITY);
  return run;
}

const tell = (story: Story, untilS = 14): string => incidentText(readIncident(play(story, untilS)));
const workers = (...pairs: [number, number][]): Step[] =>
  pairs.map(([atS, value]) => [atS, "workers", value]);

describe("the cards", () => {
  test("tell many steps as one change, with the steps that follow the harm", () => {
    const steps = workers([6, 4], [6.5, 6], [7, 8], [7.5, 10], [10, 24]);
    expect(tell({ steps, faults: SURGE })).toMatch(
      /The agents raised the workers from 3 to 24. They took 5 steps. Fixed in 3 s/,
    );
  });

  test("name two variables, a fall, and a rounded number", () => {
    const steps: Step[] = [[6, "share", 0.1 + 0.2], ...workers([7, 10])];
    expect(tell({ steps, faults: SURGE })).toContain(
      "The agents lowered share from 1 to 0.3 and raised the workers from 3 to 10.",
    );
  });

  test("tell that a team was outvoted, and give it no credit when the surge ends", () => {
    const story = {
      steps: workers([6, 10], [7, 12]),
      rejects: true,
      faults: `${SURGE}\nat 9 s: configure app.traffic = 1`,
    };
    expect(tell(story)).toMatch(
      /The agents rejected 2 proposals, the last for workers = 12. The vote was 0 for, \d against. The trouble ended/,
    );
    expect(tell({ ...story, faults: "" })).toMatch(
      /^agent_01 made 2 proposals. The agents rejected 2 .* Nothing changed.$/,
    );
  });

  test("tell the step that came just before harm, without calling it the cause", () => {
    // Within the first harmed second, a step may as well be a response.
    expect(tell({ steps: workers([5.5, 1], [9, 4]) })).toContain(
      "lowered the workers from 3 to 1, then raised that to 4.",
    );
    expect(tell({ steps: workers([4.85, 1], [9, 4]) })).toMatch(
      /^Answers became slow. Just before, the agents had lowered the workers from 3 to 1. The agents raised the workers from 1 to 4./,
    );
  });

  test("credit the repair of a value that the user has forced", () => {
    const text = tell({ steps: workers([8, 4]), faults: "at 5 s: force workers = 1" });
    expect(text).toMatch(/The agents raised the workers from 1 to 4.*Fixed in/);
  });

  test("tell a turn, a range and a choice in a service without requests", () => {
    const story = (steps: Step[]): string => tell({ steps, hasRequests: false }, 11);
    expect(story(workers([3, 9], [4, 20], [5, 12]))).toContain(
      "raised the workers from 3 to 20, then lowered that to 12.",
    );
    expect(story(workers([3, 9], [4, 2], [5, 7]))).toBe(
      "agent_01 made 3 proposals. The agents changed the workers from 3 to 7. They took 3 steps, between 2 and 9.",
    );
    expect(story([[3, "policy", "lifo"]])).toContain("The agents switched policy from fifo to lifo.");
    expect(readIncident(play({ steps: workers([3, 3]), hasRequests: false }, 11))).toBeNull();
  });

  test("count the proposers, and have no result where nothing was measured", () => {
    const incident = readIncident(play({ steps: workers([3, 9], [4, 20]), hasRequests: false }, 11));
    const cause = { ...incident.cause, proposers: ["agent_01", "agent_02"] };
    expect(incidentCards({ ...incident, cause }).map(({ title }) => title)).toEqual([
      "2 agents made 2 proposals.",
      "The agents raised the workers from 3 to 20.",
    ]);
  });

  test("name the autoscaler's problem, and tell no capacity beside a later value", async () => {
    const plan = "at 3.4 s: configure app.traffic = 5\nat 7 s: configure app.traffic = 1";
    const text = readFileSync("examples/agents/autoscaler.ex", "utf8");
    const { run } = await playModel("autoscaler.ex", text, { seconds: 6.9, plan });
    expect(incidentText(readIncident(run))).toMatch(/could answer only \d+ .* Capacity rose to/);
    run.advance(11e6, Infinity);
    expect(incidentText(readIncident(run))).not.toContain("Capacity");
    expect(describeIncident(readIncident(run)).replace(/\s/g, " ")).toMatch(
      /^Traffic went to 5 times the normal rate. The agents raised the workers from 3 to \d+. No request failed. Traffic returned to normal at 7.0 s. The value of workers is now 3.$/,
    );
  });

  test("do not say that nothing changed once the run has dropped the steps", () => {
    const later = Array.from({ length: 105 }, (_, at): Step => [13 + at / 5, "workers", 20 + at]);
    const [incident] = readIncidents(play({ steps: [...workers([6, 10]), ...later], faults: SURGE }, 36));
    expect(incidentText(incident)).toContain("The run no longer keeps the votes of that time.");
  });

  test("say that tuning is off, and the team's proposals open no vote", () => {
    const run = play({ steps: workers([6, 10]), faults: SURGE, parameters: { tuning: "off" } }, 9);
    expect(incidentText(readIncident(run))).toContain("Tuning is off, so the agents change nothing.");
    expect(run.scoreboard.proposals.size).toBe(0);
  });
});

test("a timeline has the team's steps", () => {
  const run = play({ steps: workers([7, 10]), faults: `${SURGE}\nat 6 s: kill n2:agent_02` }, 10);
  expect(listTimeline(readIncident(run).timeline).join("\n")).toMatch(
    /At 7.\d s: The agents raised the workers from 3 to 10./,
  );
});

test("the Overview has the team's variable, and the traffic or else the counters", () => {
  const show = (hasRequests: boolean) =>
    createOverviewView().render(play({ steps: workers([2, 5]), hasRequests }, 4), { playing: false }, {})
      .data;
  const [served, counted] = [show(true), show(false)];
  for (const { variable } of [served, counted]) expect(variable).toMatchObject({ value: 5, previous: 3 });
  expect(served.offers.traffic.title).toBe("5× traffic");
  expect(served.chart).toMatchObject({
    subject: { kind: "traffic" },
  });
  expect(counted.chart.subject.counters[0].points.at(-1)).toEqual([4, 30]);
});

test("the Tuning page treats the team's variable as live, so that it gets a band and totals", () => {
  const { data } = createTuningView().render(play({ steps: workers([2, 5]) }, 4), { playing: false }, {});
  expect(data).toMatchObject({ variable: { name: "workers", isLive: true }, seconds: { length: 4 } });
});

test("a team without a service or objectives still votes when tuning is off", async () => {
  const text = `import { defineFeature } from "mabeam-live"; import { definePlatform, propose } from "mabeam-live/platform";
    export default definePlatform({ features: [defineFeature({ id: "model",
      variables: [{ name: "share", type: "float", min: 0, max: 1, initial: 1 }],
      agents: { voter: { count: 3, state: 0, onMessage: (_ctx, _message, steps) => steps,
        step(ctx, steps, { index }) { if (index === 0 && steps === 1) propose(ctx, "share", 0.5); return steps + 1; } } } })] });`;
  const { run } = await playModel("voters.ts", text, { seconds: 4, parameters: { tuning: "off" } });
  expect(run.scoreboard.proposals.size).toBe(1);
});

test("a team without variables has no parameter tuning", () => {
  const text = readFileSync("examples/agents/traders.ts", "utf8");
  const namesOf = (scenario): string[] => scenario.parameters.map(({ name }) => name);
  const idle = defineFeature({ id: "idle", agents: { idle: { count: 1, state: 0, step: () => 0 } } });
  expect(namesOf(definePlatform({ features: [idle] }))).not.toContain("tuning");
  expect(namesOf(loadCode({ fileName: "traders.ts", text }))).toContain("tuning");
});

test.each([
  [0, 0, 0, "No request was late or failed in any of the three runs."],
  [100, 101, 102, "All three runs had about as many late or failed requests."],
  // The Tuning page takes these differences for chance too.
  [2, 0, 40, "All three runs had about as many late or failed requests."],
  [1_080, 1_000, 1_050, "All three runs had about as many late or failed requests."],
  [0, 470, 4744, "Your agents had the fewest late or failed requests."],
  [100, 101, 900, "Your agents and the built-in tuner had the fewest late or failed requests."],
  [
    500,
    100,
    900,
    "The built-in tuner had the fewest late or failed requests. Your agents had fewer than the run without tuning.",
  ],
  [
    900,
    100,
    900,
    "The built-in tuner had the fewest late or failed requests. Your agents had about as many as the run without tuning.",
  ],
  [
    900,
    100,
    0,
    "The run without tuning had the fewest late or failed requests. Your agents had more than the built-in tuner.",
  ],
  [900, 0, 0, "The built-in tuner and the run without tuning had the fewest late or failed requests."],
])("the verdict on %i, %i and %i lost requests", (team, builtIn, untuned, verdict) => {
  expect(describeVerdict({ team, builtIn, untuned })).toBe(verdict);
});

test("the autoscaler's rivals are the example service with and without its built-in tuner", async () => {
  const compare = async (file: string) => {
    const words = [
      "run",
      file,
      "--faults",
      "examples/surge.txt",
      "--until",
      "21s",
      "--compare-untuned",
      "--json",
    ];
    return JSON.parse((await runCommand(process.cwd(), words)).stdout);
  };
  const folder = mkdtempSync(join(tmpdir(), "team-credit-"));
  const example = readFileSync("examples/agents/autoscaler.ex", "utf8");
  const objective =
    'load: "app.sent", metric: "mean response time (ms)", objective: [metric: "app.latency_ms"]';
  writeFileSync(
    join(folder, "service.ex"),
    example.slice(example.indexOf("defmodule App do")).replace("scale: :log", `$&, ${objective}`),
  );
  const { lateOrFailed } = await compare("examples/agents/autoscaler.ex");
  // The same service with the same clients, and with the built-in agents.
  const { comparison } = await compare(join(folder, "service.ex"));
  const { tuned, untuned } = comparison.find(({ id }) => id === "in_time");
  expect(lateOrFailed).toMatchObject({ builtIn: tuned.bad, untuned: untuned.bad });
  expect(lateOrFailed.team).toBeLessThan(tuned.bad);
});

test.each([
  ['listAgents(ctx, "idle")', false],
  ['sendToAgent(ctx, "agent_30", "hello")', false],
  ['sendToAgent(ctx, "agent_01", "hello")', true],
])("a service that calls %s is compared with the built-in tuner: %s", async (call, isCompared) => {
  const file = join(mkdtempSync(join(tmpdir(), "team-")), "service.ts");
  const team = `variables: [{ name: "workers", setting: "app.workers" }],
    agents: { idle: { count: 30, state: 0, onMessage: () => 0 } } });\n`;
  const text = readFileSync("examples/request-service.ts", "utf8")
    .replace("import { definePlatform,", "import { listAgents, sendToAgent, definePlatform,")
    .replace('recordMetric(ctx, "app.sent");', `$& ${call};`)
    .replace(/variables: \[[\s\S]*(?=export default)/, team);
  writeFileSync(file, text);
  const { stdout } = await runCommand(process.cwd(), ["run", file, "--until", "3s", "--compare-untuned"]);
  expect(stdout).toContain(
    isCompared ? "Built-in tuner: 0 late or failed" : "The built-in tuner is left out",
  );
});

test("Why? and the narration claim no test or measurement for a team's vote", () => {
  const run = play({ steps: workers([3, 10]) }, 5);
  const events = eventsOfNames(run.domain, "variables.proposal_opened", "variables.vote_cast");
  const told = ["novice", "operator"].flatMap((level) =>
    events.map((event) => tellEvent(event, String, level, run.world)),
  );
  const text = [...voteSteps(run.world, events[0].data.proposal), ...told].join("\n");
  expect(text).toMatch(/The agents voted on .*10\.[\s\S]* proposes [\s\S]* votes for /);
  expect(text).not.toMatch(/compared|test|evaluate|measure|gave no reason|Messung|probieren/);
});
