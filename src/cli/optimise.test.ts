import { expect, it } from "vitest";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { optimiseCommand } from "./optimise.ts";

const optimise = (args: string[]) => captureOutput(() => optimiseCommand.run(args));

it("gives the regret after each trial as quartiles over the seeds", async () => {
  const args = ["--objective", "sphere5", "--sampler", "halving", "--trials", "40", "--seeds", "5", "--json"];
  const { code, stdout } = await optimise(args);
  expect(code).toBe(0);
  const { version, samplers } = JSON.parse(stdout);
  expect(version).toBe(1);
  expect(samplers.halving.regret).toHaveLength(40);
  const [low, middle, high] = samplers.halving.regret[39];
  expect(low <= middle && middle <= high).toBe(true);
});

it("says what there is when asked for what there is not", async () => {
  const { code, stderr } = await optimise(["--objective", "nothing"]);
  expect(code).toBe(2);
  expect(stderr).toContain('there is no objective "nothing"; known: sphere5');
});
