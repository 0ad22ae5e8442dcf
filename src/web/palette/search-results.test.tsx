// What a practitioner's query finds first, among everything that the palette lists.
// @vitest-environment happy-dom
import { renderHook, waitFor } from "@testing-library/react";
import { afterAll, beforeAll, expect, test } from "vitest";
import { matching } from "../../analysis/search/match.ts";
import { assignsFixture } from "../../dev/testkit/assigns/all.ts";
import { recordingSession } from "../../dev/testkit/session-fixture.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { EMPTY_RUN } from "../state/run-store.ts";
import { commandsOf } from "./command.ts";
import { useFetchedCommands } from "./fetched-commands.ts";

const { subject: session, calls } = recordingSession();
const context = { session, runStore, uiStore };
let all = [];

beforeAll(async () => {
  const run = { ...assignsFixture().run, scenario: "platform", actionKinds: ["set_inference_load"] };
  runStore.setState({ assigns: { run } });
  const { result } = renderHook(useFetchedCommands);
  await waitFor(() =>
    expect(result.current.map(({ group }) => group)).toEqual(
      expect.arrayContaining(["Fault", "Lesson", "Glossary"]),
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
  ["trials", "page coordination"],
  ["objective", "page services"],
  ["SLO", "page services"],
  ["service-level objectives", "page services"],
  ["error budget", "page services"],
  ["train", "page data"],
  ["predict", "page data"],
  ["CSV", "page data"],
  ["batch_size", "page overview"],
])("%s", (query, id) => {
  expect(matching(all, query)[0]?.id).toBe(id);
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
