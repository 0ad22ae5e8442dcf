/** The table's footer: the process under the keyboard cursor and its actions, for keyboard and pointer. */
import type { ProcessRow } from "../../../../host/assigns/views.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import type { ProcessCursor } from "./process-cursor.ts";
import type { ProcessActions } from "./processes-page.tsx";

export interface ProcessesFooterProps {
  readonly cursor: ProcessCursor | null;
  readonly row: ProcessRow | undefined;
  /** The cursor's process is in the table, but not among the loaded rows. */
  readonly isElsewhere: boolean;
  readonly matching: number;
  readonly actions: ProcessActions;
}

export function ProcessesFooter(props: ProcessesFooterProps) {
  const { cursor, row, isElsewhere, matching, actions } = props;
  return (
    <footer className="control-row card-footer">
      <p className="processes-focus">
        {cursor === null || row === undefined ? (
          focusHint(cursor, isElsewhere, matching)
        ) : (
          <>
            <strong>{row.label}</strong> <span className="data">{row.pid}</span>
            <span className="processes-place">{placeText(cursor, matching)}</span>
          </>
        )}
      </p>
      {row === undefined ? null : (
        <>
          <Button onPress={actions.toggle} shortcut="P">
            {row.status === "suspended" ? "Resume" : "Suspend"}
          </Button>
          <Button variant="danger" onPress={actions.kill} shortcut="K">
            Kill
          </Button>
        </>
      )}
    </footer>
  );
}

function placeText({ index }: ProcessCursor, matching: number): string {
  return `row ${formatCount(index + 1)} of ${formatCount(matching)}`;
}

function focusHint(cursor: ProcessCursor | null, isElsewhere: boolean, matching: number): string {
  if (cursor?.pid && isElsewhere)
    return `${cursor.pid} is at ${placeText(cursor, matching)}; the arrow keys continue from there.`;
  if (cursor?.pid) return `${cursor.pid} is no longer listed: it exited or does not match the filter.`;
  if (cursor !== null) return `Loading ${placeText(cursor, matching)}…`;
  return "Click a row, or use the arrow keys, to inspect or act on a process.";
}
