// The service templates through the dashboard's views and the command line.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { incidentCards, incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { Run } from "#analysis/run/run.ts";
import { briefLines, incidentLines } from "#cli/summary-brief.ts";
import { outcomeOf } from "#dashboard/pages/decisions/ui/proposals/outcome.ts";
import { healthLineOf } from "#dashboard/pages/overview/ui/overview-words.ts";
import { explainRequests } from "#dashboard/pages/shared/view/service-telemetry.ts";
import { readOutcomeTotals, summarizePlatform } from "#mabeam/platform/index.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { runCommand } from "#testing/testkit/released.ts";
import { inputRow } from "#worker/views/domain-rows.ts";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import { notableEvents } from "#worker/views/why-subject.ts";
import { settingsOf } from "./options.ts";
import { scenarioOfElixir } from "./user-code/elixir/load-elixir.ts";
import { loadCode } from "./user-code/load.ts";

const example = (fileName) => ({ fileName, text: readFileSync(`examples/${fileName}`, "utf8") });

async function open(scenario, faults = []) {
  await loadViewExtensions({ scenario: scenario.id, features: scenario.features });
  await Promise.all(
    ["overview", "telemetry", "inspector", "agents", "tuning", "services", "alerts", "coordination"].map(
      loadView,
    ),
  );
  const run = new Run({ ...settingsOf(scenario, { faults }), isLean: false, checks: false });
  return {
    run,
    goTo: (atS) => run.advance(atS * 1e6, Number.POSITIVE_INFINITY),
    show: (view, params = {}) => createView(view).render(run, { playing: false }, params),
  };
}

test("Why? shows the overload, and not the later second in which the queues drain", async () => {
  const second = (atS, sent, succeeded, p95Ms) => ({
    atUs: atS * 1e6,
    telemetry: { sent, succeeded, failed: 0, p95Ms, queues: [] },
  });
  const steps = explainRequests(
    { secondIn: (telemetry) => telemetry },
    {
      incident: { cause: { kind: "action", retunes: "live" } },
      before: second(15, 30, 30, 100),
      after: [second(16, 150, 89, 600), second(17, 147, 200, 900)],
    },
  );
  expect(steps.flatMap(({ cause }) => cause ?? []).at(-1)).toBe(
    "In the second up to 16 s, 150 requests arrived and 89 were served.",
  );
});

/** The example as 0.7.0 had it, with the long options and its clients on the nodes. Its code raises the traffic by itself. */
const SURGING = readFileSync(
  "src/catalog/examples/former/request-service.ex@ee42e006ac10e6a8b2e6a79885a22a16.txt",
  "utf8",
)
  .replace("def workload do", "def workload(start \\\\ System.monotonic_time(:second)) do")
  .replace("    workload()", "    workload(start)")
  .replace(
    "Application.get_env(:app, :traffic)",
    "if(System.monotonic_time(:second) - start >= 15, do: 5, else: 1)",
  );

test.each([
  ["in the code", SURGING, [], "rose"],
  [
    "of the outside clients",
    example("request-service.ex").text,
    ["at 15 s: configure app.traffic = 5"],
    "went to 5",
  ],
])("in Elixir, the agents cure a surge %s, and Why? explains it", async (_, text, plan, opening) => {
  const { run, goTo, show } = await open(await scenarioOfElixir({ fileName: "service.ex", text }), plan);
  goTo(26);
  const incident = readIncidents(run).at(-1);
  expect(incidentText(incident)).toMatch(
    new RegExp(
      `^Traffic ${opening} .* could answer only \\d+ requests a second\\. .* for workers\\..* Fixed in`,
    ),
  );
  const { mechanism, proposal } = show("inspector", { target: incident.why });
  const { data } = show("coordination", { proposal });
  expect(outcomeOf(data).text).toMatch(/^The service missed an objective\. .* raised the workers to \d+\.$/);
  expect(data.findings.rows.length).toBeGreaterThan(3);
  expect(mechanism.join(" ")).toMatch(
    /requests arrived.*waited in the queues.*with the old value\. They voted/,
  );
  expect(show("telemetry").board.rows.map(({ title }) => title)).toEqual([
    "Requests",
    "Latency",
    "Failed requests",
    "Queues",
    "Workers",
  ]);
});

