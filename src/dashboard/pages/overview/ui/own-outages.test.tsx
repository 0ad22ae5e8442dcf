// @module-tag slow
/** What the pages and the summary say of a user's service that fails, hangs, crashes or is down. */

import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { incidentCards, incidentText, incidentTone } from "#analysis/incident/cards.ts";
import { findResponse } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { playTeam } from "#api/user-code/elixir/testkit/play-team.ts";
import { readTree } from "#beam/world/read-tree.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { objectiveResults, readClientFigures, readStatus } from "#mabeam/platform/index.ts";
import { renderRow } from "#worker/views/board/read-rows.ts";
import { requestRows } from "#worker/views/board/request-rows.ts";
import { ApplicationPicture } from "../../../parts/picture/application/application-picture.tsx";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { isOverLimit } from "../../shared/ui/rows/readings.ts";
import { createOverviewView } from "../view/overview-view.ts";
import { healthLineOf, introductionOf } from "./overview-words.ts";

const service = (functions) => `defmodule Db do
  use Agent
  def start_link(_), do: Agent.start_link(fn -> :up end, name: Db)
  def up?, do: Agent.get(Db, & &1, :infinity) == :up
end
defmodule Mail.Job do
  use GenServer, restart: :transient
  def start_link(_), do: GenServer.start_link(Mail.Job, nil)
  def init(_), do: {:ok, nil, 100}
  def handle_info(:timeout, _), do: {:stop, if(Db.up?(), do: :normal, else: :provider_down), nil}
end
defmodule Sim do
  use MABEAM.Simulation, nodes: 2
  def children, do: [Db, {DynamicSupervisor, name: Jobs, max_restarts: 10_000}]
  def fault_down, do: Agent.update(Db, fn _ -> :down end)
  def cure_down, do: Agent.update(Db, fn _ -> :up end)
  ${functions}
end`;

const withClients = (whenDown) =>
  service(`def request, do: if(Db.up?(), do: :ok, else: ${whenDown})
    def platform_feature, do: [per_second: 20, within_ms: 200]`);

const withWorkload = (pauseMs) =>
  service(`def workload do
      :telemetry.span([:shop, :order], %{}, fn -> {Db.up?(), %{}} end)
      Process.sleep(${pauseMs})
      workload()
    end
    def platform_feature, do: [span: [:shop, :order], within_ms: 200]`);

async function open(text, plan) {
  const { run } = await playTeam(text, { plan });
  const { world } = run;
  return (seconds) => {
    run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
    const summary = world.scenario.summarize(world.nodes, world);
    return {
      run,
      summary,
      status: summary.objectives.find(({ id }) => id === "in_time")?.status,
      attainment: objectiveResults(world)[0].value,
      word: readStatus(world).word,
      incident: readIncident(run),
      lines: briefLines(run, summary),
    };
  };
}

function drawApplication(run) {
  const { readNow, objectiveMs } = readClientFigures(run.world.nodes);
  const clients = readNow(run.world);
  return renderToStaticMarkup(
    <PictureWidth value={900}>
      <ApplicationPicture
        application={run.world.scenario.ownSystem.application.readPicture(run)}
        cluster={readClusterPicture(run)}
        requests={{
          answered: [0, 0],
          clients: { ...clients, sentPerSecond: clients.sent, objectiveMs },
        }}
        playing={false}
        drawTimeUs={() => 0}
      />
    </PictureWidth>,
  );
}

it.each([
  ["{:error, :pay, :declined, %{id: :rand.uniform(999)}}", "{:error, :pay, :declined, _}"],
  ["{:error}", "{:error}"],
  ['if(:rand.uniform(9) == 1, do: :error, else: raise("no"))', "RuntimeError"],
  ["GenServer.call(Absent, :get)", "exit :noproc"],
])("requests that end with %s fail, and the result names the reason", async (result, reason) => {
  const { summary, incident, word, status } = (await open(withClients(result), "at 1 s: fault down"))(3);
  expect([summary.application.commonestFailure.reason, word, status]).toEqual([reason, "Critical", "missed"]);
  expect(incidentText(incident)).toContain(`Most common reason: ${reason}.`);
});

