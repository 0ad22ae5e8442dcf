/** The fault palette and the plan language, for the page. Load it on demand. */

import { ALL_ACTIONS } from "../catalog/actions.ts";
import { decodeText, err, INPUT_LIMITS, ok, type Result } from "../engine/base/index.ts";
import { type FaultFacts, faultsOf, makeFault } from "../engine/world/faults/catalogue.ts";
import { bridge, chain, deafOrMute, majoritiesRing } from "../engine/world/faults/partition-shapes.ts";
import { compilePlan, type FaultPlan, type PlannedFault } from "../engine/world/faults/plan.ts";
import { planTooLarge, readPlanLines, writeFault } from "../engine/world/faults/plan-text.ts";
import { parseNumber, parseTime } from "../engine/world/faults/quantities.ts";
import type { PlannedInput } from "./check-plan.ts";

export type { FaultFacts, FaultParameter } from "../engine/world/faults/catalogue.ts";

/** Partial partitions by name: the links to cut among these nodes. */
const SHAPES = {
  "ring of overlapping majorities": majoritiesRing,
  "bridge through the first node": (nodes: readonly string[]) => bridge(nodes, nodes[0] ?? ""),
  "chain of neighbours": chain,
  "the first node cannot receive": (nodes: readonly string[]) => deafOrMute(nodes, nodes[0] ?? "", "deaf"),
  "the first node cannot send": (nodes: readonly string[]) => deafOrMute(nodes, nodes[0] ?? "", "mute"),
} as const;

/** The inputs of a plan in order of time, each with its line. */
function readInputs(text: string): Result<readonly PlannedInput[]> {
  const lines = readPlanLines(text, ALL_ACTIONS);
  if (!lines.ok) return lines;
  const inputs = lines.value.flatMap(({ line, fault }) =>
    compilePlan([fault], ALL_ACTIONS).map((input) => ({ ...input, line })),
  );
  return ok(inputs.sort((a, b) => a.atUs - b.atUs));
}

/** The text of a file. One over the limits is refused here, because a text area that holds it would freeze the page. */
async function readPlanFile(file: Blob): Promise<Result<string>> {
  if (file.size > INPUT_LIMITS.bytes) return err(planTooLarge(INPUT_LIMITS));
  let text: string;
  try {
    text = decodeText(new Uint8Array(await file.arrayBuffer()));
  } catch {
    return err("the file could not be read; choose it again");
  }
  // A short file is shown even when it is wrong, so that it can be corrected in place.
  const lines =
    text.split("\n", INPUT_LIMITS.inputs + 1).length > INPUT_LIMITS.inputs
      ? readPlanLines(text, ALL_ACTIONS)
      : undefined;
  return lines?.ok === false ? lines : ok(text);
}

const FAULTS = faultsOf(ALL_ACTIONS);

export const faultFacade = {
  faults: FAULTS,
  shapes: SHAPES as Readonly<Record<string, (nodes: readonly string[]) => readonly string[]>>,
  find: (id: string) => FAULTS.find((fault) => fault.id === id),
  make: (fault: FaultFacts, target: string, values?: Readonly<Record<string, unknown>>) =>
    makeFault(ALL_ACTIONS, fault, target, values),
  compile: (plan: FaultPlan) => compilePlan(plan, ALL_ACTIONS),
  read: readInputs,
  readFile: readPlanFile,
  parseTime,
  parseNumber,
  sentence: (fault: PlannedFault) => writeFault(fault, ALL_ACTIONS),
};

export type FaultFacade = typeof faultFacade;
