// Every scenario continues from a checkpoint on disk exactly as it did the first time, with random faults.

import { crc32 } from "node:zlib";
import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import type { RunCapture } from "#analysis/run/run-capture.ts";
import { markPlace } from "#analysis/timeline/checkpoint.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { openTemporaryFile } from "#api/node/temporary-file.ts";
import { optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { drawFaults } from "#testing/testkit/sim/random-faults.ts";
import { DiskCache } from "#worker/checkpoint-cache/disk-cache.ts";
import { encodeGraph } from "#worker/checkpoint-cache/graph-codec.ts";
import { SCENARIOS } from "./scenarios.ts";

const PHASES = { faultsUs: 1_500_000, healthyUs: 500_000, meanGapUs: 250_000 };
/** The stretches between checkpoints, in the order of their replays. */
const REPLAY_ORDER = [1, 0, 2];
const CUTS = REPLAY_ORDER.length;

const RUNS = SCENARIOS.flatMap(({ id }) => {
  const { campaignParameters = {} } = scenarioNamed(id);
  const served = { ...campaignParameters, with: "serving" };
  return [[id, id, campaignParameters], ...(id === "platform" ? [[`${id} with serving`, id, served]] : [])];
});

function factsOf(run: Run) {
  const { world, checks, domain, samples, notes, scoreboard } = run;
  const events = domain.since(domain.count - 200);
  return {
    hash: world.hash(),
    checks: checks.states(),
    events,
    samples,
    notes,
    scores: scoreboard.capture(),
  };
}

/** It differs if an object has changed since the checkpoint's base was written. */
function checksumOf({ world, checks }: RunCapture): number {
  return crc32(
    encodeGraph([world, checks], world.inputs, { vectorBytesMin: Number.POSITIVE_INFINITY }).bytes,
  );
}

test.each(RUNS)("%s continues from disk", (_title, id, parameters) => {
  const options = optionsFor(id, 7, parameters);
  const { inputs, events } = drawFaults(options, PHASES);
  const run = new Run({ ...options, inputs });
  const runTo = (cut: number): void => {
    while (run.world.events < (events * (cut + 1)) / (CUTS + 1) && run.step());
  };
  const { branch } = new Timeline({ run });
  const cache = new DiskCache({ open: openTemporaryFile, clock: () => 0, isUnpaced: true });
  const checksums: number[] = [];
  const seen = Array.from({ length: CUTS + 1 }, (_, cut) => {
    runTo(cut);
    const checkpoint = markPlace(run, 0);
    checksums.push(checksumOf(checkpoint.capture));
    expect(cache.isDue(branch, run.world.nowUs) && cache.add(branch, checkpoint)).toBe(true);
    return { ...factsOf(run), notes: run.notes.slice() };
  });

  expect(branch.stored.map((stored) => checksumOf(stored.load().capture))).toEqual(checksums);
  for (const cut of REPLAY_ORDER) {
    run.restore(branch.stored[cut].load().capture);
    expect(factsOf(run), `restored to cut ${cut}`).toEqual(seen[cut]);
    runTo(cut + 1);
    expect(factsOf(run), `replayed from cut ${cut}`).toEqual(seen[cut + 1]);
  }
  cache.close();
});
