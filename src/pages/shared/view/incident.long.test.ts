// The incident record and its cards on runs with clients.

import { expect, test } from "vitest";
import { readTrafficSeconds } from "../../../analysis/cluster/traffic.ts";
import { cardText } from "../../../analysis/incident/card.ts";
import { incidentCards, incidentText } from "../../../analysis/incident/cards.ts";
import { findResponse } from "../../../analysis/incident/incident.ts";
import { readIncident, readIncidents } from "../../../analysis/incident/read-incident.ts";
import { Run } from "../../../analysis/run/run.ts";
import { ALL_ACTIONS } from "../../../catalog/actions.ts";
import { DEFAULT_SCENARIO } from "../../../catalog/provided.ts";
import { incidentLines } from "../../../cli/summary-brief.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import { giveInput } from "../../../engine/world/give-input.ts";
import { loadConsole } from "../../../host/load-console.ts";

/** Each node gets as many requests as on the landing page. */
const SMALL = { nodes: 3, agentsPerNode: 2, requestsPerSecond: 60 };
const SURGE = "at 4 s: generate 600 inference requests per second";
const WORDS_PER_SECOND = 4;

/** Reads the cards four times a second, and returns each state of them with its first moment. */
function watch(plan: string, untilS: number, parameters = {}, seed = 42) {
  const options = optionsFor("platform", seed, { ...DEFAULT_SCENARIO.preset, ...parameters });
  const run = new Run({ ...options, checks: false, inputs: scriptOf(plan, ALL_ACTIONS.specs) });
  const states = [];
  for (let atS = 0.25; atS <= untilS; atS += 0.25) {
    run.advance(atS * 1e6, Number.POSITIVE_INFINITY);
    const incident = readIncident(run);
    const cards = incident ? incidentCards(incident).map(cardText) : [];
    const text = cards.join(" | ");
    if (text === (states.at(-1)?.text ?? "")) continue;
    states.push({ atS, incident, cards, text });
    // A card may take more words to name every fault that overlaps.
    const overlaps =
      incident?.alongside.length || incident?.remaining.length || incident?.impact?.suspects[1];
    const wordsMax = overlaps ? 36 : 24;
    for (const card of cards) expect(card.split(" ").length, card).toBeLessThanOrEqual(wordsMax);
    expect(text).not.toMatch(/undefined|null|NaN|…|_size|_rate|_units|_ms/);
  }
  const failed = readTrafficSeconds(run).reduce((sum, second) => sum + second.failed, 0);
  return { run, states, failed, last: states.at(-1) };
}

test("untouched for five minutes, the cards tell only changes, each for long enough to be read", () => {
  const { states } = watch("", 300);
  expect(states.length).toBeGreaterThan(8);
  expect(states[0].atS).toBeGreaterThanOrEqual(10);
  for (const [at, { atS, cards, text, incident }] of states.entries()) {
    const shownS = (states[at + 1]?.atS ?? Infinity) - atS;
    expect(shownS, text).toBeGreaterThanOrEqual(cards.join(" ").split(" ").length / WORDS_PER_SECOND);
    expect(cards).toHaveLength(3);
    const { outcome = "accepted", decidedBy } = findResponse(incident, "decision") ?? {};
    expect([outcome, /\d against/.test(text)], text).toEqual(["accepted", decidedBy === "protocol"]);
  }
  expect(states.map(({ text }) => text).join()).toMatch(
    /Traffic rose[^,]*limit required it[^,]*Capacity rose/,
  );
}, 600_000);

test("a surge's cards appear in turn, count what the clients lost, and stay", () => {
  const { run, states, last, failed } = watch(`${SURGE}\nat 9 s: infer 0`, 24, SMALL, 5);
  expect([...new Set(states.map(({ cards }) => cards.length))]).toEqual([1, 2, 3]);
  expect(last.atS).toBeLessThan(12);
  expect(last.text).toMatch(
    /^Traffic rose to 600 .* could answer only \d+ requests a second\. \| The agents tried \d batch sizes\. They voted for a batch size of \d+\. \| Fixed in \d s/,
  );
  // One more request fails after the result, which is final by then.
  expect(last.incident.impact.failed).toBe(failed - 1);
  expect(last.incident.impact.worstUs).toBeLessThan(findResponse(last.incident, "decision").atUs);
  expect(incidentLines(run)).toEqual(["incident at 4.0 s:", ...last.cards.map((text) => `  ${text}`), ""]);
});

