// A click on a process that has just been restarted applies to its replacement.

import { expect, test } from "vitest";
import { readSupervisor, type Strategy } from "#beam/otp/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readLeader } from "#foundation/consensus/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { Timeline } from "../timeline/timeline.ts";
import { successorOf, whyMissed } from "./successor.ts";

const ALL = Number.POSITIVE_INFINITY;
const SOON_US = 300_000;

function openStrategies() {
  const timeline = new Timeline({ run: openRun("supervision-strategies", 5) });
  timeline.advance(1_000_000, ALL);
  /** The pids of the children under the first supervisor with this strategy, as the screen shows them. */
  const childrenOf = (strategy: Strategy): readonly string[] => {
    const processes = timeline.run.world.nodes.flatMap(({ slots }) => slots);
    const views = processes.flatMap((process) =>
      process === undefined ? [] : (readSupervisor(process) ?? []),
    );
    return views.find((view) => view.strategy === strategy)?.children.map(({ pid }) => `${pid}`) ?? [];
  };
  const press = (target: string) => timeline.act({ kind: "kill_process", target, reason: "crash" });
  const wait = () => timeline.advance(timeline.run.world.nowUs + SOON_US, ALL);
  return { timeline, childrenOf, press, wait };
}

test.each(["one_for_one", "one_for_all"] as const)(
  "under %s the one who was killed has a successor",
  (strategy) => {
    const { childrenOf, press, wait } = openStrategies();
    const [first = ""] = childrenOf(strategy);
    expect(press(first)).toMatchObject({ ok: true, value: { action: { target: first } } });
    wait();
    const [second = ""] = childrenOf(strategy);
    expect(second).not.toBe(first);
    expect(press(first)).toMatchObject({ ok: true, value: { action: { target: second } } });
    wait();
    expect(press(first)).toMatchObject({ ok: true, value: { action: { target: childrenOf(strategy)[0] } } });
  },
);

test("so have siblings that were restarted with it", () => {
  const { timeline, childrenOf, press, wait } = openStrategies();
  const [first = "", sibling = ""] = childrenOf("one_for_all");
  press(first);
  wait();
  // The inspector says the same.
  expect(successorOf(timeline.run, sibling)).toBe(childrenOf("one_for_all")[1]);
  expect(press(sibling)).toMatchObject({
    ok: true,
    value: { action: { target: childrenOf("one_for_all")[1] } },
  });
});

test("who has nobody in its place is refused as before", () => {
  const { press } = openStrategies();
  expect(press("<n1.9999>")).toMatchObject({ ok: false, error: expect.stringContaining("is not alive") });
});

test("a click that was aimed at the leader misses once that node no longer leads", () => {
  const run = openRun("consensus-five", 1);
  run.advance(1_000_000, ALL);
  const target = run.world.nodes[readLeader(run.world.nodes)?.node ?? -1]?.name ?? "";
  const click = { kind: "crash_node", target, aimedAtLeader: target } as const;
  expect(whyMissed(run, click)).toBeUndefined();
  giveInput(run.world, { kind: "pause_node", target });
  run.advance(2_000_000, ALL);
  expect(whyMissed(run, click)).toContain(`${target} is no longer the leader`);
});
