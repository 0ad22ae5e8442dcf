/** Every page can be opened in every scenario, and the navigation lists exactly those that have something to show. None lags behind a playing run. */

import { expect, onTestFinished, test, vi } from "vitest";
import { giveInput } from "#beam/world/give-input.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import { firstPageOf, PAGE_IDS, type PageId, pagesOf } from "./index.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

/** For the pages that some scenarios leave empty. */
const HAS_CONTENT: { readonly [V in PageId]?: (assigns: AssignsByView[V]) => boolean } = {
  tuning: ({ data }) => data !== null,
  consensus: ({ hasConsensus, sales }) => hasConsensus || sales != null,
  queues: ({ order }) => order.length > 0,
  cluster: ({ hasServices }) => hasServices,
  fencing: ({ hasPress }) => hasPress,
  counters: ({ sales }) => sales !== null,
};

test.each(SUMMARIES)("$id", async ({ id, opensWith = "stage" }) => {
  expect(PAGE_IDS).toContain(opensWith);
  const run = openRun(id, 42);
  const outline = { scenario: id, features: run.world.scenario.features };
  await Promise.all([loadViewExtensions(outline), ...PAGE_IDS.map(loadView)]);
  run.advance(2_000_000, 1_000_000);
  for (const page of PAGE_IDS) {
    const assigns = createView(page)?.render(run, DRIVING, {});
    expect(assigns, page).toBeDefined();
    const hasContent = HAS_CONTENT[page]?.(assigns as never);
    // A feature may fill its first page through an extension.
    if (hasContent !== undefined && page !== firstPageOf(id))
      expect(pagesOf(outline).includes(page), page).toBe(hasContent);
  }

  // On this clock, a view that kept its reading for a while would keep it for ever.
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const params = {};
  const views = pagesOf(outline).flatMap((page) => createView(page) ?? []);
  // In slow motion, the PBFT page follows the newest request as it does when paused.
  const show = (playing: boolean) =>
    views.map((view) => view.render(run, { ...DRIVING, speed: 0.1, playing }, params));
  show(true);
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  run.advance(run.world.nowUs + 1_000, 1_000);
  expect(show(true)).toEqual(show(false));
});