test("a crash during a surge has its own response, and the surge counts the harm of both", () => {
  const { run, last, failed } = watch(
    "at 4 s: generate 700 inference requests per second\nat 5.1 s: crash n2",
    14,
  );
  expect(readIncidents(run).map(({ status, impact }) => [status, impact.failed])).toEqual([
    ["fixed", failed],
    ["fixed", 0],
  ]);
  expect(last.cards[0]).toContain("Meanwhile the traffic surge went on.");
  expect(last.cards[2]).toMatch(
    /^The agents ran again after 3\.\d s\. .* during the surge and the outage of n2\./,
  );
  for (const part of ["batch size", "2 agents restarted", "elected"]) expect(last.cards[1]).toContain(part);
});

test("with tuning off nothing helps, and the end of the surge is not called a fix", () => {
  const plan = `${SURGE}\nat 21 s: generate 60 inference requests per second`;
  const { states, last, failed } = watch(plan, 25, { ...SMALL, tuning: "off" });
  expect(states.findLast(({ atS }) => atS < 21).text).toMatch(/Tuning is off.*Nothing has fixed it/);
  expect(last.cards[2]).toMatch(/^The trouble ended after 1[78] s/);
  expect(last.incident.earlier[0].impact.failed).toBe(failed);
});

test("harm that no action began has an unknown cause, and a later action is not blamed", () => {
  const { run, last } = watch("at 7 s: kill n1:agent_01", 9, {
    ...SMALL,
    tuning: "off",
    requestsPerSecond: 400,
  });
  expect(incidentText(readIncidents(run)[0])).toMatch(/^Requests began to fail\. The cause is unknown\./);
  expect(last.cards[2]).toMatch(/^agent_01 was back in \d+ ms\. .* in the trouble that began at [1-6] s\.$/);
});

test("an overload by the clients' own pattern is put down to the traffic, and not to an earlier action", () => {
  const { states, last } = watch("at 12 s: kill n1:agent_01", 30, {
    ...SMALL,
    tuning: "off",
    requestsPerSecond: 170,
  });
  expect(states.findLast(({ atS }) => atS < 26).cards[2]).toMatch(
    /^Back at work in [\d.]+ ms\. No request failed\.$/,
  );
  expect(last.cards[0]).toMatch(/^Traffic rose to about 3\d0 /);
});

test.each([2, 4])("a harmful forced value is told to its rollback: edition %i", (edition) => {
  const { last } = watch("at 4 s: force inference_batch_size = 32", 12, { ...SMALL, edition });
  expect(last.text).toMatch(/^You forced a batch size of 32\..*rolled back to a batch size of 2\..*Fixed in/);
});

test("a second forced value is told while it waits for the first one's probation", () => {
  const plan = "at 3 s: force inference_batch_size = 32\nat 3.4 s: force inference_batch_size = 3";
  const { states, last } = watch(plan, 24, SMALL);
  expect(states.find(({ atS }) => atS > 3.4).text).toMatch(/^You forced a batch size of 3\..*It waits until/);
  expect(last.cards[1]).toContain("kept it");
});

test("a change of the data is told by the agents' accuracy", () => {
  const { last } = watch("at 6 s: change the handwriting", 18, SMALL);
  expect(last.text).toMatch(
    /^The digits began to slant\..* fell from \d+% to \d+%.*retrained.*accuracy recovered in/,
  );
});

