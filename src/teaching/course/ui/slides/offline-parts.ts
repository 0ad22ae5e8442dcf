/** The large optional parts that a chapter's slides need. They are cached when the talk opens, so that no later slide needs the network. */

import { SCENARIO_OUTLINES } from "../../../../catalog/outlines.ts";
import type { Block, Chapter } from "../../model/chapter.ts";
import { blocksOf, figuresOf, formulasOf } from "../../model/contents.ts";

/** A figure whose scenario is not in the catalog runs one of the examples in Elixir. */
function runsCode(block: Block): boolean {
  if (block.kind !== "figure")
    return block.kind === "elixir" || (block.kind === "exercise" && !!block.coding);
  return block.code !== undefined || !SCENARIO_OUTLINES.some(({ id }) => id === block.scenario);
}

export function listOfflineParts(chapter: Chapter): readonly string[] {
  const hasCode = [...blocksOf(chapter), ...figuresOf(chapter)].some(runsCode);
  return [
    ...(hasCode ? ["elixir", "sandbox", "sandbox_elixir"] : []),
    ...(formulasOf(chapter).length > 0 ? ["maths"] : []),
  ];
}
