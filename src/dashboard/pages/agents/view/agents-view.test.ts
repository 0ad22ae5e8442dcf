// @module-tag slow
// The Agents page's picture, compared with the traces and the agents' own states.

import { beforeAll, describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { readAgents } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { tracedMessages } from "#worker/views/process-messages.ts";
import { createAgentsView } from "./agents-view.ts";
import { createInspectorExtension } from "./inspect-agent.ts";

const driving = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const SMALL = { nodes: 3, agentsPerNode: 2, taskEveryMs: 500, trialEveryTasks: 0 };

const open = (parameters = {}) => new Run(optionsFor("platform", 42, { ...SMALL, ...parameters }));
const show = (run: Run, agent = "agent_01") => createAgentsView().render(run, driving, { agent }).data;
const stepsOf = (run: Run, agent?: string) => show(run, agent).detail.steps.map(({ text }) => text);

function at(run: Run, seconds: number): Run {
  run.advance(Math.round(seconds * 1_000_000), Number.POSITIVE_INFINITY);
  return run;
}

/** Whose models the traces say that an agent got in the last three whole seconds, oldest first. */
function tracedSenders(run: Run, agent: string): readonly string[] {
  const untilUs = 1_000_000 * Math.floor(run.world.nowUs / 1_000_000);
  const pid = run.world.nodes.map(({ names }) => names.get(agent)).find(Boolean);
  return tracedMessages(run, pid)
    .filter(
      ({ timeUs, payload }) =>
        timeUs < untilUs && timeUs >= untilUs - 3_000_000 && payload?.[1]?.value?.[0] === "models",
    )
    .map(({ payload }) => payload[1].value[1]);
}

describe("the default team", () => {
  let run: Run;
  beforeAll(() => {
    run = at(open(), 3.1);
  });

  test("the kill button hits the selected agent", () => {
    expect(show(run, "agent_04").offers.kill).toMatchObject({
      title: "Kill agent 4",
      action: { kind: "kill_process", target: "n2:agent_04" },
    });
    expect(show(run, "").offers.kill.title).toBe("Kill an agent");
  });

  test("every arrow and step is a traced message, and the sample holds for a second", () => {
    const { arrows } = show(run).team;
    expect(arrows.length).toBeGreaterThanOrEqual(3);
    for (const { from, to } of arrows) expect(tracedSenders(run, to)).toContain(from);
    const steps = stepsOf(run);
    expect(steps).toContain(`Averaged its model with ${tracedSenders(run, "agent_01").at(-1)}'s.`);
    expect(show(at(run, 3.9)).team.arrows).toEqual(arrows);
    expect(stepsOf(run)).toEqual(steps);
  });

  test("the inspector names the other agent of each model, and prints no array", () => {
    const params = { target: "agent_01", messages: true };
    const { arrows } = createInspectorExtension()(run, params, { driving, timeline: undefined }).messages;
    expect(JSON.stringify(arrows)).not.toMatch(/Array|slice_over/);
    const peersOf = (text: string) => arrows.filter((one) => one.text === text).map(({ peer }) => peer);
    expect(peersOf("its model, to average with")).toContain(`from ${tracedSenders(run, "agent_01").at(-1)}`);
    const asker = peersOf("this agent's model").at(-1).replace("to ", "");
    expect(tracedSenders(at(run, 4), asker)).toContain("agent_01");
  });

  test("the page is the same after a seek", () => {
    const [capture, before] = [run.capture(), show(run)];
    const later = show(at(run, 5));
    expect(later).not.toEqual(before);
    run.restore(capture);
    expect(show(run)).toEqual(before);
    expect(show(at(run, 5))).toEqual(later);
  });

  test("a row tells a restart, a lost node and the move", () => {
    const notes = () => show(run).team.rows.map(({ note }) => note?.text);
    giveInput(run.world, { kind: "kill_process", target: readAgents(run.world.nodes)[0].pid });
    giveInput(run.world, { kind: "crash_node", target: "n3" });
    at(run, 5.3);
    expect(notes()).toEqual(["restarted", undefined, undefined, undefined, "down", "down"]);
    expect(JSON.stringify(show(run).team.arrows)).not.toMatch(/agent_0[56]/);
    at(run, 10);
    expect(notes().slice(4)).toEqual(["moved from n3 to n2", "moved from n3 to n2"]);
    expect(stepsOf(run, "agent_05").join()).toMatch(/Moved from n3 to n[12], with its checkpoint/);
  });
});

test("validations from before a change of the handwriting do not hide the fall", () => {
  const run = at(open({ nodes: 1, agentsPerNode: 1, learningRate: 0.3, examplesPerTask: 512 }), 3);
  const before = show(run).team.rows[0].score;
  giveInput(run.world, show(run).offers.handwriting.action);
  while (show(run).team.rows[0].score > before - 0.05 && run.world.nowUs < 5_000_000)
    at(run, run.world.nowUs / 1_000_000 + 0.1);
  const { team, detail, curve, sharing } = show(run);
  const { confusion } = detail.predictions;
  expect(team.rows[0].score).toBeLessThan(before - 0.05);
  expect(team.rows[0].recall).toEqual(
    confusion.map((row, label) => Math.round((100 * row[label]) / row.reduce((a, b) => a + b))),
  );
  expect([curve.changesS.length, sharing]).toEqual([1, null]);
});

test("federated learning is drawn with its server, and without averaging between agents", () => {
  const run = at(open({ with: "federated", agentsPerNode: 1 }), 4);
  const { servers, arrows, rows } = show(run).team;
  expect(servers).toEqual(["the federation server"]);
  expect(arrows.length).toBeGreaterThan(2);
  for (const { from, to } of arrows) expect([from, to]).toContain(servers[0]);
  expect(rows[0].recall).toHaveLength(10);
  expect(stepsOf(run)).toContain("Sent its update to the federation server.");
});

test.each([
  ["edge", { cloudNodes: 2 }],
  ["compute-market", {}],
])("%s is drawn with its own exchanges between agents", (feature, parameters) => {
  const run = open({ with: feature, ...parameters });
  const hasArrow = () =>
    show(run, "agent_06").team.arrows.some(({ from, to }) => [from, to].includes("agent_06"));
  for (let second = 2; second <= 12 && !hasArrow(); second++) at(run, second);
  expect(hasArrow()).toBe(true);
  expect(show(run).team.servers).toEqual([]);
  expect(stepsOf(run, "agent_06").join()).toMatch(/model (to|with|from) agent_0[1-5]/);
});

test("the errors by digit are those of the confusion matrix, and the misread digits are shown", () => {
  const run = at(open(), 3);
  const { team, detail } = show(run);
  const { confusion, samples } = detail.mistakes;
  const expected = confusion.map(
    (row, digit) => 100 * (1 - row[digit] / row.reduce((sum, one) => sum + one)),
  );
  expect(team.rows[0].errors).toEqual(expected.map(Math.round));
  expect(samples).toHaveLength(7);
  expect(samples.filter(({ label, predicted }) => label === predicted)).toEqual([]);
  giveInput(run.world, { kind: "change_handwriting", target: "world" });
  expect(show(at(run, 3.1)).team.examples).not.toEqual(team.examples);
});
