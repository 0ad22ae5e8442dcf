/** The fault palette and the plan language, for the page. Load it on demand. */

import { decodeText, err, INPUT_LIMITS, ok, type Result } from "#beam/base/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSet } from "#beam/world/faults/action-set.ts";
import type { ActionSpec } from "#beam/world/faults/action-spec.ts";
import { type FaultFacts, faultsOf, makeFault } from "#beam/world/faults/catalogue.ts";
import { bridge, chain, deafOrMute, majoritiesRing } from "#beam/world/faults/partition-shapes.ts";
import { compilePlan, type FaultPlan, type PlannedFault } from "#beam/world/faults/plan.ts";
import { planTooLarge, readPlanLines, writeFault } from "#beam/world/faults/plan-text.ts";
import { parseNumber, parseTime } from "#beam/world/faults/quantities.ts";
import { ALL_ACTIONS, addOwnActions } from "#catalog/actions.ts";
import type { PlannedInput } from "./check-plan.ts";
import type { CustomAction } from "./input-facts.ts";

export type { FaultFacts, FaultParameter } from "#beam/world/faults/catalogue.ts";

/** Partial partitions by name: the links to cut among these nodes. */
const SHAPES = {
  "ring of overlapping majorities": majoritiesRing,
  "bridge through the first node": (nodes: readonly string[]) => bridge(nodes, nodes[0] ?? ""),
  "chain of neighbours": chain,
  "the first node cannot receive": (nodes: readonly string[]) => deafOrMute(nodes, nodes[0] ?? "", "deaf"),
  "the first node cannot send": (nodes: readonly string[]) => deafOrMute(nodes, nodes[0] ?? "", "mute"),
} as const;

/** The inputs of a plan in order of time, each with its line. */
function readInputs(text: string, actions: ActionSet): Result<readonly PlannedInput[]> {
  const lines = readPlanLines(text, actions);
  if (!lines.ok) return lines;
  const inputs = lines.value.flatMap(({ line, fault }) =>
    compilePlan([fault], actions).map((input) => ({ ...input, line })),
  );
  return ok(inputs.sort((a, b) => a.atUs - b.atUs));
}

/** The text of a file. One over the limits is refused here, because a text area that holds it would freeze the page. */
async function readPlanFile(file: Blob, actions: ActionSet): Promise<Result<string>> {
  if (file.size > INPUT_LIMITS.bytes) return err(planTooLarge(INPUT_LIMITS));
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return err("the file could not be read; choose it again");
  const decoded = decodeText(new Uint8Array(bytes));
  if (!decoded.ok) return decoded;
  const text = decoded.value;
  // A short file is shown even when it is wrong, so that it can be corrected in place.
  const lines =
    text.split("\n", INPUT_LIMITS.inputs + 1).length > INPUT_LIMITS.inputs
      ? readPlanLines(text, actions)
      : undefined;
  return lines?.ok === false ? lines : ok(text);
}

/** The page only reads and writes such an action. The worker applies it. */
function specOf({ cure, ...action }: CustomAction): ActionSpec {
  const lasting = cure && { end: ({ target }: Action) => ({ kind: cure, target }) as Action };
  return { ...action, ...lasting, family: "custom", role: "fault", apply: () => undefined };
}

function facadeFor(actions: ActionSet) {
  const faults = faultsOf(actions, ({ keywords }) => keywords !== undefined);
  return {
    faults,
    shapes: SHAPES as Readonly<Record<string, (nodes: readonly string[]) => readonly string[]>>,
    find: (id: string) => faults.find((fault) => fault.id === id),
    /** Also of an action that is no fault. */
    findAction: (id: string) => faultsOf(actions, () => true).find((action) => action.id === id),
    make: (fault: FaultFacts, target: string, values?: Readonly<Record<string, unknown>>) =>
      makeFault(actions, fault, target, values),
    compile: (plan: FaultPlan) => compilePlan(plan, actions),
    read: (text: string) => readInputs(text, actions),
    readFile: (file: Blob) => readPlanFile(file, actions),
    parseTime,
    parseNumber,
    // The run's inputs may arrive a frame before its actions do.
    sentence: (fault: PlannedFault) =>
      actions.find(fault.action.kind) === undefined ? `# ${fault.action.kind}` : writeFault(fault, actions),
  };
}

export type FaultFacade = ReturnType<typeof facadeFor>;

export const faultFacade = {
  ...facadeFor(ALL_ACTIONS),
  /** The same with the actions of a user's features. */
  with: (custom: readonly CustomAction[]): FaultFacade => facadeFor(addOwnActions(custom.map(specOf))),
};
