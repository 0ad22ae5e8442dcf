import { afterEach, expect, it, vi } from "vitest";
import { platform } from "#scenarios/platform/scenarios/platform.ts";
import { FEATURE_LOADERS } from "./generated/feature-loaders.ts";
import { loadFeatures } from "./load-features.ts";

afterEach(() => vi.restoreAllMocks());

it.each([
  ["", [], []],
  ["serving+agent-pools", ["agent-pools", "serving"], ["agent-pools", "serving"]],
  ["serving+nope", [], undefined],
])('with "%s" fetches the folders %j and no others', async (list, folders, ids) => {
  const loaders = Object.keys(FEATURE_LOADERS).map((folder) => [folder, vi.spyOn(FEATURE_LOADERS, folder)]);
  const scenario = await loadFeatures(platform, { with: list });
  expect(loaders.filter(([, load]) => load.mock.calls.length > 0).map(([folder]) => folder)).toEqual(folders);
  expect(scenario.value?.features.map(({ id }) => id)).toEqual(ids);
});
