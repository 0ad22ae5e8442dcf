/** The tree of branches, with controls to open, rename and create one, and the checkpoint memory use. */

import type { TimelineAssigns } from "../../host/assigns/views.ts";
import { SavedNote } from "../saved/saved-note.tsx";
import { useSession } from "../shell/session-context.tsx";
import { useAssigns } from "../state/hooks.ts";
import { noteDeliberateSave } from "../storage/persistence.ts";
import { Button } from "../widgets/button.tsx";
import { BranchRow } from "./branch-row.tsx";
import { RecordingNote } from "./recording-note.tsx";
import "./branch-panel.css";

const NO_IDS: readonly string[] = [];
const NO_BRANCHES: TimelineAssigns["branches"] = {};

export function BranchPanel() {
  const session = useSession();
  const order = useAssigns("timeline", ({ branchOrder }) => branchOrder) ?? NO_IDS;
  const isKnown = order.length > 0;
  return (
    <div className="branch-panel">
      <h3>Branches of this run</h3>
      {isKnown ? <BranchList parent={null} order={order} /> : <p>There is no run yet.</p>}
      <div className="branch-fork">
        <Button
          shortcut="F"
          disabled={!isKnown}
          hint="Starts a new branch at the current time and keeps this one"
          onPress={() => {
            noteDeliberateSave();
            void session.transport({ kind: "fork" });
          }}
        >
          Fork here
        </Button>
      </div>
      <RecordingNote />
      <SavedNote what="Branches" />
    </div>
  );
}

interface BranchListProps {
  readonly parent: string | null;
  readonly order: readonly string[];
}

/** The children of `parent`, each with its own subtree. */
function BranchList({ parent, order }: BranchListProps) {
  const branches = useAssigns("timeline", (timeline) => timeline.branches) ?? NO_BRANCHES;
  const open = useAssigns("timeline", (timeline) => timeline.branch);
  const children = order.flatMap((id) => branches[id] ?? []).filter((branch) => branch.parent === parent);
  if (children.length === 0) return null;
  return (
    <ul
      className="branch-list"
      aria-label={parent === null ? "Branches" : `Forked from ${branches[parent]?.name}`}
    >
      {children.map((branch) => (
        <li key={branch.id}>
          <BranchRow branch={branch} parent={branches[branch.parent ?? ""]} isOpen={branch.id === open} />
          <BranchList parent={branch.id} order={order} />
        </li>
      ))}
    </ul>
  );
}
