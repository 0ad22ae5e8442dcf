/** Scenarios built on the platform share its processes, but each has its own samples and role state. */

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { folderOf } from "#catalog/folders.ts";
import { PLATFORM_FEATURE_FOLDERS } from "#catalog/generated/folders.ts";
import { FOLDER_VIEWS } from "#catalog/generated/views.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { diff } from "../diff.ts";
import { createView, loadView, loadViewExtensions } from "./index.ts";

const DRIVING = { playing: true, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const VIEWS = ["telemetry", ...Object.values(FOLDER_VIEWS).flatMap(({ views = {} }) => Object.keys(views))];
const PRESETS = SCENARIOS.filter(({ features }) => features !== undefined);

test.each(PRESETS)("the view of every feature renders a run of $id", async ({ id, features }) => {
  await Promise.all([loadViewExtensions({ scenario: id, features }), ...VIEWS.map(loadView)]);
  const run = openRun(id, 42);
  for (const atUs of [0, 2_000_000]) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    for (const name of VIEWS)
      expect.soft(() => createView(name).render(run, DRIVING, {}), `${name} at ${atUs} µs`).not.toThrow();
  }
  for (const name of [...VIEWS, "run", "stage"]) {
    await loadView(name);
    const view = createView(name);
    const render = () => view.render(run, { ...DRIVING, playing: false }, {});
    expect.soft(diff(render(), render()), `a paused ${name} gets no further frame`).toBeUndefined();
  }
  const boardWith = (params) => createView("telemetry").render(run, DRIVING, params).board;
  const { rows, offers } = boardWith({});
  for (const feature of features) {
    const declare = await FOLDER_VIEWS[PLATFORM_FEATURE_FOLDERS.get(feature.id)]?.telemetry?.();
    for (const { title } of declare?.(run).rows ?? []) expect(rows.map((row) => row.title)).toContain(title);
  }
  if (folderOf(id) === "protocols" || id === "python-policy")
    expect(rows.map((row) => row.id)).toContain("ballots");
  const add = offers.map((offer) => offer.id).join();
  const all = boardWith({ add, split: add }).rows;
  expect(all).toHaveLength(rows.length + offers.length);
  const sent = all.find((row) => row.id === "messages").lines.flatMap(({ values }) => values);
  expect(sent.reduce((sum, count) => sum + count, 0)).toBe(run.world.network.totals().sent);
});

test.each([...PLATFORM_FEATURE_FOLDERS])(
  "the views of %s show it when it is added to the platform",
  async (id, folder) => {
    const views = Object.keys(FOLDER_VIEWS[folder]?.views ?? {});
    await Promise.all(views.map(loadView));
    const [off, on] = ["", id].map((list) => {
      const run = new Run(optionsFor("platform", 42, { with: list, nodes: 3, agentsPerNode: 1 }));
      run.advance(1_000_000, Number.POSITIVE_INFINITY);
      return run;
    });
    for (const name of views)
      expect(createView(name).render(on, DRIVING, {}), name).not.toEqual(
        createView(name).render(off, DRIVING, {}),
      );
  },
);
