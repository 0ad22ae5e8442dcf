/** What the picture of workers with and without a supervisor said in 0.5.0, after the visitor had crashed some. */

import { nodeName } from "../../../../engine/base/index.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { lives, killed }, run }: FormerInput<"restarts">): FormerWords {
  const { counters }: { readonly counters?: boolean } = run.parameters;
  if (lives === null || killed.length === 0 || counters) return {};
  const clauses = [0, 1].map((node) => {
    const own = lives.filter((life) => life.node === node);
    const newest = [...new Map(own.map((life) => [life.name, life])).values()];
    const running = own.filter(({ toUs }) => toUs === null).length;
    const restarts = newest.reduce((sum, { generation }) => sum + generation, 0);
    const after = restarts > 0 ? `, after ${counted(restarts, "restart")}` : "";
    return `${(own[0]?.isSupervised ?? node === 1) ? "With" : "Without"} a supervisor, ${nodeName(node)} has ${running} of its ${newest.length} running${after}.`;
  });
  const outcome = `Workers keep crashing. ${clauses.join(" ")}`;
  return { outcome, shows: [outcome] };
}
