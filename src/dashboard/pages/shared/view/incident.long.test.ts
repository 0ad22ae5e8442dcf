// The incident record and its cards on runs with clients.

import { expect, test } from "vitest";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { cardText } from "#analysis/incident/card.ts";
import { incidentCards } from "#analysis/incident/cards.ts";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { listTimeline } from "#analysis/incident/timeline-text.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { incidentLines } from "#cli/summary-brief.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { loadConsole } from "#worker/load-console.ts";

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
    const rows = incident?.timeline ? listTimeline(incident.timeline).join(" ") : "";
    if (rows === (states.at(-1)?.rows ?? "") && text === (states.at(-1)?.text ?? "")) continue;
    states.push({ atS, incident, cards, text, rows });
    // A result takes more words for a cure, for later harm and for the faults that stand.
    const wordsMax =
      incident?.cure || incident?.timeline || incident?.impact?.later || incident?.remaining.length ? 40 : 24;
    for (const card of cards) expect(card.split(" ").length, card).toBeLessThanOrEqual(wordsMax);
    expect(text).not.toMatch(/undefined|null|NaN|…|_size|_rate|_units|_ms/);
  }
  const failed = readTrafficSeconds(run).reduce((sum, second) => sum + second.failed, 0);
  return { run, states, failed, last: states.at(-1) };
}

