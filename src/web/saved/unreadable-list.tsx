/** The records of local storage that could not be read, each to download or delete. */
import { type ReactNode, useEffect } from "react";
import { useStore } from "zustand";
import { saveFile } from "../shell/save-file.ts";
import {
  deleteUnreadable,
  refreshUnreadable,
  type Unreadable,
  unreadableStore,
} from "../storage/stored-record.ts";
import { Button } from "../widgets/button.tsx";
import { counted } from "../widgets/words.ts";
import { DeleteButton } from "./delete-button.tsx";

/** The titles of stored records, by the word of their key that follows `mabeam.`. */
const TITLES: ReadonlyMap<string, string> = new Map([
  ["course", "Chapter progress"],
  ["chapters", "Added chapters"],
  ["site", "Copy of the site’s course"],
  ["lessons", "Lesson progress"],
  ["labs", "Lab work"],
  ["class", "Quiz answers"],
  ["teach", "Teacher’s questions"],
  ["tallies", "Answers of live classes"],
  ["student", "Place in a live class"],
  ["console", "Console history"],
  ["playground", "Entries of a Playground file"],
  ["preferences", "Preferences"],
  ["incident", "Last on-call incident"],
]);

const titleOf = (key: string): string =>
  TITLES.get(/.*?mabeam\.(?!unreadable)(\w+)/.exec(key)?.[1] ?? "") ?? "Record";

function download({ key, text }: Unreadable): void {
  saveFile(`${key}.json`, new Blob([text], { type: "application/json" }));
}

/** `onRemoved`: the button that had the focus is gone. */
export function UnreadableList({ onRemoved }: { readonly onRemoved: () => void }): ReactNode {
  const records = useStore(unreadableStore);
  // Another tab may have set a record aside.
  useEffect(refreshUnreadable, []);
  if (records.length === 0) return null;
  const remove = (record: Unreadable): void => {
    onRemoved();
    deleteUnreadable(record);
  };
  return (
    <section>
      <h3 className="error-text">Unreadable records</h3>
      <p className="hint">
        These records are damaged or come from a newer version. The page has recovered what it could. Deleting
        a record does not delete what was recovered.
      </p>
      <ul aria-label="Unreadable records">
        {records.map((record) => (
          <li key={record.key}>
            {/* biome-ignore lint/a11y/useSemanticElements: it is no form; the group gives its buttons the record's name. */}
            <div className="saved-row" role="group" aria-label={titleOf(record.key)}>
              <div className="saved-text">
                <b>{titleOf(record.key)}</b>
                <p className="hint">
                  {record.key} · {counted(record.text.length, "character")}
                </p>
              </div>
              <Button onPress={() => download(record)}>Download</Button>
              <DeleteButton label="Delete" question="Confirm delete" onDelete={() => remove(record)} />
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
