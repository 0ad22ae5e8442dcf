// A feature's addition to a view is fetched only once both the feature and the view are in use.

import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { FOLDER_VIEWS } from "#catalog/generated/views.ts";

const fetched = [];
const network = { isUp: true };
const PLATFORM = {
  views: { overview: async () => () => ({ render: () => ({ own: 1 }) }) },
  extensions: {
    async overview() {
      if (!network.isUp) throw new Error("Failed to fetch");
      fetched.push("overview");
      // The extension arrives later than the view's own code.
      await new Promise((resolve) => setTimeout(resolve));
      return () => () => ({ added: 2 });
    },
  },
};

let copies = 0;
/** A copy of the module that has loaded nothing. Test files share their modules, so a mock would reach other files. */
const freshViews = () => import(/* @vite-ignore */ `${import.meta.dirname}/index.ts?copy=${++copies}`);

beforeEach(() => {
  vi.spyOn(FOLDER_VIEWS, "pages/overview", "get").mockReturnValue(PLATFORM);
  fetched.length = 0;
  network.isUp = true;
});
afterEach(() => vi.restoreAllMocks());

test.each([
  ["the run", [0, 1]],
  ["the view", [1, 0]],
])("when %s comes first", async (_, [first, second]) => {
  const { createView, loadView, loadViewExtensions } = await freshViews();
  const steps = [() => loadViewExtensions({ scenario: "platform" }), () => loadView("overview")];
  await steps[first]();
  expect(fetched).toEqual([]);
  await steps[second]();
  const run = { world: { scenario: { id: "platform" } } };
  expect(createView("overview").render(run, {})).toEqual({ own: 1, added: 2 });
});

test("a view that could not be fetched does not stop the same scenario from opening again", async () => {
  const { loadView, loadViewExtensions } = await freshViews();
  await loadViewExtensions({ scenario: "platform" });
  network.isUp = false;
  await expect(loadView("overview")).rejects.toThrow();
  await expect(loadViewExtensions({ scenario: "platform" })).resolves.toBeUndefined();
});
