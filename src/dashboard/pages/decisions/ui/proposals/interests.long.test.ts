// What the Decisions page, the Overview and Why? say about votes that a count of the cast ballots does not explain.

import { expect, test } from "vitest";
import { explain } from "#analysis/explanation/explain.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { describeRequest } from "#analysis/incident/request-outcome.ts";
import { ballotOf } from "#analysis/narration/vote-wording.ts";
import { readTeam, readTradeOff, readTuning } from "#mabeam/platform/index.ts";
import { playFeatures, SMALL_SERVICE } from "#testing/testkit/sim/run-with-features.ts";
import { createNews } from "#worker/views/run-view.ts";
import { readFindings } from "../../view/proposals/findings.ts";
import { createProposalsView } from "../../view/proposals/proposals-view.ts";
import { outcomeOf, ruleText } from "./outcome.ts";
import { bidsOf, verdictOf, weightsOf } from "./tally.ts";

const SERVICE = {
  ...{ ...SMALL_SERVICE, with: "serving", nodes: 5, agentsPerNode: 2 },
  ...{ tuning: "off", examplesPerTask: 16, requestsPerSecond: 100, batchWaitMs: 0 },
};

const render = (run, params = {}) => createProposalsView().render(run, { playing: false }, params).data;

const ballotsIn = ({ voters, byInterest }) => voters.map((one) => ballotOf(one, byInterest));

function vote(protocol: string, [from, to]: readonly number[], ...plan: readonly string[]) {
  const lines = [...plan, `at 4 s: propose inference_batch_size = ${to}`];
  const { run } = playFeatures({ ...SERVICE, protocol, maxBatchSize: from }, lines.join("\n"));
  const { world } = run;
  const isDecided = () => readTeam(world.nodes).proposals.some(({ transitions }) => transitions.length > 1);
  while (!isDecided() && world.nowUs < 20_000_000)
    run.advance(world.nowUs + 250_000, Number.POSITIVE_INFINITY);
  run.advance(world.nowUs + 100_000, Number.POSITIVE_INFINITY);
  const data = render(run);
  return { run, data, text: outcomeOf(data).text, story: incidentText(readIncident(run)) };
}

test("a veto is told with its reason, and the weights are not drawn as if they had decided", () => {
  const { run, data, text, story } = vote("weighted", [8, 1]);
  expect(text).toBe("Changing batch size from 8 to 1 was rejected: a veto overrules any majority.");
  expect(data.shown.byInterest.sides[1].reason).toMatch(
    /^headroom falls from \S+× to \S+×, below the limit of 3×$/,
  );
  expect([data.shown.recount, data.findings]).toEqual([null, null]);
  expect([weightsOf(data.shown), ruleText(data.shown, data)]).toEqual([
    undefined,
    "a veto overrules any majority",
  ]);
  expect(story).toContain("The agents rejected it. A veto protected the headroom.");
  expect(ballotsIn(data.shown)).toEqual([...Array(6).fill("accept"), ...Array(4).fill("veto")]);
  expect(ballotOf({ ...data.shown.voters[0], stage: "late" }, data.shown.byInterest)).toBeNull();
  const lines = createNews()(run, "operator").filter((line) => /rejected|vetoed/.test(line.text));
  expect(lines.at(-1).text).toMatch(/is vetoed: headroom falls/);
  const decided = run.domain.withArchive().find(({ name }) => name === "variables.proposal_decided");
  const { causes } = explain(run, decided, ({ node, seq }) => run.world.nodes[node].trace.read(seq));
  expect(causes.slice(-2).map(({ name }) => name)).toEqual(["tuning.trial_ended", "tuning.vote_overruled"]);

  // Under a new limit the veto is history, and is drawn only on request, with the limit that caused it.
  run.world.schedule({
    atUs: run.world.nowUs + 1,
    action: { kind: "set_limit", target: "network", interest: "headroom", limit: 1 },
  });
  expect(render(run).conflict).toMatchObject({
    hasVote: false,
    isOrderPending: true,
    interests: [{}, { limit: 1 }],
  });
  run.advance(run.world.nowUs + 300_000, Number.POSITIVE_INFINITY);
  expect(outcomeOf(render(run)).text).toBe(
    "Batch size is 8. The agents vote when a trial finds a better value.",
  );
  expect(render(run, { proposal: data.shown.id }).conflict).toMatchObject({
    hasVote: true,
    isPastTeam: true,
    interests: [{}, { limit: 3 }],
  });
});

test("a forced value keeps the interests in view, and is told with its author and its harm", () => {
  const settings = { ...SERVICE, maxBatchSize: 8, requestsPerSecond: 600 };
  const { run } = playFeatures(settings, "at 4 s: force inference_batch_size = 1");
  run.advance(8_000_000, Number.POSITIVE_INFINITY);
  const data = render(run);
  expect(data.conflict).toMatchObject({ hasVote: false, interests: [{}, {}] });
  expect(outcomeOf(data).text).toMatch(
    /forced batch size 1 without a vote\. It did harm \(.+ → .+\), .* rolled it back to 8\./,
  );
});

