// Why? on the landing run: the mechanism of each of the visitor's actions, with that run's figures.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { featureSample, readAgents, readClientFigures } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { domainRow } from "#worker/views/domain-rows.ts";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import { declareTelemetry, explainServing } from "./telemetry.ts";

async function landing(more = {}) {
  const { preset } = SUMMARIES.find(({ id }) => id === "platform");
  const run = new Run({
    ...optionsFor("platform", 42, { ...preset, agentsPerNode: 1, ...more }),
    checks: false,
  });
  await loadViewExtensions({ scenario: "platform", features: run.world.scenario.features });
  await Promise.all(["inspector", "telemetry"].map(loadView));
  const render = (view, params) => createView(view).render(run, { playing: false }, params);
  const why = (target: string): string =>
    (render("inspector", { target }).mechanism ?? [])
      .join(" ")
      .replace(/(?<=\d)\s(?=\d)/g, "")
      .replace(/\s/g, " ");
  const pass = (seconds: number) => run.advance(run.world.nowUs + seconds * 1_000_000, Infinity);
  pass(3.5);
  return {
    ...{ run, why, render },
    board: (params = {}) => render("telemetry", params).board,
    /** Why? for the first event of this name. */
    whyEvent(name: string): string {
      const { node, seq } = run.domain.withArchive().find((one) => one.name === name && one.atUs > 3_500_000);
      return why(`n${node + 1}#${seq}`);
    },
    after(action, seconds: number): string {
      giveInput(run.world, action);
      pass(seconds);
      return why(`action.${run.notes.length}`);
    },
  };
}

test("a surge: more arrive than the batches can serve, and a later action in its figures is named", async () => {
  const { run, after, why, whyEvent, board } = await landing({ tuning: "off" });
  const text = after({ kind: "set_inference_load", target: "network", requests: 1_000 }, 3);
  const [capacity, atS, sent, succeeded] =
    /serve about (\d+) .* up to (\d+) s, (\d+) requests arrived\. Of the \d+ that ended, (\d+) were served.* the queues had filled/
      .exec(text)
      .slice(1)
      .map(Number);
  expect(featureSample(run.samples[atS].telemetry, "serving")).toMatchObject({ sent, succeeded });
  const [ended, lost] = /Of the (\d+) that ended, \d+ were served and (\d+) failed/
    .exec(text)
    .slice(1)
    .map(Number);
  expect(succeeded + lost).toBe(ended);
  expect(succeeded / capacity).toBeCloseTo(1, 1);
  expect(text).not.toContain("The agents");
  expect(whyEvent("alerts.raised")).toBe(text);

  const refused = board().columns.at(-1).lines.slice(0, 5);
  const failed = board().rows.find(({ id }) => id === "failed").lines[0].values;
  for (const at of [4, 5])
    expect(refused.reduce((sum, { values }) => sum + values[at] / 5, 0)).toBeCloseTo(failed[at], 1);

  const { lines, limit } = board({ add: "serving.headroom" }).rows.at(-1);
  expect(limit).toMatchObject({ value: 3, isMinimum: true });
  expect(lines[0].values.slice(3)).not.toContain(null);
  expect(lines[0].values.at(-1)).toBeCloseTo(succeeded / sent, 1);

  after({ kind: "crash_node", target: "n2" }, 2);
  expect(why("action.1")).toMatch(
    /^You set the load [^.]*\. Then you crashed n2\..* Requests are failing\..* n2 is still down\.$/,
  );
  const { nodes, happenings } = board();
  expect(nodes[1].periods.at(-1)).toEqual({ role: "down", span: [expect.closeTo(6.5), expect.closeTo(8.5)] });
  expect(happenings.filter(({ kind }) => kind === "action").map(({ label }) => label)).toEqual([
    "traffic 1000/s",
    "n2 down",
  ]);
});

