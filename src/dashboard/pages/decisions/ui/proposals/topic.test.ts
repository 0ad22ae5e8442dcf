// @module-tag slow
// The top of the Decisions page on real runs: what its experiments do, and what the picture and the sentence then say.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { createProposalsView } from "../../view/proposals/proposals-view.ts";
import {
  experimentOn,
  experimentOnCoordinator,
  primaryExperiment,
  schedule,
  suggestionFor,
} from "./experiments.ts";
import { outcomeOf } from "./outcome.ts";
import { liarsIn, shareFor, verdictByShares, weightsOf, wholePercents } from "./tally.ts";

function open(id, seed, parameters = {}, inputs = []) {
  // Without `serving`, which is costly. entries.long.test.ts has the gallery's own presets.
  const preset = id === "platform" ? {} : { trialEveryTasks: 0 };
  const run = new Run({ ...optionsFor(id, seed, { ...preset, ...parameters }), inputs, isLean: true });
  const at = (seconds, params = {}) => {
    run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
    expect(run.checks.firstViolation).toBeUndefined();
    return createProposalsView().render(run, { playing: false }, params).data;
  };
  /** The data two seconds into the experiment. */
  const press = (seconds, choose = primaryExperiment) => {
    const data = at(seconds);
    const { startUs, inputs: planned } = schedule(data, choose(data).steps, run.world.nowUs);
    run.world.replaceGiven([...run.world.givenInputs(), ...planned].sort((a, b) => a.atUs - b.atUs));
    return at(startUs / 1_000_000 + 2);
  };
  return { at, press };
}

// In the first second, and while the script changes the team.
const PRESSES = [
  [1, 0.2],
  [2, 3.55],
];

test.each(PRESSES)("weighted voting, seed %i, pressed at %f s: the cap stops two liars", (seed, seconds) => {
  const data = open("weighted-voting", seed).press(seconds);
  const { capped, uncapped } = weightsOf(data.shown);
  expect(liarsIn(data.shown)).toHaveLength(2);
  expect([verdictByShares(uncapped), data.shown.state]).toEqual(["accepted", "rejected"]);
  expect(shareFor(capped)).toBeCloseTo(0.46, 2);
  expect(outcomeOf(data).tone).toBe("good");
});

test("without the cap the same liars win, as the upper bar had said", () => {
  const capped = open("weighted-voting", 42).press(0.2);
  const lifted = open("weighted-voting", 42, primaryExperiment(capped).parameters, capped.inputs).at(6.6);
  expect(shareFor(weightsOf(lifted.shown).capped)).toBeCloseTo(shareFor(weightsOf(capped.shown).uncapped), 1);
  expect([lifted.shown.outcome, outcomeOf(lifted).tone]).toEqual(["On probation", "bad"]);
  expect(primaryExperiment(lifted).parameters).toEqual({ weightCapPercent: 23 });
});

test.each(PRESSES)("hierarchy, seed %i, pressed at %f s: successors take over", (seed, seconds) => {
  const data = open("hierarchical-consensus", seed).press(seconds);
  const { clusters, voters } = data.shown;
  expect(clusters.map(({ representatives }) => representatives.map(({ agent }) => agent))).toEqual([
    ["agent_01"],
    ["agent_04", "agent_05"],
    ["agent_07", "agent_08"],
  ]);
  expect(voters.flatMap(({ agent, fault }) => (fault === "stopped" ? agent : []))).toEqual([
    "agent_04",
    "agent_07",
  ]);
  expect(outcomeOf(data).text).toMatch(/^2 representatives stopped; agent_05 and agent_08 took over/);
});

test("one stopped representative of three needs no handover, and stays marked after its return", () => {
  const { at, press } = open("hierarchical-consensus", 1);
  const { shown } = press(0.5, (data) => experimentOn(data, "agent_01"));
  const later = at(5.5);
  expect(later.shown.voters).toEqual(shown.voters);
  expect(outcomeOf(later).text).toMatch(/^agent_01 stopped, but the other clusters were enough/);
});

test("the user's proposal stays in the picture when the script opens a newer one", () => {
  const action = { kind: "propose", target: "learning_rate", value: 0.03 };
  const { at } = open("hierarchical-consensus", 1, {}, [{ atUs: 800_000, action }]);
  const { shown, proposals } = at(3);
  expect(shown).toMatchObject({ id: proposals[1].id, by: "user" });
  expect(at(3, { proposal: "newest" }).shown).toMatchObject({ id: proposals[0].id, by: "script" });
});

const SMALL = { nodes: 4, agentsPerNode: 1, trialEveryTasks: 0 };

test.each([
  ["majority", /3 of 4 voted for it, with 3 needed/],
  ["pbft", /of 4 voted for it, with 3 needed/],
  ["auction", /100% of the amount bid/],
])("%s: the first suggestion wins and the second loses", (protocol, cause) => {
  const { press } = open("platform", 1, { ...SMALL, protocol });
  expect(outcomeOf(press(0.5))).toEqual({ tone: "good", text: expect.stringMatching(cause) });
  expect(press(3.5).shown.outcome).toBe("Rejected");
});