test("untouched for five minutes, the cards tell only changes, each for long enough to be read", () => {
  // The note that a value has been replaced is added to cards that are being read.
  const states = watch("", 300).states.filter(({ incident }) => !incident.replaced);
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

test("a surge's cards appear in turn, and count what the clients lost", () => {
  const { run, states, last, failed } = watch(`${SURGE}\nat 9 s: infer 0`, 17, SMALL, 5);
  expect([...new Set(states.map(({ cards }) => cards.length))]).toEqual([1, 2, 3]);
  expect(last.text).toMatch(
    /^Traffic rose to 600 .* could answer only \d+ requests a second\. \| The agents tried \d batch sizes\. They voted for a batch size of \d+\. \| Fixed in \d s/,
  );
  // A request that fails after the result is counted apart, because the result is final by then.
  expect(last.incident.impact.failed + (last.incident.impact.later?.failed ?? 0)).toBe(failed);
  expect(last.incident.impact.worstUs).toBeLessThan(findResponse(last.incident, "decision").atUs);
  expect(incidentLines(run)).toEqual(["incident at 4.0 s:", ...last.cards.map((text) => `  ${text}`), ""]);
});

test("a crash during a surge has its own response, and their harm is counted once", () => {
  const { run, last, failed } = watch(
    "at 4 s: generate 700 inference requests per second\nat 5.1 s: crash n2",
    14,
  );
  expect(readIncidents(run).map(({ status, impact }) => [status, impact.failed])).toEqual([
    ["fixed", failed],
  ]);
  for (const part of ["changed to a batch size", "2 agents restarted", "elected"])
    expect(last.rows).toContain(part);
});

test("with tuning off nothing helps, and the end of the surge is not called a fix", () => {
  const plan = `${SURGE}\nat 21 s: generate 60 inference requests per second`;
  const { states, last, failed } = watch(plan, 25, { ...SMALL, tuning: "off" });
  expect(states.findLast(({ atS }) => atS < 21).text).toMatch(/Tuning is off.*Nothing has fixed it/);
  expect(last.cards[2]).toMatch(/^The trouble ended after 1[78] s/);
  expect(last.incident.impact.failed).toBe(failed);
});

test("harm that no action began has an unknown cause, and a later action is not blamed", () => {
  const { states, last } = watch("at 7 s: kill n1:agent_01", 9, {
    ...SMALL,
    tuning: "off",
    requestsPerSecond: 400,
  });
  expect(states.findLast(({ atS }) => atS < 7).text).toMatch(
    /^Requests began to fail\. The cause is unknown\./,
  );
  expect(last.text).toMatch(/^Requests are failing\. Since [1-6] s, /);
  expect(last.rows).toContain("agent_01 restarted on n1 at 7.");
});

test("an overload by the clients' own pattern is put down to the traffic, and not to an earlier action", () => {
  const { states, last } = watch("at 12 s: kill n1:agent_01", 30, {
    ...SMALL,
    tuning: "off",
    requestsPerSecond: 170,
  });
  expect(states.findLast(({ atS }) => atS < 20).cards[2]).toMatch(
    /^Back at work in [\d.]+ ms\. No request failed\.$/,
  );
  expect(last.cards[0]).toMatch(/^Traffic rose to about 3\d0 /);
});

test("a harmful forced value is told to its rollback", () => {
  const { last } = watch("at 4 s: force inference_batch_size = 32", 12, SMALL);
  expect(last.text).toMatch(/^You forced a batch size of 32\..*rolled back to a batch size of 2\..*Fixed in/);
});

test("a second forced value is told while it waits for the first one's probation", () => {
  const plan = "at 3 s: force inference_batch_size = 32\nat 3.4 s: force inference_batch_size = 3";
  const { states, last } = watch(plan, 24, SMALL);
  expect(states.find(({ atS }) => atS > 3.4).rows).toContain(
    "You forced a batch size of 3; it waits until the last change has been checked",
  );
  expect(last.rows).toContain("You forced a batch size of 3; the cluster checked it for harm, and kept it");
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

test("after a crash in a cured surge, later slow seconds do not move the time of recovery", () => {
  const { states } = watch(
    "at 12.000001 s: generate 1000 inference requests per second\nat 30.000001 s: crash n2",
    42,
  );
  const repairs = states.flatMap(({ rows }) => rows.match(/2 agents restarted on .*? at [\d.]+ s/) ?? []);
  expect([...new Set(repairs)]).toEqual([expect.stringMatching(/at 33\.1 s$/)]);
});

test("a liar's ballot is read from the vote that the cards tell", () => {
  const { last } = watch("at 12.000001 s: make agent_01 forging", 22);
  expect(last.cards[1]).toMatch(/^Its false ballot was replaced by /);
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
  const [problem, response, result] = enter(
    "# A vote\nMABEAM.Coordination.propose_variable_change(:batch_size, 128)",
    8,
  );
  expect(problem.title).toBe("You evaluated Elixir code on n1.");
  expect(cardText(response)).toMatch(/^The agents rejected a training batch size of 128\./);
  expect(result).toMatchObject({ tone: "neutral", title: "Nothing changed." });
  const [quoted, outcome] = enter('raise "no"', 10);
  expect([quoted.title, outcome.tone]).toEqual(['You evaluated “raise "no"” on n1.', "neutral"]);
});

test("a slowdown keeps its late answers when it ends", () => {
  const { last } = watch("at 4.4 s: slow n3 by 20 for 6 s", 13, {}, 7);
  expect(last.cards[2]).toMatch(/came late, the last at 11 s\..* full speed at 10\.4 s\./);
});

test("a restart beside earlier failures does not say that none failed", () => {
  const plan = "at 4.2 s: crash n1\nat 5.2 s: crash n3\nat 6.2 s: crash n5\nat 10.2 s: restart n3";
  expect(watch(plan, 13, {}, 9).last.text).toMatch(/Since 4 s, \d+ requests (were late or )?failed/);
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
  expect(cardsAfter(plan, 29.5, 58)).toEqual([
    expect.stringMatching(/Not everything is repaired yet\..* n2 is still down/),
  ]);
});

test("the kill of a hung service ends the record of the hang", () => {
  const plan = ["at 4 s: hang n1:config_server", "at 5 s: kill n1:config_server"];
  expect(cardsAfter(plan, 7, 4)).toEqual([
    "config_server on n1 stopped answering.",
    "A supervisor restarted config_server.",
    expect.stringMatching(/ config_server on n1 was killed at 5\.0 s\.$/),
  ]);
});
