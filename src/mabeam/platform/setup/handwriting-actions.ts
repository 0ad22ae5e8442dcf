/** Changing the handwriting of the digits, and changing it back. */

import { setCondition } from "#beam/kernel/index.ts";
import { type ActionSpec, type Affected, defineAction } from "#beam/world/faults/action-spec.ts";
import { DRIFTED } from "../../agents/core/index.ts";
import type { PlatformParameters } from "./parameters.ts";

declare module "#beam/world/faults/action.ts" {
  interface ActionsByKind {
    change_handwriting: NoFields;
    restore_handwriting: NoFields;
  }
}

export function whyHandwritingIsFixed(parameters: PlatformParameters): string | undefined {
  return parameters.data
    ? "only the digits have a handwriting, and this run learns from your table"
    : undefined;
}

function slanting(isSlanted: boolean, already: string) {
  const whyImpossible = ({ parameters }: Affected) => whyHandwritingIsFixed(parameters);
  return {
    family: "load",
    target: "world",
    retunes: "training",
    fields: [],
    samples: [],
    whyImpossible,
    whySkipped: (world: Affected) =>
      whyImpossible(world) ??
      ((world.nodes[0]?.condition(DRIFTED) ?? false) === isSlanted ? already : undefined),
    apply(world: Affected, _action: unknown, inputSeq: number): void {
      if (whyImpossible(world) !== undefined) return;
      for (const node of world.nodes) setCondition(node, DRIFTED, isSlanted, inputSeq);
    },
  } as const;
}

export const HANDWRITING_ACTIONS: readonly ActionSpec[] = [
  defineAction({
    ...slanting(true, "the handwriting has already changed"),
    kind: "change_handwriting",
    role: "fault",
    opening: () => "The digits began to slant",
    fault: () => ({ mark: "Digits slanted", effect: "strain" }),
    title: "Change the handwriting",
    what: "Data drift: all training, validation and served digits slant to the right, and the models have to learn them again.",
    phrases: [{ words: "change the handwriting" }],
    aliases: [{ words: "change handwriting" }],
    end: ({ target }) => ({ kind: "restore_handwriting", target }),
    narration: { en: (_, who) => `${who} changed the handwriting: all digits now slant to the right` },
  }),
  defineAction({
    ...slanting(false, "the handwriting is the original one"),
    kind: "restore_handwriting",
    role: "cure",
    opening: () => "The digits became upright again",
    title: "Restore the handwriting",
    what: "All digits are upright again.",
    phrases: [{ words: "restore the handwriting" }],
    aliases: [{ words: "restore handwriting" }, { words: "change the handwriting back" }],
    narration: { en: (_, who) => `${who} restored the handwriting: all digits are upright again` },
  }),
];