test("a crash of the leader, a partition, and the loss of the majority", async () => {
  const { run, after, whyEvent } = await landing({ tuning: "off" });
  const leader = () => `n${run.samples.at(-1).telemetry.leader + 1}`;
  const old = leader();
  const crash = after({ kind: "crash_node", target: old }, 4);
  expect(crash).toMatch(
    new RegExp(`${old} stopped.* 4 of 5 nodes.* ${leader()} was elected.* 1 agent restarted `),
  );
  expect(whyEvent("raft.leader_elected")).toBe(crash);
  const other = ["n1", "n2", "n3"].find((name) => name !== old && name !== leader());
  const stranded = readAgents(run.world.nodes).filter(({ node }) => `n${node + 1}` === other).length;
  expect(after({ kind: "partition", target: "network", group: [other] }, 4)).toMatch(
    new RegExp(`${other} kept running.* 3 of 5 nodes.* no election.* ${stranded} agents? restarted`),
  );
  expect(after({ kind: "crash_node", target: leader() }, 0.1)).toContain("No majority is left");
  expect(after({ kind: "set_inference_load", target: "network", requests: 50 }, 0.1)).toMatch(
    /^You crashed n\d.* Then you set /,
  );
});

test("a leader that is cut off in several steps is explained up to the election", async () => {
  const { run, after, why } = await landing({ tuning: "off", nodes: 3, requestsPerSecond: 10 });
  const old = `n${run.samples.at(-1).telemetry.leader + 1}`;
  const links = ["n1", "n2", "n3"].filter((name) => name !== old).map((name) => `${old}>${name}`);
  const start = run.capture();
  after({ kind: "cut_links", target: "network", links }, 0.001);
  after({ kind: "propose", target: "inference_batch_size", value: 4 }, 0.07);
  after({ kind: "partition", target: "network", group: [old] }, 1.5);
  after({ kind: "heal_all", target: "network" }, 0.1);
  expect(why("action.1")).toMatch(/^You cut .* Then you proposed .* kept running.* n\d was elected leader/);
  expect(why("action.1")).not.toContain("no election");

  run.restore(start);
  after({ kind: "partition", target: "network", group: [old] }, 0.05);
  after({ kind: "heal_all", target: "network" }, 0.05);
  expect(why("action.1")).toContain("hears no leader");
  expect(why("action.1")).not.toMatch(/no election|next action/);
});

test("a forced bad value, and then another handwriting", async () => {
  const { after, whyEvent } = await landing();
  const forced = after({ kind: "force", target: "inference_batch_size", value: 32 }, 10);
  expect(forced).toMatch(/skips the trial and the vote.* to 32 .* padded.* 86 ms.* rolled back/);
  expect(whyEvent("variables.rolled_back")).toBe(forced);
  const drift = after({ kind: "change_handwriting", target: "network" }, 4);
  const [before, lowest] = /fell from ([\d.]+)% to ([\d.]+)%.* kept training/
    .exec(drift)
    .slice(1)
    .map(Number);
  expect(lowest).toBeLessThan(before - 10);
});

test("a rejected proposal, and events in plain words", async () => {
  const { run, after } = await landing();
  const text = after({ kind: "propose", target: "inference_batch_size", value: 24 }, 10);
  expect(text).toMatch(
    /^You proposed a batch size of 24\..* of 24 .*\d( ms|%).* rejected, and changed nothing/,
  );
  const told = run.domain
    .withArchive()
    .filter(({ name }) => /^(tuning|variables|serving)\./.test(name))
    .map((event) => domainRow(run, event, "operator").text)
    .join("\n");
  expect(told).toMatch(/probation: accuracy (rose|fell) by [\d.]+ percentage points/);
  expect(told).not.toMatch(/_size|_rate|accuracy is 0|p95 latency|late responses/);
});

