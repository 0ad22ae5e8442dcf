// What a practitioner's query finds first, among everything that the palette lists.
// @vitest-environment happy-dom
import { renderHook, waitFor } from "@testing-library/react";
import { afterAll, beforeAll, expect, test } from "vitest";
import { matching } from "#analysis/search/match.ts";
import { assignsFixture } from "#testing/testkit/assigns/all.ts";
import { recordingSession } from "#testing/testkit/session-fixture.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { EMPTY_RUN } from "../../state/run-store.ts";
import { readIndex, writeIndex } from "../search/text-index.ts";
import { commandsOf } from "./command.ts";
import { resultsFor, useFetchedCommands } from "./palette-dialog.tsx";

const { subject: session, calls } = recordingSession();
const context = { session, runStore, uiStore };
let all = [];

beforeAll(async () => {
  const run = { ...assignsFixture().run, scenario: "platform", actionKinds: ["set_inference_load"] };
  runStore.setState({ assigns: { run } });
  const { result } = renderHook(useFetchedCommands);
  await waitFor(() =>
    expect(result.current.map(({ group }) => group)).toEqual(
      expect.arrayContaining(["Fault", "About this run", "Glossary"]),
    ),
  );
  all = [...commandsOf(context), ...result.current];
}, 120_000);
afterAll(() => runStore.setState(EMPTY_RUN, true));

test.each([
  ["raft", "open two-halves"],
  ["GenServer", "open bottleneck"],
  ["gen_server", "open bottleneck"],
  ["supervisor", "open supervision-basics"],
  ["ETS", "open read-elsewhere"],
  ["hyperparameter", "open tune-digits"],
  ["Hyperparameters", "open tune-digits"],
  ["TPE", "open tune-digits"],
  ["Bayesian optimization", "open tune-digits"],
  ["auction", "open who-gets-the-gpu"],
  ["CRDT", "open last-seats"],
  ["two-phase commit", "page two-phase-commit"],
  ["split brain", "open two-halves"],
  ["backpressure", "open overload"],
  ["back pressure", "open overload"],
  ["linearizability", "open registers"],
  ["linearisability", "open registers"],
  ["circuit breaker", "open fail-fast"],
  ["alert", "page alerts"],
  ["gossip", "open cluster-services"],
  ["fault injection", "key D"],
  ["health", "page services"],
  ["coordinator", "lying coordinator"],
  ["lying coordinator", "lying coordinator"],
  ["reset config", "page services"],
  ["traffic", "fault set_inference_load"],
  ["requests", "fault set_inference_load"],
  ["load", "fault set_inference_load"],
  ["trials", "page tuning"],
  ["variables", "page tuning"],
  ["objective", "page alerts"],
  ["SLO", "page alerts"],
  ["service-level objectives", "page alerts"],
  ["error budget", "page alerts"],
  ["train", "page data"],
  ["predict", "page data"],
  ["CSV", "page data"],
  ["batch_size", "page overview"],
  ["compare without", "key B"],
  ["end the surge", "fault restore_inference_load"],
  ["save progress", "progress"],
  ["hand in", "menu Course Labs"],
  ...["licence", "license", "third-party"].map((query) => [query, "licence licenses/libraries.txt"]),
  ["gallery", "menu Scenario Scenario gallery"],
])("%s", (query, id) => {
  expect(matching(all, query)[0]?.id).toBe(id);
});

test("TypeScript finds the editor first, and its licence later", () => {
  const found = resultsFor("TypeScript", all).map(({ text }) => text);
  expect(found[0]).toBe("Edit code in TypeScript or Python");
  expect(found).toContain("Third-party licences: TypeScript");
});

test("a phrase comes before scattered words, and before a command that has only parts of them", async () => {
  const page = (id: string, text: string) => ({
    id,
    kind: "Manual",
    title: "Page",
    text,
    address: id,
    weight: 1,
  });
  const index = await readIndex(
    writeIndex([page("words", "Hand over."), page("phrase", "The file to hand in is this.")]),
  );
  const ids = resultsFor("hand in", all, index).map(({ id }) => id);
  expect(ids.slice(0, 3)).toEqual(["menu Course Labs", "phrase", "words"]);
});

test.each([
  ["tree editor", "own-tree", "tree-editor"],
  ["two-phase commit", "last-seats", "two-phase-commit"],
])("the page %s of another scenario opens that scenario", async (query, scenario, lens) => {
  const before = uiStore.getState().lens;
  await matching(all, query)[0]?.run(context);
  expect([calls.at(-1), uiStore.getState().lens]).toEqual([["openRun", { scenario }], lens]);
  uiStore.setState({ lens: before });
});

test("the key L lists the sections that show the open scenario, and else the course", () => {
  const found = resultsFor("About this run", all);
  expect(found.map(({ text }) => text)).toContain("Agents that agree › Why agents disagree");
  expect(found.filter(({ id }) => !/^chapter (agents|tuning) /.test(id))).toEqual([]);
  found[0].run(context);
  expect(uiStore.getState().course).toEqual({ chapter: "agents", section: "what-runs-on-a-node" });
  uiStore.setState({ course: null });
  const others = all.filter((command) => !found.includes(command));
  expect(resultsFor("About this run", others).map(({ text }) => text)).toEqual(["Course"]);
});
