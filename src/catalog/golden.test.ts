// Each scenario's hash at every second, with an excerpt that a reviewer can read: the first event of each kind.
// `npm run golden` rewrites the files; commit a difference only if you know what caused it.

import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { topicFolders } from "../../tools/topic-folders.mjs";
import { SECOND_US } from "../analysis/run/run.ts";
import { openRun } from "../dev/testkit/sim/open-run.ts";
import { SCENARIO_IDS } from "../dev/testkit/sim/under-test.ts";
import { formatTerm } from "../engine/kernel/index.ts";
import { featureOf } from "./folders.ts";

const SECONDS = 8;
const SEED = 42;

test.each(SCENARIO_IDS)("golden trace of %s, seed 42", async (id) => {
  const run = openRun(id, SEED);
  const lines = [
    `${id}, seed ${SEED}, campaign parameters: the first domain event of each kind, and hashes`,
    "",
  ];
  const seen = new Set<string>();
  // Covers the events that the excerpt leaves out.
  const digest = createHash("sha256");
  run.onDomainEvent = ({ atUs, node, name, data }) => {
    const line = `${(atUs / SECOND_US).toFixed(6)}  n${node + 1}  ${name.padEnd(28)} ${formatTerm(data, 140)}`;
    digest.update(line);
    if (!seen.has(name)) lines.push(line);
    seen.add(name);
  };
  for (let second = 1; second <= SECONDS; second++) {
    run.advance(second * SECOND_US, Number.POSITIVE_INFINITY);
    const domain = `${run.domain.count} domain events ${digest.copy().digest("hex").slice(0, 8)}`;
    lines.push(`${second}.000000  ──  hash ${run.hash}  ${run.world.events} events, ${domain}`);
  }
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(
    `../${topicFolders().get(featureOf(id))}/scenarios/${id}.trace.txt`,
  );
});