test.each([2, 16])(
  "an overload is explained by the old batch size when its first second ends on %i",
  (size) => {
    const sample = (atS, batchSize, sent, failed) => {
      const serving = { sent, failed, succeeded: sent - failed, p95Ms: 90, queues: [{ waiting: 9 }] };
      return {
        atUs: atS * 1e6,
        telemetry: { values: { inference_batch_size: batchSize }, nodes: ["up"], features: { serving } },
      };
    };
    const after = [sample(5, size, 140, 5), sample(6, 16, 140, 14), sample(7, 16, 140, 0)];
    const parts = explainServing({
      action: { kind: "set_inference_load" },
      incident: {},
      before: sample(4, 2, 20, 0),
      after,
    });
    expect(parts[0].cause).toMatch(/^A batch of 2 /);
    expect(parts.at(-1).response).toContain("A batch of 16 ");
  },
);

test("a spike of a second: its actions are in order, and the drained queues explain the counts", async () => {
  const { after } = await landing({ tuning: "off" });
  after({ kind: "set_inference_load", target: "network", requests: 1_000 }, 1.1);
  const text = after({ kind: "set_inference_load", target: "network", requests: 100 }, 4);
  expect(text).toMatch(/^You set the load to 1000 [^.]*\. Then you set the load to 100 /);
  const [sent, ended] = /(\d+) requests arrived\. Of the (\d+) that ended/.exec(text).slice(1).map(Number);
  expect(ended).toBeGreaterThan(sent);
  expect(text).toContain("Some of them had arrived earlier.");
  expect(text).toContain("were emptying again");
});

test("Why? for an action that a rewind or another branch has taken away shows no id", async () => {
  const { render } = await landing();
  const { title, gone } = render("inspector", { target: "action.4" });
  expect([title, gone]).toEqual(["Action", "This action has not happened at this moment of the run."]);
});

test("queues that stay full after two crashes are not said to empty", async () => {
  const { after } = await landing({ tuning: "off" });
  after({ kind: "set_inference_load", target: "network", requests: 500 }, 3.55);
  after({ kind: "crash_node", target: "n3" }, 0.1);
  expect(after({ kind: "crash_node", target: "n4" }, 3)).toContain("By then the queues had filled");
});

test("two links that were cut at one instant are told once", async () => {
  const { after } = await landing({ tuning: "off" });
  after({ kind: "cut_link", target: "n1>n2" }, 0);
  after({ kind: "cut_link", target: "n2>n1" }, 0.3);
  expect(after({ kind: "crash_node", target: "n3" }, 1)).toMatch(
    /^You cut the links [^.]*\. Then you crashed n3\./,
  );
});

test("a spike that no whole second shows is explained by its backlog", async () => {
  const { after } = await landing({ tuning: "off" });
  after({ kind: "set_inference_load", target: "network", requests: 100 }, 1.2);
  after({ kind: "set_inference_load", target: "network", requests: 1_000 }, 0.28);
  const text = after({ kind: "set_inference_load", target: "network", requests: 100 }, 4);
  const [capacity, sent] = /serve about (\d+) .* (\d+) requests arrived/.exec(text).slice(1).map(Number);
  expect(sent).toBeLessThan(capacity);
  expect(text).toContain("The queues had filled, and were emptying again.");
});

test("End the surge brings back the varying traffic, and Telemetry marks only the shifts that took place", async () => {
  await loadView("overview");
  const { run, after, render } = await landing({ tuning: "off", requestsPerSecond: 20 });
  const button = () => render("overview", {}).data.offers.traffic;
  const rate = () => readClientFigures(run.world.nodes).readLoad(run.world.nodes).perSecond;
  after(button().action, 6);
  expect([button().title, rate()]).toEqual(["End the surge", 200]);
  after(button().action, 0.1);
  expect(rate()).toBe(8);
  run.advance(27_000_000, Infinity);
  expect([button().title, rate()]).toEqual(["10× traffic", 37]);
  expect(declareTelemetry(run).context).toMatchObject([{ atS: 26, label: "busy period" }]);
});
