// Supervisors and Registry tell one crash alike: when its names were found again, and what each pid was.
import { expect, test } from "vitest";
import { formatNumber } from "#analysis/figures/numbers.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { laneOf, recordedNames } from "#worker/views/name-lanes.ts";
import { createSupervisionView } from "./supervision-view.ts";

const run = new Run({ ...optionsFor("platform", 42), checks: false });
const pass = (seconds: number): number =>
  run.advance(run.world.nowUs + 1e6 * seconds, Number.POSITIVE_INFINITY);
pass(2);
const start = run.capture();

const read = () => createSupervisionView().render(run, {} as never, {});
const periodsOf = (id: string) =>
  laneOf(recordedNames(run).find((name) => name.id === id) ?? expect.unreachable(), run).periods;

function kill(name: string, seconds: number): void {
  run.restore(start);
  run.world.take({ kind: "kill_process", target: `n1:${name}`, reason: "kill" });
  pass(seconds);
}

test.each(["foundation", "registry_sup", "registry_tables"])(
  "after a kill of %s, all is back only once the agent is found by its name",
  (name) => {
    kill(name, 0.01);
    expect(periodsOf("agents/agent_01").at(-1)?.state).toBe("lost");
    expect(read().crash?.cards.at(-1)).toMatchObject({
      tone: "warning",
      title: "A lookup does not find agent_01.",
    });
    pass(1);
    const { fromUs, toUs } = periodsOf("agents/agent_01").find(({ state }) => state === "lost");
    const { crash, names } = read();
    expect(crash?.cards.at(-1)).toEqual({
      tone: "good",
      title: `All back in ${formatNumber(toUs - crash.atUs, "µs")}.`,
      detail: `The name agent_01 had no holder for ${formatNumber(toUs - fromUs, "µs")}.`,
    });
    expect(names?.map(({ id }) => id)).toContain("agents/agent_01");
    expect(readIncident(run).repairedUs).toBe(toUs);
  },
);

test("an agent has its name before it has loaded its checkpoint, and the card tells the two times apart", () => {
  kill("agent_01", 1);
  const eventUs = (name: string): number =>
    run.domain
      .withArchive()
      .findLast((one) => one.name === name && Object.values(one.data).includes("agent_01")).atUs;
  const { fromUs, toUs } = periodsOf("agents/agent_01").find(({ state }) => state === "lost");
  const startedUs = eventUs("placement.copy_started");
  expect([toUs, readIncident(run).repairedUs]).toEqual([eventUs("registry.registered"), startedUs]);
  expect(read().crash?.cards.at(-1)).toMatchObject({
    title: `Back in ${formatNumber(startedUs - fromUs, "µs")}.`,
    detail: `The name agent_01 had no holder for ${formatNumber(toUs - fromUs, "µs")}. The rest was initialisation.`,
  });
});

test("a holder between a crash and its successor is marked as a failed restart", () => {
  kill("placement_sup", 1);
  const holders = () =>
    periodsOf("local names on n1/placement_sup").filter(({ holderCount }) => holderCount > 0);
  expect(holders().map(({ failedRestarts }) => failedRestarts)).toEqual([undefined, 1, undefined]);
  expect(read().crash?.cards[1]?.detail).toContain("An earlier attempt failed.");
});

test("a successor that is killed in turn is no failed restart", () => {
  kill("config_server", 0.1);
  run.world.take({ kind: "kill_process", target: "n1:config_server", reason: "kill" });
  pass(0.1);
  const periods = periodsOf("local names on n1/config_server");
  expect(periods.filter(({ holderCount }) => holderCount > 0)).toHaveLength(3);
  expect(periods.filter(({ failedRestarts }) => failedRestarts)).toEqual([]);
});
