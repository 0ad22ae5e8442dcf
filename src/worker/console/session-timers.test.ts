// @module-tag slow
/** A session without events stops its clock. The next input starts it again, unless the user has paused. */

import { expect, it } from "vitest";
import { openIexSession } from "#testing/testkit/iex-session.ts";

it("plays on for an entry's timer only if the run had stopped by itself", async () => {
  const { driver, enter, view } = await openIexSession("x = 1");
  const playsAfter = (text: string): boolean => {
    enter(text);
    return driver.driving().playing;
  };
  const runOut = (): void => {
    driver.command({ kind: "step_time", us: 120_000_000 });
    driver.command({ kind: "play" });
    driver.tick();
    expect([view().isIdle, driver.driving().playing]).toEqual([true, false]);
  };
  runOut();
  expect(playsAfter("Process.send_after(self(), :late, 60_000)")).toBe(true);
  expect(view().isIdle).toBeUndefined();
  runOut();
  driver.command({ kind: "pause" });
  expect(playsAfter("Process.send_after(self(), :late, 60_000)")).toBe(false);
});
