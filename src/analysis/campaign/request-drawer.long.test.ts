import { expect, it } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { PHASES } from "#testing/testkit/sim/bug-seeds.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { outcomesOf } from "../run/input-outcomes.ts";
import { Run } from "../run/run.ts";
import { Convergence, unansweredIn } from "./convergence.ts";
import { RequestDrawer, requestsOf } from "./request-drawer.ts";
import { replaySeed, runSeed } from "./seed-run.ts";

/** What the drawers of many seeds would do to this one world, without doing it. */
function drawnKinds(world, seeds: number): Set<string> {
  const kinds = new Set<string>();
  for (let seed = 0; seed < seeds; seed++) {
    const drawer = new RequestDrawer(
      { seed, scenario: world.scenario, parameters: world.parameters },
      8_000_000,
      250_000,
    );
    for (let i = 0; i < 4 && drawer.nextUs < Infinity; i++)
      for (const { kind } of drawer.injection(world)[0].arm(world)()) kinds.add(kind);
  }
  return kinds;
}

it("every request of every scenario is drawn, with a target and values that the scenario takes", () => {
  const drawn = new Set<string>();
  for (const scenario of SCENARIOS) {
    if (requestsOf({ scenario }).every(({ kind }) => drawn.has(kind))) continue;
    const run = openRun(scenario.id, 1, { isLean: true, checks: false });
    run.advance(1_500_000, Infinity);
    for (const kind of drawnKinds(run.world, 200)) drawn.add(kind);
    // Sharing can be stopped only once it has started.
    if (scenario.id !== "learning-together") continue;
    giveInput(run.world, { kind: "start_sharing", target: "network" });
    run.advance(1_600_000, Infinity);
    for (const kind of drawnKinds(run.world, 200)) drawn.add(kind);
  }
  const kinds = new Set(SCENARIOS.flatMap((scenario) => requestsOf({ scenario }).map(({ kind }) => kind)));
  expect([...kinds]).toEqual(expect.arrayContaining(["stop_agent", "set_config", "roll_back_model"]));
  expect([...kinds].filter((kind) => !drawn.has(kind))).toEqual([]);
});

it("the requests of an added feature are drawn more often than their share of all kinds", () => {
  const run = openRun(
    "platform",
    1,
    optionsFor("platform", 1, { with: "federated", nodes: 3, agentsPerNode: 1 }),
  );
  run.advance(1_500_000, Infinity);
  const { scenario, parameters } = run.world;
  const own = scenario.features[0].actions.map(({ kind }) => kind);
  const seedsWithOwn = (given) =>
    Array.from(
      { length: 100 },
      (_, seed) => new RequestDrawer({ seed, scenario, parameters: given }, 8e6, 250e3),
    )
      .filter(({ nextUs }) => nextUs < Infinity)
      .map((drawer) =>
        Array.from({ length: 20 }, () => drawer.injection(run.world)[0].arm(run.world)()).flat(),
      )
      .filter((actions) => actions.some(({ kind }) => own.includes(kind))).length;
  expect(seedsWithOwn(parameters)).toBeGreaterThan(Math.max(35, 1.5 * seedsWithOwn({})));
});

it.each([8_000, 1_000, 350])(
  "a link that is drawn %i ms before the heal has several outages, which end by then",
  (leftMs) => {
    const { world } = openRun("edge", 1, { isLean: true, checks: false });
    const { scenario, parameters } = world;
    const links = Array.from({ length: 400 }, (_, seed) => {
      const drawer = new RequestDrawer({ seed, scenario, parameters }, 1_000 * leftMs, 250e3);
      return drawer.nextUs < Infinity ? drawer.injection(world)[0].arm(world)() : [];
    })
      .flat()
      .filter(({ kind }) => kind === "intermittent_coverage");
    expect(links.filter(({ count }) => count > 1).length).toBeGreaterThan(1);
    for (const { count, offlineMs, onlineMs } of links)
      expect(count * offlineMs + (count - 1) * onlineMs).toBeLessThanOrEqual(leftMs);
  },
);

it("a cluster converges after an intermittent link", () => {
  const options = optionsFor("edge", 4, scenarioNamed("edge").campaignParameters);
  const { faults, violation } = runSeed({ ...options, defects: [], ...PHASES });
  expect(faults.some(({ action }) => action.kind === "intermittent_coverage" && action.count > 1)).toBe(true);
  expect(violation).toBeUndefined();
});

it("a campaign fails a request that is never answered", () => {
  const options = optionsFor("letters", 1);
  const mute = {
    kind: "ask",
    role: "order",
    target: "world",
    fields: [],
    phrases: [{ words: "ask" }],
    apply() {},
  };
  const violationWith = (reportsOutcome: boolean) =>
    replaySeed(
      {
        ...options,
        scenario: { ...options.scenario, actions: [{ ...mute, reportsOutcome }] },
        defects: [],
        faultsUs: 1e6,
        healthyUs: 4e6,
      },
      [{ atUs: 500_000, action: { kind: "ask", target: "network" } }],
    ).violation;
  expect(violationWith(true)).toMatchObject({ checker: "converges_requests" });
  expect(violationWith(false)).toBeUndefined();
});