it.each([
  ["crash n1 for 2 s", "crash n2 for 2 s"],
  ["pause n1 for 2 s", "crash n2 for 2 s"],
  ["suspend n1:Db for 2 s", "suspend n2:Db for 2 s"],
])("%s and %s miss the objective, although no client counts a failure", async (first, second) => {
  const at = await open(withWorkload(50), `at 1 s: ${first}\nat 1 s: ${second}`);
  const after = at(5);
  expect(after.summary.unservedUs / 1e6).toBeCloseTo(2, 0);
  expect(after.attainment).toBeCloseTo(60, -1);
  expect([after.status, after.word]).toEqual(["missed", "Degraded"]);
  const { lines } = at(12);
  expect(lines).toContain("objectives met at the end: Answers within 200 ms");
  expect(lines).toContainEqual(expect.stringMatching(/^nothing was served for [12]\.\d s of the run/));
});

it.each([
  ["rare requests", 1_500, ""],
  ["the crash of one node", 50, "at 1 s: crash n2 for 2 s"],
])("%s are no outage", async (_, pauseMs, plan) => {
  const { summary, status, attainment } = (await open(withWorkload(pauseMs), plan))(5);
  expect([summary.unservedUs, status, attainment]).toEqual([undefined, "met", 100]);
});

it("a crash loop is told with all its crashes and its duration, and never as a recovery", async () => {
  const text = service(`def request, do: DynamicSupervisor.start_child(Jobs, Mail.Job)
    def platform_feature, do: [per_second: 8, within_ms: 200]`);
  const at = await open(text, "at 1 s: fault down for 3 s");
  let crashes = 0;
  at(0.5).run.onDomainEvent = ({ name, data }) => {
    if (name === "otp.child_terminated" && data.reason === "provider_down") crashes++;
  };
  const during = at(3).incident;
  expect([findResponse(during, "crash_loop").atUs, incidentTone(during)]).toEqual([null, "bad"]);
  const healthAt = (seconds) =>
    healthLineOf(createOverviewView().render(at(seconds).run, { playing: false }, {}).data);
  expect(healthAt(3)).toMatchObject({ word: "At risk", detail: "a process keeps crashing" });
  const { incident } = at(6);
  expect(healthAt(6).word).toBe("Healthy");
  expect(crashes).toBeGreaterThan(200);
  expect(findResponse(incident, "crash_loop")).toMatchObject({ process: "Mail.Job", count: crashes });
  expect(incidentText(incident)).toMatch(
    /Mail.Job crashed \d+ times in (2\.\d|3\.0)\ss\..*The crash loop lasted until 4\.0\ss\./,
  );
  expect(incidentText(incident)).not.toMatch(/Elixir\.|restarted|Back at work/);
});

it.each([
  ["with a name", "[name: Cache]"],
  ["without a name", "[]"],
])(
  "a process %s that is restarted with its supervisor is not awaited after it has ended",
  async (_, options) => {
    const text = withClients(":error")
      .replace("[Db, {", "[Db, %{id: :branch, type: :supervisor, start: {Sim, :branch, []}}, {")
      .replace(
        "def fault_down",
        `def branch do
        cache = %{id: :cache, restart: :transient, start: {Agent, :start_link, [fn -> 0 end, ${options}]}}
        Supervisor.start_link([cache], strategy: :one_for_one, max_restarts: 0, name: Branch)
      end
      def workload, do: (Process.sleep(2000); for({_, pid, _, _} <- Supervisor.which_children(Branch), do: Agent.stop(pid)))
      def fault_down`,
      );
    const at = await open(text, "");
    const { world } = at(1).run;
    const { process } = readTree(world.nodes[0]).rows.find(({ child }) => child?.id === "cache");
    world.take({ kind: "kill_process", target: String(process.pid) });
    for (const seconds of [1.5, 3, 6]) {
      const { responses } = at(seconds).incident;
      expect(responses.map(({ kind, atUs }) => [kind, Math.round(atUs / 1e6)])).toEqual([["restart", 1]]);
    }
  },
);

