/**
 * Lists the processes that have no living supervisor, with an explanation and a way to end them.
 *
 * They appear above the tree because nothing else will restart or stop them.
 */

import { useId, useState } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import type { SupervisionAssigns } from "../../../host/assigns/views.ts";
import type { Action } from "../../../host/protocol.ts";
import { killAction } from "../../../web/picture/supervision/row-actions.ts";
import { Button } from "../../../web/widgets/button.tsx";
import "./orphan-section.css";

export interface OrphanSectionProps {
  readonly assigns: SupervisionAssigns;
  readonly selection: string | null;
  readonly select: (target: string | null) => void;
  readonly act: (action: Action) => void;
}

/** Beyond this many, only a count is shown until the user expands the list. */
const SHOWN_MAX = 6;

interface Orphan {
  readonly pid: string;
  readonly label: string | null;
}

export function OrphanSection({ assigns, selection, select, act }: OrphanSectionProps) {
  const titleId = useId();
  const [isAll, setIsAll] = useState(false);
  const orphans = assigns.orphans.map((id) => orphanOf(id, assigns));
  if (orphans.length === 0) return null;
  const shown = isAll ? orphans : orphans.slice(0, SHOWN_MAX);
  const count = orphans.length;
  return (
    <section className="orphans" aria-labelledby={titleId}>
      <div className="orphans-words">
        <h3 id={titleId}>
          <WarningSign /> {pluralize(count, "unsupervised process", "unsupervised processes")}
        </h3>
        <p>
          {count === 1 ? "This orphan has" : "These orphans have"} no live supervisor: after a crash nothing
          restarts
          {count === 1 ? " it" : " them"}, and at shutdown nothing stops {count === 1 ? "it" : "them"}.
        </p>
      </div>
      <ul className="orphans-list">
        {shown.map(({ pid, label }) => (
          <li key={pid} data-selected={selection === pid}>
            <button
              type="button"
              className="link-button orphan-name"
              aria-pressed={selection === pid}
              onClick={() => select(pid)}
            >
              {label === null ? pid : `${label} ${pid}`}
            </button>
            <button
              type="button"
              className="button tree-button"
              data-danger="true"
              aria-label={`Kill ${label === null ? pid : `${label} ${pid}`}`}
              onClick={() => act(killAction(pid).action)}
            >
              Kill
            </button>
          </li>
        ))}
        {count > SHOWN_MAX ? (
          <li className="orphans-more">
            <Button onPress={() => setIsAll(!isAll)}>{isAll ? "Show fewer" : `Show all ${count}`}</Button>
          </li>
        ) : null}
      </ul>
    </section>
  );
}

/** Orphans come as pids. Where a row of the tree has that id or pid, the row names it. */
function orphanOf(id: string, { order, rows, orphanNames }: SupervisionAssigns): Orphan {
  const row = rows[id] ?? rows[order.find((key) => rows[key]?.pid === id) ?? ""];
  return { pid: row?.pid ?? id, label: row?.label ?? orphanNames?.[id] ?? null };
}

function WarningSign() {
  return (
    <svg className="orphans-sign" width={16} height={16} viewBox="0 0 16 16" aria-hidden="true">
      <path d="M8 1.5L15 14H1Z" />
      <path d="M8 6V10M8 12V12.4" />
    </svg>
  );
}
