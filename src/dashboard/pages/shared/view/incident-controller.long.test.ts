// The controller and the guard as the cards, the timeline, Events, Why? and the summary tell them.

import { beforeAll, describe, expect, test } from "vitest";
import { readLosses } from "#analysis/cluster/losses.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import { findResponse } from "#analysis/incident/incident.ts";
import { readActionRecords, readIncident } from "#analysis/incident/read-incident.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { playFeatures } from "#testing/testkit/sim/run-with-features.ts";
import { domainRow } from "#worker/views/domain-rows.ts";
import { storyOf } from "#worker/views/why-rows.ts";
import { voteSteps } from "#worker/views/why-vote.ts";
import { readDigest } from "../../events/view/event-digest.ts";

const SMALL = {
  ...DEFAULT_SCENARIO.preset,
  nodes: 3,
  agentsPerNode: 2,
  requestsPerSecond: 60,
  trafficPattern: "steady",
  networkVariables: "off",
};
const SURGE = "generate 600 inference requests per second";
const CALM = "generate 60 inference requests per second";

/** Reads the told incident at every half second. */
function watch(plan, untilS, parameters = {}) {
  const { run } = playFeatures({ ...SMALL, ...parameters }, plan.join("\n"), 42, { checks: false });
  const events = [];
  run.onDomainEvent = (event) => events.push(event);
  const frames = [];
  for (let atS = 0.5; atS <= untilS; atS += 0.5) {
    run.advance(atS * 1e6, Number.POSITIVE_INFINITY);
    const { world } = run;
    const incident = readIncident(run);
    const summary = world.scenario.summarize(world.nodes, world);
    frames.push({
      atS,
      incident,
      cards: incident ? incidentCards(incident).map(cardText) : [],
      lost: readLosses(world).lost,
      summary,
      brief: briefLines(run, summary).join("\n"),
    });
  }
  return {
    run,
    frames,
    at: (atS) => frames.find((one) => one.atS === atS),
    named: (name) => events.filter((one) => one.name === name),
    why: (event) =>
      storyOf(run, event, ({ node, seq }) => run.world.nodes[node]?.trace.read(seq)).steps.map(
        ({ text }) => text,
      ),
  };
}

const kindsIn = ({ incident }) => incident.responses.map(({ kind }) => kind);
const costOf = ({ incident: { impact } }) => impact.failed + impact.late;

describe("two surges", () => {
  let story: ReturnType<typeof watch>;
  beforeAll(() => {
    story = watch([`at 3 s: ${SURGE}`, `at 11 s: ${CALM}`, `at 14 s: ${SURGE}`, `at 23 s: ${CALM}`], 36);
  }, 120_000);

  test("the first has trials and a vote, and one figure for its cost, which is that of Tuning", () => {
    const fixed = story.frames.find(({ incident }) => incident?.status === "fixed");
    expect(kindsIn(fixed)).toEqual(["trials", "decision"]);
    expect(Math.min(fixed.incident.impact.failed, fixed.incident.impact.late)).toBeGreaterThan(0);
    expect(fixed.cards[2]).toContain(`${formatCount(fixed.lost)} requests were late or failed.`);
  });

  test("the cards and the summary give the controller's value once that is in force", () => {
    const { incident, summary, brief } = story.at(13.5);
    const { value, agreed } = summary.variables.inference_batch_size;
    expect(incident.replaced).toMatchObject([{ from: String(agreed), to: String(value) }]);
    expect([value, agreed]).toEqual([summary.moves.at(-1).value, summary.ranges[0].bound]);
    expect(brief).toContain(
      `inference_batch_size = ${value} (initially 2; set by the controller, and last agreed as ${agreed})\n    pre-approved range: 2 to ${agreed}\n    the controller made `,
    );
  });

  test("the second is told as the controller's, with the reason, and never with a trial or a vote", () => {
    const frames = story.frames.filter(({ atS }) => atS >= 14.5 && atS <= 23);
    expect([...new Set(frames.map((one) => kindsIn(one).join()))]).toEqual(["control"]);
    const { cards, incident, lost } = story.at(17);
    expect(cards[1]).toMatch(
      /^The controller raised the batch size to \d+\. It took \d+\sms and no trial: the agents had pre-approved this range\.$/,
    );
    expect(incident.endUs).not.toBeNull();
    expect(costOf(story.at(17))).toBeGreaterThan(0);
    expect(costOf(story.at(17))).toBeLessThanOrEqual(lost - story.at(14).lost);
    expect(costOf(story.at(17))).toBeLessThan(costOf(story.at(10)) / 3);
  });

  test("the fall of the load is a routine change, and the vote on its value is not told again", () => {
    const kept = story.at(36).summary.proposals.findLast(({ isInForce }) => isInForce);
    expect(kept).toMatchObject({ outcome: "accepted", value: story.at(36).summary.moves.at(-1).value });
    expect(story.at(36).incident).toMatchObject({
      status: "routine",
      cause: { kind: "load" },
      responses: [{ kind: "control", reason: "load_fell", changes: [{ to: String(kept.value) }] }],
    });
    expect(readDigest(story.run, { rows: 100, level: "novice" }).rows.map(({ text }) => text)).toContain(
      `The agents vote to keep a serving batch size of ${kept.value}, which the controller has set.`,
    );
  });

  test("Why? leads from a move to the surge, from a range to its cure, and from a kept value to its move", () => {
    const raised = story.named("tuning.controller_moved").find(({ data }) => data.value > data.from);
    expect(story.why(raised)).toEqual([
      expect.stringMatching(/600/),
      expect.stringMatching(/the controller moves the (serving )?batch size from \d+ to \d+\.$/),
    ]);
    const decided = story.named("variables.proposal_decided");
    const range = decided.find(({ data }) => data.variable.endsWith(".up_to"));
    expect(story.why(range)[0]).toMatch(/600/);
    expect(voteSteps(story.run.world, range.data.proposal)[0]).toMatch(
      /of up to \d+, which needs no trial\.$/,
    );
    const kept = decided.findLast(({ data }) => data.variable === "inference_batch_size");
    expect(story.why(kept).join(" ")).toContain("The load has fallen, so the controller moves");
    expect(voteSteps(story.run.world, kept.data.proposal)[0]).toMatch(/^The controller had set /);
  });
});