it("a migration may wait for its agent's vote, and ends with the proposal", () => {
  const options = { ...optionsFor("weighted-voting", 20), defects: [], faultsUs: 8e6, healthyUs: 6e6 };
  const faults = [
    { atUs: 566_381, action: { kind: "crash_node", target: "n2", storage: "lost_unsynced" } },
    { atUs: 1_554_879, action: { kind: "crash_node", target: "n3", storage: "corrupt" } },
    { atUs: 1_742_498, action: { kind: "migrate_agent", target: "agent_01", to: ["n3"] } },
  ];
  const { violation, inputs } = replaySeed(options, faults);
  expect(violation).toBeUndefined();
  const run = new Run({ ...options, inputs });
  const pendingAt = (us: number) => {
    run.advance(us, Infinity);
    return outcomesOf(run).find(({ status }) => status === "pending")?.action.kind;
  };
  expect([pendingAt(12e6), pendingAt(13e6)]).toEqual(["migrate_agent", undefined]);
});

it("only a migration whose agent owes a vote on an open proposal is exempt", () => {
  const run = openRun("platform", 42, { checks: false });
  run.advance(1_000_000, Infinity);
  const owing = "agent_01";
  giveInput(run.world, { kind: "suspend_process", target: `n1:${owing}` });
  giveInput(run.world, { kind: "propose", target: "batch_size", value: 128 });
  const stepUntil = (isReached) => {
    while (!readVariables(run.world.nodes).proposals.some(isReached) && run.world.nowUs < 20e6)
      run.advance(run.world.nowUs + 1_000, Infinity);
    return readVariables(run.world.nodes).proposals.find(isReached);
  };
  const isExempt = (...actions) => {
    const notes = actions.map((action, number) => ({ number, record: { atUs: 0, action } }));
    const reports = { about: () => undefined };
    return unansweredIn({ world: run.world, notes, skipped: [], reports })[0].isPaused;
  };
  const migrate = (target) => ({ kind: "migrate_agent", target, to: ["n2"] });
  const { id, votes } = stepUntil(({ state, votes }) => state === "open" && votes.length > 0);
  const stop = { kind: "stop_agent", target: owing };
  expect(isExempt(migrate(owing), stop)).toBe(true);
  expect(isExempt(stop, migrate(owing))).toBe(false);
  expect(isExempt(migrate(votes[0].agent))).toBe(false);
  expect(isExempt(migrate("agent_99"))).toBe(false);
  expect(isExempt({ ...migrate(owing), to: ["n1"] })).toBe(false);
  const ended = stepUntil((one) => one.id === id && one.state !== "open");
  expect(ended.votes.map(({ agent }) => agent)).not.toContain(owing);
  expect(isExempt(migrate(owing))).toBe(false);
});

it("a wait by design pauses a complaint's clock, and does not reset it", () => {
  const run = openRun("letters", 1);
  const convergence = new Convergence();
  const isOverdue = [false, false, true, true, false, false].map((isPaused, second) => {
    run.advance((second + 1) * 1e6, Infinity);
    return (
      convergence.look(run.world, [{ checker: "c", key: "", graceUs: 2e6, text: "", isPaused }]) !== undefined
    );
  });
  expect(isOverdue).toEqual([false, false, false, false, false, true]);
});

it("a campaign gives requests in some seeds, and faults alone in the others", () => {
  const hasRequests = [1, 2, 3, 4, 5, 6].map((seed) => {
    const options = optionsFor("letters", seed);
    const ask = {
      kind: "ask",
      role: "order",
      target: "world",
      fields: [],
      phrases: [{ words: "ask" }],
      apply() {},
    };
    const scenario = { ...options.scenario, actions: [ask] };
    const { faults } = runSeed({
      ...options,
      scenario,
      defects: [],
      faultsUs: 1.5e6,
      healthyUs: 1e5,
      meanGapUs: 5e5,
    });
    return faults.some(({ action }) => action.kind === "ask");
  });
  expect(new Set(hasRequests)).toEqual(new Set([true, false]));
});

it("an action is exempt only while a variable that it declares has an open proposal", () => {
  const run = new Run(optionsFor("security", 42, { agentsPerNode: 1, trialEveryTasks: 0 }));
  const isExempt = (action) => {
    const notes = [{ number: 0, record: { atUs: 0, action } }];
    return unansweredIn({ world: run.world, notes, skipped: [], reports: { about: () => undefined } })[0]
      .isPaused;
  };
  const proposal = { kind: "propose", target: "batch_size", value: 128 };
  const forgery = { kind: "forge_votes", target: "learning_rate", value: 0.1 };
  const waiting = [
    { ...proposal, kind: "propose_as", user: "bob" },
    { ...forgery, also: ["batch_size=4"] },
  ];
  run.advance(1_000_000, Infinity);
  expect(waiting.map(isExempt)).toEqual([false, false]);
  giveInput(run.world, proposal);
  while (readVariables(run.world.nodes).proposals.length === 0 && run.world.nowUs < 2e6)
    run.advance(run.world.nowUs + 1_000, Infinity);
  expect([...waiting, proposal, forgery].map(isExempt)).toEqual([true, true, false, false]);
});