test("the traffic button begins an incident, whose cost is the objective's total", async () => {
  const { run, goTo, show } = await open(loadCode(example("request-service.ts")));
  goTo(5);
  const { offers, challenge } = show("overview").data;
  expect(offers).toMatchObject({ traffic: { title: "5× traffic" }, handwriting: null });
  expect(challenge.rules.setting).toBe("app.workers");
  run.world.schedule({ atUs: 5_000_001, action: offers.traffic.action });
  goTo(16);
  expect(incidentText(readIncidents(run)[0])).toMatch(
    /^Traffic went to 5 times.* answer only \d+ requests a second.* Fixed in/,
  );
  const { data } = show("overview");
  expect(data.offers.traffic.title).toBe("End the surge");
  const lost = data.chart.traffic.seconds.reduce((sum, { late, failed }) => sum + late + failed, 0);
  expect(lost).toBeGreaterThan(50);
  expect(readOutcomeTotals(run.world.nodes).in_time.bad).toBe(lost);
});

test("a spike whose harm outlasts it is told from its rise, with its whole cost", async () => {
  const plan = [5, 1, 1.5, 1, 1.5].map(
    (factor, at) => `at ${[10, 12, 20, 22, 24][at]} s: configure app.traffic = ${factor}`,
  );
  const { run, goTo, show } = await open(loadCode(example("request-service.ts")), plan);
  goTo(28);
  const [end] = readIncidents(run);
  const { bad } = readOutcomeTotals(run.world.nodes).in_time;
  expect(incidentText(end)).toMatch(/^Traffic went to 5 times.* Traffic returned to normal at 12\.0 s\.$/);
  expect(incidentText(end)).toContain(`${bad} requests were late or failed`);
  const [done, before] = show("inspector", { target: "action.2" }).mechanism;
  expect(done).toMatch(/to 5\..* to 1\.$/);
  expect(before).toBe(show("inspector", { target: end.why }).mechanism[1]);
  // Later incidents without harm do not push it out of the short summary.
  expect(incidentLines(run, 2).filter((line) => line.startsWith("incident"))).toEqual([
    "incidents not shown: 1",
    ...[10, 24].map((atS) => `incident at ${atS}.0 s:`),
  ]);
});

test.each([
  [
    "a spike that ends during its trials tells the vote",
    ["at 6.3 s: configure app.traffic = 5", "at 8.176 s: configure app.traffic = 1"],
    /They voted to set workers to 32\./,
  ],
  [
    "harm that shows when a server resumes names its suspension",
    ["at 7 s: suspend n2:backend for 3 s"],
    /^You suspended backend\..* You resumed backend at 10\.0 s\./,
  ],
  [
    "a surge names the nodes that it has reached",
    ["at 4 s: cut off n4, n5", "at 9 s: configure app.traffic = 5"],
    /Since 9\.0 s: Traffic went to 5 times the normal rate on 3 nodes\./,
  ],
  [
    "a setting during an outage is on the timeline",
    ["at 10.4 s: crash n3", "at 10.6 s: configure app.workers = 64"],
    /n3,? crashed.*“Workers” to 64/,
  ],
])("%s", async (_what, plan, text) => {
  const { run, goTo } = await open(loadCode(example("request-service.ts")), plan);
  goTo(15);
  expect(describeIncident(run)).toMatch(text);
});

test("a surge whose harm comes late is one incident, and is never green while it overloads the service", async () => {
  const { fileName, text } = example("request-service.ts");
  const slow = text
    .replace("SECOND = 15", "SECOND = 3")
    .replace("initial: 3,", "initial: 12,")
    .replace("LIMIT = 30", "LIMIT = 100")
    .replace("withinMs: 400", "withinMs: 6_000")
    .replace("50 + 4 * workers", "2_000 + 20 * workers");
  const { run, goTo } = await open(loadCode({ fileName, text: slow }), ["at 6 s: configure app.traffic = 3"]);
  const tones = new Set();
  for (let atS = 7; atS <= 22; atS++) {
    goTo(atS);
    tones.add(incidentCards(readIncident(run))[2].tone);
  }
  expect(tones).not.toContain("good");
  const [surge, ...others] = readIncidents(run);
  expect([others, surge.impact.capacityBefore]).toEqual([[], 27]);
  expect(surge.impact.worstUs - surge.atUs).toBeGreaterThan(6_000_000);
});

test("the template is quiet until its traffic is raised, and its pages then agree", async () => {
  const { run, goTo, show } = await open(loadCode(example("request-service.ts")), [
    "at 20 s: configure app.traffic = 5",
  ]);
  goTo(20);
  expect(Math.max(...show("overview").data.chart.traffic.seconds.map(({ sent }) => sent))).toBeLessThan(150);
  goTo(32);
  const { mechanism, proposal } = show("inspector", { target: "action.1" });
  expect(mechanism.join(" ")).toMatch(/The agents found that .*\d+% of requests missed/);
  const { shown } = show("coordination", { proposal }).data;
  expect(shown.id).toBe(proposal);

  expect(show("tuning").data.variables.map(({ name }) => name)).toEqual(["workers"]);
  expect(show("alerts").data.objectives.map(({ id }) => id)).toEqual(["in_time"]);
  expect(show("agents").data).toMatchObject({ showsModel: false, detail: { predictions: null } });
  expect(briefLines(run, summarizePlatform(run.world.nodes)).join()).not.toMatch(/Training|Accuracy/);
});

