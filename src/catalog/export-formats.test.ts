import { expect, it } from "vitest";
import { ALL_FORMATS, OF_FEATURES } from "./export-formats.ts";
import { loadFeatureFormat } from "./load-format.ts";

it("no two formats share an id or a file name", () => {
  expect(new Set(ALL_FORMATS.map(({ id }) => id)).size).toBe(ALL_FORMATS.length);
  expect(new Set(ALL_FORMATS.map(({ ending }) => ending)).size).toBe(ALL_FORMATS.length);
});

it.each(OF_FEATURES)("$feature has a writer for $id", async ({ id }) => {
  expect(await loadFeatureFormat(id)).toMatchObject({ id, write: expect.any(Function) });
});
