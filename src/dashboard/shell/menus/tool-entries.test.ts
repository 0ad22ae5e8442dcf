// @vitest-environment happy-dom
import { afterEach, expect, test } from "vitest";
import { SUMMARIES } from "#catalog/summaries.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { INITIAL_UI } from "../../state/ui-store.ts";
import { searchOnlyEntries, TEACH, toolGroups } from "./tool-entries.ts";

const FEATURES = [{ id: "serving", title: "Model serving", summary: "", isFixed: false }];

afterEach(() => {
  runStore.setState({ assigns: {} });
  uiStore.setState(INITIAL_UI);
});

function toolsOf(run: object | undefined): readonly string[] {
  runStore.setState({ assigns: run ? { run: { ...runFixture(), ...run } } : {} });
  return [TEACH, ...toolGroups(recordingSession().subject)].flatMap(({ entries }) =>
    entries.map(({ title }) => title),
  );
}

test("Tools has at most ten entries in every scenario, with and without features or a user's code, and before a run", () => {
  const runs = SUMMARIES.flatMap(({ id }) =>
    [{}, { features: FEATURES }, { parameters: { code: "mine.ex" } }].map((kind) => ({
      scenario: id,
      ...kind,
    })),
  );
  for (const run of [undefined, ...runs]) {
    const tools = toolsOf(run);
    expect(tools.length, tools.join()).toBeLessThanOrEqual(10);
    expect(tools).toEqual(expect.arrayContaining(["Console", "Parameters"]));
  }
});

test.each([
  ["Key events", { lens: "events", params: { events: { tab: "keyEvents" } } }],
  ["Narration", { lens: "events", params: { events: { tab: "narration" } } }],
  ["Features", { popover: { name: "features", label: "Parameters" } }],
  ["Edit code", { editorOpen: true }],
])("Search still leads to %s, which Tools no longer lists", (name, state) => {
  expect(toolsOf({ scenario: "platform", features: FEATURES })).not.toContain(name);
  searchOnlyEntries()
    .find(({ title }) => title.startsWith(name))
    ?.run();
  expect(uiStore.getState()).toMatchObject(state);
});
