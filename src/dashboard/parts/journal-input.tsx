/** The hidden file input through which a journal is opened. It outlives the menu entry that asks for the file. */

import type { ChangeEvent, ReactNode } from "react";
import { bindToRun } from "../state/bound-session.ts";
import { uiStore } from "../state/hooks.ts";
import { withCode } from "../state/retry.ts";
import type { Session } from "../state/session.ts";
import { useSession } from "../state/session-context.tsx";

const INPUT_ID = "journal-file";

export function chooseJournalFile(): void {
  document.getElementById(INPUT_ID)?.click();
}

export function openJournal(session: Session, file: File): Promise<void> {
  const bound = bindToRun(session);
  return withCode(
    "The journal reader",
    () => import("../state/journal-file.ts"),
    ({ openJournalFile }) => openJournalFile(file, (text) => bound.importJournal(text), uiStore),
  );
}

export function JournalInput(): ReactNode {
  const session = useSession();
  const upload = async (event: ChangeEvent<HTMLInputElement>) => {
    const field = event.currentTarget;
    const file = field.files?.[0];
    if (file === undefined) return;
    await openJournal(session, file);
    field.value = "";
  };
  return (
    <input
      id={INPUT_ID}
      type="file"
      accept="application/json,.json"
      hidden
      aria-label="Journal file"
      onChange={(event) => void upload(event)}
    />
  );
}
