/**
 * Supervision: each node's supervision tree, what was restarted and why, and the unsupervised processes.
 *
 * The page keeps only view state (diagram or table, filter, collapsed rows). All data comes from the assigns.
 */
import { useMemo, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { useWidth } from "../../charts/use-width.ts";
import type { PageProps } from "../../page.ts";
import { useRun } from "../../state/hooks.ts";
import { Button } from "../../widgets/button.tsx";
import { EmptyState } from "../../widgets/empty-state.tsx";
import { FilterBox } from "../../widgets/filter-box.tsx";
import { DetailPanel } from "./detail-panel.tsx";
import { LastRestart } from "./last-restart.tsx";
import { OrphanSection } from "./orphan-section.tsx";
import { SupervisionDiagram } from "./supervision-diagram.tsx";
import { TreeGrid, type TreeGridProps } from "./tree-grid.tsx";
import { useLooking } from "./use-looking.ts";
import { useLow } from "./use-low.ts";
import { ViewSwitch, type ViewSwitchProps } from "./view-switch.tsx";
import { matches, parentIds } from "./visible-rows.ts";
import "./supervision-page.css";

/** Narrower containers get two lines per row. */
const ONE_LINE_PX = 844;
/** Below this shutdown times are left out. */
const TIGHT_PX = 1_000;
/** On a phone, and above a panel, the tree comes first, and the details open on demand. */
const PHONE_PX = 560;
const LOW_PX = 440;
/** Wider ones show all details side by side. */
const WIDE_PX = 1180;
/** A larger tree is shown as a table only, which renders just the rows in view. */
const DIAGRAM_ROWS_MAX = 250;
const NONE: ReadonlySet<string> = new Set();

/** A tree of more rows does not fit the screen, so the page opens on the part that was restarted last. */
const WHOLE_ROWS_MAX = 60;
/** By then the supervisors have started most of their children. */
const START_US = 10_000;

export function PageComponent(props: PageProps<"supervision">) {
  return <ChosenView key={useRun((run) => run.scenario)} {...props} />;
}

/**
 * Processes come and go, so the tree's initial size decides. Only a tree that was still starting can outgrow that. Null in the
 * first moments of a playing run, so that the page does not show one view and then jump to the other.
 */
function useFits(rows: number): boolean | null {
  const [fits, setFits] = useState<boolean | null>(null);
  // Seeking to a link's time replays the start, where the tree is still incomplete.
  const isSeeking = useRun((run) => run.seekPercent !== null) ?? false;
  const isStarting = useRun((run) => run.playing && run.nowUs < START_US) ?? false;
  if (fits === null && isStarting) return null;
  if (fits === null && rows > 0 && !isSeeking) setFits(rows <= WHOLE_ROWS_MAX);
  if (fits === true && rows > 2 * WHOLE_ROWS_MAX) setFits(false);
  return fits ?? rows <= WHOLE_ROWS_MAX;
}

function ChosenView(props: PageProps<"supervision">) {
  const [wantsWhole, setWantsWhole] = useState<boolean | null>(null);
  const fits = useFits(props.assigns.order.length);
  if (fits === null) return <div className="page-waiting" />;
  return (wantsWhole ?? fits) ? (
    <WholeTree {...props} onLeave={() => setWantsWhole(false)} takesFocus={wantsWhole !== null} />
  ) : (
    <LastRestart {...props} onLeave={() => setWantsWhole(true)} takesFocus={wantsWhole !== null} />
  );
}

function WholeTree(props: PageProps<"supervision"> & ViewSwitchProps) {
  const { assigns, selection, select, act, drawTimeUs, playing } = props;
  const { ref, width } = useWidth<HTMLDivElement>();
  const [filter, setFilter] = useState("");
  const [collapsed, setCollapsed] = useState(NONE);
  const [wantsOpen, setOpen] = useState<boolean | null>(null);
  const { at, hover, setMoved, setHover, reason, setReason } = useLooking(props);
  const total = assigns.order.length;
  const matching = useMemo(() => countMatching(assigns, filter), [assigns, filter]);
  const [wantsTable, setWantsTable] = useState(false);
  const isTooLarge = matching > DIAGRAM_ROWS_MAX;
  const asTable = wantsTable || isTooLarge;
  const isNarrow = width > 0 && width < ONE_LINE_PX;
  const isLow = useLow(ref, LOW_PX);
  const isOpen = wantsOpen ?? (width === 0 || (width >= PHONE_PX && !isLow));
  const result =
    filter.trim() === "" ? pluralize(total, "row") : `${matching} of ${pluralize(total, "row")} match`;
  const tree = {
    ...{ assigns, filter, selection, select, act, onMove: setMoved, onHover: setHover },
    preview: isOpen || hover !== null ? assigns.preview : null,
    empty: <NoRows filter={filter} onClear={() => setFilter("")} />,
  };
  return (
    <div className="supervision" ref={ref} data-narrow={isNarrow} data-width={widthClassOf(width)}>
      <header className="supervision-bar">
        <FilterBox
          label="Filter the tree"
          value={filter}
          placeholder="Name, pid, strategy, reason"
          result={result}
          onChange={setFilter}
        />
        <p className="supervision-result number">{result}</p>
        {asTable ? <FoldButtons {...{ assigns, collapsed, setCollapsed, isNarrow }} /> : null}
        <ViewSwitch {...props} label="Last restart" />
        <Button
          onPress={() => setWantsTable(!asTable)}
          disabled={isTooLarge}
          hint={
            isTooLarge
              ? `The diagram shows up to ${DIAGRAM_ROWS_MAX} processes. Filter the tree to see it.`
              : ""
          }
        >
          {asTable ? "Show as diagram" : "Show as table"}
        </Button>
      </header>
      <OrphanSection {...{ assigns, selection, select, act }} />
      {asTable ? (
        <TreeGrid {...tree} {...{ collapsed, setCollapsed, isNarrow, drawTimeUs, playing }} />
      ) : (
        <SupervisionDiagram {...tree} />
      )}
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
