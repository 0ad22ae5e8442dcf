// @vitest-environment happy-dom
// When a goal's panel gives a verdict, and when it records the goal. The private run is replaced by its outcome.
import { act, cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { createStore } from "zustand/vanilla";
import { figuresOf } from "../model/contents.ts";
import { chapterOf } from "../testkit/chapters.ts";
import { ChapterContext } from "./chapter-context.ts";
import { courseStore, keepChapters, progressIn } from "./chapter-progress.ts";
import { GoalPanel } from "./goal-panel.tsx";

/** The sleep of each private run, when it is read and when it is closed. */
const [read, judged] = vi.hoisted(() => [[], []]);

vi.mock("#dashboard/parts/figure-export/renderer-loader.ts", () => ({
  loadRenderer: async () => (spec) => ({
    frameAt: async () => ({
      outcome: {
        text: `slept ${spec.parameters.sleepMs} ms${spec.parameters.sleepMs >= 30 ? ", and the test passed" : ", and the test failed"}`,
      },
      picture: { outerHTML: "" },
    }),
    facts: async () => {
      read.push(spec.parameters.sleepMs);
      return { facts: { story: [] }, run: { invariants: {} } };
    },
    close: () => judged.push(spec.parameters.sleepMs),
  }),
}));

const END_US = 2_000_000;

const AT_LEAST = "goal: At least 30 ms\ncheck: outcome: slept # ms\nmeasure: Sleep";

/** A built-in chapter has no `ownText`. */
function openPanel({ values = "10, 20, 30", conditions = AT_LEAST, ownText = undefined } = {}) {
  const chapter = chapterOf(
    `---\ntitle: T\nsummary: S\nminutes: 1\n---\n## A\n\`\`\`figure a\ntitle: F\nscenario: true-tests\nuntil: 2 s
set: sleepMs = 10\ncontrol: Sleep: sleepMs = ${values}\nsolution: sleepMs = 30
${conditions}\n\`\`\`\n`,
  );
  const [block] = figuresOf(chapter);
  const opening = { startUs: 0, endUs: END_US, parameters: block.parameters };
  const store = createStore(() => ({ opening, furthestUs: 0, isAltered: false }));
  const playInstead = async (spec) => store.setState({ opening: spec, furthestUs: 0, isAltered: false });
  keepChapters({});
  render(
    <ChapterContext value={{ chapter, ownText }}>
      <GoalPanel block={block} goal={block.goal} player={{ store, opening, playInstead }} />
    </ChapterContext>,
  );
  const set = (change) => act(() => store.setState(change));
  return {
    set,
    solved: () => progressIn(courseStore.getState(), chapter.id).solved,
    /** Moves the slider, and plays until the private run has its result. */
    async choose(key, sleepMs) {
      fireEvent.keyDown(screen.getByRole("slider"), { key });
      await waitFor(() => expect(store.getState().opening.parameters.sleepMs).toBe(sleepMs), {
        timeout: 20_000,
      });
      set({ furthestUs: 1 });
      await waitFor(() => expect(judged).toContain(sleepMs));
      await act(async () => undefined);
    },
  };
}

const status = () => screen.getByRole("status").textContent;

afterEach(() => {
  cleanup();
  read.length = 0;
  judged.length = 0;
});

test("the starting value shows its measurement, and only the reader's own value misses the goal", async () => {
  const { set, choose } = openPanel();
  set({ furthestUs: END_US });
  await screen.findByText("Missed. Sleep: 10 ms");
  expect(status()).toMatch(/^Can you meet the goal/);
  await choose("ArrowRight", 20);
  set({ furthestUs: END_US });
  expect(status()).toMatch(/^Goal missed/);
});

test("a goal is recorded only when the figure has reached the time of its check", async () => {
  const { set, choose, solved } = openPanel();
  await choose("End", 30);
  expect([status(), solved()]).toEqual(["No result yet. ", []]);
  set({ furthestUs: END_US });
  expect([status(), solved()]).toEqual(["Goal met. ", ["goal:a"]]);
});

test("a figure that ends before the private run says that it is being checked", async () => {
  const { set, choose } = openPanel();
  await choose("End", 30);
  set({ opening: { startUs: 0, endUs: END_US, parameters: { sleepMs: 30 } }, furthestUs: END_US });
  expect(status()).toBe("Checking the result… ");
  expect(screen.getByRole("listitem").textContent).toContain("Checking…");
  await screen.findByText("Met. Sleep: 30 ms");
  expect(status()).toBe("Goal met. ");
});

test("a run that the reader has changed in the picture does not meet the goal", async () => {
  const { set, choose, solved } = openPanel();
  await choose("End", 30);
  set({ isAltered: true, furthestUs: END_US });
  expect(solved()).toEqual([]);
});

/** Plays a teacher's goal to its end with the middle value, which is not the solution. */
async function tryMiddle(conditions, chapter = { ownText: "" }) {
  const panel = openPanel({ conditions, ...chapter });
  await panel.choose("ArrowRight", 20);
  panel.set({ furthestUs: END_US });
  await waitFor(() => expect(status()).not.toMatch(/^Checking/));
  return panel;
}

const cards = () => screen.getAllByRole("listitem").map(({ textContent }) => textContent);

test.each([
  ["words that appear only once the goal is met", "outcome: the test passed"],
  ["words that must not appear", "not outcome: the test failed"],
])("a reader misses a teacher's goal on %s, and can then meet it", async (_name, check) => {
  const { choose, set, solved } = await tryMiddle(`goal: It passes\ncheck: ${check}`);
  expect([status(), cards()]).toEqual([
    expect.stringMatching(/^Goal missed/),
    [expect.stringContaining("Missed.")],
  ]);
  await choose("End", 30);
  set({ furthestUs: END_US });
  await waitFor(() => expect(solved()).toEqual(["goal:a"]));
});

test.each([
  ["At most 1% fail", "shows: Last second: #% failed"],
  ["The queues stay short", "not outcome: filled the queues"],
  ["No lease is lost", "count: lost its lease"],
])("“%s” needs an update if no run has the words of “%s”", async (words, check) => {
  const { solved } = await tryMiddle(`goal: ${words}\ncheck: ${check}`);
  expect(status()).toMatch(/^This goal needs an update by its author/);
  expect([cards(), solved()]).toEqual([[expect.stringContaining("This check needs an update.")], []]);
});

test("the other conditions of an outdated goal keep their verdicts, and its solution is run once", async () => {
  const { choose, set } = await tryMiddle(`${AT_LEAST}\ngoal: It is accepted\ncheck: outcome: was accepted`);
  expect(cards()).toEqual([
    expect.stringContaining("Missed. Sleep: 20 ms"),
    expect.stringContaining("needs an update"),
  ]);
  await choose("End", 30);
  set({ furthestUs: END_US });
  await screen.findByText("Met. Sleep: 30 ms");
  expect([status(), read]).toEqual([expect.stringMatching(/^This goal needs/), [20, 30, 10]]);
});

test.each([
  [
    "a text that is rightly absent from every run",
    `${AT_LEAST}\ngoal: No crash\ncheck: not outcome: crashed`,
  ],
  ["words that the start has", "goal: It is quick\ncheck: outcome: slept 10 ms"],
])("a goal with %s is only missed", async (_name, conditions) => {
  await tryMiddle(conditions);
  expect(status()).toMatch(/^Goal missed/);
});

test("a built-in goal makes no further runs", async () => {
  await tryMiddle("goal: It is accepted\ncheck: outcome: was accepted", {});
  expect([status(), read]).toEqual([expect.stringMatching(/^Goal missed/), [20]]);
});

test.each([
  ["10, 20, 30", "10 20 30"],
  ["10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 1000", "10 1000"],
])("the scale of %s reads %s", (values, scale) => {
  openPanel({ values });
  const marks = [...screen.getByRole("slider").querySelectorAll("small")];
  expect(marks.map(({ textContent }) => textContent).join(" ")).toBe(scale);
  expect(screen.getAllByText(values.split(" ").at(-1))).toHaveLength(1);
});
