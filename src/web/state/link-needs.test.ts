/** Which links make a cached page of version 0.4.0 update itself: those with a field that it does not know. */

import { expect, test } from "vitest";
import { runFixture } from "../../dev/testkit/assigns/run.ts";
import { editionSpec, NEWEST_EDITION } from "../../engine/world/edition.ts";
import { markedEdition } from "./link-needs.ts";
import { CATALOG_IDS, defaultAddress, resolveLink } from "./session-address.ts";
import { writeDeck } from "./teach/deck.ts";
import { type Address, writeAddress } from "./url-state.ts";

/** As that version lists them in its notice about an unknown field. */
const RELEASED_KEYS =
  "v seed lens sel t until speed set with plant do x file show embed present lock hide theme loop lesson step guess ask deck slide incident".split(
    " ",
  );

const linkTo = (change: Partial<Address>): string =>
  writeAddress({ ...defaultAddress(["platform"]), ...change }, "6");

function startsUpdate(link: string): boolean {
  return [...new URLSearchParams(link.split("?")[1]).keys()].some((key) => !RELEASED_KEYS.includes(key));
}

test.each([4, "latest"])("a link to edition %s starts the update, and opens here", (edition) => {
  const link = linkTo({ parameters: { edition } });
  expect(startsUpdate(link)).toBe(true);
  expect(resolveLink(link, CATALOG_IDS)).toMatchObject({
    address: { parameters: { edition } },
    problems: [],
  });
});

test.each([1, 2, 3, 2024])("a link with edition:%d is written as it was released", (edition) => {
  expect(linkTo({ parameters: { edition } })).toBe(
    `#/run/platform?v=6&seed=42&lens=stage&set=edition:${edition}`,
  );
});

test.each([
  [3, false],
  [4, true],
])("edition %d in a later slide, or as the default of a user's code: update is %s", (edition, updates) => {
  const slides = [linkTo({}), linkTo({ parameters: { edition } })].map((hash) => ({ caption: "", hash }));
  expect(startsUpdate(linkTo({ carried: { deck: writeDeck(slides) } }))).toBe(updates);
  const run = { ...runFixture(0), parameterSpecs: [editionSpec(edition)] };
  expect(startsUpdate(linkTo({ parameters: markedEdition(run, {}) }))).toBe(updates);
});

test("a link that needs a later edition says so", () => {
  expect(resolveLink(`#/run/bottleneck?needs=${NEWEST_EDITION + 1}`, CATALOG_IDS).problems).toEqual([
    expect.stringContaining("needs a newer version"),
  ]);
});

test.each([1, 7])(
  "a link to an old edition with %d of a newer action starts the update, and opens here",
  (length) => {
    const action = { kind: "restore_inference_load", target: "network" } as const;
    const inputs = Array.from({ length }, (_, atUs) => ({ atUs, action }));
    const link = linkTo({ parameters: { edition: 3 }, inputs });
    expect(link).toContain("&needs=5&");
    expect(resolveLink(link, CATALOG_IDS)).toMatchObject({ address: { inputs }, problems: [] });
  },
);

test.each([
  [{ step: "failover" }, true],
  [{ picture: "map" }, true],
  [{ range: 30 }, false],
])("a link that shows %j makes a cached 0.6.0 update: %s", (viewParams, updates) => {
  const link = linkTo({ viewParams });
  expect(startsUpdate(link)).toBe(updates);
  expect(resolveLink(link, CATALOG_IDS)).toMatchObject({ address: { viewParams }, problems: [] });
});

test("a link that needs a later release says so", () => {
  expect(resolveLink("#/run/platform?since=0.8", CATALOG_IDS).problems).toEqual([
    expect.stringContaining("needs a newer version"),
  ]);
});