test("a change without a vote and a refused proposal say why", () => {
  const propose = (atUs, target, value) => ({ atUs, action: { kind: "propose", target, value } });
  const inputs = [propose(1_000_000, "max_learning_rate", 0.5), propose(1_500_000, "momentum", 0.5)];
  const { at } = open("platform", 1, SMALL, inputs);
  expect(outcomeOf(at(1.4)).text).toMatch(/^Set by you without a vote\. max_learning_rate needs no vote/);
  expect(outcomeOf(at(2))).toEqual({
    tone: "warning",
    text: expect.stringContaining("momentum is 0.5 already"),
  });
});

test("a feature's variable gets suggestions within its bounds, of its type", () => {
  const spec = { name: "ttl", type: "integer", min: 10, max: 60_000, scale: "log", metric: { name: "cost" } };
  const suggest = (value, aim) => suggestionFor({ variables: [{ spec, value }] }, aim).value;
  expect([suggest(20_000, "better"), suggest(20_000, "worse"), suggest(60_000, "worse")]).toEqual([
    770, 60_000, 10,
  ]);
});

test("a value that is accepted and not yet active is not suggested again", () => {
  const variables = [
    { spec: { name: "learning_rate", type: "float", min: 1e-6, max: 1, scale: "log" }, value: 0.01 },
  ];
  const shown = {
    state: "accepted",
    changes: [{ variable: "learning_rate", baseValue: 0.01, value: 0.0001 }],
  };
  expect(suggestionFor({ variables }, "worse").value).toBe(0.0001);
  expect(suggestionFor({ variables, shown }, "worse").value).toBe(0.000_001);
});

test("a better rate lies beyond the one that is under vote, unless that is a worse one", () => {
  const variables = [
    { spec: { name: "learning_rate", type: "float", min: 1e-6, max: 1, scale: "log" }, value: 0.01 },
  ];
  const during = (value) => {
    const shown = { state: "open", changes: [{ variable: "learning_rate", value }] };
    return suggestionFor({ variables, shown }, "better").value;
  };
  expect([during(0.02), during(0.0001)]).toEqual([0.06, 0.03]);
});

test("clicks on the coordinator go through every lie, and each is refused", () => {
  const { press } = open("platform", 1, {
    nodes: 2,
    trialEveryTasks: 0,
    protocol: "pbft",
    protocolSafeguards: true,
  });
  const texts = [0.5, 4.5, 8.5, 12.5, 16.5].map(
    (seconds) => outcomeOf(press(seconds, experimentOnCoordinator)).text,
  );
  expect(texts.map((text) => /^The coordinator (\w+) .* refused: /.exec(text)?.[1])).toEqual([
    "forged",
    "altered",
    "duplicated",
    "replayed",
    "ignored",
  ]);
});

test("the page tells that the standby has replaced a coordinator that stalls or withholds", () => {
  const act = (atS, action) => ({ atUs: atS * 1_000_000, action });
  const handle = (atS, handling) =>
    act(atS, { kind: "set_coordinator_behaviour", target: "network", handling });
  const propose = (atS, value) => act(atS, { kind: "propose", target: "learning_rate", value });
  const inputs = [handle(1, "withhold"), propose(1.5, 0.03), handle(4, "stall"), propose(4.5, 0.000_1)];
  const { at } = open("platform", 1, { ...SMALL, protocol: "pbft" }, inputs);
  expect(outcomeOf(at(3.9))).toEqual({
    tone: "good",
    text: expect.stringMatching(
      /^The coordinator withheld .* refused: .* Its standby took over, and the real ballots accepted/,
    ),
  });
  expect(outcomeOf(at(5.5))).toEqual({ tone: "warning", text: "The coordinator sat on the ballots." });
  expect(outcomeOf(at(7)).text).toMatch(
    /Its standby took over, and the real ballots rejected the proposal\.$/,
  );
});

test("a click on a bidder shows that a lone liar's bid does not count", () => {
  const { press } = open("platform", 1, { ...SMALL, protocol: "auction" });
  expect(outcomeOf(press(0.5, (data) => experimentOn(data, "agent_02")))).toEqual({
    tone: "good",
    text: "agent_02 lied, but the bids of so few agents do not count, so the honest agents rejected the proposal.",
  });
});

test("a crashed node's messages stay in the trace", () => {
  const crash = { atUs: 2_500_000, action: { kind: "crash_node", target: "n1" } };
  const proposal = { atUs: 1_500_000, action: { kind: "propose", target: "momentum", value: 0.7 } };
  const { at } = open("platform", 1, { ...SMALL, protocol: "pbft" }, [proposal, crash]);
  const { arrows, phases } = at(2.4).shown;
  expect(arrows.some(({ from }) => from === "agent_01")).toBe(true);
  expect(at(2.6).shown).toMatchObject({ arrows, phases });
});

test("rounded shares add up to the rounded total", () => {
  const shares = [0.356, 0.366, 0.278].map((share, at) => ({
    share,
    voter: { decision: at < 2 ? "accept" : "reject" },
  }));
  expect(wholePercents(shares).reduce((total, one, at) => total + (at < 2 ? one : 0), 0)).toBe(72);
});
