/** Brings a run back from a journal file. Saving one is an entry of the export menu. */
import { type ChangeEvent, useRef } from "react";
import { uiStore } from "../state/hooks.ts";
import { IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { useSession } from "./session-context.tsx";

export function OpenJournalButton() {
  const session = useSession();
  const picker = useRef<HTMLInputElement>(null);

  const upload = async (event: ChangeEvent<HTMLInputElement>) => {
    const field = event.currentTarget;
    const file = field.files?.[0];
    if (file === undefined) return;
    const { openJournalFile } = await import("../state/journal-file.ts");
    await openJournalFile(file, (text) => session.importJournal(text), uiStore);
    field.value = "";
  };
  return (
    <>
      <IconButton
        label="Open a journal file"
        icon={<Icon name="upload" />}
        onPress={() => picker.current?.click()}
      />
      <input
        ref={picker}
        type="file"
        accept="application/json,.json"
        hidden
        aria-label="Journal file"
        onChange={(event) => void upload(event)}
      />
    </>
  );
}
