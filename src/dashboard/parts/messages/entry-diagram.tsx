/** The sequence diagram of what one console entry has caused. It fills its parent, and scrolls inside it. */

import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore } from "../../state/hooks.ts";
import { withCode } from "../../state/retry.ts";
import { useSession } from "../../state/session-context.tsx";
import { FIGURE_FILES } from "../figure-export/entries.ts";
import { lazyComponent } from "../loading/lazy-component.tsx";
import { SequenceDiagram } from "../sequence-diagram.tsx";
import { useEntrySequence } from "./use-exchanges.ts";
import "./entry-diagram.css";

const TRUNCATED = "The entry caused more than this diagram can keep.";
/** More arrows than these do not fit on a laptop with a row each. */
const SPARSE_ARROWS_MAX = 14;

const Menu = lazyComponent(async () => (await import("../aria/menu.tsx")).Menu, {
  subject: "The menu",
  place: "floating",
  close: ({ onOpenChange }) => onOpenChange(false),
  isNeeded: ({ isOpen }) => isOpen,
});

/** `entry` is the id of the entry's line in the transcript. Without it, the newest entry or kill is drawn. */
export function EntryDiagram({ entry = "" }: { readonly entry?: string | undefined }): ReactNode {
  const session = useSession();
  const [unfolded, setUnfolded] = useState<string | null>(null);
  const sequence = useEntrySequence(entry, unfolded === entry);
  const holder = useRef<HTMLDivElement>(null);
  // A key would reset the scrolling too, but a new diagram is drawn twice, before and after it knows its width.
  const drawn = sequence?.entry;
  useEffect(() => {
    if (drawn !== undefined) holder.current?.querySelector(".sequence-scroller")?.scrollTo(0, 0);
  }, [drawn]);
  if (sequence === undefined) return <div className="entry-diagram" />;
  if (sequence === null || sequence.arrows.length === 0)
    return (
      <div className="entry-diagram">
        <p className="entry-diagram-empty">
          {sequence?.isTruncated ? TRUNCATED : emptyText(entry, sequence !== null)}
        </p>
      </div>
    );
  const rewind = async (event: string): Promise<void> => {
    const bound = bindToRun(session);
    await bound.transport({ kind: "pause" });
    await bound.transport({ kind: "seek_event", event });
  };
  return (
    <div className="entry-diagram" ref={holder}>
      <SequenceDiagram
        {...sequence}
        isDense={sequence.arrows.length > SPARSE_ARROWS_MAX}
        footnote={sequence.isTruncated ? TRUNCATED : undefined}
        onGo={(event) => void rewind(event)}
        onFold={(isOpen) => setUnfolded(isOpen ? entry : null)}
      />
      <SaveButton holder={holder} />
    </div>
  );
}

function emptyText(entry: string, isRecorded: boolean): string {
  if (isRecorded) return "This entry sent no messages.";
  return entry === ""
    ? "The messages of each entry appear here."
    : "No messages are recorded for this entry.";
}

function SaveButton({ holder }: { readonly holder: RefObject<HTMLElement | null> }): ReactNode {
  const [isOpen, onOpenChange] = useState<boolean>();
  const triggerRef = useRef<HTMLButtonElement>(null);
  const save = (kind: "svg" | "png"): unknown =>
    withCode(
      "The export",
      () => import("../figure-export/save-figure.ts"),
      ({ saveImage }) => {
        const { run } = runStore.getState().assigns;
        return run && saveImage(kind, [...(holder.current?.querySelectorAll("figure") ?? [])], run);
      },
    );
  const entries = FIGURE_FILES.flatMap(({ kind, ...entry }) =>
    kind === "svg" || kind === "png" ? { ...entry, run: () => save(kind) } : [],
  );
  const label = "Save this diagram";
  return (
    <>
      <button
        ref={triggerRef}
        type="button"
        className="icon-button"
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        aria-expanded={isOpen === true}
        onClick={() => onOpenChange(true)}
      >
        <svg width="16" height="16" aria-hidden="true" fill="none" stroke="currentColor" strokeWidth="1.5">
          <path d="M8 2v8M4.5 7 8 10.5 11.5 7M3 13.5h10" />
        </svg>
      </button>
      {isOpen === undefined ? null : (
        <Menu
          label={label}
          triggerRef={triggerRef}
          isOpen={isOpen}
          onOpenChange={onOpenChange}
          groups={[{ title: "Files", entries }]}
        />
      )}
    </>
  );
}
