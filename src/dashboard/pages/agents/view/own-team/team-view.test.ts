// @module-tag slow
// What the pages and exports show of a user's own agents, compared with the states and messages of the run.

import { readFileSync } from "node:fs";
import Papa from "papaparse";
import { beforeAll, describe, expect, test } from "vitest";
import { EXPORT_FORMATS } from "#analysis/exports/formats.ts";
import type { Run } from "#analysis/run/run.ts";
import { playTeam } from "#api/user-code/elixir/testkit/play-team.ts";
import { ensure } from "#beam/base/index.ts";
import type { ViewName } from "#worker/assigns/views.ts";
import type { ViewParams } from "#worker/live-view.ts";
import { loadExporter } from "#worker/run-export.ts";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import type { OwnTeamData } from "./assigns.ts";
import { createTeamView } from "./team-view.ts";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const TRADERS = readFileSync("examples/agents/traders.ex", "utf8");

function show(run: Run, params: ViewParams = {}): OwnTeamData {
  return ensure(createTeamView().render(run, DRIVING, params).data, "the run has a team");
}

function endsOf({ field }: OwnTeamData): Record<string, number | undefined> {
  const lines = field === null || field.type === "text" ? [] : field.lines;
  return Object.fromEntries(lines.map(({ name, points }) => [name, points.at(-1)?.[1]]));
}

async function exported(run: Run, format: string): Promise<string> {
  const file = await (await loadExporter(format))(run);
  if (!file.ok) throw new Error(file.error);
  return file.value.text;
}

describe("traders in a partition", () => {
  let run: Run;
  let [before, during, after]: OwnTeamData[] = [];
  let copyMessages: OwnTeamData["selected"];
  beforeAll(async () => {
    const team = await playTeam(TRADERS, { seed: 42, plan: "at 3.5 s: partition n4, n5\nat 8 s: heal all" });
    const at = (seconds: number): OwnTeamData => {
      team.agentsAt(seconds);
      return show(team.run);
    };
    run = team.run;
    [before, during] = [at(3.4), at(7.9)];
    copyMessages = show(run, { agent: "agent_10@n5" }).selected;
    after = at(11);
  });

  test("each isolated copy has a row of its own, with its own state and messages, until the partition heals", () => {
    const copies = during?.rows.filter(({ isCopy }) => isCopy) ?? [];
    expect(copies.map(({ node }) => node).sort()).toEqual(["n4", "n4", "n5", "n5"]);
    const successors = copies.map(({ agent }) => during?.rows.find(({ id }) => id === agent));
    expect(successors.map((row) => row?.note?.text)).toEqual(
      copies.map(({ node }, at) => `moved from ${node} to ${successors[at]?.node}`),
    );
    expect(successors.map((row) => row?.fields)).not.toEqual(copies.map(({ fields }) => fields));
    expect(copyMessages?.messages.length).toBeGreaterThan(0);
    expect([before, after].map((data) => data?.rows.length)).toEqual([10, 10]);
  });

  test("losses are counted and drawn only once there is a fault, which the chart marks", () => {
    expect([before?.messages.lost, before?.arrows.some(({ isLost }) => isLost)]).toEqual([0, false]);
    for (const moment of [before, during]) {
      const own = moment?.rows.filter(({ isCopy }) => !isCopy) ?? [];
      const sum = own.reduce((total, { fields }) => total + Number(fields?.["coins"]), 0);
      expect(moment && endsOf(moment)).toEqual({ sum });
    }
    expect(before?.arrows[0]?.text).toMatch(/^\{:coins, \d+\}$/);
    expect(during?.messages.lost).toBeGreaterThan(0);
    expect(during?.arrows.some(({ isLost }) => isLost)).toBe(true);
    expect(after?.faults).toMatchObject([{ label: "n4, n5 cut off", fromUs: 3_500_000, toUs: 8_000_000 }]);
  });

  test("the rows, the chart and the export have the same coins", async () => {
    const sum = after?.rows.reduce((total, { fields }) => total + Number(fields?.["coins"]), 0);
    const ends = Object.values(endsOf(show(run, { chart: "each" })));
    expect(ends.reduce((total = 0, coins = 0) => total + coins, 0)).toBe(sum);
    expect(after && endsOf(after)["sum"]).toBeLessThan(50);
    const { data } = Papa.parse<Record<string, string>>(await exported(run, "agents-csv"), { header: true });
    const last = data.filter(({ time_s }) => time_s === "11");
    expect(last.reduce((total, { coins }) => total + Number(coins), 0)).toBe(sum);
  });

  test("no view and no export mentions digits, training or accuracy", async () => {
    const views =
      "run team inspector telemetry services alerts coordination tuning cluster stage supervision processes ownership decision-log events".split(
        " ",
      ) as ViewName[];
    await loadViewExtensions({ scenario: "platform", features: run.world.scenario.features });
    const found = new Set<string>();
    const search = (where: string, text: unknown): unknown => {
      for (const part of typeof text === "string" ? text.split(/[\n,]/) : [])
        if (/digit|\btrain|(?<!registry |check )accura|\bmodel|validation|learning/i.test(part))
          found.add(`${where}: ${part}`);
      return text;
    };
    for (const name of views) {
      await loadView(name);
      const assigns = createView(name)?.render(run, DRIVING, { target: "agent_01" });
      // These two say how a measurement would be written, and such a run has none.
      JSON.stringify(assigns, (key, value) => (/^metric(Name)?$/.test(key) ? null : search(name, value)));
    }
    // Traces have the platform's own messages as they are.
    for (const { id } of EXPORT_FORMATS.filter((one) => !/^(perfetto|shiviz|otlp-traces)$/.test(one.id)))
      search(id, await exported(run, id));
    expect([...found]).toEqual([]);
  });
});

