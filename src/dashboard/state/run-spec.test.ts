// A link that is rewritten, as for a quiz, still means the same run.

import { expect, test } from "vitest";
import { changedHash } from "./run-spec.ts";
import { createRunStore } from "./run-store.ts";
import { CATALOG_IDS, resolveLink } from "./session-address.ts";

const runStore = createRunStore();
runStore.setState({ assigns: { run: {} }, scenarios: CATALOG_IDS.map((id) => ({ id })) });

test.each(["", "&v=8", "&v=6&do=1:kill:n1.30", "&set=nodes:3"])("with the fields %j", (fields) => {
  const link = `#/run/platform?lens=events&t=10${fields}`;
  const { address } = resolveLink(link, CATALOG_IDS);
  expect(resolveLink(changedHash(link, { seed: 5 }, runStore), CATALOG_IDS).address).toEqual({
    ...address,
    seed: 5,
  });
});
