// @module-tag slow
// The console as the page uses it: a paused run answers, the transcript follows the time, and every example works.
import { beforeAll, expect, test } from "vitest";
import { bindNames, listFreeNames } from "#elixir/console/platform-code.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { Driver } from "../driver.ts";
import { loadConsole } from "../load-console.ts";
import { createConsoleView } from "./console-view.ts";
import { stepToAnswer } from "./requests.ts";

beforeAll(loadConsole);

function pausedAt(scenario: string, seekUs: number) {
  const run = openRun(scenario, 1);
  const driver = new Driver({ run, clock: () => 0, speed: 1, playing: false, seekUs, untilUs: undefined });
  const seek = (us: number): void => {
    driver.command({ kind: "seek", us });
    while (driver.tick());
  };
  seek(seekUs);
  const view = () => createConsoleView().render(run, driver.driving(), {});
  const enter = (text: string) => {
    expect(driver.act({ kind: "console", target: "n1", text })).toMatchObject({ ok: true });
    return stepToAnswer(driver, "n1");
  };
  return { world: run.world, seek, view, enter };
}

test("a paused run moves only as far as the answer, and rewinding takes the answer back", () => {
  const { world, seek, view, enter } = pausedAt("supervision-basics", 500_000);
  expect(enter('IO.write("a"); IO.puts("b"); 1 + 1')).toEqual({ ok: true, value: false });
  expect(world.nowUs).toBeLessThan(502_000);
  expect(view().lines.map(({ text }) => text)).toEqual([expect.any(String), "ab\n", "2"]);
  expect(enter("Process.sleep(1000)")).toEqual({ ok: true, value: true });
  expect(view()).toMatchObject({ isWaiting: true, nextNumber: 3 });
  seek(499_000);
  expect(view()).toMatchObject({ lines: [], isWaiting: false, nextNumber: 1 });
});

test("a flood of output is bounded", () => {
  const { view, enter } = pausedAt("supervision-basics", 500_000);
  enter('for _ <- 1..30, do: IO.puts(String.duplicate("x", 10_000)); :done');
  const { lines, hasEarlierLines } = view();
  expect([hasEarlierLines, lines.at(-1)?.text]).toEqual([true, ":done"]);
  expect(lines.map(({ text }) => text).join("").length).toBeLessThanOrEqual(100_000);
});

test.each([
  ["supervision-basics", 4],
  ["platform", 7],
])("every example of %s has a result", (scenario, count) => {
  const { world, seek, view, enter } = pausedAt(scenario, 2_000_000);
  const { examples } = view();
  expect(examples).toHaveLength(count);
  for (const { text } of examples) {
    enter(bindNames(text, listFreeNames(text)));
    for (let i = 0; i < 20 && view().isWaiting; i++) seek(world.nowUs + 250_000);
    expect(
      view().lines.findLast(({ kind }) => kind !== "notice"),
      text,
    ).toMatchObject({ kind: "result" });
  }
});

test("the platform's examples read a short state and kill an agent", () => {
  const { view, enter } = pausedAt("platform", 1_000_000);
  const textOf = (start: string): string => view().examples.find(({ title }) => title.startsWith(start)).text;
  expect(textOf("Kill")).toMatch(/whereis\(:agent_\d+\)/);
  enter(textOf("Read"));
  expect(view().lines.at(-1).text).toMatch(/^%\{saves: %\{agent_01: .{1,60}$/);
});

test("an entry that had to wait stands below the result of the one before it", () => {
  const { world, seek, view, enter } = pausedAt("supervision-basics", 500_000);
  const entries = ['Process.sleep(1000); IO.write("a")', "1 + 1", "2 + 2"];
  for (const text of entries) enter(text);
  expect(view().lines.map(({ status }) => status)).toEqual(["running", "queued", "queued"]);
  seek(world.nowUs + 1_000_000);
  expect(view().lines.map(({ text }) => text)).toEqual([entries[0], "a", ":ok", "1 + 1", "2", "2 + 2", "4"]);
});
