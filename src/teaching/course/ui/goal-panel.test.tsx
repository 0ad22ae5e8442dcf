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

const judged = vi.hoisted(() => []);

vi.mock("../../../web/figure-export/renderer-loader.ts", () => ({
  loadRenderer: async () => (spec) => ({
    frameAt: async () => ({
      outcome: { text: `slept ${spec.parameters.sleepMs} ms` },
      picture: { outerHTML: "" },
    }),
    facts: async () => ({ facts: { story: [] }, run: { invariants: {} } }),
    close: () => judged.push(spec.parameters.sleepMs),
  }),
}));

const END_US = 2_000_000;

function openPanel(values = "10, 20, 30") {
  const chapter = chapterOf(
    `---\ntitle: T\nsummary: S\nminutes: 1\n---\n## A\n\`\`\`figure a\ntitle: F\nscenario: true-tests\nuntil: 2 s
set: sleepMs = 10\ncontrol: Sleep: sleepMs = ${values}\nsolution: sleepMs = 30
goal: At least 30 ms\ncheck: outcome: slept # ms\nmeasure: Sleep\n\`\`\`\n`,
  );
  const [block] = figuresOf(chapter);
  const opening = { startUs: 0, endUs: END_US, parameters: block.parameters };
  const store = createStore(() => ({ opening, furthestUs: 0, isAltered: false }));
  const playInstead = async (spec) => store.setState({ opening: spec, furthestUs: 0, isAltered: false });
  keepChapters({});
  render(
    <ChapterContext value={{ chapter }}>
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

test.each([
  ["10, 20, 30", "10 20 30"],
  ["10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 1000", "10 1000"],
])("the scale of %s reads %s", (values, scale) => {
  openPanel(values);
  const marks = [...screen.getByRole("slider").querySelectorAll("small")];
  expect(marks.map(({ textContent }) => textContent).join(" ")).toBe(scale);
  expect(screen.getAllByText(values.split(" ").at(-1))).toHaveLength(1);
});
