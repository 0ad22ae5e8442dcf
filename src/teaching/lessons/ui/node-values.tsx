/** The value that each node of a lesson's run uses at the moment on screen. */
import { PlainTable } from "../../../web/parts/plain-table.tsx";
import { useRun } from "../../../web/state/hooks.ts";
import { useLesson, useText } from "./lesson-context.ts";
import { useIsAway } from "./lesson-run.tsx";
import type { Measurement } from "./use-measured.ts";

export function NodeValues({ figures }: Pick<Measurement, "figures">) {
  const { nodeValues } = useLesson().lesson;
  const text = useText();
  const nowUs = useRun((run) => run.nowUs) ?? 0;
  // The times were measured in the lesson's own run and hold for no other.
  if (useIsAway() || nodeValues === undefined) return null;
  const { title, nodes, before, after, figure } = nodeValues;
  const switchedMs = figures?.[figure]?.value;
  const valueAt = (i: number): number | string => {
    if (!Array.isArray(switchedMs)) return "…";
    return nowUs >= Number(switchedMs[i]) * 1_000 ? after : before;
  };
  return (
    <PlainTable
      className="lesson-node-values"
      caption={text(title)}
      hasRowHeaders={false}
      columns={nodes.map((node, i) => ({ title: node, cellClassName: "data", cell: () => valueAt(i) }))}
      rows={["now"]}
      rowId={String}
    />
  );
}
