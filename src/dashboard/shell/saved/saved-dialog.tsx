/** The list of saved work: runs with branches, tables, models and the results of Measure and Compare, each to open or delete. */

import { type ReactNode, useCallback, useEffect, useId, useRef, useState } from "react";
import { useStore } from "zustand";
import { fileNameOf } from "#beam/world/attachments.ts";
import { saveFile } from "../../parts/save-file.ts";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { useCloseOnBack } from "../../parts/widgets/use-close-on-back.ts";
import { counted } from "../../parts/widgets/words.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { compareStore } from "../../state/compare-store.ts";
import { experimentStore } from "../../state/experiment-store.ts";
import { runStore, uiStore, useUi } from "../../state/hooks.ts";
import { openDataDialog } from "../../state/open-data-dialog.ts";
import { requestData } from "../../state/saved/data-requests.ts";
import { type Item, type ItemKind, isMeasurement, type RunData } from "../../state/saved/items.ts";
import { chosenMeasurement } from "../../state/saved/measurements.ts";
import {
  adoptItem,
  deleteWork,
  type ListEntry,
  listWork,
  retrySaving,
  type WorkList,
} from "../../state/saved/saved-work.ts";
import { markRunSaved, tabId } from "../../state/saved/tab.ts";
import type { Session } from "../../state/session.ts";
import { useSession } from "../../state/session-context.tsx";
import { persistenceStore, requestPersistence } from "../../state/storage/persistence.ts";
import {
  deleteUnreadable,
  refreshUnreadable,
  type Unreadable,
  unreadableStore,
} from "../../state/storage/stored-record.ts";
import { toggleMeasure } from "../../tools/measure/measure-slot.tsx";
import { DeleteButton } from "./delete-button.tsx";
import { PersistenceText } from "./persistence-text.tsx";
import "./saved-dialog.css";

const KINDS: Readonly<Record<ItemKind, string>> = {
  run: "Run",
  table: "Table",
  model: "Model and report",
  modelFile: "Model file",
  rows: "Rows to predict",
  sweep: "Sweep",
  search: "Search for good values",
  seeds: "Multi-seed run",
  seedSearch: "Seed search",
  comparison: "Comparison",
};

const DATA_TABS = { table: "data", model: "model", modelFile: "predict", rows: "predict" } as const;

const SAVED_AT = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

const close = (): void => uiStore.setState({ savedWorkOpen: false });

async function openItem(session: Session, listed: Item, { ids }: ListEntry): Promise<void> {
  const bound = bindToRun(session);
  const own = ids.find(({ tab }) => tab === tabId());
  const { key, kind, data } = await adoptItem({ ...listed, ...own });
  if (!bound.isCurrent()) return;
  // A notice may have opened the list in front of the labs or the course, which would cover the item.
  uiStore.setState({ savedWorkOpen: false, labs: null, course: null });
  if (isMeasurement(kind)) return showMeasurement(bound, listed);
  if (kind !== "run") {
    requestData({ [kind]: key, dataTab: DATA_TABS[kind] });
    return openDataDialog(bound);
  }
  markRunSaved(key);
  if (key !== runStore.getState().opened?.id) await bound.returnTo((data as RunData).link, key);
}

/** A sweep, a search and a comparison belong to a run, which their link opens. The other results are in the Measure panel. */
async function showMeasurement(session: Session, item: Item): Promise<void> {
  const { link } = item.data as { readonly link?: string };
  if (link !== undefined) await session.returnTo(link, undefined);
  else if (!experimentStore.getState().isOpen) await toggleMeasure();
  if (item.kind === "comparison") compareStore.setState({ isOpen: true });
  chosenMeasurement.setState({ item });
}

export function SavedDialog(): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null);
  useCloseOnBack(close);
  const titleId = useId();
  useEffect(() => {
    const [element, opener] = [dialog.current, document.activeElement];
    element?.showModal();
    return () => {
      element?.close();
      // An opener in a popover is gone by now.
      const isThere = opener instanceof HTMLElement && opener.isConnected;
      (isThere ? opener : document.getElementById("page"))?.focus();
    };
  }, []);
  const focusFirst = (): void => dialog.current?.querySelector("button")?.focus();
  return (
    // Keys stay in it, or the shell would take them as shortcuts.
    <dialog
      ref={dialog}
      className="saved-work"
      aria-labelledby={titleId}
      onClose={close}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <header>
        <h2 id={titleId}>Saved work</h2>
        <IconButton label="Close" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      <p className="hint">
        Runs with branches, your tables, models and measurements are saved in this browser as you work. They
        stay on this device: nothing is uploaded, and clearing the site’s data deletes them.
      </p>
      <PersistenceRow onRemoved={focusFirst} />
      <UnreadableList onRemoved={focusFirst} />
      <h3>Runs, tables, models and measurements</h3>
      <Contents onRemoved={focusFirst} />
    </dialog>
  );
}

