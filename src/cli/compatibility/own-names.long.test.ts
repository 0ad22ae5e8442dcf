// @module-tag gate
/** A user's name wins over a built-in one. The names come from today's catalog, so a new one is tested as soon as it exists. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import { clusterOf } from "#api/define-checker.ts";
import { definePlatform, readParameter } from "#api/platform.ts";
import { runPlatform } from "#api/testkit/platform.ts";
import { playTeam } from "#api/user-code/elixir/testkit/play-team.ts";
import { writePhrase } from "#beam/world/faults/phrases.ts";
import { readPhrase } from "#beam/world/faults/read-phrase.ts";
import { defaultsOf } from "#beam/world/parameter-defaults.ts";
import { ALL_ACTIONS, allActionsFor } from "#catalog/actions.ts";
import { foldersOf, HOSTS_OF_CODE } from "#catalog/folders.ts";
import { PLATFORM_FEATURES } from "#catalog/generated/features.ts";
import { SCENARIO_FOLDERS } from "#catalog/generated/folders.ts";
import { firstPageOfRun, pagesOf } from "#dashboard/state/navigation/index.ts";
import { loadElixir } from "#elixir/index.ts";
import { compileForPlatform } from "#elixir/platform/index.ts";
import { platform } from "#scenarios/platform/scenarios/platform.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { faultFacade } from "#worker/fault-facade.ts";
import { inputFacts } from "#worker/input-facts.ts";
import { defineFeature, measureScenario } from "../../index.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-names-"));
afterAll(() => rmSync(folder, { recursive: true }));

const SMALL = { nodes: 1, agentsPerNode: 1 };
const statesOf = (run, id = "mine") => clusterOf(run.world, undefined).agentStates(id);

describe("a user's action", () => {
  const kinds = ALL_ACTIONS.kinds;
  const withActions = (actions, builtIn = []) =>
    definePlatform({
      features: [defineFeature({ id: "mine", agent: { state: [], actions } }), ...builtIn],
    });

  it("is planned, narrated and replayed with its own fields", async () => {
    expect(kinds).toEqual(expect.arrayContaining(["crash_node", "propose", "set_limit"]));
    const action = `{ fields: { size: { initial: 1, min: 0, max: 9 } }, run: (_ctx, { size }, sum) => sum + size }`;
    writeFileSync(
      join(folder, "actions.ts"),
      `import { defineFeature } from "mabeam-live";
      import { definePlatform } from "mabeam-live/platform";
      const actions = Object.fromEntries(${JSON.stringify(kinds)}.map((kind) => [kind, ${action}]));
      const mine = defineFeature({ id: "mine", defaults: ${JSON.stringify(SMALL)}, agent: { state: 0, actions } });
      export default definePlatform({ features: [mine, "serving", "learning-together"] });`,
    );
    const lines = kinds.map((kind) => `at 1 s: ${kind} on agent_01 size 2`);
    writeFileSync(join(folder, "plan.txt"), [...lines, "at 9 s: set_limit on agent_01 size 3"].join("\n"));
    const given = ["actions.ts", "--faults", "plan.txt", "--until", "3s"];
    const first = await runCommand(folder, ["run", ...given, "--summary"]);
    expect(first.stdout).toContain(`actions: ${kinds.length} done`);
    expect(first.stdout).toContain("at 9 s, set_limit on agent_01 size 3");
    const story = await runCommand(folder, ["export", ...given, "--format", "html"]);
    for (const kind of kinds) expect(story.stdout).toContain(`${kind} on agent_01 size 2`);
    const journal = await runCommand(folder, ["export", ...given, "--format", "journal"]);
    writeFileSync(join(folder, "actions.json"), journal.stdout);
    const again = await runCommand(folder, ["run", "--input", "actions.json", "--allow-code"]);
    expect(again.stdout).toContain("equal to the journal's hash");
  });

  it("wins a phrase of a built-in action, also on the page", async () => {
    const phrase = "move {target} to the interest {interest}";
    const line = "move agent_01 to the interest speed";
    expect(readPhrase(line, ALL_ACTIONS)).toMatchObject({ value: { kind: "move_to_interest" } });
    const move = { phrase, fields: { interest: "cost" }, run: (_ctx, { interest }) => [interest] };
    const options = { until: "2s", parameters: SMALL, faults: [`at 1 s: ${line}`] };
    const { run } = await runPlatform(withActions({ move }), options);
    expect([outcomesOf(run)[0].status, statesOf(run)]).toEqual(["done", { agent_01: ["speed"] }]);
    const plan = faultFacade.with(inputFacts(run).customActions).read(options.faults[0]);
    expect(plan).toMatchObject({ value: [{ action: { kind: "move" } }] });
  });

  it("leaves the meaning of every built-in phrase as it is", () => {
    const near = (verb) => [`${verb}_it`, { phrase: `${verb} {target} gently`, run: () => [] }];
    const actions = allActionsFor(
      withActions(Object.fromEntries(["wave", "heal", "kill", "crash"].map(near))),
    );
    const TARGETS = {
      node: "n1",
      link: "n1-n2",
      process: "n1:a",
      module: "n1:a",
      variable: "x",
      agent: "agent_01",
    };
    for (const spec of ALL_ACTIONS.specs)
      for (const { when } of spec.phrases) {
        const fields = Object.fromEntries(spec.fields.map(({ name, initial }) => [name, initial]));
        const line = writePhrase(
          { kind: spec.kind, target: TARGETS[spec.target] ?? "network", ...fields, ...when },
          spec,
        );
        expect(readPhrase(line, actions), line).toEqual(readPhrase(line, ALL_ACTIONS));
      }
  });
});

it.each(PLATFORM_FEATURES.map(({ id }) => id))(
  "a user's feature %s gets nothing of the built-in one",
  async (id) => {
    const scenario = definePlatform({
      features: [defineFeature({ id, agent: { state: 7 } })],
    });
    const { run } = await runPlatform(scenario, { until: "1s", parameters: { ...SMALL, with: id } });
    expect(statesOf(run, id)).toEqual({ agent_01: 7 });
    expect(foldersOf({ scenario: "platform", features: run.world.scenario.features })).toEqual(["platform"]);
  },
);

it.each([...SCENARIO_FOLDERS.keys()].filter((id) => !HOSTS_OF_CODE.includes(id)))(
  "a user's scenario %s runs, and has no pages of the built-in one",
  async (id) => {
    writeFileSync(
      join(folder, "scenario.ts"),
      `import { defineScenario } from "mabeam-live";
    export default defineScenario({ id: "${id}", nodes: 1, children: [] });`,
    );
    const given = ["scenario.ts", "--until", "1s"];
    const { stdout } = await runCommand(folder, ["export", ...given, "--format", "journal"]);
    const { scenario, parameters } = JSON.parse(stdout);
    expect([scenario, Object.keys(parameters)]).toEqual([id, ["code"]]);
    writeFileSync(join(folder, "scenario.json"), stdout);
    const again = await runCommand(folder, ["run", "--input", "scenario.json", "--allow-code"]);
    expect(again.stdout).toContain("equal to the journal's hash");
    expect(pagesOf({ scenario, parameters })).toEqual(pagesOf({ scenario: "mine", parameters }));
    expect(firstPageOfRun({ scenario, parameters })).toBe("stage");
  },
);

describe("a user's parameter", () => {
  /** What a run shows if the user's feature has a text parameter of each name. */
  async function observe(names: readonly string[], builtIn: readonly string[] = []) {
    const parameters = Object.fromEntries(names.map((name) => [name, "on"]));
    const agent = { state: [], onStart: (ctx) => names.map((name) => readParameter(ctx, name)) };
    const features = [defineFeature({ id: "mine", parameters, agent }), ...builtIn];
    const options = {
      until: "1s",
      parameters: { ...defaultsOf(platform.parameters), ...parameters, [names[0]]: "given" },
    };
    const { run } = await runPlatform(definePlatform({ features }), options);
    const { events, scenario, nodes } = run.world;
    return { events, read: statesOf(run).agent_01, summary: scenario.summarize(nodes, run.world) };
  }

  it("is read by the user's code, while the platform keeps its default", async () => {
    // These two change how the platform is built, and have tests of their own.
    const names = platform.parameters
      .map(({ name }) => name)
      .filter((name) => !["tuning", "with"].includes(name));
    expect(names).toEqual(expect.arrayContaining(["nodes", "data", "protocol", "split"]));
    for (const ordered of [names, names.toReversed()]) {
      const seen = await observe(ordered);
      expect(seen.read).toEqual(["given", ...names.slice(1).map(() => "on")]);
      expect(seen).toEqual(await observe(names.map((_, at) => `mine${at}`)));
    }
  });

  it("hides those of a built-in feature in the same way", async () => {
    const names = PLATFORM_FEATURES.find(({ id }) => id === "serving").parameters.map(({ name }) => name);
    expect(await observe(names, ["serving"])).toEqual(
      await observe(
        names.map((_, at) => `mine${at}`),
        ["serving"],
      ),
    );
  });

  it("can count a team", async () => {
    const feature = defineFeature({
      id: "mine",
      parameters: { split: 3 },
      agents: { bee: { count: "split", state: 0 } },
    });
    const builtIn = {
      id: "later",
      title: "",
      summary: "",
      parameters: [{ name: "split", title: "", initial: 1 }],
    };
    const scenario = definePlatform({ features: [{ ...feature, needs: [...feature.needs, builtIn] }] });
    const agents = (cluster) => Object.keys(cluster.agentStates("mine")).length;
    const { metrics } = await measureScenario(scenario, { seeds: 1, until: "1s", metrics: { agents } });
    expect(metrics.agents.median).toBe(3);
  });

  it("cannot be the list of a run's features", () => {
    expect(() => defineFeature({ id: "mine", parameters: { with: 1 } })).toThrow("lists a run's features");
  });
});

