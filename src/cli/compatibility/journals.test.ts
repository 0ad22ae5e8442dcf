// @module-tag slow
/** Every released journal opens with all that it holds. `replays.long.test.ts` runs them. */

import { describe, expect, it } from "vitest";
import type { RunPlan } from "#api/node/run-options.ts";
import { parseOptions } from "#api/node/subcommand.ts";
import { asTypedIn, runPythonInProcess } from "#testing/testkit/released.ts";
import { planOf, planOptions } from "../run-plan.ts";
import { RETIRED_PARAMETERS } from "./testkit/fields.ts";
import { JOURNALS } from "./testkit/journals.ts";

runPythonInProcess();

async function openCommand(folder: string, command: string): Promise<RunPlan> {
  const options = parseOptions(
    command.split(" ").slice(1),
    planOptions({ values: [], flags: ["json", "summary"] }),
  );
  const plan = options.ok ? await asTypedIn(folder, () => planOf(options.value)) : options;
  if (!plan.ok) throw new Error(plan.error);
  return plan.value;
}

it("finds the journals of all releases", () => expect(JOURNALS).toHaveLength(75));

describe.each(JOURNALS)("$id", ({ folder, replay, sameRunFromPlan, read }) => {
  const { scenario, seed, inputs, untilUs, parameters, defects = [] } = read("journal");

  it("opens with its inputs, parameters, files and seeded bugs", async () => {
    const plan = await openCommand(folder, replay);
    expect(plan).toMatchObject({ scenario: { id: scenario }, seed, untilUs });
    expect([plan.inputs, plan.defects]).toEqual([inputs, defects]);
    // A parameter names a file by the hash of its text.
    const kept = Object.entries(parameters).filter(([name]) => !RETIRED_PARAMETERS.includes(name));
    expect(plan.parameters).toMatchObject({
      ...Object.fromEntries(kept),
      ...(parameters.incentives === "basic" && { incentives: "on" }),
    });
  });

  if (sameRunFromPlan === null) return;
  it("has a plan file that gives the same inputs", async () => {
    const plan = await openCommand(folder, sameRunFromPlan);
    expect([plan.scenario.id, plan.seed, plan.inputs, plan.defects]).toEqual([
      scenario,
      seed,
      inputs,
      defects,
    ]);
  });
});
