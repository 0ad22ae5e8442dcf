/** Campaigns on ten correct programs and on ten with textbook bugs. The first line of each fixture says what it does. */

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { runSeed, type SeedOutcome } from "#analysis/campaign/seed-run.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { scenarioOfElixir } from "./load-elixir.ts";

const FIXTURES = "src/api/user-code/elixir/fixtures";
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const fixture = (path: string): string => readFileSync(`${FIXTURES}/${path}`, "utf8");

async function campaignOf(text: string): Promise<(seed: number, kinds?: string[]) => SeedOutcome> {
  const scenario = await scenarioOfElixir({ fileName: "app.ex", text });
  const parameters = { nodes: scenario.nodes, ...scenario.newRunParameters };
  const phases = { faultsUs: 8_000_000, healthyUs: 4_000_000, meanGapUs: 250_000 };
  return (seed, kinds) =>
    runSeed({ scenario, parameters, seed, kinds, resources: {}, defects: [], ...phases });
}

it.each(readdirSync(`${FIXTURES}/correct`))("%s passes every seed", async (name) => {
  const run = await campaignOf(fixture(`correct/${name}`));
  for (const seed of testSeeds(SEEDS, 20))
    for (const kinds of [undefined, ["kill_process"]]) {
      const { violation, idle } = run(seed, kinds);
      expect([violation, idle], `seed ${seed} of ${kinds ?? "all faults"}`).toEqual([undefined, []]);
    }
});

async function finds(text: string, expected: RegExp): Promise<boolean> {
  const run = await campaignOf(text);
  return SEEDS.some((seed) => {
    const { violation, warning } = run(seed);
    return expected.test(violation?.text ?? `warning: ${warning?.details}`);
  });
}

it.each([
  ["announce-once", /^invariant_agree returned false/],
  ["call-cycle", /gave up when the child (Stock|Orders)/],
  ["linked-task", /keeps failing.*ArithmeticError/],
  ["lost-subscription", /keeps failing.*:no_answer/],
  ["missing-reply", /keeps failing.*time out/],
  ["stale-pid", /keeps failing.*no process/],
  ["temporary-server", /keeps failing.*no process/],
  ["unexpected-message", /^warning: Session crashed.*handle_info/],
  ["unlinked-child", /Store is permanent but still not running/],
])("finds the bug of %s", async (name, expected) => {
  expect(await finds(fixture(`buggy/${name}.ex`), expected)).toBe(true);
});

it("finds a missing takeover with an invariant, since the healthy phase brings the leader's node back", async () => {
  const text = fixture("buggy/no-takeover.ex").replace(
    "  def workload",
    `  def invariant_takeover(seen) do
      if servers(Leader) != [] or up_nodes() == [] or seen == nil, do: {:ok, now_ms()}, else: now_ms() - seen < 1000
    end
    def workload`,
  );
  expect(await finds(text, /^invariant_takeover returned false/)).toBe(true);
});

// Real nodes lose the exit signal of :global in the same way: see docs/elixir-applications.md.
it("finds a singleton that relies on :global to stop the loser of a conflict", async () => {
  const text = fixture("correct/singleton.ex").replace(/if own && .*/, "");
  expect(await finds(text, /^invariant_one returned false/)).toBe(true);
});