describe("a user's Elixir function", () => {
  it("wins over one of the platform's API", async () => {
    const team = await playTeam(`defmodule MABEAM.Events do
        def emit_agent_event(_agent, _type, _data), do: :mine
      end
      defmodule Bee do
        use MABEAM.Agent, count: 1, nodes: 1
        def init(agent), do: MABEAM.Events.emit_agent_event(agent.name, :born, %{})
      end`);
    expect(team.agentsAt(1)[0].fields.state).toBe(":mine");
  });

  it("wins over a later one of use MABEAM.Agent, whether it is defined or imported", async () => {
    const team = (body: string): string => `defmodule Helpers do
        def later, do: :imported
      end
      defmodule Bee do
        import Helpers
        use MABEAM.Agent, count: 1, nodes: 1
        ${body}
      end`;
    const { program } = compileForPlatform(await loadElixir(), []);
    const { functions } = program.offered("Elixir.MABEAM.Agent");
    functions.set("later/0", { ...functions.get("now_ms/0"), name: "later" });
    onTestFinished(() => void functions.delete("later/0"));
    const stateOf = async (body: string) => (await playTeam(team(body))).agentsAt(1)[0].fields.state;
    expect(await stateOf("def init(_), do: later()")).toBe(":imported");
    expect(await stateOf("def init(_), do: {later(), now_ms()}\ndefp later, do: 1\ndefp now_ms, do: 2")).toBe(
      "{1, 2}",
    );
  });
});
