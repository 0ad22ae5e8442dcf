/** Every name that a released version offered is still accepted: commands, flags, ids, parameters, phrases and link keys. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { RETIRED_PAGES } from "#analysis/retired-pages.ts";
import { migrateSeededBugs } from "#beam/world/migration.ts";
import { resolveParameters } from "#beam/world/scenario.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { ALL_FORMATS } from "#catalog/export-formats.ts";
import { PLATFORM_FEATURES } from "#catalog/generated/features.ts";
import { LABS } from "#catalog/labs.ts";
import { findScenario, SCENARIOS } from "#catalog/scenarios.ts";
import { SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { FORMER_LESSONS } from "#course/migrations/model/former-lessons.ts";
import { VERBS } from "#dashboard/state/input-codec.ts";
import { PAGE_IDS } from "#dashboard/state/navigation/index.ts";
import { type Address, parseAddress } from "#dashboard/state/url-state.ts";
import { RELEASES, readReleased, runCli } from "#testing/testkit/released.ts";
import { CHANGED_DEFAULTS, RETIRED_PARAMETERS } from "./testkit/fields.ts";

interface Parameter {
  readonly initial: unknown;
  readonly min?: number;
  readonly max?: number;
  readonly choices?: readonly string[];
}

type NameList = "exportFormats" | "defects" | "actionKinds" | "planPhrases" | "lenses";

interface Surface extends Record<NameList | "linkKeys" | "linkVerbsInPackedOrder", string[]> {
  readonly subcommands: Record<string, string[]>;
  readonly scenarios: Record<string, { inPage: boolean; parameters: Record<string, Parameter> }>;
}

/** A plan may have a space before a percent sign, as the released phrases do; plan-text.test.ts reads both. */
const PHRASES = ALL_ACTIONS.specs.flatMap(({ phrases }) => phrases.map(({ words }) => words));

const VERBS_OF = { chapter: ["check"], audit: ["export", "verify"], lab: ["list", "show", "check", "grade"] };

function missing(released: readonly string[], present: readonly string[]): string[] {
  return released.filter((name) => !present.includes(name));
}

const SUBCOMMANDS = RELEASES.map((release) => readReleased<Surface>(release, "surface.json").subcommands);

/** Removed on purpose, each with a step in docs/upgrading.md. removed.test.ts checks the refusals. */
const REMOVED = ["workers", "run --workers"];

it.each([...new Set(SUBCOMMANDS.flatMap(Object.keys))].filter((name) => !REMOVED.includes(name)))(
  "keeps the subcommand %s and the flags of every release",
  async (name) => {
    const flags = SUBCOMMANDS.flatMap((subcommands) => subcommands[name] ?? []).filter(
      (flag) => !REMOVED.includes(`${name} ${flag}`),
    );
    const { exitCode } = await runCli(name, "--help");
    expect(exitCode).toBe(0);
    if (flags.length === 0) return;
    // The refusal of an unknown option lists what the parser accepts. The help may still name a flag that is gone.
    let accepted = "";
    for (const verb of VERBS_OF[name]?.map((one) => [one]) ?? [[]]) {
      const refusal = await runCli(name, ...verb, "--no-such-option");
      expect(refusal.exitCode).toBe(2);
      accepted += refusal.stderr;
    }
    expect(missing(flags, accepted.match(/--[a-z-]+/g) ?? [])).toEqual([]);
  },
);

describe.each(RELEASES)("the surface of release %s", (release) => {
  const surface = readReleased<Surface>(release, "surface.json");

  it.each(Object.entries(surface.scenarios))("keeps the scenario %s and its parameters", (id, released) => {
    const found = findScenario(id);
    if (!found.ok) throw new Error(found.error);
    if (released.inPage) expect(SCENARIOS.map((scenario) => scenario.id)).toContain(id);
    for (const [name, { initial, min, max, choices }] of Object.entries(released.parameters)) {
      const spec = found.value.parameters.find((parameter) => parameter.name === name);
      for (const value of [initial, min, max, ...(choices ?? [])].filter((one) => one !== undefined))
        expect(resolveParameters(found.value, { [name]: value }).error, name).toBeUndefined();
      if (RETIRED_PARAMETERS.includes(name)) continue;
      if (!CHANGED_DEFAULTS.includes(name)) expect(spec?.initial, name).toBe(initial);
      expect(spec?.min ?? -Infinity, name).toBeLessThanOrEqual(min ?? -Infinity);
      expect(spec?.max ?? Infinity, name).toBeGreaterThanOrEqual(max ?? Infinity);
    }
  });

  it.each<[NameList, readonly string[]]>([
    ["exportFormats", ALL_FORMATS.map(({ id }) => id)],
    ["actionKinds", ALL_ACTIONS.specs.map(({ kind }) => kind)],
    ["planPhrases", PHRASES.map((words) => words.replace("}%", "} %"))],
    ["lenses", [...PAGE_IDS, ...RETIRED_PAGES.keys()]],
  ])("keeps all %s", (list, present) => {
    expect(
      missing(
        surface[list].map((name) => name.replace("}%", "} %")),
        present,
      ),
    ).toEqual([]);
  });

  it("accepts all seeded bugs", () => {
    expect(
      missing(
        migrateSeededBugs(surface.defects),
        SEEDED_BUGS.map(({ id }) => id),
      ),
    ).toEqual([]);
  });

  it("keeps the order of link verbs, which packed links refer to by index", () => {
    expect(VERBS.slice(0, surface.linkVerbsInPackedOrder.length)).toEqual(surface.linkVerbsInPackedOrder);
  });

  it("knows every link key", () => {
    const fallback: Address = {
      scenario: "a",
      seed: 1,
      lens: "stage",
      selection: null,
      atUs: null,
      untilUs: null,
      speed: null,
      inputs: [],
    };
    const problemsOf = (key: string): readonly string[] =>
      parseAddress(`#/run/a?${key}=1`, ["a"], fallback).problems;
    const [unknown = ""] = problemsOf("nosuchkey");
    expect(unknown).toContain("nosuchkey");
    const isUnknown = (key: string): boolean => problemsOf(key).includes(unknown.replace("nosuchkey", key));
    expect(surface.linkKeys.filter(isUnknown)).toEqual([]);
  });
});

it.each([
  ["features", PLATFORM_FEATURES],
  ["labs", LABS],
  ["lessons", FORMER_LESSONS],
])("keeps all released %s", (list, present) => {
  const released = RELEASES.flatMap((release) => readReleased(release, "surface.json")[list] ?? []);
  expect(released).not.toEqual([]);
  expect(
    missing(
      released,
      present.map(({ id }) => id),
    ),
  ).toEqual([]);
});

const ENTRY_POINTS: Record<string, string> = {
  "mabeam-live": "index.ts",
  "mabeam-live/otp": "api/otp.ts",
  "mabeam-live/platform": "api/platform.ts",
};
const packageExports = RELEASES.flatMap((release) =>
  Object.entries(readReleased(release, "surface.json").packageExports ?? {}).map(([name, names]) => [
    name,
    release,
    names,
  ]),
);

it.each(packageExports)("%s keeps its exports of %s", async (name, _release, { values, types }) => {
  const file = `src/${ENTRY_POINTS[name]}`;
  expect(missing(values, Object.keys(await import(`../../../${file}`)))).toEqual([]);
  const statements = readFileSync(file, "utf8").match(
    /^export (?:(?:type )?\{[^}]*|(?:type|interface) \w+)/gm,
  );
  expect(missing(types, statements?.join(" ").match(/\w+/g) ?? [])).toEqual([]);
});
