/** The labels that the Pipelines page of 0.5.0 cut off. */

import { counted, shortened } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { data } }: FormerInput<"pipelines">): FormerWords {
  if (data === null) return {};
  const settings = data.selected.flatMap(({ pipeline: { hyperparameters } }) => {
    const { trees, rate } = hyperparameters;
    return trees === undefined || rate === undefined ? [] : `${counted(trees, "tree")}, …`;
  });
  const random = data.search.randomSearch;
  return { shows: [...settings, ...(random ? [`Random search: ${shortened(random.pipeline, 48)}`] : [])] };
}
