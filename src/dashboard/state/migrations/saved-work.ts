/** Turns the saved runs and comparisons of earlier releases into today's form. */

import type { Variation } from "#analysis/variants/variation.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { migrateInputs } from "#beam/world/migration.ts";
import type { BranchesRequest, InputRecord } from "#worker/protocol.ts";
import type { RunData } from "../saved/items.ts";
import type { Address } from "../url-state.ts";

/** Another engine version takes other steps to the same time, so a fork by its count would move and could lose inputs. */
export function migrateBranches({ link, branches }: RunData, address: Address): BranchesRequest {
  const engine = /[?&]v=(\w+)/.exec(link)?.[1] ?? "";
  if (engine === ENGINE_VERSION) return branches;
  const plans = branches.plans.map((plan) => ({
    ...plan,
    inputs: migrateInputs({ ...address, engine }, plan.inputs),
    fork: { nowUs: plan.fork.nowUs },
    left: { nowUs: plan.left.nowUs },
  }));
  return { ...branches, plans };
}

/** Up to 0.7.0, a left-out action was stored as its place among the run's inputs. */
export function migrateVariation(
  stored: Variation | { readonly kind: "without_input"; readonly index: number },
  inputs: readonly InputRecord[],
): Variation | undefined {
  if (!("index" in stored)) return stored;
  const input = inputs[stored.index];
  return input && { kind: "without_input", input };
}