test("a joint proposal names each variable, and a flawed model its rollback", () => {
  const plan =
    "at 3 s: propose learning_rate = 0.1 together with batch_size = 32\nat 8 s: deploy a slow model";
  const { states, last } = watch(plan, 16, { ...SMALL, tuning: "off" });
  expect(states[0].text).toMatch(/^You proposed a learning rate of 0.1 and a training batch size of 32\./);
  expect(last.cards[1]).toContain("It was then rolled back.");
});

test.each([1, 2])("a surge is counted in edition %i, which measures no capacity", (edition) => {
  const { last, failed } = watch(SURGE, 14, { ...SMALL, edition, ...(edition === 1 && { maxBatchSize: 1 }) });
  expect(last.cards[0]).toBe("Traffic rose to 600 requests a second.");
  expect([failed > 100, last.incident.impact.failed]).toEqual([true, failed]);
});

test("after a crash in a cured surge, later slow seconds do not move the time of recovery", () => {
  const { states } = watch(
    "at 12.000001 s: generate 1000 inference requests per second\nat 30.000001 s: crash n2",
    42,
  );
  const results = states.filter(({ atS, incident }) => atS > 36 && incident.id === "input 2");
  expect(
    new Set([...results, states.findLast(({ atS }) => atS <= 36)].map(({ cards }) => cards[2])).size,
  ).toBe(1);
  expect(states.findLast(({ atS }) => atS <= 36).cards[2]).toMatch(
    /^The agents ran again after 3\.1 s\. 23 more requests failed .* also late during a trial of a batch size of 10\./,
  );
});

test("a liar's ballot is read from the vote that the cards tell", () => {
  const { last } = watch("at 12.000001 s: make agent_01 forging", 22);
  expect(last.cards[1]).toMatch(/^Its false ballot was outvoted\./);
});

test("after a surge, all three cards are about one value", () => {
  const plan =
    "at 12.000001 s: generate 1000 inference requests per second\nat 20.000001 s: generate 100 inference requests per second";
  const { last } = watch(plan, 62);
  expect(last.text).toMatch(/lowered the batch size to 10\..* capacity fell to 1\s171 requests a second/);
  expect(last.text).not.toContain("It is now");
});

test.each([
  ["root", /^No supervisor restarted it, and n1 stopped\. 2 agents restarted on/],
  [
    "agent_layer",
    /^12 restarts of agent_layer failed, because the old placement_sup still held .* n1 stopped\./,
  ],
])("the kill of %s stops its node, and a routine trial is no response", (process, response) => {
  const { states, last } = watch(`at 10.000001 s: kill n1:${process}`, 16);
  expect(last.cards[1]).toMatch(response);
  expect(states.map(({ text }) => text).join()).not.toContain("batch size");
});

test("a proposal from the console is told with its vote, and no other entry claims a success", async () => {
  await loadConsole();
  const run = new Run({ ...optionsFor("platform", 42, DEFAULT_SCENARIO.preset), checks: false });
  const enter = (text: string, untilS: number) => {
    expect(giveInput(run.world, { kind: "console", target: "n1", text }).ok).toBe(true);
    run.advance(untilS * 1e6, Number.POSITIVE_INFINITY);
    return incidentCards(readIncident(run));
  };
  run.advance(4e6, Number.POSITIVE_INFINITY);
  const [, response, result] = enter("MABEAM.Coordination.propose_variable_change(:batch_size, 128)", 8);
  expect(cardText(response)).toMatch(/^The agents rejected a training batch size of 128\./);
  expect(result).toMatchObject({ tone: "neutral", title: "Nothing changed." });
  expect(enter('raise "no"', 10)[2].tone).toBe("neutral");
});

test("the end of a slowdown is not blamed for the last late answers", () => {
  const { last } = watch("at 4.4 s: slow n3 by 20 for 6 s", 13, {}, 7);
  expect(last.cards[2]).toMatch(/answers came late during the fault “Slow node”\.$/);
});

test("a harmful value that is forced during a surge is a suspect, and its rollback has fixed nothing", () => {
  const plan =
    "at 4.2 s: generate 800 inference requests per second\nat 5.5 s: force inference_batch_size = 1";
  expect(watch(plan, 9, {}, 8).last.cards[2]).toMatch(
    /^The value was rolled back after .* so far during the surge and the forced value\.$/,
  );
});