it.each([
  ["in_time", 0.5, 5, false],
  ["in_time", 0.95, 5, true],
  ["in_time", 0.95, 33, false],
  ["in_time", 0.99, 33, true],
  ["fast", 0.99, 33, true],
  ["fast", 0.96, 33, false],
])("if %s has a target of %d, one late answer in %d is harm: %s", async (name, target, every, isHarm) => {
  const text = service(`def request do
      count = Agent.get_and_update(Db, &if(is_integer(&1), do: {&1, &1 + 1}, else: {0, &1}))
      late? = rem(count, ${every}) == 1
      Process.sleep(if late?, do: 150, else: 5)
      :telemetry.execute([:shop, :done], %{good: if(late?, do: 0, else: 1), ok: 1}, %{})
    end
    def fault_slow, do: Agent.update(Db, fn _ -> 1 end)
    def platform_feature, do: [per_second: 132, within_ms: 100,
      objectives: [${name}: [target: ${target}, event: [:shop, :done], measurement: :good],
        available: [target: 0.999, event: [:shop, :done], measurement: :ok]]]`);
  const { run, incident } = (await open(text, "at 1 s: fault slow"))(4);
  expect(incident.impact.harmedSeconds > 0).toBe(isHarm);
  expect(drawApplication(run).includes('data-trouble="slow"')).toBe(isHarm);
  const latency = requestRows(readClientFigures(run.world.nodes)).find(({ id }) => id === "latency");
  expect(isOverLimit(renderRow(latency, run.samples.slice(-1), false), 0)).toBe(isHarm);
});

it("requests are not said to be failing once a part of the next second has been served well", async () => {
  const at = await open(
    withClients(":error").replace("per_second: 20", "per_second: 100"),
    "at 1 s: fault down for 2.2 s\nat 1.5 s: kill n1:Jobs",
  );
  const titleAt = (seconds) => incidentCards(at(seconds).incident).at(-1).title;
  expect([2.9, 3.1, 3.9, 4.05].map(titleAt)).toEqual(Array(4).fill("Requests are failing."));
  expect(titleAt(4.9)).toMatch(/^Requests failed until 4\ss\.$/);
  expect(incidentCards(at(12).incident).at(-1).detail).toMatch(/^In all, \d+ requests failed/);
});

it.each([
  ["", false],
  [', tune: ["shop.size": [initial: 2, max: 9]]', true],
])(
  "while a service with the options %j starts, the Overview says that it is tuned: %s",
  async (tune, isTuned) => {
    const text = withClients("Application.get_env(:shop, :size)").replace("within_ms: 200", `$&${tune}`);
    const { run, word } = (await open(text, ""))(0);
    const { figures, service } = createOverviewView().render(run, { playing: false }, {}).data;
    const introduction = introductionOf(run.world.parameters, figures, service);
    expect([word, introduction.includes("agents tune")]).toEqual(["Starting", isTuned]);
  },
);

it("a single restart after a fault is told once", async () => {
  const text = withClients(":error").replace(
    "def fault_down",
    "def fault_stop, do: Agent.stop(Db, :boom)\n  def fault_down",
  );
  const told = incidentText((await open(text, "at 1 s: fault stop"))(3).incident);
  expect(told.match(/\S*Db\b/g)).toEqual(["Db"]);
});

it.each([300, 4_000])("no node looks healthy while every answer takes %d ms", async (ms) => {
  const { run } = (await open(withClients(`Process.sleep(${ms})`), "at 1 s: fault down"))(3);
  expect(drawApplication(run).match(/data-trouble="slow"/g)).toHaveLength(2);
});
