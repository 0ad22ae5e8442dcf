// What an edition changes, and that everything a new user opens names the newest.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { Run } from "../analysis/run/run.ts";
import { definePlatform } from "../api/platform.ts";
import { runPlatform } from "../api/testkit/platform.ts";
import { optionsFor, scenarioNamed } from "../dev/testkit/sim/open-run.ts";
import { NEWEST_EDITION, overridesIn } from "../engine/world/edition.ts";
import { resolveParameters } from "../engine/world/scenario.ts";
import { withRoadmapParameters } from "../features/roadmap/measure/parameters.ts";
import { defineChecker, defineFeature, findFailingSeed, runScenario } from "../index.ts";
import { EDITIONS } from "../platform/cluster/setup/editions.ts";
import { figuresOf } from "../teaching/course/model/contents.ts";
import { readChapter } from "../teaching/course/model/read-chapter.ts";
import { SUMMARIES } from "./summaries.ts";

const ON_PLATFORM = SUMMARIES.filter(({ id }) => scenarioNamed(id).features !== undefined);
const FEATURES = { with: "automl+compute-market+serving" };
const FIXES = {
  resilience: "on",
  configPush: "on",
  thoroughTests: "on",
  validateAveraged: "on",
  protocolSafeguards: true,
  preprocessing: "extended",
  boostingFamily: true,
  incentives: "on",
  canaryTest: "sequential",
  batchWaitMs: 0,
};

const resolved = (scenario, given = {}) => resolveParameters(scenario, given).value;
const filesIn = (folder, names) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => names.test(name))
    .map((name) => `${folder}/${name}`);

test("edition 2 changes exactly its fixes, and each can be overridden", () => {
  const scenario = scenarioNamed("platform", FEATURES);
  const first = resolved(scenario);
  expect(Object.keys(EDITIONS)).toHaveLength(NEWEST_EDITION);
  expect(overridesIn(scenario.parameters, { ...resolved(scenario, { edition: 2 }), edition: 1 })).toEqual(
    FIXES,
  );
  expect(resolved(scenario, { ...first, edition: 2 })).toEqual({ ...first, edition: 2 });
});

test("edition 1 is the default, and its parameters cannot make it edition 2", () => {
  const [unnamed, first, second, overridden] = [{}, { edition: 1 }, { edition: 2 }, FIXES].map((given) => {
    const run = new Run(optionsFor("platform", 1, { ...FEATURES, nodes: 3, agentsPerNode: 1, ...given }));
    run.advance(20_000, Number.POSITIVE_INFINITY);
    return run.world.hash();
  });
  expect(first).toBe(unnamed);
  expect(new Set([first, second, overridden]).size).toBe(3);
});

test.each([0, NEWEST_EDITION + 1, 1.5, "2", "Latest", "newest", true, Number.NaN])(
  "the edition %j is refused",
  (edition) => {
    const refusal = /edition must be 1, 2.* or latest; got /;
    expect(resolveParameters(scenarioNamed("platform"), { edition }).error).toMatch(refusal);
    expect(() => definePlatform({ edition })).toThrow(refusal);
  },
);

describe("latest", () => {
  const small = { nodes: 1, agentsPerNode: 1 };

  test("gives the run of the newest edition, as a parameter and in a file", async () => {
    const hashOf = async (scenario, given) =>
      (await runScenario(scenario, { until: "20ms", parameters: { ...small, ...given } })).hash;
    const newest = await hashOf("platform", { edition: NEWEST_EDITION });
    expect(await hashOf("platform", { edition: "latest" })).toBe(newest);
    expect(await hashOf(definePlatform({ edition: "latest" }), {})).toBe(newest);
    expect(await hashOf(definePlatform({ edition: "latest" }), { edition: 1 })).not.toBe(newest);
  });

  test("is a number in the options that repeat a failing seed", async () => {
    const checkers = [defineChecker({ id: "never", check: () => "always wrong" })];
    const failure = await findFailingSeed(definePlatform({ edition: "latest", checkers }), {
      parameters: small,
    });
    expect(failure?.replay.parameters).toMatchObject({ edition: NEWEST_EDITION });
  });

  test("is a number in a chapter's figure", () => {
    const header = "---\ntitle: A\nsummary: B\nminutes: 1\n---\n\n## C\n\n";
    const figure = "```figure a\ntitle: D\nscenario: platform\nset: edition = latest\nuntil: 1 s\n```\n";
    expect(figuresOf(readChapter("01-a.md", header + figure).value)[0].parameters).toEqual({
      edition: NEWEST_EDITION,
    });
  });
});

