import { expect, test } from "vitest";
import { countedBallots, tallyText } from "#analysis/narration/vote-wording.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { readProposals } from "#mabeam/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { createDomainRows } from "#worker/views/domain-log-rows.ts";
import { readDigest } from "./event-digest.ts";

const SETTINGS = {
  ...SMALL_SERVICE,
  with: "serving",
  nodes: 5,
  agentsPerNode: 2,
  requestsPerSecond: 100,
  maxBatchSize: 1,
  trialEveryTasks: 4,
};

test("a crash and a decision are one row each, which expands into its events, and trials are routine", () => {
  const { run } = playFeatures(SETTINGS, "at 15 s: crash n2");
  run.advance(22_000_000, Number.POSITIVE_INFINITY);
  const hash = run.world.hash();
  const { rows } = readDigest(run, { rows: 100 });
  const expand = ({ id }) => readDigest(run, { open: id, rows: 1 }).rows.at(-1).events;
  const told = (events) => events.map(({ text }) => text).join(" ");

  const crashes = rows.filter(({ kind, text }) => kind === "Incident" && text.includes("n2"));
  expect(crashes).toHaveLength(1);
  expect(told(expand(crashes[0]))).toMatch(/^You crashed n2\..* agent_03 on n\d restarted.* Alert resolved/);
  const decision = rows.findLast(
    ({ kind, text }) => kind === "Decision" && /accepted: a serving batch size/.test(text),
  );
  expect(told(expand(decision))).toMatch(/Trial \d+ tries .* is accepted/);

  const listed = createDomainRows()(run, "operator", false);
  expect(told(listed)).not.toMatch(/Trial \d+ tries|is the canary/);
  const ids = rows.flatMap(expand).map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids).toEqual(expect.arrayContaining(listed.map(({ id }) => id)));
  expect(run.world.hash()).toBe(hash);
});

test("the cure of overlapping faults has a row, and so has the start of all agents", () => {
  const plan = "at 4 s: generate 1000 inference requests per second\nat 4.5 s: crash n2";
  const { run } = playFeatures({ ...SETTINGS, maxBatchSize: 2 }, plan);
  run.advance(10_000_000, Number.POSITIVE_INFINITY);
  const { rows } = readDigest(run, { rows: 100 });
  const surge = rows.find(({ atUs }) => atUs === 4_000_000);
  expect(
    rows.filter(({ kind, proposal }) => kind === "Decision" && proposal === surge.proposal),
  ).toMatchObject([{ text: expect.stringMatching(/accepted: a serving batch size of \d+/) }]);
  expect(rows.at(-1).text).toBe("The distributed supervisor started 10 processes.");
});

test("Events and the summary count a paused node's ballots as Decisions does", () => {
  const plan = "at 4 s: propose inference_batch_size = 5\nat 4.1 s: pause n2";
  const { run } = playFeatures(
    { ...SETTINGS, maxBatchSize: 2, trialEveryTasks: 0, requestsPerSecond: 60 },
    plan,
  );
  run.advance(16_000_000, Number.POSITIVE_INFINITY);
  const { world } = run;
  const proposal = readProposals(world.nodes).find(({ by }) => by === "user");
  const { accept, reject } = countedBallots(proposal.byInterest);
  expect(accept + reject).toBeGreaterThan(proposal.for + proposal.against);
  const tally = new RegExp(`${accept} for(,| and) ${reject} against`);
  expect(tallyText(proposal)).toMatch(tally);
  // The pause came during the vote, so both share a timeline, and the decision has a row of its own.
  const { rows } = readDigest(run, { rows: 100 });
  const overlap = rows.find(({ text }) => / paused\./.test(text));
  expect(
    rows.find(({ kind, proposal }) => kind === "Decision" && proposal === overlap.proposal).text,
  ).toMatch(/accepted|rejected|agreed/);
  expect(
    createDomainRows()(run, "operator", false)
      .map(({ text }) => text)
      .join(" "),
  ).toMatch(tally);
  expect(briefLines(run, world.scenario.summarize(world.nodes, world)).join(" ")).toMatch(tally);
});