test("a change that restores a limit passes against the majority, and no bid is said to have won", () => {
  const { run, data, text, story } = vote("auction", [1, 8]);
  expect(text).toMatch(/was accepted: keeping to a limit comes before any majority\.$/);
  const news = createNews()(run, "operator")
    .map((line) => line.text)
    .join(" ");
  expect(news).toMatch(/is accepted: a batch size of 8, because keeping to a limit/);
  expect(news).toContain("back above the limit of 3×");
  expect(news).not.toMatch(/\d against|minimum/);
  expect(bidsOf(data.shown)).toBeUndefined();
  expect(story).toContain("The agents accepted it. The headroom limit required it.");
  expect(story).not.toContain("against");
  // The plot has the figures of the ballots.
  const [speed, headroom] = data.shown.byInterest.sides.map(({ ballot }) => ballot);
  expect(data.conflict.points).toMatchObject([
    { place: [1], levels: { speed: speed.current, headroom: headroom.current } },
    { place: [8], levels: { speed: speed.candidate, headroom: headroom.candidate }, isProposed: true },
  ]);
  const searched = (value) => data.shown.search.points.findLast(({ place }) => place[0] === value).mean;
  expect([1, 8].map(searched)).toEqual([speed.current, speed.candidate].map((one) => expect.closeTo(one, 6)));
  expect([speed, headroom].filter(({ current, candidate }) => candidate > current)).toHaveLength(2);

  // An earlier trial joins them only if its load and its other variables were the same.
  const trial = readTuning(run.world.nodes).trials.find(({ effects }) => effects);
  const countWith = (other) =>
    readTradeOff(
      run.world.nodes,
      ["inference_batch_size"],
      [{ ...trial, changes: [{ ...trial.changes[0], value: 4 }], ...other }, trial],
    ).points.length;
  const surge = {
    nodes: [{ during: { "serving.requests per second": { count: 8, mean: 200, squares: 0 } } }],
  };
  expect([{}, surge, { from: { ...trial.from, inference_pool_size: 5 } }].map(countWith)).toEqual([3, 2, 2]);
});

test("false ballots are shown as they were counted", () => {
  const liars = ["agent_01", "agent_03"].map((agent) => `at 1 s: make ${agent} forging`);
  const { data, text } = vote("majority", [8, 3], ...liars);
  expect([data.shown.for, data.shown.against]).toEqual([4, 6]);
  expect(text).toMatch(/was accepted: 6 for, 4 against\..* 2 missing or false ballots were replaced/);
  expect(data.shown.explanation.rows[0]).toEqual([
    "agent_01",
    "against",
    "Fast answers",
    expect.stringMatching(/^Counted as “for”/),
  ]);
});

test("the narration of a rejected proposal counts false ballots as they were corrected", () => {
  const liars = ["agent_01", "agent_03"].map((agent) => `at 1 s: make ${agent} forging`);
  const { run, data } = vote("majority", [3, 8], ...liars);
  expect([data.shown.for, data.shown.against]).toEqual([6, 4]);
  const { text } = describeRequest(run);
  expect(text).toMatch(/rejected it\. The vote was 4 for, 6 against/);
});

test.each([
  [[2, 6], { majority: "rejected", negotiation: "rejected", auction: "accepted" }],
  [[8, 3], { majority: "accepted", negotiation: "rejected" }],
])("the recount of the change %j gives what a run under each protocol decides", (change, expected) => {
  const votes = ["majority", "negotiation", "auction"].map((protocol) => [
    protocol,
    vote(protocol, change).data.shown,
  ]);
  const decided = Object.fromEntries(votes.map(([protocol, shown]) => [protocol, verdictOf(shown)]));
  expect(decided).toMatchObject(expected);
  for (const [, shown] of votes) expect(shown.recount.verdicts).toEqual(decided);
});

test("a cure leads the page, with the tried values, although a limit is passed, until the user acts again", () => {
  const { run } = playFeatures(
    { ...SERVICE, tuning: "on", trialEveryTasks: 4, maxBatchSize: 2 },
    "at 4 s: generate 1000 inference requests per second",
  );
  run.advance(22_000_000, Number.POSITIVE_INFINITY);
  const data = render(run);
  expect(data.conflict.recent.headroom).toBeLessThan(3);
  expect(outcomeOf(data)).toEqual({
    tone: "good",
    text: expect.stringMatching(
      /^The service missed an objective\. The agents raised the batch size to \d+\.$/,
    ),
  });
  const { rows } = data.findings;
  const plotted = data.shown.search.points.filter(({ isEarlier }) => !isEarlier);
  expect(rows.length).toBeGreaterThan(3);
  expect(new Set(rows.map(({ mean }) => mean))).toEqual(new Set(plotted.map(({ mean }) => mean)));
  expect(rows[0]).toMatchObject({ place: [2], role: "base", isFailing: true });
  expect(rows.find(({ role }) => role === "candidate").isFailing).toBe(false);
  run.world.schedule({
    atUs: run.world.nowUs + 1,
    action: { kind: "set_limit", target: "network", interest: "headroom", limit: 9 },
  });
  run.advance(22_500_000, Number.POSITIVE_INFINITY);
  expect(render(run)).toMatchObject({ findings: null, conflict: { isCure: false, hasVote: false } });
});

test("a harmful proposal is told with its harm, and a liar's ballot brings the ballots back", () => {
  const { run, data, text } = vote("majority", [8, 1], "at 1 s: generate 600 inference requests per second");
  expect(text).toMatch(/The agents rejected your proposal of a batch size of 1\. It .* missed the objective/);
  expect(data.findings.rows).toMatchObject([{ role: "candidate", isFailing: true }, { role: "base" }]);
  // A liar and a split each suffice.
  const { shown } = data;
  const findingsWith = (change) =>
    readFindings(run, {
      ...data,
      shown: { ...shown, voters: shown.voters.with(0, { ...shown.voters[0], ...change }) },
    });
  expect([{}, { fault: "forging" }, { decision: "accept" }].map(findingsWith)).toEqual([
    data.findings,
    null,
    null,
  ]);
  const lied = vote(
    "majority",
    [8, 1],
    "at 1 s: generate 600 inference requests per second",
    "at 1 s: make agent_01 forging",
  );
  expect(lied.data).toMatchObject({ findings: null, conflict: { hasVote: true } });
  expect(lied.text).toMatch(/was rejected: it did harm in its trial\.$/);
});
