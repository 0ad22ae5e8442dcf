/** All nodes' supervision trees as one table, with the unsupervised processes and the details of one row. */
import { type ReactNode, useMemo, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { useWidth } from "../../../web/charts/use-width.ts";
import type { PageProps } from "../../../web/page.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { EmptyState } from "../../../web/widgets/empty-state.tsx";
import { FilterBox } from "../../../web/widgets/filter-box.tsx";
import { DetailPanel } from "./detail-panel.tsx";
import { OrphanSection } from "./orphan-section.tsx";
import { TreeGrid, type TreeGridProps } from "./tree-grid.tsx";
import { useLooking } from "./use-looking.ts";
import { useLow } from "./use-low.ts";
import { matches, parentIds } from "./visible-rows.ts";
import "./tree-table.css";

/** Narrower containers get two lines per row. */
const ONE_LINE_PX = 844;
/** Below this shutdown times are left out. */
const TIGHT_PX = 1_000;
/** On a phone, and above a panel, the tree comes first, and the details open on demand. Elsewhere they open with the first choice of a row. */
const PHONE_PX = 560;
const LOW_PX = 440;
/** Wider ones show all details side by side. */
const WIDE_PX = 1180;
const NONE: ReadonlySet<string> = new Set();

export function TreeTable(props: PageProps<"supervision">): ReactNode {
  const { assigns, selection, select, act, drawTimeUs, playing } = props;
  const { ref, width } = useWidth<HTMLDivElement>();
  const [filter, setFilter] = useState("");
  const [collapsed, setCollapsed] = useState(NONE);
  const [wantsOpen, setOpen] = useState<boolean | null>(null);
  const { at, isChosen, setMoved, reason, setReason } = useLooking(props);
  const total = assigns.order.length;
  const matching = useMemo(() => countMatching(assigns, filter), [assigns, filter]);
  const isNarrow = width > 0 && width < ONE_LINE_PX;
  const isLow = useLow(ref, LOW_PX);
  const isOpen = wantsOpen ?? (width === 0 || (width >= PHONE_PX && !isLow && isChosen));
  const result =
    filter.trim() === "" ? pluralize(total, "row") : `${matching} of ${pluralize(total, "row")} match`;
  const tree = {
    ...{ assigns, filter, selection, select, act, onMove: setMoved },
    preview: isOpen ? assigns.preview : null,
    empty: <NoRows filter={filter} onClear={() => setFilter("")} />,
  };
  return (
    <div className="card supervision" ref={ref} data-narrow={isNarrow} data-width={widthClassOf(width)}>
      <header className="control-row supervision-bar">
        <FilterBox
          label="Filter the tree"
          value={filter}
          placeholder="Name, pid, strategy, reason"
          result={result}
          onChange={setFilter}
        />
        <p className="hint supervision-result number">{result}</p>
        <FoldButtons {...{ assigns, collapsed, setCollapsed, isNarrow }} />
      </header>
      <OrphanSection {...{ assigns, selection, select, act }} />
      <TreeGrid {...tree} {...{ collapsed, setCollapsed, isNarrow, drawTimeUs, playing }} />
      <DetailPanel
        {...{ assigns, at, reason, setReason, isOpen, setOpen, select, act, drawTimeUs, playing }}
      />
    </div>
  );
}

function FoldButtons({
  assigns,
  collapsed,
  setCollapsed,
  isNarrow,
}: Pick<TreeGridProps, "assigns" | "collapsed" | "setCollapsed" | "isNarrow">) {
  return (
    <>
      <Button
        onPress={() => setCollapsed(NONE)}
        disabled={collapsed.size === 0}
        hint="Open every row of the tree"
      >
        {isNarrow ? "Expand" : "Expand all"}
      </Button>
      <Button onPress={() => setCollapsed(new Set(parentIds(assigns)))} hint="Show the nodes only">
        {isNarrow ? "Collapse" : "Collapse all"}
      </Button>
    </>
  );
}

function widthClassOf(width: number): "phone" | "tight" | "normal" | "wide" {
  if (width === 0) return "normal";
  if (width < PHONE_PX) return "phone";
  return width < TIGHT_PX ? "tight" : width < WIDE_PX ? "normal" : "wide";
}

function NoRows({ filter, onClear }: { readonly filter: string; readonly onClear: () => void }) {
  if (filter.trim() === "") {
    return (
      <EmptyState title="No supervision tree yet" reason="It appears once the scenario starts its nodes." />
    );
  }
  return (
    <EmptyState
      title={`No row matches “${filter.trim()}”`}
      reason="The filter matches names, pids, states, strategies and exit reasons."
      action={{ label: "Clear the filter", onPress: onClear }}
    />
  );
}

function countMatching({ order, rows }: PageProps<"supervision">["assigns"], filter: string): number {
  return order.filter((id) => {
    const row = rows[id];
    return row !== undefined && matches(row, filter.trim());
  }).length;
}