test("negative numbers, categories and texts are told apart, and a user's text stays text in the export", async () => {
  const team = await playTeam(`
    defmodule Cell do
      use MABEAM.Agent, count: 3
      def init(agent), do: %{level: agent.index - 1.5, on: agent.index > 0, said: "=1+1", seen: Enum.to_list(1..20)}
    end`);
  team.agentsAt(2);
  const { run } = team;
  expect(show(run).field).toMatchObject({ name: "level", statistic: "each", range: [-1.5, 0.5] });
  expect(endsOf(show(run, { chart: "mean" }))).toEqual({ mean: -0.5 });
  expect(endsOf(show(run, { field: "on" }))).toEqual({ true: 2, false: 1 });
  expect(show(run, { field: "seen" }).field?.type).toBe("text");
  expect(show(run, { field: "toString" }).field?.name).toBe("level");
  expect(await exported(run, "agents-csv")).toMatch(/^2,agent_01,Cell,-1.5,false,"?'?"*=1\+1/m);
});

describe("the fault buttons in a run's first second", () => {
  const crashAt = async (text: string, seconds: number) => {
    const team = await playTeam(text);
    team.agentsAt(seconds);
    const { crash, isStarting } = show(team.run).offers;
    return { kind: crash.action?.kind, isStarting };
  };

  test("a crash waits only until the agents have begun", async () => {
    expect(await crashAt(TRADERS, 0.1)).toEqual({ kind: undefined, isStarting: true });
    expect(await crashAt(TRADERS, 0.78)).toEqual({ kind: "crash_node", isStarting: false });
  });

  test("when the wait ends, both buttons have a target, so that a waiting press is not lost", async () => {
    const team = await playTeam(TRADERS);
    for (let ms = 100; ms <= 1_500; ms += 5) {
      team.agentsAt(ms / 1_000);
      const { isStarting, kill, crash } = show(team.run).offers;
      if (!isStarting)
        expect([ms, kill.action?.kind, crash.action?.kind]).toEqual([ms, "kill_process", "crash_node"]);
    }
    expect(show(team.run).offers.isStarting).toBe(false);
  });

  test("a press does not wait for agents whose init has failed", async () => {
    const broken = "defmodule Broken do\n  use MABEAM.Agent\n  def init(agent), do: agent.missing\nend";
    expect((await crashAt(broken, 0.78)).isStarting).toBe(false);
  });
});