test("a heavier service: its figures agree, its agents show no model, and a harmful trial is named", async () => {
  const { fileName, text } = example("request-service.ts");
  // The search takes small steps, so only a cliff makes one harmful.
  const heavier = text
    .replace("SECOND = 15", "SECOND = 20")
    .replace("LIMIT = 30", "LIMIT = 50")
    .replace("4 * workers", "$& + (workers > 40 ? 200 : 0)");
  const { goTo, show } = await open(loadCode({ fileName, text: heavier }), [
    "at 8.43 s: configure app.traffic = 5",
  ]);
  const lines = [];
  for (let atS = 8; atS <= 25; atS += 0.5) {
    goTo(atS);
    const { data, requests } = show("overview");
    const { word, detail } = healthLineOf(data, requests.clients.queues);
    lines.push(`${word} ${detail ?? ""}`.trim());
  }
  // Another trial is running when the surge begins, and is not blamed for it.
  expect([...new Set(lines.filter((line) => /At risk|trial/.test(line)))]).toEqual([
    "At risk answers are late during a trial",
    "Recovered from a trial of workers = 50",
  ]);
  expect(lines.at(-1)).toBe("Healthy");

  const why = show("inspector", { target: "action.1" }).mechanism.join(" ");
  const [ended, failed, percent] =
    /Of the (\d+) that ended, \d+ were served and (\d+) failed.*? (\d+)% of requests failed/
      .exec(why)
      .slice(1)
      .map(Number);
  expect(Math.round((100 * failed) / ended)).toBe(percent);
  expect(show("telemetry").board.rows.find(({ id }) => id === "failed").hint).toBe("of those that ended");

  const { about, facts, sections } = show("inspector", { target: "agent_01" });
  expect(JSON.stringify(sections)).toContain("workers = ");
  expect(JSON.stringify([about, facts, sections])).not.toMatch(
    /train|model|accuracy|loss|momentum|learning/i,
  );
  expect(new Set(show("overview").data.picture.agents.map(({ score }) => score))).toEqual(new Set([null]));
});

test("a second surge is told as the controller's, in the titles of the user's settings", async () => {
  const traffic = [
    [3, 5],
    [14, 1],
    [40, 5],
  ].map(([atS, factor]) => `at ${atS} s: configure app.traffic = ${factor}`);
  const { run, goTo } = await open(loadCode(example("request-service.ts")), [
    ...traffic,
    "at 22 s: force workers = 3",
  ]);
  goTo(47);
  expect(incidentText(readIncidents(run).at(-1))).toMatch(
    /The controller raised the workers to \d+\. .* pre-approved/,
  );
  const summary = briefLines(run, summarizePlatform(run.world.nodes)).join("\n");
  expect(summary).toMatch(
    /pre-approved range: \d+ to \d+\n +the controller made \d+ moves?, the last .* at 4/,
  );
  expect(summary).toContain("  workers = 3, by user");
  expect(summary).toMatch(/Response time \(ms, whole run\): p50/);
  expect(summary).not.toMatch(/app\.\w/);
  const events = notableEvents(run).map((event) => tellEvent(event, String, "operator", run.world));
  expect(events.join("\n")).toMatch(/the controller moves the setting “workers” from 3 to \d+\./);
  expect(events.join("\n")).toContain("the setting “Traffic factor” from 1 to 5");
  expect(events.filter((text) => /app\.\w|in_time/.test(text))).toEqual([]);
  expect(events.join("\n")).toContain("The setting “workers” is 3 from version");
  expect(inputRow(run, 1).text).toContain("set “Traffic factor” to 5");
});

test.each([
  ["supervision-basics", "has no summary"],
  ["platform --set tuning=off", "tuning is already off"],
])("--compare-untuned refuses %s", async (words, reason) => {
  const result = await runCommand(process.cwd(), ["run", ...words.split(" "), "--compare-untuned"]);
  expect(result).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(reason) });
});

test("--compare-untuned counts what a run with tuning=off does, under the same parameters", async () => {
  const run = async (more) => {
    const words = `run examples/request-service.ts --faults examples/surge.txt --until 20s --set nodes=3 --no-checks --summary --json ${more}`;
    return JSON.parse((await runCommand(process.cwd(), words.split(" "))).stdout);
  };
  const own = (rows) => rows.find(({ id }) => id === "in_time");
  const { tuned, untuned } = own((await run("--compare-untuned")).comparison);
  expect(untuned).toEqual(own((await run("--set tuning=off")).summary.objectives).total);
  expect(tuned).not.toEqual(untuned);
});
