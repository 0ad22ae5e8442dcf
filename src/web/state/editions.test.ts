// Editions on the page: links, the gallery, the features menu, dropped files, the editor and Compare.
// @vitest-environment happy-dom

import { afterEach, expect, test } from "vitest";
import { runFixture } from "../../dev/testkit/assigns/run.ts";
import { recordingClient, recordingSession } from "../../dev/testkit/session-fixture.ts";
import { scenarioNamed } from "../../dev/testkit/sim/open-run.ts";
import { NEWEST_EDITION } from "../../engine/world/edition.ts";
import { resolveParameters } from "../../engine/world/scenario.ts";
import { attach } from "../../host/attachments/attach.ts";
import { changeFeatures } from "../../host/change-features.ts";
import { variationsOf } from "../../host/variations.ts";
import { storedValue, suggestedValue } from "../compare/variation-choice.ts";
import { inheritedBy } from "../editor/run-draft.ts";
import { takeFiles } from "../shell/take-files.ts";
import { specDifferences } from "./compare-messages.ts";
import { editionUpgrade, UPGRADE_NOTICE } from "./edition-upgrade.ts";
import * as hooks from "./hooks.ts";
import { reopenWith } from "./reopen-with.ts";
import { createRunStore, EMPTY_RUN } from "./run-store.ts";
import { createSession } from "./session.ts";
import { CATALOG_IDS, resolveLink } from "./session-address.ts";
import { createUiStore } from "./ui-store.ts";

const sessions = [];
afterEach(() => {
  for (const session of sessions.splice(0)) session.end();
  hooks.runStore.setState(EMPTY_RUN, true);
  hooks.uiStore.setState(hooks.uiStore.getInitialState(), true);
});

/** The run has every parameter set, as after the import of a journal. */
function show(id, given) {
  const scenario = scenarioNamed(id, given);
  const parameters = resolveParameters(scenario, given).value;
  const run = {
    ...runFixture(),
    scenario: id,
    parameters,
    parameterSpecs: scenario.parameters,
    features: scenario.features,
  };
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  runStore.setState({ assigns: { run } });
  const { subject, calls } = recordingClient();
  const client = { ...subject, changeFeatures, settings: () => ({ parameters }) };
  const session = createSession({
    client,
    runStore,
    uiStore,
    drawTimeUs: () => 0,
    readHash: () => "",
    writeHash: () => undefined,
  });
  sessions.push(session);
  const opened = () => calls.findLast(([name]) => name === "open")[1].parameters;
  return { run, session, opened, notices: () => uiStore.getState().notices.map(({ text }) => text) };
}

test.each([
  {},
  { resilience: "on" },
  { edition: 2 },
  { edition: 2, resilience: "off", canaryTest: "threshold" },
])("a link holds exactly %j", (given) => {
  const { address } = resolveLink(show("serving", given).session.linkHash(), CATALOG_IDS);
  expect(address.parameters ?? {}).toEqual(given);
});

test("the gallery restores the preset of the open scenario, whatever its edition and settings", async () => {
  const [old, newest] = [
    show("serving", { nodes: 4 }),
    show("serving", { edition: NEWEST_EDITION, nodes: 4 }),
  ];
  await old.session.openRun({ seed: 2 });
  expect(old.opened()).toMatchObject({ edition: 1, nodes: 4 });
  for (const { session } of [old, newest]) await session.openRun({ scenario: "serving" });
  expect(old.opened()).toEqual({ edition: NEWEST_EDITION });
  expect(newest.opened()).toEqual({ edition: NEWEST_EDITION });
});

test.each([
  [{ nodes: 3 }, ["serving"], { nodes: 3, with: "serving", edition: NEWEST_EDITION }, [UPGRADE_NOTICE]],
  [
    { edition: NEWEST_EDITION, resilience: "off" },
    ["serving"],
    { edition: NEWEST_EDITION, resilience: "off", with: "serving" },
    [],
  ],
  [{ with: "serving" }, [], {}, []],
])("%j with the features %j becomes %j", async (given, features, expected, told) => {
  const { session, opened, notices } = show("platform", given);
  await session.setFeatures(features);
  expect([opened(), notices()]).toEqual([expected, told]);
});

test.each([
  [{ nodes: 3 }, 2, { nodes: 3, edition: 2 }],
  [{ edition: 2, nodes: 3 }, 1, { nodes: 3 }],
  [{ gossipBarrier: "on", resilience: "on" }, 2, { gossipBarrier: "on", edition: 2 }],
])("when %j changes to edition %i, its old defaults follow", async (given, edition, parameters) => {
  hooks.runStore.setState({ assigns: { run: show("platform", given).run } });
  const { subject, calls } = recordingSession();
  await reopenWith(subject, { edition });
  expect(calls).toEqual([["openRun", { parameters }]]);
});

test("neither a user's code nor a scenario without editions is upgraded", () => {
  const { run } = show("platform", {});
  expect(editionUpgrade({ ...run, parameters: { code: attach("mine.ts", "// Mine.") } })).toBeUndefined();
  expect(editionUpgrade(show("pbft", {}).run)).toBeUndefined();
});

test("a table that is dropped on another scenario opens the newest edition", async () => {
  hooks.runStore.setState({ assigns: { run: show("pbft", {}).run } });
  const { subject, calls } = recordingSession();
  const files = [new File(["a,b"], "table.csv")];
  await takeFiles(subject, files, files);
  expect(calls).toEqual([["openRun", { scenario: "platform", parameters: { edition: NEWEST_EDITION } }]]);
});

test("a draft takes the open run's edition unless it names one", () => {
  const open = { edition: 2, nodes: 3 };
  for (const text of [
    "definePlatform({ edition: 1 })",
    "PLATFORM_EDITION = 1",
    "  def platform_edition, do: 1",
  ])
    expect(inheritedBy(text, open)).toEqual({ nodes: 3 });
  expect(inheritedBy("  // edition: 1\ndefinePlatform({})", open)).toEqual(open);
});

test("Compare knows the defaults of each run's edition", async () => {
  const { value: choices } = await variationsOf("serving");
  const [a, b] = [2, 1].map((edition) => ({
    scenario: "serving",
    seed: 1,
    inputs: [],
    parameters: { edition },
  }));
  expect([a, b].map((run) => suggestedValue("parameter resilience", run, choices))).toEqual(["off", "on"]);
  expect([a, b].map((run) => suggestedValue("parameter edition", run, choices))).toEqual(["1", "2"]);
  expect(storedValue("parameter edition", "latest", choices)).toBe(String(NEWEST_EDITION));
  expect(specDifferences(a, b, choices)).toContainEqual({
    title: "Test of a canary's error",
    a: "sequential",
    b: "threshold",
  });
});
