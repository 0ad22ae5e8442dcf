// A feature's addition to a view is fetched only once both the feature and the view are in use.

import { beforeEach, expect, test, vi } from "vitest";

const fetched = vi.hoisted(() => []);
vi.mock("../../catalog/generated/views.ts", () => ({
  FEATURE_VIEWS: {
    platform: {
      views: { overview: async () => () => ({ render: () => ({ own: 1 }) }) },
      extensions: {
        async overview() {
          fetched.push("overview");
          return () => () => ({ added: 2 });
        },
      },
    },
  },
}));

beforeEach(() => {
  vi.resetModules();
  fetched.length = 0;
});

test.each([
  ["the run", [0, 1]],
  ["the view", [1, 0]],
])("when %s comes first", async (_, [first, second]) => {
  const { createView, loadView, loadViewExtensions } = await import("./index.ts");
  const steps = [() => loadViewExtensions({ scenario: "platform" }), () => loadView("overview")];
  await steps[first]();
  expect(fetched).toEqual([]);
  await steps[second]();
  const run = { world: { scenario: { id: "platform" } } };
  expect(createView("overview").render(run)).toEqual({ own: 1, added: 2 });
});
