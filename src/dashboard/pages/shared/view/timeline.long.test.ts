// The timeline equals the raw events under random presses, and the cards keep a fault's cost when it is cured.

import { expect, test } from "vitest";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { differenceOf } from "#analysis/compare/difference.ts";
import { explain } from "#analysis/explanation/explain.ts";
import { incidentCards, incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { listTimeline } from "#analysis/incident/timeline-text.ts";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import { Run } from "#analysis/run/run.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { briefLines, incidentLines } from "#cli/summary-brief.ts";
import { readStatus, summarizePlatform } from "#mabeam/platform/index.ts";
import { checkRandomPresses } from "#scenarios/platform/testkit/second-run.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { listDatedCards } from "../../../parts/incident-cards.tsx";
import { arrangeRows } from "../../../parts/incident-timeline.tsx";
import { readNoteContext } from "../../agents/view/agent-notes.ts";
import { createRegistryView } from "../../registry/view/registry-view.ts";
import { createAlertsView } from "../../telemetry/view/alerts-view.ts";
import { nodeLanes } from "../../telemetry/view/board.ts";

const SURGE = "generate 1000 inference requests per second";

test.each(testSeeds([1, 2, 3, 4]))("random presses on the Overview (seed %i)", (seed) => {
  expect(checkRandomPresses("platform", seed, 8)).toBeDefined();
});

test.each(testSeeds([5, 6]))("twenty random presses in Learning together fit four rows (seed %i)", (seed) => {
  const { bars = [] } = checkRandomPresses("learning-together", seed, 20).timeline ?? {};
  const rows = arrangeRows(bars);
  expect(rows.length).toBeLessThanOrEqual(4);
  expect(rows.flatMap(({ lanes }) => lanes.flat())).toHaveLength(bars.length);
});

/** Plays the landing page with presses, which are given with their times in seconds. */
function play(presses: Readonly<Record<number, string>>, seed = 42) {
  const plan = Object.entries(presses)
    .toSorted(([a], [b]) => a - b)
    .map(([atS, words]) => `at ${(Number(atS) + 1e-6).toFixed(6)} s: ${words}`);
  const inputs = scriptOf(plan.join("\n"), ALL_ACTIONS.specs);
  const run = new Run({ ...optionsFor("platform", seed, DEFAULT_SCENARIO.preset), checks: false, inputs });
  return (atS: number) => {
    run.advance(atS * 1e6 + 1, Number.POSITIVE_INFINITY);
    const incident = readIncident(run);
    const plain = (text: string) => text.replaceAll("\u00a0", " ");
    return {
      ...{ run, incident, text: plain(incidentText(incident)), tone: incidentCards(incident).at(-1).tone },
      rows: incident.timeline && listTimeline(incident.timeline).map(plain),
      failed: readTrafficSeconds(run).reduce((sum, second) => sum + second.failed, 0),
    };
  };
}

test("a restart during a surge keeps the cost of both faults, also in the summary", () => {
  const { run, text, rows, failed } = play({ 7.7: "crash n2", 12.5: SURGE, 20: "restart n2" })(23);
  const failing = readTrafficSeconds(run).filter((second) => second.failed > 0);
  const [, lastS, told] =
    text.match(
      /^No request has failed since (\d+) s\. Since 7 s, ([\d ]+) requests were late or failed\. The surge goes on\.$/,
    ) ?? [];
  const late = readTrafficSeconds(run).reduce((sum, one) => sum + (one.atS > 7 ? one.late : 0), 0);
  expect([Number(lastS), Number(told?.replace(" ", ""))], text).toEqual([failing.at(-1).atS, failed + late]);
  // The crash and the surge have each failed requests.
  expect([failing[0].atS, failing.at(-1).atS > 13]).toEqual([8, true]);
  const startsS = rows.flatMap((row) => row.match(/^\w+ ([\d.]+) (s|to)/)?.[1] ?? []).map(Number);
  expect(startsS).toEqual(startsS.toSorted((a, b) => a - b));
  expect(rows.find((row) => row.includes("crashed"))).toMatch(
    /^From 7\.7 to 20\.0 s: The leader's machine, n2, crashed; .* you restarted n2 at 20\.0 s/,
  );
  expect(incidentLines(run)).toEqual([
    "incident at 7.7 s:",
    ...[...rows, text].map((line) => `  ${line}`),
    "",
  ]);
});

test("a partition lasts until its heal, although a crash makes its nodes the larger side", () => {
  const { rows } = play({ 3: "partition n1, n2", 4: "crash n3", 6: "heal all" })(7);
  expect(rows[0]).toMatch(/^From 3\.0 to 6\.0 s: A network partition .* you healed/);
});

test("agents that move just after their node's restart are told to return", () => {
  const { text } = play({ 3: "crash n1", 6: "restart n1" })(9);
  expect(text).toMatch(/2 agents returned to n1/);
});

test("a hung Raft process is named by its node, and its detection stays out of a forced value's row", () => {
  const { text, rows } = play({ 3.5: "hang n2:consensus", 4.5: "force inference_batch_size = 12" })(7);
  expect(text).toContain("Raft on n2 is still not answering.");
  expect(rows.find((row) => row.includes("You forced"))).not.toContain("unhealthy");
});

test("a comparison without the surge begins with what the clients lost in each run", () => {
  const [a, b] = [play({ 3: SURGE, 3.5: "kill n1:agent_01" })(6), play({ 3.5: "kill n1:agent_01" })(6)];
  expect(differenceOf(a.run, b.run)[0]).toMatchObject({
    id: "clients.failed",
    a: a.incident.timeline.failed,
    b: 0,
  });
  expect(a.failed).toBeGreaterThan(100);
});

test("a resume ends the record of its pause, which keeps its failures", () => {
  const { incident, text, failed } = play({ 6.6: "pause n2", 14: "resume n2" })(17);
  expect(text).toMatch(/^The leader's machine, n2, froze\..* You resumed n2 at 14\.0 s\./);
  expect([incident.impact.failed + (incident.impact.later?.failed ?? 0), failed]).toEqual([20, 20]);
  expect(text).not.toContain("No request");
});

test("an outage of 0.6 s is drawn in Telemetry, and its agents are counted once", () => {
  const { run, text } = play({ 6.2: "crash n2", 6.8: "restart n2" })(10);
  expect(text.match(/2 agents (restarted|returned)/g)).toHaveLength(1);
  const { periods } = nodeLanes(run, run.samples.slice(2))[1];
  expect(periods.map(({ role, span }) => `${role} ${span[0].toFixed(1)}`)).toEqual([
    "leader 2.0",
    "down 6.2",
    "up 6.8",
  ]);
});

test("the check of a forced value is a mark, and each election belongs to its fault", () => {
  expect(play({ 7.3: "force inference_batch_size = 32", 8.8: SURGE })(11).rows).toContain(
    "From 8.1 to 10.6 s: A check for harm put n1 and n2 back to a batch size of 2.",
  );
  const listLeaders = ({ run }) =>
    eventsOfNames(run.domain, "raft.leader_elected")
      .slice(1)
      .map(({ node, atUs }) => `n${node + 1} elected at ${(atUs / 1e6).toFixed(1)} s`);
  const [first] = listLeaders(play({ 2.6: "pause n2" })(4));
  const both = play({ 2.6: "pause n2", 6.9: `crash ${first.split(" ")[0]}` })(8);
  expect(listLeaders(both)).toHaveLength(2);
  expect(both.rows.filter((row) => row.includes("elected"))).toEqual(
    listLeaders(both).map((text) => expect.stringContaining(text)),
  );
});

test("with all nodes down, no election is promised, and the alert rules have no data", () => {
  const { run, text, tone } = play(
    Object.fromEntries([1, 2, 3, 4, 5].map((node) => [6 + node / 100, `crash n${node}`])),
  )(9);
  expect([text, tone]).toEqual([
    expect.stringMatching(/^Requests are failing\..* No majority .* 5 nodes are still down\.$/),
    "problem",
  ]);
  expect(createAlertsView().render(run, undefined, {}).data.isEvaluated).toBe(false);
});

test("a finished surge gives way to the agents' next change, and no card states a former value alone", () => {
  const at = play({ 6: SURGE, 12: "generate 100 inference requests per second" });
  expect(at(13).text).toMatch(
    /voted for a batch size of (\d+)\..* Fixed in \d s\. [\d\s]+ requests were late or failed\..* Traffic returned to 100 requests a second at 12\.0 s\.$/,
  );
  const stories = new Set<string>();
  for (let atS = 14; atS <= 50; atS++) {
    const { run, incident, text } = at(atS);
    const stated = [...text.matchAll(/(?<!training )batch size (?:of|to|is now) (\d+)/g)].at(-1)?.[1];
    const inForce = summarizePlatform(run.world.nodes).variables.inference_batch_size.value;
    if (stated !== undefined) expect(stated, text).toBe(String(inForce));
    stories.add(incident.status);
  }
  expect(stories).toContain("routine");
});

test("a finished timeline stays, although the agents change a value later", () => {
  const at = play({ 3: "crash n4", 3.5: "pause n5", 4.5: "resume n5", 5: "restart n4" });
  const { rows, incident } = at(10);
  expect(incident).toMatchObject({ status: "fixed", timeline: { bars: [{}, {}] } });
  const later = at(45);
  const changes = eventsOfNames(later.run.domain, "variables.activated").filter(
    ({ atUs, data }) => data.variable === "inference_batch_size" && atUs > 10e6 && atUs < 43e6,
  );
  expect(changes).not.toEqual([]);
  expect(later.rows).toEqual(rows);
});

test("a node that is cut off while it is paused has its name on the bar, and is told once", () => {
  const { incident, text } = play({ 2.2: "pause n3", 3.1: "cut off n3", 4.5: "resume n3" })(6);
  expect(incident.timeline.bars.map(({ title }) => title)).toEqual(["n3 paused", "n3 cut off"]);
  expect(text).toMatch(/ n3 is still cut off\.$/);
});

test("a node that has lost only the leader is partly cut off, and runs no trial that it never heard of", () => {
  const { run, incident, text } = play(
    { 1.5: "pause n1", 1.9: "cut n3>n5", 2.6: "kill n4:config_server", 3.3: "resume n1" },
    211,
  )(5);
  expect(text).toMatch(/ n5 is still partly cut off\.$/);
  expect(readStatus(run.world).cause).toBe("n5 is partly cut off");
  expect(incident.timeline.bars[1].title).toBe("link n3>n5 cut");
  expect(eventsOfNames(run.domain, "tuning.trial_started").map(({ data }) => data.nodes)).toContain(
    "n2 and n5",
  );
  expect([...readNoteContext(run).leases.keys()]).toEqual([1]);
});

test("a timeline is not back to normal while a circuit breaker is open", () => {
  const at = play({ 1.5: "slow n4 by 25", 2.2: "cut off n4", 2.9: "heal all", 3.5: "slow n4 by 1" }, 191);
  const { run, incident } = at(6.5);
  const endsUs = eventsOfNames(run.domain, "circuit.opened").map(({ atUs, data }) => atUs + data.openUs);
  expect(Math.max(...endsUs)).toBeGreaterThan(4_500_000);
  expect(incident.endUs).toBe(Math.max(...endsUs));
});

test("agents that restart once after a crash behind a partition are told once", () => {
  const { rows } = play({ 1.6: "cut off n2", 2.3: "crash n2", 2.9: "restart n2", 3.6: "heal all" }, 199)(4.5);
  expect(rows.join().match(/2 agents \w+/g)).toEqual(["2 agents restarted"]);
});

test("trials that run at once are listed in the order of their nodes, and a proposal claims no evaluations", () => {
  const surge = "generate 900 inference requests per second";
  const { run, rows } = play(
    { 1.4: surge, 2.2: "crash n5", 3.7: "generate 100 inference requests per second" },
    167,
  )(4.5);
  const trials = eventsOfNames(run.domain, "tuning.trial_started")
    .filter(({ data }) => data.source === "live")
    .map(({ data }) => [data.nodes, data.change.split(" = ")[1]]);
  expect(trials).toEqual([
    ["n3", "16"],
    ["n2", "8"],
    ["n1", "4"],
  ]);
  expect(rows.join()).toContain("batch sizes of 4, 8 and 16 on n1, n2 and n3");
  const [opened] = eventsOfNames(run.domain, "variables.proposal_opened");
  expect(tellEvent(opened, String, "operator")).toMatch(/ 10 agents may vote on it\.$/);
});

/** The inputs that Why? names for the first alert of this rule. */
function blameAlert(run: Run, rule: string): readonly unknown[] {
  const alert = eventsOfNames(run.domain, "alerts.raised").find(({ data }) => data.rule === rule);
  const { causes } = explain(run, alert, ({ node, seq }) => run.world.nodes[node]?.trace.read(seq));
  return causes.filter((cause) => typeof cause === "number");
}

test("Why? blames the surge and not its end for an alert that comes after both", () => {
  const { run } = play({ 1.5: SURGE, 3.6: "generate 100 inference requests per second" })(5);
  expect(["request_errors", "request_latency"].map((rule) => blameAlert(run, rule))).toEqual([[1], [1]]);
});

test.each(["at 1.7 s: pause n3", "at 1.7 s: pause n3\nat 2.2 s: kill n1:agent_01"])(
  "without clients too, nothing is back to normal when a crash ends a pause (%#)",
  (plan) => {
    const inputs = scriptOf(`${plan}\nat 3.1 s: crash n3`, ALL_ACTIONS.specs);
    const { id, preset } = SUMMARIES.find((one) => one.id === "tune-together");
    const run = new Run({ ...optionsFor(id, 27, preset), checks: false, inputs });
    run.advance(3_300_000, Number.POSITIVE_INFINITY);
    expect(readIncidents(run)).toMatchObject([{ inputs: inputs.map((_, at) => at + 1), endUs: null }]);
  },
);

test("the summary dates a firing rule from its oldest alert, and one cut link is told as one", () => {
  const { run, incident, text } = play({ 1.2: "crash n5", 3.1: "crash n4", 3.2: "cut n1>n3" })(7);
  const raised = eventsOfNames(run.domain, "alerts.raised").filter(
    ({ data }) => data.rule === "service_unhealthy",
  );
  const [first, second] = ["n5", "n4"].map((node) => raised.find(({ data }) => data.subject === node).atUs);
  expect(second - first).toBeGreaterThan(500_000);
  const summary = briefLines(run, summarizePlatform(run.world.nodes)).join(" ").replaceAll("\u00a0", " ");
  expect(summary).toContain(`service_unhealthy (since ${(first / 1e6).toFixed(1)} s)`);
  expect(tellEvent(raised[0], String, "novice")).toContain(": 1, above the threshold");
  expect(incident.timeline.bars.at(-1).title).toBe("link n1>n3 cut");
  expect(text).toContain("The link n1>n3 is still cut.");
});

test("the ballot that a silent agent had been asked for before is not told as its misbehaviour", () => {
  const other = play({ 3.4: "freeze momentum" }, 61)(3.5).run;
  const { agent } = eventsOfNames(other.domain, "variables.vote_cast").find((one) => one.atUs > 1.7e6).data;
  const { run, incident } = play({ 1.7: `make ${agent} silent` }, 61)(3.5);
  const { atUs } = eventsOfNames(run.domain, "variables.proposal_opened")[0];
  const ballots = eventsOfNames(run.domain, "variables.vote_cast").map(({ data }) => data.agent);
  expect([atUs < 1.7e6, ballots.includes(agent)], `${atUs} ${ballots}`).toEqual([true, true]);
  expect(incident.responses).toEqual([{ kind: "false_vote", atUs: null, ballot: "missing" }]);
});

test("Why? finds a cut that ended while its alert waited, and blames no surge beside slow machines", () => {
  const healed = play({ 2.3: "cut n2>n4", 5.3: "heal n2>n4" })(7);
  expect(blameAlert(healed.run, "service_unhealthy")).toEqual([1]);
  const slowed = play({ 2.6: "slow every machine by 4", 4: SURGE })(5);
  expect(blameAlert(slowed.run, "request_latency")).toEqual([]);
});

test("Registry stays with an agent's name when its node crashes again before the agent is back", () => {
  const { run } = play({ 2: "crash n5", 4: "restart n5", 4.05: "crash n5" })(6);
  expect(createRegistryView().render(run, undefined, {}).chosen.label).toMatch(/^agent_\d+$/);
});

test("a kill whose result is still open has a row beside the next fault", () => {
  const { rows } = play({ 5.3: "kill n3:agent_05", 6.2: "crash n2" })(12);
  expect(rows).toContainEqual(expect.stringMatching(/agent_05 was killed; agent_05 restarted on n3/));
});

test("a kill on a node that has just returned does not reopen that return", () => {
  const at = play({ 4.3: "crash n4", 9.3: "restart n4", 13.3: "kill n4:agent_07" });
  for (let atS = 13.3; atS < 13.6; atS += 0.02) {
    const { run, text } = at(Number(atS.toFixed(2)));
    expect(text).toMatch(/^agent_07 was killed/);
    expect(incidentLines(run).join()).not.toMatch(/returning/);
  }
});

test("a finished incident names itself with its time, and a service is named with its node", () => {
  const { incident } = play({ 4.3: "kill n1:config_server" })(7);
  const [{ title, detail }] = listDatedCards(incident);
  expect([title, detail.replaceAll("\u00a0", " ")]).toEqual([
    "config_server on n1 was killed.",
    "The incident began at 4.3 s.",
  ]);
});

test("a routine change dates the setting that changed, and not the traffic", () => {
  const { incident } = play({})(37);
  expect(incident.cause.kind).toBe("load");
  expect(listDatedCards(incident).map(({ detail }) => detail)).toContainEqual(
    expect.stringMatching(/The batch size changed at 3\d\.\d\ss\.$/),
  );
});

test.each([
  [{ 3: "partition n3", 4.5: "crash n3" }, / agents restarted/g, "cut off n3"],
  [{ 3: "partition n3, n4", 4.5: "crash n3" }, / agents restarted/g, "cut off n3 and n4"],
  [{ 3: "crash n1", 3.4: "crash n3", 3.8: "crash n2", 5: "restart n1" }, / elected/g, "n2, crashed"],
])("a repair that several faults needed is told once: %j", (presses, repair, fault) => {
  const { rows } = play(presses)(8);
  expect(rows.join().match(repair)).toHaveLength(1);
  expect(rows.find((row) => row.match(repair))).toContain(fault);
});

test("two crashes of one node each keep their own failover", () => {
  const { rows } = play({ 2.5: "make agent_01 forging", 3: "crash n3", 7: "restart n3", 9: "crash n3" })(13);
  expect(
    rows.filter((row) => /n3 crashed; 2 agents restarted/.test(row)),
    rows.join(),
  ).toHaveLength(2);
});

test("a liar's ballot is dated by the end of its vote", () => {
  const { run, incident } = play({ 3: "make agent_01 forging", 3.5: SURGE })(7);
  const decidedUs = eventsOfNames(run.domain, "variables.proposal_decided").map(({ atUs }) => atUs);
  expect(decidedUs).toContain(incident.timeline.bars[0].steps[0].atUs);
});

test("the cards of a hung service say when a health check has noticed it", () => {
  const at = play({ 3.2: "hang n3:config_server" });
  expect(at(3.6).text).toContain("Only a health check can notice it.");
  expect(at(6).text).toContain("A health check has noticed it.");
});