test("a proposal on training neither hides the response to a surge nor gets its capacity", () => {
  const plan = "at 4.2 s: generate 700 inference requests per second\nat 5.2 s: propose batch_size = 64";
  const { last } = watch(plan, 11, {}, 18);
  expect(last.cards[1]).toMatch(/accepted it\..* raised the batch size to \d+\./);
  expect(last.cards[2]).not.toContain("Capacity");
});

test("the end of an earlier harm is not told as the recovery from a partition", () => {
  const { states } = watch("at 6.2 s: deploy a slow model\nat 7.2 s: cut off n5", 11.5, {}, 20);
  expect(states.findLast(({ atS }) => atS < 11).cards[2]).toMatch(
    /^Not fixed yet\. \d+ answers came late dur/,
  );
  expect(states.at(-1).cards[2]).toMatch(/^The agents ran again after 3\.9 s/);
});

test("a restart beside earlier failures does not say that none failed", () => {
  const plan = "at 4.2 s: crash n1\nat 5.2 s: crash n3\nat 6.2 s: crash n5\nat 10.2 s: restart n3";
  expect(watch(plan, 13, {}, 9).last.cards[2]).toMatch(
    /^2 agents ran on n3 again after 1\.2 s\. \d+ requests/,
  );
});

/** The cards at the end of a plan on the landing preset. */
function cardsAfter(plan: readonly string[], untilS: number, seed: number) {
  const inputs = scriptOf(plan.join("\n"), ALL_ACTIONS.specs);
  const run = new Run({ ...optionsFor("platform", seed, DEFAULT_SCENARIO.preset), checks: false, inputs });
  run.advance(untilS * 1e6, Number.POSITIVE_INFINITY);
  return incidentCards(readIncident(run)).map(cardText);
}

test("a cure does not announce a recovery while the agents of a crashed node are still down", () => {
  const plan = [
    "at 10.400001 s: cut off n4, n5",
    "at 15.700001 s: crash n2",
    "at 27.300001 s: heal every link",
  ];
  const [, response, result] = cardsAfter(plan, 29.5, 58);
  expect(response).toContain("5 agents can restart elsewhere");
  expect(result).toMatch(/^1 agent ran on n4 again after 843 ms\./);
});

test("retraining that takes the capacity of three nodes is named, and its settings answer no rise in traffic", () => {
  const plan = [
    "at 8.300001 s: crash n4",
    "at 14.400001 s: crash n2",
    "at 21.700001 s: change the handwriting",
  ];
  const [, response, result] = cardsAfter(plan, 30, 271);
  expect(response).toBe("The models are being retrained on the new data.");
  expect(result).toContain("the outage of n2, the retraining and the rise in traffic.");
});

test("a trial that began after the last failure is named only for the late answers", () => {
  const plan = [
    "at 7.400001 s: generate 1000 inference requests per second",
    "at 18.800001 s: force inference_batch_size = 1",
    "at 24.300001 s: kill n1:agent_01",
  ];
  const [problem, , result] = cardsAfter(plan, 40, 1234);
  expect(problem).toBe("Requests failed during the surge.");
  expect(result).toMatch(
    /1 more request failed\. Answers were also late during a trial of a batch size of 23\.$/,
  );
});

test("a training setting that is proposed after the accuracy has recovered is no response", () => {
  const plan = [
    "at 6.600001 s: change the handwriting",
    "at 9.400001 s: make agent_01 forging",
    "at 17.900001 s: restore the handwriting",
  ];
  expect(cardsAfter(plan, 27, 8)[1]).toBe("The models were retrained on the new data.");
});

test("the kill of a hung service does not say that the hang went on", () => {
  const plan = ["at 4 s: hang n1:config_server", "at 5 s: kill n1:config_server"];
  expect(cardsAfter(plan, 7, 4)[0]).toBe("config_server was killed.");
});