function PersistenceRow({ onRemoved }: { readonly onRemoved: () => void }): ReactNode {
  const { status } = useStore(persistenceStore);
  const [refusals, setRefusals] = useState(0);
  const ask = async (): Promise<void> => {
    await requestPersistence();
    if (persistenceStore.getState().status === "granted") onRemoved();
    else setRefusals((count) => count + 1);
  };
  return (
    <div className="saved-row">
      <p className="hint" aria-live="polite">
        <PersistenceText />{" "}
        {status === "refused" && refusals > 0 ? (
          <b>Your request was refused{refusals > 1 ? ` ${refusals} times` : ""}.</b>
        ) : null}
      </p>
      {status === "not_asked" || status === "refused" ? (
        <Button onPress={() => void ask()}>{status === "refused" ? "Ask again" : "Ask to keep it"}</Button>
      ) : null}
    </div>
  );
}

/** `onRemoved`: the button that had the focus is gone. */
function Contents({ onRemoved }: { readonly onRemoved: () => void }): ReactNode {
  const [list, setList] = useState<WorkList>();
  const [outcome, setOutcome] = useState("");
  const saveProblem = useUi((state) => state.saveProblem);
  const refresh = useCallback(() => void listWork().then(setList), []);
  useEffect(() => {
    refresh();
    // Another tab may have changed the list meanwhile.
    addEventListener("focus", refresh);
    return () => removeEventListener("focus", refresh);
  }, [refresh]);
  if (list === undefined) return <p>Reading…</p>;
  const remove = async (entries: readonly ListEntry[], name: string): Promise<void> => {
    onRemoved();
    setOutcome((await deleteWork(entries)) ? `Deleted ${name}.` : `The browser did not delete ${name}.`);
    refresh();
  };
  const retry = async (): Promise<void> => {
    await retrySaving();
    const isSaved = uiStore.getState().saveProblem === null;
    if (isSaved) onRemoved();
    setOutcome(isSaved ? "Everything is saved now." : "It still cannot be saved.");
    refresh();
  };
  const problem = saveProblem ?? list.problem;
  const all = `all ${counted(list.entries.length, "item")}`;
  return (
    <>
      {problem === null ? null : (
        <div className="saved-row error-text">
          <p role="alert">{problem}</p>
          {saveProblem === null ? null : <Button onPress={() => void retry()}>Try again</Button>}
        </div>
      )}
      {list.entries.length === 0 ? (
        <p>
          No run, table or model is saved. Go back in time and act to make a branch, or drop a table on the
          page.
        </p>
      ) : (
        <ul aria-label="Saved items">
          {list.entries.map((entry) => (
            <Row
              key={JSON.stringify(entry.ids[0])}
              entry={entry}
              onDelete={(name) => void remove([entry], name)}
            />
          ))}
        </ul>
      )}
      <footer className="saved-row">
        <p className="hint" role="status">
          {outcome}
        </p>
        {list.entries.length < 2 ? null : (
          <DeleteButton
            label="Delete all"
            question={`Delete ${all}`}
            onDelete={() => void remove(list.entries, all)}
          />
        )}
      </footer>
    </>
  );
}

interface RowProps {
  readonly entry: ListEntry;
  readonly onDelete: (name: string) => void;
}

function Row({ entry, onDelete }: RowProps): ReactNode {
  const session = useSession();
  const { item, isSaved } = entry;
  const title = item.ok ? item.value.title : "Unreadable item";
  return (
    <li>
      {/* biome-ignore lint/a11y/useSemanticElements: it is no form; the group gives its buttons the item's name. */}
      <div className="saved-row" role="group" aria-label={title}>
        <div className="saved-text">
          <b>{title}</b> {isSaved ? null : <span className="error-text">Not saved</span>}
          <p className="hint">{item.ok ? factsOf(item.value) : item.error}</p>
        </div>
        {item.ok ? <Button onPress={() => void openItem(session, item.value, entry)}>Open</Button> : null}
        <DeleteButton label="Delete" question="Confirm delete" onDelete={() => onDelete(title)} />
      </div>
    </li>
  );
}

function factsOf({ kind, detail, files, savedAtMs }: Item): string {
  const included =
    (kind === "run" || isMeasurement(kind)) && files.length > 0
      ? `Includes ${files.map(fileNameOf).join(", ")}`
      : "";
  return [KINDS[kind], detail, included, SAVED_AT.format(savedAtMs)].filter(Boolean).join(" · ");
}

// The records of local storage that could not be read, each to download or delete.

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
function UnreadableList({ onRemoved }: { readonly onRemoved: () => void }): ReactNode {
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
