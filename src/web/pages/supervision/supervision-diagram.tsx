/** The supervision trees as a diagram, with each process's state or what would become of it as a note. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import type { PreviewMark, SupervisionAssigns, SupervisionRow } from "../../../host/assigns/views.ts";
import type { PageProps } from "../../page.ts";
import { TreeDiagram, type TreeNode } from "../../parts/tree-diagram.tsx";
import { StateGlyph } from "../../widgets/state-glyph.tsx";
import { rowAction, rowTarget } from "./row-actions.ts";
import { MARK_WORDS, restartsWords } from "./row-messages.ts";
import { HOVER_REST_MS } from "./tree-grid.tsx";
import { glyphKind, glyphState } from "./tree-row.tsx";
import { visibleRows } from "./visible-rows.ts";

interface DiagramProps extends Pick<PageProps<"supervision">, "assigns" | "selection" | "select" | "act"> {
  readonly filter: string;
  readonly preview: SupervisionAssigns["preview"];
  readonly empty: ReactNode;
  readonly onMove: (id: string) => void;
  readonly onHover: (id: string | null) => void;
}

const NONE: ReadonlySet<string> = new Set();

export function SupervisionDiagram(props: DiagramProps): ReactNode {
  const { assigns, filter, preview, selection, select, act, onMove, onHover } = props;
  const { order, rows } = assigns;
  const nodes = useMemo(
    () =>
      visibleRows({ order, rows }, { collapsed: NONE, filter }).map(({ id }) =>
        treeNode(rows[id] as SupervisionRow, preview?.marks[id]),
      ),
    [order, rows, filter, preview],
  );
  const [pointed, setPointed] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => onHover(pointed), HOVER_REST_MS);
    return () => clearTimeout(timer);
  }, [pointed, onHover]);
  if (nodes.length === 0) return <div className="diagram">{props.empty}</div>;

  const targetOf = (id: string): string | null => rowTarget(rows[id] as SupervisionRow);
  const onKey = (key: string, id: string): boolean => {
    // P goes on to the inspector, which suspends or resumes the selection.
    if (key.toUpperCase() === "P") select(targetOf(id));
    const entry = rowAction(rows[id] as SupervisionRow);
    if (entry === null || !entry.keys.includes(key.toUpperCase())) return false;
    act(entry.action);
    return true;
  };
  return (
    <TreeDiagram
      label="Supervision tree"
      selected={nodes.find(({ id }) => selection !== null && targetOf(id) === selection)?.id ?? null}
      onSelect={(id) => select(targetOf(id))}
      onHover={setPointed}
      {...{ nodes, onMove, onKey }}
    />
  );
}

function treeNode(row: SupervisionRow, mark: PreviewMark | undefined): TreeNode {
  const { id, parent, kind, state, hiddenCount } = row;
  const label = hiddenCount > 0 ? `${row.label} (+${hiddenCount} not shown)` : row.label;
  const icon = <StateGlyph kind={glyphKind(kind)} state={glyphState(state)} size={14} />;
  return { id, parent, label, icon, ...noteOf(row, mark) };
}

function noteOf(row: SupervisionRow, mark: PreviewMark | undefined): Pick<TreeNode, "note" | "tone"> {
  if (mark !== undefined)
    return { note: MARK_WORDS[mark].short, tone: mark === "restarts" ? "preview" : "bad" };
  if (row.state !== "running") return { note: row.state, tone: row.state === "down" ? "bad" : "warning" };
  return { note: row.strategy ?? (row.lives > 1 ? restartsWords(row.lives - 1) : undefined) };
}
