// One press is one fault, a trial ends with its node, and nothing is told that did not happen.

import { expect, test } from "vitest";
import { incidentCards } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { readObservedSummary, readObservedTrials } from "#analysis/trials/observed-trials.ts";
import { nodeName } from "#beam/base/index.ts";
import { markPress } from "#beam/world/press.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { readAlertHistory, readTuning } from "#mabeam/platform/index.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { parseInputs, writeInputs } from "../../../state/input-codec.ts";
import { readActivity } from "../../decisions/view/proposals/activity.ts";
import { readTrialSpans } from "./trial-spans.ts";

const SLOW = { timeout: 120_000 };
const SURGE = "3.08099:do:set_inference_load:network=requests~1000";

function open(link: string, scenario = "platform", parameters = DEFAULT_SCENARIO.preset): Run {
  return new Run({ ...optionsFor(scenario, 42, parameters), checks: false, inputs: parseInputs(link).value });
}

const goTo = (run: Run, seconds: number) => run.advance(Math.round(seconds * 1e6), Infinity);
const press = (link: string): string => writeInputs(markPress(parseInputs(link).value));

/** Plays to the moment at which this trial of the surge runs alone on its node. */
function findTrial(run: Run) {
  goTo(run, 4.2);
  return readObservedTrials(run).find(({ isWide, verdict }) => isWide && verdict === null);
}

test.each(["crash_node", "pause_node", "partition"])("a trial ends with its node (%s)", SLOW, (kind) => {
  const run = open(SURGE);
  const { number, leased, changes } = findTrial(run);
  const group = leased.map(nodeName);
  const { atUs } = run.world.take(
    kind === "partition" ? { kind, target: "network", group } : { kind, target: group[0] },
  );
  goTo(run, 5.5);
  expect(readTuning(run.world.nodes).trials.find((one) => one.number === number).verdict).toBeNull();
  for (const seconds of [5.5, 10]) {
    goTo(run, seconds);
    const spans = readTrialSpans(run, changes[0].variable).filter((one) => one.number === number);
    expect(spans.map(({ span }) => span[1])).toEqual([atUs / 1e6]);
    const marks = readIncident(run).timeline.marks.filter(
      ({ nodes, fromUs }) => nodes.includes(leased[0]) && fromUs < atUs,
    );
    expect(marks.at(-1).toUs).toBe(atUs);
    const trying = readActivity(run, undefined)?.trials.filter(({ verdict }) => verdict === null) ?? [];
    expect(trying.flatMap((one) => one.leased)).not.toContain(leased[0]);
    const { trials } = readObservedSummary(run);
    expect(trials.find((one) => one.number === number)).toMatchObject({
      endedAtUs: atUs,
      verdict: "cancelled",
    });
  }
});

test("a trial that a fault disturbs is not told as harmful", SLOW, () => {
  const run = open("");
  const findRunning = () =>
    readObservedTrials(run).find(
      (one) => one.source === "live" && one.purpose === "search" && one.leased.length > 0 && !one.verdict,
    );
  for (let seconds = 2; findRunning() === undefined; seconds += 0.25) goTo(run, seconds);
  const { number, leased } = findRunning();
  run.world.take({ kind: "slow_node", target: nodeName(leased[0]), factor: 3 });
  goTo(run, run.world.nowUs / 1e6 + 4);
  const verdictIn = (trials) => trials.find((one) => one.number === number).verdict;
  expect(verdictIn(readTuning(run.world.nodes).trials)).toBe("harmful");
  expect(verdictIn(readObservedTrials(run))).toBe("conditions_changed");
  expect(
    readIncidents(run).flatMap(({ timeline }) => timeline?.marks.filter((one) => one.isHarmful) ?? []),
  ).toEqual([]);
});

test("a bar has no step of another fault, and nothing is back to normal while an alert fires", SLOW, () => {
  const run = open(
    `${SURGE};5.000001:kill:n2;8.163719:do:slow_machines:network=factor~2;10.004559:do:restore_inference_load:network;10.00456:restart:n2;11.028352:do:slow_machines:network=factor~1`,
  );
  const tones = new Set();
  for (let seconds = 12; seconds <= 40; seconds++) {
    goTo(run, seconds);
    const incident = readIncident(run);
    const slow = incident.timeline.bars.find(({ action }) => action.kind === "slow_machines");
    expect(slow.steps.filter(({ isCure }) => !isCure)).toEqual([]);
    const isFiring = readAlertHistory(run.world.nodes).some(({ resolvedAtUs }) => resolvedAtUs === null);
    const [{ title, tone }] = incidentCards(incident);
    if (incident.endUs === null) {
      expect(title).not.toMatch(/^Back to normal/);
      continue;
    }
    expect(title).toMatch(isFiring ? /alerts? still fire/ : /^Back to normal/);
    tones.add(tone);
    if (!isFiring) break;
  }
  expect([...tones]).toEqual(["warning", "good"]);
});

test("a surge whose harm comes late is not green while its alerts fire", SLOW, () => {
  const run = open("1:do:set_inference_load:network=requests~1000;5.5:do:restore_inference_load:network");
  goTo(run, 7.3);
  expect(incidentCards(readIncident(run)).at(-1)).toMatchObject({
    tone: "warning",
    detail: expect.stringMatching(/alerts? still fire/),
  });
  expect(JSON.stringify(incidentCards(readIncident(run)))).toMatch(/voted for a batch size of \d+/);
});

test.each([
  {
    faults:
      "1:do:cut_links:network=links~!n2%3En1!n2%3En3!n2%3En4!n2%3En5;1:set:learning_rate=0.03;1.045:split:network=n2",
    cures: "6:heal:all",
    cause: "A network partition cut off the leader, n2",
    agents: 2,
  },
  {
    faults: "2:kill:n2;2.02:kill:n3",
    cures: "6:restart:n2;6:restart:n3",
    cause: "You crashed n2 and n3",
    agents: 4,
  },
])("one press is one fault, also from a link: $cause", SLOW, ({ faults, cures, cause, agents }) => {
  const run = open(`${press(faults)};${press(cures)}`);
  for (const seconds of [5.9, 9]) {
    goTo(run, seconds);
    const [incident, ...others] = readIncidents(run);
    expect(others).toEqual([]);
    expect(incident.timeline).toBeUndefined();
    expect(incident.cause).toMatchObject({ text: cause, agentsLost: agents });
    expect(incident.responses).toMatchObject([{ kind: "election" }, { kind: "failover", agents }]);
    expect(incident.cure !== undefined).toBe(seconds > 6);
  }
});

test("an action that is no fault is told by its effect, and calls for no repair", SLOW, () => {
  const run = open("2:do:start_sharing:network;13:do:freeze:learning_rate", "learning-together", {});
  goTo(run, 12);
  expect(describeIncident(run)).toMatch(/accuracy has risen to [89]\d%, against [23]\d% without sharing\.$/);
  goTo(run, 16);
  expect(readIncident(run).cause.action.kind).toBe("freeze");
  expect(describeIncident(run)).not.toMatch(/restart|election|repair/);
});