describe("definePlatform", () => {
  test("sets the default edition, also of added features", () => {
    const own = definePlatform({ edition: 2 }).withFeatures(
      scenarioNamed("platform", FEATURES).features,
    ).value;
    expect(resolved(own)).toMatchObject(FIXES);
    expect(resolved(own, { edition: 1 }).resilience).toBe("off");
    expect(resolved(definePlatform({}))).toMatchObject({ edition: 1, resilience: "off" });
  });

  test("leaves a feature its own defaults and parameters", () => {
    const features = [
      defineFeature({ id: "mine", defaults: { resilience: "off" }, parameters: { incentives: 3 } }),
    ];
    expect(resolved(definePlatform({ edition: 2, features }))).toMatchObject({
      resilience: "off",
      incentives: 3,
      configPush: "on",
    });
    const choosing = defineFeature({ id: "mine", defaults: { edition: 2 } });
    expect(() => definePlatform({ features: [choosing] })).toThrow("give it to definePlatform");
  });

  test("still takes a feature with a parameter named edition", () => {
    const features = [defineFeature({ id: "mine", parameters: { edition: 2 } })];
    expect(resolved(definePlatform({ features }))).toMatchObject({ edition: 2, resilience: "off" });
    expect(() => definePlatform({ edition: 2, features })).toThrow("rename the feature's");
  });

  test.each([2, 7, "deluxe", "latest"])("runs in edition 1 if that parameter is %j", async (edition) => {
    const features = [defineFeature({ id: "mine", parameters: { edition } }), "serving"];
    const { run } = await runPlatform(definePlatform({ features }), { until: "100ms" });
    const { scenario, nodes, parameters } = run.world;
    expect(parameters["edition"]).toBe(edition);
    // Edition 2 would add the clients' node, and the tuning loop.
    expect(nodes).toHaveLength(3);
    expect(scenario.summarize?.(nodes, run.world)).not.toHaveProperty("trials");
  });
});

describe("the newest edition", () => {
  test.each(ON_PLATFORM)("is that of the gallery's $id, with no fix switched off", ({ id, preset }) => {
    expect(preset?.edition).toBe(NEWEST_EDITION);
    const { parameters } = optionsFor(id, 1, preset);
    expect({ ...FIXES, ...parameters }).toMatchObject(FIXES);
    expect(resolved(scenarioNamed(id)).edition).toBe(1);
  });

  test("is that of the roadmap", () => {
    expect(withRoadmapParameters(scenarioNamed("platform"), { stage: 0 })).toEqual({
      edition: NEWEST_EDITION,
      stage: 0,
    });
  });

  test("is named by every example and template on the platform, and by the manual's code", () => {
    const files = [...filesIn("examples", /\.\w+$/), ...filesIn("docs", /\.md$/)];
    const onPlatform = files.filter((file) =>
      /(default|=) definePlatform\(|def vote\(|def platform_feature/.test(readFileSync(file, "utf8")),
    );
    const naming = /(edition:|PLATFORM_EDITION =|platform_edition, do:) [":]latest\b/;
    expect(onPlatform.length).toBeGreaterThan(6);
    expect(onPlatform.filter((file) => !naming.test(readFileSync(file, "utf8")))).toEqual([]);
  });

  describe("is named by every documented command that runs the platform", () => {
    const selectors = [...ON_PLATFORM.map(({ id }) => id), "--with", "--data"];
    // Any other subcommand counts. A line with [options] gives the syntax, and is no example.
    const runsPlatform = (command) => {
      const [, name, ...words] = command.split(/\s+/);
      if (name === "list" || command.includes("[options]")) return false;
      const isDefaultConsole = name === "iex" && (words[0] ?? "-").startsWith("-");
      return isDefaultConsole || words.some((word) => selectors.includes(word));
    };
    const commandsIn = (text) =>
      // A subcommand by itself, in inline code or a heading, is only its name.
      (text.replace(/(`|## )mabeam \w+(`|$)/gm, "").match(/\bmabeam [a-z][^`#\n]*/g) ?? [])
        .map((command) => command.trim())
        .filter(runsPlatform);
    const lacksEdition = (command) => !/--preset|edition=latest\b/.test(command);
    // The page on editions shows the older ones too. The reference has the help texts, and src/ the chapters.
    const texts = [
      "README.md",
      "CONTRIBUTING.md",
      ...filesIn("docs", /(?<!editions)\.md$/),
      ...filesIn("src", /\.md$/),
      ...filesIn("examples", /\.\w+$/),
    ].map((file) => readFileSync(file, "utf8"));
    const commands = texts.flatMap(commandsIn);

    test("in the manual, help texts, READMEs, chapters and examples", () =>
      expect(commands.filter(lacksEdition)).toEqual([]));

    test("and the scan finds each line of a code block that runs `platform`", () => {
      const lines = texts
        .flatMap((text) => text.match(/^```(sh|console)$.*?^```$/gms) ?? [])
        .flatMap((block) => block.split("\n").map((line) => line.replace(/#.*/, "")))
        .filter((line) => /\splatform(\s|$)/.test(line) && !line.includes("mabeam list"));
      expect(lines).not.toEqual([]);
      expect(lines.filter((line) => commandsIn(line).length === 0)).toEqual([]);
    });

    test.each([
      ["mabeam run platform --until 5s", true],
      ["Try `npx mabeam export --until 5s serving`, or add --preset.", true],
      ["$ mabeam campaign --scenario platform --set edition=1  # not edition=latest", true],
      ["mabeam run --with federated", true],
      ["mabeam run --data penguins.csv", true],
      ["echo 1 | mabeam iex", true],
      ["mabeam run platform --preset", false],
      ["mabeam run platform --set nodes=3,edition=latest", false],
      ["mabeam run platform --set edition=2", true],
      ["mabeam run two-halves", false],
    ])("and the scan reports `%s`: %s", (text, isReported) =>
      expect(commandsIn(text).some(lacksEdition)).toBe(isReported),
    );
  });
});
