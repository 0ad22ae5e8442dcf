/** The tree of branches, with controls to open, rename and create one, and the checkpoint memory use. */

import { type FormEvent, type KeyboardEvent, useEffect, useRef, useState } from "react";
import { pluralize } from "#beam/base/index.ts";
import type { BranchAssigns, RecordingFacts, TimelineAssigns } from "#worker/assigns/views.ts";
import { SavedNote } from "../../parts/saved-note.tsx";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { useAssigns } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { noteDeliberateSave } from "../../state/storage/persistence.ts";
import { branchWords } from "../strip-messages.ts";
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

// Reports the memory and disk space of checkpoints, and whether checkpoints were thinned or disabled.

const BYTES_PER_MB = 1_048_576;
const NO_DISK = {
  refused: "the browser refuses storage",
  full: "storage is full",
  damaged: "their files were cleared or damaged",
  yielded: "your saved work needed the space",
};

function RecordingNote() {
  const recording = useAssigns("timeline", (timeline) => timeline.recording);
  if (recording === null) return null;
  const isWorthALook = recording.off !== null || recording.thinned > 0;
  return (
    <p className="recording-note">
      {isWorthALook ? <Icon name="alert" size={14} /> : null}
      <span className="number">{recordingWords(recording)}</span>
    </p>
  );
}

/** "12 checkpoints, 3.2 MB of 64 MB; 4 thinned: going back there takes longer." */
export function recordingWords(facts: RecordingFacts): string {
  return facts.off ?? memoryWords(facts) + diskWords(facts);
}

function diskWords({ disk }: RecordingFacts): string {
  if (disk?.problem) return ` None are on disk, because ${NO_DISK[disk.problem]}.`;
  if (!disk?.checkpoints) return "";
  return ` ${disk.checkpoints} more on disk, ${(disk.bytes / BYTES_PER_MB).toFixed(1)}\u00a0MB.`;
}

function memoryWords({ checkpoints, bytes, budgetBytes, thinned }: RecordingFacts): string {
  const size = `${(bytes / BYTES_PER_MB).toFixed(1)}\u00a0MB of ${Math.round(budgetBytes / BYTES_PER_MB)}\u00a0MB`;
  const kept = `${pluralize(checkpoints, "checkpoint")}, ${size}`;
  return thinned === 0 ? `${kept}.` : `${kept}; ${thinned} thinned out, so seeking to those times is slower.`;
}

// One branch: a button that opens it, its details, and its name, editable in place.

const HASH_DIGITS = 8;
const NAME_LENGTH_MAX = 60;

interface BranchRowProps {
  readonly branch: BranchAssigns;
  readonly parent: BranchAssigns | undefined;
  readonly isOpen: boolean;
}

function BranchRow({ branch, parent, isOpen }: BranchRowProps) {
  const session = useSession();
  const [isNaming, setIsNaming] = useState(false);
  const openButton = useRef<HTMLButtonElement>(null);
  const endNaming = () => {
    setIsNaming(false);
    openButton.current?.focus();
  };
  const { id, name, hash } = branch;
  return (
    <div className="branch-row" data-open={isOpen}>
      <button
        ref={openButton}
        type="button"
        className="row-button branch-open"
        aria-current={isOpen ? "true" : undefined}
        title={isOpen ? "This branch is open" : `Switch to ${name}`}
        onClick={() => void session.transport({ kind: "branch", id })}
      >
        <span className="branch-name">{name}</span>
        {isOpen ? <span className="hint">open</span> : null}
        <span className="branch-facts number">
          {branchWords(branch, parent)}
          {hash === null ? null : (
            <>
              {", hash "}
              <span className="data">{hash.slice(0, HASH_DIGITS)}</span>
            </>
          )}
        </span>
      </button>
      <IconButton
        label={`Rename ${name}`}
        icon={<Icon name="pencil" size={16} />}
        expanded={isNaming}
        onPress={() => setIsNaming(!isNaming)}
      />
      {isNaming ? <NameForm branch={branch} onEnd={endNaming} /> : null}
    </div>
  );
}

function NameForm({ branch, onEnd }: { readonly branch: BranchAssigns; readonly onEnd: () => void }) {
  const session = useSession();
  const [draft, setDraft] = useState(branch.name);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.select(), []);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const name = draft.trim();
    if (name !== "" && name !== branch.name) {
      noteDeliberateSave();
      void session.transport({ kind: "rename_branch", id: branch.id, name });
    }
    onEnd();
  };
  // Escape is consumed here, so that it leaves the field without closing the menu.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Escape") return;
    event.preventDefault();
    event.stopPropagation();
    onEnd();
  };
  return (
    <form className="branch-naming" onSubmit={submit}>
      <input
        ref={field}
        aria-label={`New name of ${branch.name}`}
        autoComplete="off"
        maxLength={NAME_LENGTH_MAX}
        value={draft}
        onChange={(event) => setDraft(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
      <button type="submit" className="button">
        Rename
      </button>
      <Button onPress={onEnd}>Cancel</Button>
    </form>
  );
}