test("a declared range is told as a vote that changes no value", { timeout: 120_000 }, () => {
  const { frames } = watch([], 22, { approvedRange: "declared" });
  const told = frames.find(({ incident }) => incident?.cause.kind === "range");
  expect(told.cards).toEqual([
    "The agents planned for an overload.",
    "The agents voted to let the controller raise the batch size up to 32.",
    "Within that range, it needs no trial or vote.",
  ]);
});

test("the guard's undo past two changes is told with the value that it restored", {
  timeout: 120_000,
}, () => {
  const forces = ["at 3 s: force inference_batch_size = 4", "at 4 s: force inference_batch_size = 5"];
  const { run, at, named, why } = watch([...forces, "at 20 s: slow every machine by 3"], 22);
  const [undone] = named("variables.rolled_back");
  expect(undone.data).toMatchObject({ reason: "warning", value: 2 });
  const { own } = readActionRecords(run, () => true).at(-1);
  expect(findResponse(own, "rollback")).toMatchObject({
    atUs: undone.atUs,
    warning: "slo",
    changes: [{ from: "2", to: "5" }],
  });
  expect(incidentCards(own)[1].title).toMatch(/^The guard rolled back to a batch size of 2\./);
  for (const level of ["novice", "operator"])
    expect(domainRow(run, undone, level).text).toMatch(/^The guard /);
  expect(why(named("tuning.guard_warned")[0]).at(-1)).toMatch(
    /objective is missed, so the guard undoes a (serving )?batch size of 5\.$/,
  );
  const alert = named("alerts.raised").find(({ data }) => data.rule === "change_rolled_back");
  expect(why(alert).at(-2)).toMatch(/^The guard undid/);
  const rows = readDigest(run, { rows: 100 }).rows.filter(({ kind }) => kind !== "Incident");
  expect(rows.filter(({ text }) => text.includes("guard"))).toHaveLength(1);
  expect(at(22).brief).toMatch(/last rollback, at .*, to inference_batch_size = 2:\n.* = 5 was undone/);
});

test("the wait after a sudden outage is told for as long as it lasts", { timeout: 120_000 }, () => {
  const { at } = watch(["at 14 s: slow every machine by 6"], 17);
  expect(at(15).cards[1]).toBe(
    "The agents wait before they try anything. A sudden outage may pass by itself.",
  );
  expect([kindsIn(at(15)), kindsIn(at(17))]).toEqual([["wait"], ["trials"]]);
});
