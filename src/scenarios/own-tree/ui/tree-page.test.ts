// What the page draws and says after a crash, from real runs.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { ownTree } from "../scenarios/index.ts";
import { createTreeView } from "../view/tree-view.ts";
import { preselected, shownRestart, treeLanes, treeOutcome } from "./tree-page.tsx";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function open(seed: number, tree?: object) {
  const own = tree && {
    parameters: { tree: "file" },
    resources: { file: new TextEncoder().encode(JSON.stringify(tree)) },
  };
  const run = new Run({ scenario: ownTree, seed, parameters: {}, resources: {}, ...own });
  const view = createTreeView();
  const wait = (seconds: number) => {
    run.advance(run.world.nowUs + seconds * 1e6, Number.POSITIVE_INFINITY);
    const data = view.render(run, DRIVING, {});
    const restart = shownRestart(data);
    const lanes = treeLanes(data, restart);
    const marks = lanes.flatMap(({ id, end, startStep }) =>
      end ? `${id} ${end.step} ${end.word} ${startStep}` : [],
    );
    const caption = (id: string) => lanes.find((lane) => lane.id === id)?.caption;
    return { data, marks, caption, outcome: treeOutcome(data, restart, preselected(data)) };
  };
  const crash = (id: string, seconds: number) => {
    giveInput(run.world, { kind: "kill_process", target: `n1:${id}`, reason: "kill" });
    return wait(seconds);
  };
  return { wait, crash };
}

test.each([1, 7, 42])("ten seconds after the primary button its restart is still drawn, seed %i", (seed) => {
  const { wait, crash } = open(seed);
  const { marks, caption, outcome } = crash(preselected(wait(0.5).data), 10);
  expect(marks).toEqual(["Shop.Payments 1 crashed 3", "Shop.Mailer 2 stopped 4"]);
  expect(caption("Shop.Orders")).toMatch(
    /^rest_for_one restarts the crashed child and those started after it/,
  );
  expect(outcome.tone).toBe("good");
  expect(outcome.text).toMatch(
    /^Shop.Payments crashed at 0.50.s, and Shop.Orders restarted it together with Shop.Mailer/,
  );
});

test("a dependent's exit belongs to the crash that caused it", () => {
  const { wait, crash } = open(42);
  wait(1);
  const { marks, caption } = crash("Shop.Repo", 1);
  expect(marks.map((mark) => mark.replace(/ \d+/g, ""))).toEqual([
    ...["Shop.Repo crashed", "Shop.Inventory exited", "Shop.Payments stopped", "Shop.Mailer stopped"],
  ]);
  expect(caption("Shop.Inventory")).toBe("a process that it depends on went down");
});

test("the fourth crash in a row escalates to the next supervisor", () => {
  const { wait, crash } = open(42);
  wait(1);
  for (let crashes = 0; crashes < 3; crashes++) expect(crash("Shop.Payments", 0.2).outcome.tone).toBe("good");
  const { caption, outcome } = crash("Shop.Payments", 10);
  expect(caption("Shop.Orders")).toBe("4 restarts in 5 s exceed its limit of 3");
  expect(outcome.text).toMatch(/gave up, so Shop.Supervisor restarted that whole branch\.$/);
});

test("children that no supervisor starts again are shown as lost", () => {
  const { wait, crash } = open(42);
  wait(1);
  const { marks, outcome } = crash("Shop.Carts", 1);
  expect(marks).toEqual(["Shop.Carts 1 crashed 2", "Shop.Cart 1 stopped null"]);
  expect(outcome).toMatchObject({
    tone: "warning",
    text: expect.stringContaining("Not restarted: Shop.Cart."),
  });
});

test("a slow start is pending, and a root that gives up takes the application down", () => {
  const { wait, crash } = open(1, {
    intensity: 1,
    strategy: "one_for_all",
    children: [{ id: "a", startMs: 900 }, { id: "b" }],
  });
  wait(1);
  expect(crash("a", 0.5).outcome.tone).toBe("pending");
  expect(wait(1).marks).toEqual(["a 1 crashed 3", "b 2 stopped 4"]);
  const { marks, outcome } = crash("b", 1);
  expect(marks).toEqual(["Application 2 gave up null", "a 3 stopped null", "b 1 crashed null"]);
  expect(outcome.tone).toBe("bad");
});
