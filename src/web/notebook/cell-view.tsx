/** A notebook's cell: its editor, its button, and the console's answer to it. */

import { type ReactNode, useEffect, useRef, useState } from "react";
import { CodeView } from "../editor/code-view.tsx";
import { ELIXIR_LANGUAGE } from "../editor/elixir-language.ts";
import type { useMessageCounts } from "../messages/use-exchanges.ts";
import type { EntryGroup } from "../playground/entry-groups.ts";
import { Button } from "../widgets/button.tsx";
import { CellFigure } from "./cell-figure.tsx";
import type { CellState } from "./cell-states.ts";
import type { Cell } from "./read-notebook.ts";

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
