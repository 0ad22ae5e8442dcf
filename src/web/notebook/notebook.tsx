/** A Livebook notebook: its text, and its cells with the console's answers to them. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the blocks of one text have no other identity
import { memo, type ReactNode, useMemo, useRef } from "react";
import { ElixirCode } from "../../teaching/course/ui/elixir-code.tsx";
import { ProseView, Words } from "../../teaching/course/ui/prose-view.tsx";
import { useMessageCounts } from "../messages/use-exchanges.ts";
import type { EntryGroup } from "../playground/entry-groups.ts";
import { Button } from "../widgets/button.tsx";
import { entriesThrough, entryOf, evaluationsIn } from "./cell-entries.ts";
import { CellFigure } from "./cell-figure.tsx";
import { FailedCells } from "./failed-cells.tsx";
import { notebookProse, notebookTitle } from "./notebook-prose.ts";
import { type Cell, type NotebookBlock, readNotebook } from "./read-notebook.ts";
import "./notebook.css";

interface NotebookProps {
  readonly fileName: string;
  readonly text: string;
  /** The console's entries, also those after the moment shown. */
  readonly groups: readonly EntryGroup[];
  /** The entry whose messages the Playground draws. */
  readonly selected: EntryGroup | undefined;
  readonly select: (group: EntryGroup) => void;
  readonly runEntries: (texts: readonly string[]) => Promise<unknown>;
}

export function Notebook({ fileName, text, groups, selected, select, runEntries }: NotebookProps): ReactNode {
  const blocks = useMemo(() => readNotebook(fileName, text), [fileName, text]);
  const evaluations = useMemo(() => evaluationsIn(groups), [groups]);
  const counts = useMessageCounts();
  const box = useRef<HTMLElement>(null);
  if (!blocks.ok)
    return (
      <p className="notebook" role="alert">
        {blocks.error}
      </p>
    );
  const cells = blocks.value.filter((block) => block.kind === "cell");
  const showError = ({ number }: Cell): void =>
    box.current
      ?.querySelector(`[aria-label="Cell ${number}"] [data-kind=error]`)
      ?.scrollIntoView({ block: "nearest" });
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it */}
      <section key={fileName} ref={box} className="notebook" aria-label="Notebook" tabIndex={0}>
        {blocks.value.map((block, index) =>
          block.kind === "cell" ? (
            <CellView
              key={index}
              cell={block}
              {...{ counts, selected, select }}
              evaluation={evaluations.get(entryOf(block))}
              onRun={() => void runEntries(entriesThrough(block, cells, evaluations))}
            />
          ) : (
            <Text key={index} block={block} />
          ),
        )}
      </section>
      <FailedCells {...{ cells, evaluations, showError }} />
    </>
  );
}

const Code = memo(ElixirCode);

const Text = memo(function TextBlock({ block }: { readonly block: NotebookBlock }): ReactNode {
  switch (block.kind) {
    case "text":
      return notebookProse(block.markdown).map((prose, index) => <ProseView key={index} block={prose} />);
    case "heading": {
      // Authors skip levels, which screen readers must not meet, so the depth mostly sets the size.
      const Tag = block.depth <= 2 ? "h2" : "h3";
      return (
        <Tag data-depth={block.depth}>
          <Words parts={notebookTitle(block.markdown)} />
        </Tag>
      );
    }
    case "details":
      return (
        <details>
          <summary>
            <Words parts={notebookTitle(block.summary)} />
          </summary>
          {block.blocks.map((inner, index) => (
            <Text key={index} block={inner} />
          ))}
        </details>
      );
    case "listing":
      return <Listing {...block} />;
    case "cell":
      return null;
  }
});

/** The other languages in which Livebook has cells. */
const CELL_LANGUAGES: ReadonlyMap<string, string> = new Map([
  ["erlang", "Erlang"],
  ["python", "Python"],
]);

function Listing({ language, code }: { readonly language: string; readonly code: string }): ReactNode {
  const listing = <pre translate="no">{language === "elixir" ? <Code code={code} /> : code}</pre>;
  if (language === "mermaid")
    return (
      <details>
        <summary>Source of a Mermaid diagram</summary>
        {listing}
      </details>
    );
  return (
    <>
      {CELL_LANGUAGES.has(language) && <small>{CELL_LANGUAGES.get(language)} cells are not run.</small>}
      {listing}
    </>
  );
}

interface CellProps extends Pick<NotebookProps, "selected" | "select"> {
  readonly counts: ReturnType<typeof useMessageCounts>;
  readonly cell: Cell;
  readonly evaluation: EntryGroup | undefined;
  readonly onRun: () => void;
}

const STATUS_WORDS = { queued: "Queued", running: "Running", lost: "No result", done: "" } as const;

function CellView({ cell, evaluation, counts, selected, select, onRun }: CellProps): ReactNode {
  const status = evaluation?.isLater ? undefined : evaluation?.entry?.status;
  return (
    <article className="notebook-cell" aria-label={`Cell ${cell.number}`} data-later={evaluation?.isLater}>
      <div className="notebook-run">
        <small>{status && STATUS_WORDS[status]}</small>
        {evaluation && counts[evaluation.id] && (
          <Button pressed={evaluation === selected} onPress={() => select(evaluation)}>
            {counts[evaluation.id]}
          </Button>
        )}
        <Button onPress={onRun}>Run cell {cell.number}</Button>
      </div>
      <pre translate="no">
        <Code code={cell.code} />
      </pre>
      {evaluation !== undefined && evaluation.lines.length > 0 && (
        <div className="notebook-answer" translate="no">
          {evaluation.lines.map((line) =>
            line.figure ? (
              <CellFigure key={line.id} figure={line.figure} entry={evaluation.id} />
            ) : (
              <pre key={line.id} data-kind={line.kind}>
                {line.text.replace(/^\n+/, "").trimEnd()}
              </pre>
            ),
          )}
        </div>
      )}
    </article>
  );
}
