import { expect, test } from "vitest";
import { CATALOG_IDS, resolveLink } from "./session-address.ts";
import { writeAddress } from "./url-state.ts";

const read = (query: string) => resolveLink(`#/run/platform?${query}`, CATALOG_IDS);

test.each([
  "set=with:multi-region+serving",
  "set=with:serving,multi-region",
  "set=with:serving%2Bmulti-region",
  "set=with:serving%20multi-region",
  "with=serving/multi-region,serving",
  "with=serving;multi-region",
  "with=serving,%20multi-re%0Agion",
  "with=serving&set=with:multi-region",
])("%s names the same features, and is written in one way", (query) => {
  const { address, problems } = read(query);
  expect([address.parameters, problems]).toEqual([{ with: "multi-region+serving" }, []]);
  expect(writeAddress(address)).toMatch(/&set=with:multi-region\+serving$/);
});

test("an unknown name reaches the worker as it was written", () => {
  expect(read("with=serving+edges").address.parameters).toEqual({ with: "serving+edges" });
});
