// With reduced motion the run is shown in steps: messages in flight stand still on their link, and nothing on the page moves.

import { expect, type Page } from "playwright/test";
import { openPage, waitForRun } from "../helpers/page.ts";
import { test } from "../helpers/test.ts";

/** Finds two times at which exactly the same messages are in flight, further along at the second. */
async function momentsOfOneFlight(page: Page): Promise<readonly [number, number]> {
  const flights = await page.evaluate(() => {
    const { mabeam } = window as unknown as {
      mabeam: { runStore: { getState(): { assigns: { stage: { flights: Float64Array } } } } };
    };
    const all = [...mabeam.runStore.getState().assigns.stage.flights];
    return Array.from({ length: all.length / 7 }, (_, i) => [all[7 * i + 3] ?? 0, all[7 * i + 4] ?? 0]);
  });
  const times = flights.flat().sort((a, b) => a - b);
  const gaps = times.slice(1).map((until, i) => ({ from: times[i] ?? 0, until }));
  const isFlown = ({ from, until }: { from: number; until: number }) =>
    flights.some(([sent = 0, arrives = 0]) => sent <= from && arrives >= until);
  const longest = gaps.filter(isFlown).sort((a, b) => b.until - b.from - (a.until - a.from))[0];
  if (longest === undefined) throw new Error("nothing is under way");
  const lengthUs = longest.until - longest.from;
  return [Math.round(longest.from + lengthUs / 4), Math.round(longest.from + (3 * lengthUs) / 4)];
}

async function pictureAt(page: Page, us: number): Promise<string> {
  await page.evaluate(async (at) => {
    const { mabeam } = window as unknown as {
      mabeam: { session: { transport(command: unknown): Promise<void> } };
    };
    await mabeam.session.transport({ kind: "seek", us: at });
  }, us);
  await waitForRun(page, (run) => !run.playing && run.nowUs === us);
  // After two more animation frames, the frame for the new time has been drawn.
  return page.evaluate(
    () =>
      new Promise<string>((resolve) => {
        const drawn = () => document.querySelector(".topology-messages")?.innerHTML ?? "";
        requestAnimationFrame(() => requestAnimationFrame(() => resolve(drawn())));
      }),
  );
}

for (const [reducedMotion, words, isStill] of [
  ["no-preference", "flies along its link", false],
  ["reduce", "stays where it is until it arrives", true],
] as const)
  test(`${reducedMotion}: a message ${words}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    await openPage(page, "#/run/letters?lens=stage&t=0.956");
    await waitForRun(page, (run) => !run.playing && run.nowUs === 956_000);
    const [early, late] = await momentsOfOneFlight(page);
    const pictures = [await pictureAt(page, early), await pictureAt(page, late)];
    expect(pictures[0]).toMatch(/class="picture-dot" d="M/);
    expect(pictures[0] === pictures[1]).toBe(isStill);
  });

test("reduce: nothing is animated while the cluster loses its leader and the story goes on", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "#/run/learning-cluster?speed=2");
  await waitForRun(page, (run) => run.leader !== null);
  await page.evaluate(() => {
    const seen = new Set<string>();
    Object.assign(window, { seenAnimations: seen });
    const look = () => {
      for (const animation of document.getAnimations()) {
        const { target } = animation.effect as KeyframeEffect;
        if (animation.playState === "running") seen.add(target?.getAttribute("class") ?? "something");
      }
      requestAnimationFrame(look);
    };
    look();
  });
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await waitForRun(page, (run) => run.outcome?.pending === false);
  await page.keyboard.press("2");
  await expect(page.getByRole("tree", { name: "Supervision tree" })).toBeVisible();
  await page.keyboard.press("4");
  await expect(page.getByRole("main", { name: "Tuning page" })).toBeVisible();
  expect(
    await page.evaluate(() => [...(window as unknown as { seenAnimations: Set<string> }).seenAnimations]),
  ).toEqual([]);
});
