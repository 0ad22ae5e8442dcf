// The two votes that need no trial: on a pre-approved range, and on a value that the controller has kept in force.

import { expect, test } from "vitest";
import { readProposals } from "#mabeam/platform/index.ts";
import { PROTOCOLS } from "#mabeam/protocols/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { createProposalsView } from "../../view/proposals/proposals-view.ts";
import { positionText } from "./conflict/sides.tsx";
import { outcomeOf } from "./outcome.ts";

const SIZE = "inference_batch_size";
const SERVICE = {
  ...SMALL_SERVICE,
  with: "serving",
  agentsPerNode: 2,
  examplesPerTask: 16,
  requestsPerSecond: 60,
  trafficPattern: "steady",
};

function play(parameters, ...plan: readonly string[]) {
  const { run } = playFeatures({ ...SERVICE, ...parameters }, plan.join("\n"));
  const show = (proposal) => createProposalsView().render(run, { playing: false }, { proposal }).data;
  /** The page for the next such proposal, while it is open and once it is decided. */
  const follow = (isWanted) => {
    const step = (us: number) => {
      expect(run.world.nowUs).toBeLessThan(25_000_000);
      run.advance(run.world.nowUs + us, Number.POSITIVE_INFINITY);
      return readProposals(run.world.nodes, 3).find(isWanted);
    };
    let proposal = step(1);
    while (proposal === undefined) proposal = step(4_000);
    const open = show(proposal.id);
    while (proposal.state === "open") proposal = step(100_000);
    return { open, decided: show(proposal.id) };
  };
  return { follow };
}

const listPositions = ({ conflict, shown }) => conflict.interests.map((one) => positionText(one, shown));

test.each(PROTOCOLS)("under %s, neither vote waits for a trial", { timeout: 120_000 }, (protocol) => {
  const { follow } = play(
    { protocol, approvedRange: "declared", trialEveryTasks: 4 },
    "at 4 s: generate 500 inference requests per second",
  );
  const votes = [follow(({ range }) => range), follow(({ isInForce }) => isInForce)];
  expect(votes.map(({ decided }) => decided.shown.change)).toEqual([
    "Let the controller raise the batch size up to 32",
    expect.stringMatching(/^Keep a batch size of \d+, which the controller has set$/),
  ]);
  for (const { open, decided } of votes) {
    const subject = `“${decided.shown.change}”`;
    expect(outcomeOf(open).text).toBe(`${subject} is being voted on.`);
    expect(outcomeOf(decided).text).toContain(`${subject} was accepted: `);
    expect(decided).toMatchObject({
      findings: null,
      shown: { search: null, recount: null, refinement: null, isOnProbation: false },
      conflict: { variables: [SIZE], hasVote: true },
    });
    expect(listPositions(decided)).toEqual(Array(2).fill(expect.stringMatching(/^For\. /)));
  }
  expect(votes[1].decided.rangeVote).toBe(votes[0].decided.shown.id);
});

test("a range is narrowed, withdrawn and vetoed in plain words", () => {
  const { follow } = play(
    { tuning: "off", nodes: 5, requestsPerSecond: 100, maxBatchSize: 8 },
    `at 2 s: propose ${SIZE}.up_to = 24`,
    `at 3 s: propose ${SIZE}.up_to = 12`,
    `at 4 s: propose ${SIZE}.up_to = 1`,
    `at 5 s: propose ${SIZE} = 1`,
    `at 14 s: propose ${SIZE}.down_to = 1`,
  );
  const [narrowed, withdrawn, vetoed] = [
    follow(({ range }) => range?.kind === "narrow"),
    follow(({ range }) => range?.kind === "withdraw"),
    follow(({ range }) => range?.sign === -1),
  ].map(({ decided }) => decided);
  expect([narrowed, withdrawn, vetoed].map((data) => outcomeOf(data).text.split(/(?<=\.) /)[0])).toEqual([
    "“Let the controller raise the batch size only up to 12” was accepted: 10 for.",
    "“Withdraw the controller's range for the batch size” was accepted: 10 for.",
    "“Let the controller lower the batch size down to 1” was rejected: a veto overrules any majority.",
  ]);
  expect(vetoed.shown.byInterest.sides.flatMap(({ ballot }) => ballot.corrected)).toEqual([]);
  expect(listPositions(withdrawn)[0]).toBe("For. A smaller range puts no limit at risk.");
  expect(listPositions(vetoed)[1]).toMatch(
    /^Veto\. By extrapolation from a trial, headroom falls .* the limit of 3×\.$/,
  );
}, 120_000);
