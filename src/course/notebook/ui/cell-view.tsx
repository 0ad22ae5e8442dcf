/** A notebook's cell: its editor, its button, and the console's answer to it. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import type { ConsoleFigure, FigureProcess } from "#beam/world/console.ts";
import { EntryDiagram } from "#dashboard/parts/messages/entry-diagram.tsx";
import type { useMessageCounts } from "#dashboard/parts/messages/use-exchanges.ts";
import { ProcessTree } from "#dashboard/parts/picture/supervision/process-tree.tsx";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { CodeView } from "#dashboard/tools/editor/code-view.tsx";
import { ELIXIR_LANGUAGE } from "#dashboard/tools/editor/elixir-language.ts";
import type { CellState } from "#dashboard/tools/notebook/cell-states.ts";
import type { Cell } from "#dashboard/tools/notebook/read-notebook.ts";
import type { EntryGroup } from "#dashboard/tools/playground/entry-groups.ts";
import type { SupervisionAssigns, SupervisionRow } from "#worker/assigns/supervision.ts";

interface CellProps extends CellState {
  readonly cell: Cell;
  readonly counts: ReturnType<typeof useMessageCounts>;
  readonly selected: EntryGroup | undefined;
  readonly select: (group: EntryGroup) => void;
  /** Saves edited code. Returns the reason if that fails. */
  readonly onEdit: (code: string) => string | undefined;
  readonly onRun: () => void;
}

const STATUS_WORDS = { queued: "Queued", running: "Running", lost: "No result", done: "" } as const;
const VALIDITY_WORDS = {
  fresh: "",
  evaluated: "",
  edited: "Edited, not run",
  stale: "Stale: an earlier cell that it uses was run after it",
} as const;

/** The number of cells that get an editor at once. A notebook may have thousands, so later cells get theirs when they scroll into view. */
const EDITORS_AT_ONCE = 40;

export function CellView(props: CellProps): ReactNode {
  const { cell, validity, evaluation, counts, selected, select, onEdit, onRun } = props;
  const status = evaluation?.isLater ? undefined : evaluation?.entry?.status;
  const [refusal, setRefusal] = useState<string>();
  const [hasEditor, setHasEditor] = useState(cell.number <= EDITORS_AT_ONCE);
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (hasEditor || box.current === null) return;
    const observer = new IntersectionObserver(
      (seen) => seen.some((one) => one.isIntersecting) && setHasEditor(true),
    );
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [hasEditor]);
  return (
    <article
      ref={box}
      className="notebook-cell"
      aria-label={`Cell ${cell.number}`}
      data-later={evaluation?.isLater}
      data-validity={validity}
    >
      <div className="notebook-run">
        <small>{(status && STATUS_WORDS[status]) || VALIDITY_WORDS[validity]}</small>
        {evaluation && counts[evaluation.id] && (
          <Button pressed={evaluation === selected} onPress={() => select(evaluation)}>
            {counts[evaluation.id]}
          </Button>
        )}
        <Button hint="Ctrl+Enter in the cell" onPress={onRun}>
          Run cell {cell.number}
        </Button>
      </div>
      {hasEditor ? (
        <CodeView
          text={cell.code}
          label={`Code of cell ${cell.number}`}
          language={ELIXIR_LANGUAGE}
          onChange={(code) => setRefusal(onEdit(code))}
          onRun={onRun}
        />
      ) : (
        <pre translate="no">{cell.code}</pre>
      )}
      {refusal !== undefined && (
        <p className="editor-error" role="alert">
          This edit is not saved. {refusal}
        </p>
      )}
      {evaluation !== undefined && evaluation.lines.length > 0 && <Answer {...evaluation} />}
    </article>
  );
}

function Answer({ id, lines }: EntryGroup): ReactNode {
  return (
    <div className="notebook-answer" translate="no">
      {lines.map((line) =>
        line.figure ? (
          <CellFigure key={line.id} figure={line.figure} entry={id} />
        ) : (
          <pre key={line.id} data-kind={line.kind}>
            {line.text.replace(/^\n+/, "").trimEnd()}
          </pre>
        ),
      )}
    </div>
  );
}

// What a cell draws with Kino, in the dashboard's own pictures.

interface CellFigureProps {
  readonly figure: ConsoleFigure;
  /** The id of the cell's entry in the transcript. */
  readonly entry: string;
}

function CellFigure({ figure, entry }: CellFigureProps): ReactNode {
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
