/** What a cell draws with Kino, in the dashboard's own pictures. */

import { type ReactNode, useMemo } from "react";
import type { ConsoleFigure, FigureProcess } from "../../engine/world/console.ts";
import type { SupervisionAssigns, SupervisionRow } from "../../host/assigns/supervision.ts";
import { EntryDiagram } from "../messages/entry-diagram.tsx";
import { PlainTable } from "../parts/plain-table.tsx";
import { ProcessTree } from "../picture/supervision/process-tree.tsx";

interface CellFigureProps {
  readonly figure: ConsoleFigure;
  /** The id of the cell's entry in the transcript. */
  readonly entry: string;
}

export function CellFigure({ figure, entry }: CellFigureProps): ReactNode {
  if (figure.kind === "tree") return <TreeSnapshot processes={figure.processes} />;
  if (figure.kind === "sequence")
    return (
      <div className="notebook-sequence">
        <EntryDiagram entry={entry} />
      </div>
    );
  const columns = figure.head.map((title, index) => ({
    title,
    cell: (row: readonly string[]) => row[index],
  }));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that scrolls must be reached by keys
    <div className="notebook-table" tabIndex={0}>
      <PlainTable
        caption={figure.title}
        hasRowHeaders={false}
        columns={columns}
        rows={figure.rows}
        rowId={(_row, index) => index}
      />
    </div>
  );
}

const ROOT = "snapshot";
const TREE_PX = { line: 32, margin: 48, max: 400 } as const;

/** A snapshot knows nothing of restarts. */
const PLAIN_ROW = {
  ...{ pid: null, strategy: null, restart: null, shutdown: null, significant: false, autoShutdown: null },
  ...{
    restarts: 0,
    lives: 1,
    dueUs: null,
    budget: null,
    childCount: 0,
    hiddenCount: 0,
  },
} as const;

function assignsOf(processes: readonly FigureProcess[]): SupervisionAssigns {
  const path = [ROOT];
  const rows = processes.map(({ depth, label, isSupervisor, pid }, index): SupervisionRow => {
    const parent = path[depth] ?? ROOT;
    const id = `${parent}/${index}`;
    path[depth + 1] = id;
    const kind = isSupervisor ? "supervisor" : "worker";
    const state = pid.startsWith("#PID") ? "running" : "stopped";
    return {
      ...PLAIN_ROW,
      id,
      parent,
      depth: depth + 1,
      kind,
      label,
      state,
      summary: isSupervisor ? undefined : pid,
    };
  });
  return {
    order: rows.map(({ id }) => id),
    rows: Object.fromEntries(rows.map((row) => [row.id, row])),
    ...{ orphans: [], preview: null, focus: null, restart: null },
  };
}

/** As in Livebook, it stays as it was when its cell ran. */
function TreeSnapshot({ processes }: { readonly processes: readonly FigureProcess[] }): ReactNode {
  const assigns = useMemo(() => assignsOf(processes), [processes]);
  const height = Math.min(TREE_PX.max, TREE_PX.margin + TREE_PX.line * processes.length);
  return (
    <div className="notebook-tree" style={{ height }}>
      <ProcessTree
        assigns={assigns}
        node={ROOT}
        subject={undefined}
        isSelected={false}
        isCompact
        onSelect={() => undefined}
      />
    </div>
  );
}
