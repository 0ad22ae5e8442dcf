/** A moment of an experiment's run, as plain data from which the page can open it. */

import { SECOND_US } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { platform } from "../../platform/index.ts";
import type { ShownAt } from "../criteria/criterion.ts";

export interface ShownRun {
  readonly scenario: string;
  readonly parameters: Parameters;
  readonly inputs: readonly InputRecord[];
  readonly atUs: number;
  readonly page: string;
}

export function describeRun({ setup, seconds, page }: Required<ShownAt>, stage: number): ShownRun {
  const { scenario = platform } = setup;
  return {
    scenario: scenario.id,
    parameters: { ...setup.parameters, stage },
    inputs: setup.plan === "" ? [] : scriptOf(setup.plan, scenario.actions),
    atUs: Math.round(seconds * SECOND_US),
    page,
  };
}
