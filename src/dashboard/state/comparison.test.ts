import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { varyRun } from "#analysis/variants/variation.ts";
import { markPress } from "#beam/world/press.ts";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import type { CompareClient } from "#worker/compare-client.ts";
import type { CompareFacts, RunSpec } from "#worker/compare-protocol.ts";
import { specDifferences } from "./compare-messages.ts";
import { createCompareStore } from "./compare-store.ts";
import { followViewport } from "./compare-viewport.ts";
import { createComparison } from "./comparison.ts";
import { createRunStore } from "./run-store.ts";
import { createUiStore, setPage } from "./ui-store.ts";

const A: RunSpec = {
  scenario: "learning-cluster",
  seed: 42,
  inputs: [
    { atUs: 1_000_000, action: { kind: "crash_node", target: "n1" } },
    { atUs: 2_000_000, action: { kind: "restart_node", target: "n1" } },
  ],
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function comparisonOf(overrides: Partial<CompareClient> = {}) {
  const store = createCompareStore();
  const runStore = createRunStore();
  const calls: (readonly unknown[])[] = [];
  let atUs = 0;
  const progress = () => ({ atUs, content: null, course: null });
  const client: CompareClient = {
    variations: async () => ({ ok: true, value: { parameters: [], defects: [] } }),
    open: async (a, b) => {
      calls.push(["open", a, b]);
      atUs = 0;
      return { ok: true, value: null };
    },
    advance: async (untilUs) => {
      calls.push(["advance", untilUs]);
      atUs = Math.min(untilUs, atUs + 2_000_000);
      return { ok: true, value: progress() };
    },
    facts: async () => ({ ok: true, value: { ...progress(), rows: [] } as unknown as CompareFacts }),
    look: async ({ atUs: goalUs }) => ({ ok: true, value: { atUs: goalUs, assigns: {} as never } }),
    end: () => void calls.push(["end"]),
    ...overrides,
  };
  let a = A;
  const setRun = (fields: Partial<ReturnType<typeof runFixture>>) =>
    runStore.setState({ assigns: { run: { ...runFixture(), scenario: "learning-cluster", ...fields } } });
  setRun({ nowUs: 5_000_000, seed: 42, events: 100 });
  const comparison = createComparison({ store, runStore, readRun: () => a, loadClient: async () => client });
  const setA = (next: RunSpec): void => {
    a = next;
  };
  return { store, runStore, calls, comparison, setRun, setA };
}

describe("a comparison", () => {
  test("runs both to where the screen is and follows it", async () => {
    const { store, calls, comparison, setRun } = comparisonOf();
    await comparison.start({ kind: "seed", seed: 43 });
    expect(calls[0]).toEqual(["open", A, { ...A, seed: 43 }]);
    expect(store.getState()).toMatchObject({ stage: { kind: "ready" }, facts: { atUs: 5_000_000 } });
    setRun({ nowUs: 6_000_000, seed: 42, events: 120 });
    expect(calls.at(-1)).toEqual(["advance", 5_000_000]);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(store.getState().facts?.atUs).toBe(6_000_000);
  });

  test("starts anew with the same variation when the run is another, and ends with its scenario", async () => {
    const { store, calls, comparison, setRun, setA } = comparisonOf();
    await comparison.start({ kind: "without_input", input: A.inputs[0] });
    setA({ ...A, seed: 7 });
    setRun({ nowUs: 1_000, seed: 7, events: 1 });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(calls.filter(([name]) => name === "open").at(-1)).toEqual([
      "open",
      { ...A, seed: 7 },
      { ...A, seed: 7, inputs: A.inputs.slice(1) },
    ]);
    setRun({ nowUs: 1_000, seed: 7, events: 1, scenario: "partition-3-2" });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(store.getState()).toMatchObject({ variation: null, facts: null, stage: { kind: "idle" } });
    expect(calls.at(-1)).toEqual(["end"]);
  });

  test("keeps leaving out the same action when an earlier one is added, and ends when that action is gone", async () => {
    const { store, comparison, setRun, setA } = comparisonOf();
    const [crash, restart] = A.inputs;
    const kill = { atUs: 1_500_000, action: { kind: "kill_process", target: "n2:agent_02" } };
    const change = async (inputs: RunSpec["inputs"], events: number) => {
      setA({ ...A, inputs });
      setRun({ nowUs: 1_600_000, seed: 42, events });
      await vi.advanceTimersByTimeAsync(1_000);
    };
    await comparison.start({ kind: "without_input", input: restart });
    await change([crash, kill, restart], 50);
    expect(store.getState().b.inputs).toEqual([crash, kill]);
    await change([crash, kill], 40);
    expect(store.getState()).toMatchObject({ variation: null, b: null, facts: null });
    expect(store.getState().stage.text).toMatch(/no longer has the action .*restart node n1/);
  });

  test("ends when the open run has become B", async () => {
    const { store, comparison, setRun, setA } = comparisonOf();
    await comparison.start({ kind: "seed", seed: 7 });
    setA({ ...A, seed: 7 });
    setRun({ nowUs: 1_000, seed: 7, events: 1 });
    expect(store.getState()).toMatchObject({ b: null, stage: { text: expect.stringMatching(/same as B/) } });
  });

  test("says a refusal as it is, and lets go of its worker", async () => {
    const { store, calls, comparison } = comparisonOf({
      open: async () => ({ ok: false, error: "learningRate must be at most 1; got 2" }),
    });
    await comparison.start({ kind: "parameter", name: "learningRate", value: 2 });
    await vi.advanceTimersByTimeAsync(1);
    expect(store.getState().stage).toEqual({
      kind: "problem",
      text: "learningRate must be at most 1; got 2",
    });
    expect(calls).toEqual([["end"]]);
  });
});

describe("B side by side", () => {
  test("is asked for at the moment shown, again only when something has changed, and not for a B that is gone", async () => {
    const asked: number[] = [];
    const { store, runStore, comparison, setRun } = comparisonOf({
      look: async ({ atUs }) => {
        asked.push(atUs);
        return {
          ok: true,
          value: { atUs, assigns: atUs === 6_000_000 && asked.length < 4 ? null : ({} as never) },
        };
      },
    });
    const uiStore = createUiStore();
    const end = followViewport({ store, runStore, uiStore, look: comparison.look });
    await vi.advanceTimersByTimeAsync(1);
    expect(asked).toEqual([]);
    await comparison.start({ kind: "branch", id: "b2", name: "what if", inputs: [] });
    expect(store.getState().b?.inputs).toEqual([]);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(asked).toEqual([5_000_000]);
    expect(store.getState().sight).toMatchObject({ page: "stage", atUs: 5_000_000 });
    setRun({ nowUs: 6_000_000, seed: 42, events: 120 });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(asked).toEqual([5_000_000, 6_000_000, 6_000_000, 6_000_000]);
    setPage(uiStore, "tuning");
    await vi.advanceTimersByTimeAsync(1);
    expect(store.getState().sight?.page).toBe("tuning");
    end();
    setRun({ nowUs: 7_000_000, seed: 42, events: 130 });
    await vi.advanceTimersByTimeAsync(1_000);
    expect(asked).toHaveLength(5);
  });
});

describe("what differs, in words", () => {
  const choices = {
    parameters: [{ name: "learningRate", title: "Learning rate at the start", initial: 0.002 }],
    defects: [{ id: "vote_counted_twice", description: "A vote is counted twice." }],
  };
  test("is one line per difference, with the scenario's own value where none was given", () => {
    const b = varyRun(A, { kind: "parameter", name: "learningRate", value: 0.02 });
    expect(specDifferences(A, b, choices)).toEqual([
      { title: "Learning rate at the start", a: "0.002", b: "0.02" },
    ]);
  });
  test("names interventions and seeded bugs", () => {
    const without = varyRun(A, { kind: "without_input", input: A.inputs[0] });
    const withBug = varyRun(without, { kind: "bug", id: "vote_counted_twice" });
    expect(specDifferences(A, withBug, choices).map(({ title, b }) => `${title} ${b}`)).toEqual([
      "t 1 s: crash node n1 omitted",
      "Seeded bug: A vote is counted twice. present",
    ]);
    expect(specDifferences(A, A, choices)).toEqual([]);
  });
});

test("a run without one fault lacks its whole press, and a run without one input keeps the rest of it", () => {
  const crash = (atUs, target) => ({ atUs, action: { kind: "crash_node", target } });
  const [before, after] = [crash(1, "n1"), crash(9, "n4")];
  const [first, second] = markPress([crash(2, "n2"), crash(5, "n3")]);
  const run = { ...A, inputs: [before, first, second, after] };
  const listKept = (input, more = {}) => varyRun(run, { kind: "without_input", input, ...more }).inputs;
  expect(listKept(first, { isWholePress: true })).toEqual([before, after]);
  expect(listKept(first)).toEqual([before, second, after]);
  // A comparison that 0.8.0 stored names the input without its press.
  expect(listKept(crash(5, "n3"))).toEqual([before, first, after]);
});
