/** The Labs screen, in front of the paused run: the list, one lab, or a lab file that waits for approval. */

import { type DragEvent, type MouseEvent, type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button, IconButton } from "#dashboard/parts/widgets/button.tsx";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { PersistenceText } from "#dashboard/shell/saved/persistence-text.tsx";
import { useTabTitle } from "#dashboard/shell/use-tab-title.ts";
import { uiStore, useUi } from "#dashboard/state/hooks.ts";
import { placeOfLabFile } from "#dashboard/state/lab-file.ts";
import { LAB_LIST, type LabPlace, writeLabPlace } from "#dashboard/state/lab-place.ts";
import { withEndCheck } from "#dashboard/state/link-fields.ts";
import { readLinkFile } from "#dashboard/state/link-files.ts";
import { loopbackNote } from "#dashboard/state/loopback.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { openLabs } from "#dashboard/state/open-labs.ts";
import {
  type AddedLab,
  forget,
  hasUnsavedLabWork,
  type Kept,
  keep,
  keptStore,
  namesOf,
  progressOf,
  recordOf,
} from "#dashboard/state/saved/lab-storage.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { unsavedStore } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { useLinkRefusal } from "#dashboard/state/use-link-refusal.ts";
import { usePausedRun } from "#dashboard/state/use-paused-run.ts";
import { CodeView, type Place } from "#dashboard/tools/editor/code-view.tsx";
import { errorLinesOf } from "#dashboard/tools/editor/error-places.ts";
import { ErrorText } from "#dashboard/tools/editor/error-text.tsx";
import { HIGHLIGHTING } from "#dashboard/tools/editor/use-language.ts";
import { onFileDrag } from "#dashboard/tools/opening/file-drop.ts";
import { attach } from "#worker/attachments/attach.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { labFileName } from "#worker/labs/lab-files.ts";
import { isApproved } from "#worker/sandbox/approval.ts";
import { ProgressFileButtons } from "../../chapters/ui/progress-actions.tsx";
import { useChapterOfLab } from "../../chapters/ui/stored-course.ts";
import { closeLabs } from "./close-labs.ts";
import { addLab, listBuiltInLabs } from "./lab-library.ts";
import { LabPage } from "./lab-page.tsx";
import { OpenFileButton } from "./open-file.tsx";
import "#dashboard/tools/editor/editor.css";
import "./labs.css";
import "./lab-page.css";

function titleOf({ id, file }: LabPlace, kept: Kept): string {
  if (file !== undefined) return "Add this lab?";
  const builtIn = listBuiltInLabs(kept).find((lab) => lab.id === id);
  if (builtIn !== undefined) return `Lab ${builtIn.order}: ${builtIn.title}`;
  return recordOf(kept, "file", id ?? "")?.title ?? "Labs";
}

/** The link to an added lab carries its file. */
async function copyLink({ id }: LabPlace): Promise<void> {
  const added = recordOf(keptStore.getState(), "file", id ?? "");
  const hash = added ? withEndCheck(writeLabPlace(placeOfLabFile(added.text, id))) : writeLabPlace({ id });
  const link = new URL(hash, location.href).href;
  try {
    await navigator.clipboard.writeText(link);
    const note = added ? " It contains the lab file, so some mail and chat apps may truncate it." : "";
    addNotice(uiStore, "info", `Link copied, without your code.${note}${loopbackNote()}`);
  } catch {
    const other = added ? "Hand out the lab file instead." : `The link is ${link}`;
    addNotice(uiStore, "problem", `The browser blocked clipboard access. ${other}`);
  }
}

/** A built-in lab leads back to the section that teaches it, an added one to the list, and the list to the course. */
function WayBack({ id, file }: LabPlace): ReactNode {
  const chapter = useChapterOfLab(file === undefined ? id : null);
  const isAdded = chapter === undefined && (id !== null || file !== undefined);
  const place = chapter && {
    ...chapter.place,
    section: chapter.labSections[id ?? ""] ?? chapter.place.section,
  };
  return (
    <Button hint={chapter?.title ?? ""} onPress={() => (isAdded ? openLabs() : openCourse(place))}>
      <Icon name="chevronLeft" /> {isAdded ? "All labs" : chapter ? `Chapter ${chapter.number}` : "Course"}
    </Button>
  );
}

export function LabsScreen(): ReactNode {
  const place = useUi((state) => state.labs) ?? LAB_LIST;
  const { id, file } = place;
  const title = useStore(keptStore, (kept) => titleOf(place, kept));
  const heading = useRef<HTMLHeadingElement>(null);
  usePausedRun();
  useTabTitle(title);
  useEffect(() => keepParts("labs", "editor", "types", "sandbox", "sandbox_elixir"), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each place starts at its title
  useEffect(() => heading.current?.focus(), [id, file]);
  const session = useSession();
  // Before CodeMirror, which would insert the file as text.
  const drop = (event: DragEvent): void => onFileDrag(session, event.nativeEvent);
  return (
    <main className="labs" aria-label="Labs" onDropCapture={drop}>
      <header className="labs-header dark-frame">
        <WayBack {...place} />
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {file === undefined && <Button onPress={() => void copyLink(place)}>Copy link</Button>}
        <IconButton label="Close the labs" icon={<Icon name="close" />} onPress={closeLabs} />
      </header>
      <StorageNote />
      {file !== undefined ? (
        <LabReview key={file} packed={file} />
      ) : id === null ? (
        <LabList />
      ) : (
        <LabPage key={id} id={id} />
      )}
    </main>
  );
}

/** Warns while the browser's storage refuses the labs' work. */
function StorageNote(): ReactNode {
  if (!useStore(unsavedStore, hasUnsavedLabWork)) return null;
  return (
    <p className="callout callout-warning control-row labs-warning" role="alert">
      The browser’s storage is full or switched off, so your latest work lasts only until you reload or close
      this tab. Download your code to keep it.
    </p>
  );
}

// Shows a lab from a file or a link, which is code, until the user decides whether to add it.

const FILE_NAME = labFileName("new");

function isAdded(text: string): boolean {
  const kept = keptStore.getState();
  return namesOf(kept, "file").some((id) => recordOf(kept, "file", id)?.text === text);
}

function LabReview({ packed }: { readonly packed: string }): ReactNode {
  const text = useMemo(() => readLinkFile(packed) ?? "", [packed]);
  const [isWanted, setIsWanted] = useState(() => isAdded(text) || isApproved(attach(FILE_NAME, text)));
  const [error, setError] = useState<string>();
  const [place, setPlace] = useState<Place>();
  const lines = useMemo(
    () => (error ? errorLinesOf({ fileName: FILE_NAME, text }, error) : []),
    [text, error],
  );
  const marks = useMemo(() => lines.flatMap((line) => line.place ?? []), [lines]);
  useEffect(() => {
    if (!isWanted || text === "") return undefined;
    let isShown = true;
    void addLab({ fileName: FILE_NAME, text }).then((id) => {
      if (!isShown) return;
      if (id.ok) return openLabs({ id: id.value });
      setError(id.error);
      setIsWanted(false);
    });
    return () => {
      isShown = false;
    };
  }, [isWanted, text]);
  useLinkRefusal((text === "" || error !== undefined) && packed);
  if (text === "")
    return (
      <p className="labs-message" role="alert">
        The lab in this link is damaged. Ask for the whole link, or for the file.
      </p>
    );
  return (
    <section className="card lab-editor lab-review" aria-label="Lab file">
      <p className="editor-note">
        A lab is code. It would run in a sandbox without access to the network or to your browser’s storage,
        and stay in your list, in place of an added lab with the same id. The file includes the hints.
      </p>
      <CodeView
        text={text}
        label="Code of the lab"
        language={HIGHLIGHTING.TypeScript}
        marks={marks}
        place={place}
      />
      {error !== undefined && <ErrorText lines={lines} goTo={(line) => setPlace({ line })} />}
      <footer className="control-row editor-bar">
        <Button variant="primary" onPress={() => setIsWanted(true)}>
          {isWanted ? "Adding…" : "Add this lab"}
        </Button>
        <Button onPress={() => openLabs()}>Cancel</Button>
      </footer>
    </section>
  );
}

// The labs in order, each with its best score, and then those that the user has added.

interface RowProps {
  readonly lab: {
    readonly id: string;
    readonly title: string;
    readonly summary: string;
    readonly order?: number;
  };
  readonly children?: ReactNode;
}

function Row({ lab: { id, title, summary, order }, children }: RowProps): ReactNode {
  const best = useStore(keptStore, (kept) => progressOf(kept, id).best);
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    openLabs({ id });
  };
  return (
    <li>
      <a href={writeLabPlace({ id })} onClick={open}>
        <span className="lab-order number">{order}</span>
        <span>
          <b>{title}</b> <span className="hint">{summary}</span>
        </span>
        <span className="hint lab-best number" data-full={best === 100}>
          {best === null ? "Not checked" : `${best} / 100`}
          <span aria-hidden="true">
            <i style={{ width: `${best ?? 0}%` }} />
          </span>
        </span>
      </a>
      {children}
    </li>
  );
}

function AddedRow({ id, lab }: { readonly id: string; readonly lab: AddedLab }): ReactNode {
  const remove = (): void => {
    forget("file", id);
    const undo = { label: "Undo", press: () => keep("file", id, lab) };
    addNotice(uiStore, "info", `${lab.title} was removed. Your drafts for it are kept.`, undo);
  };
  return (
    <Row lab={{ ...lab, id }}>
      <div className="lab-actions">
        <Button onPress={() => saveFile(labFileName(id), new Blob([lab.text], { type: "text/plain" }))}>
          Download the lab file
        </Button>
        <Button onPress={remove}>Remove</Button>
      </div>
    </Row>
  );
}

/** It goes from the list once the same text has been approved. */
function OfferedRow({ name }: { readonly name: string }): ReactNode {
  const kept = useStore(keptStore);
  const lab = recordOf(kept, "offered", name);
  if (lab === undefined || recordOf(kept, "file", name.replace(/\.\d+$/, ""))?.text === lab.text) return null;
  return (
    <li className="callout callout-warning control-row labs-warning">
      <span>{`“${lab.title}” came with a progress file.`}</span>
      <Button onPress={() => openLabs(placeOfLabFile(lab.text))}>Review and add</Button>
      <Button onPress={() => forget("offered", name)}>Discard</Button>
    </li>
  );
}

function LabList(): ReactNode {
  const kept = useStore(keptStore);
  const next = listBuiltInLabs(kept).find(({ id }) => progressOf(kept, id).best !== 100);
  return (
    <div className="reading-frame lab-list">
      <div className="lab-intro">
        <p className="lab-summary">
          Write a protocol in Elixir or TypeScript. Check tests it under crashes and partitions, and replays
          what went wrong.
        </p>
        {next && (
          <Button variant="primary" onPress={() => openLabs({ id: next.id })}>
            {recordOf(kept, "progress", next.id) ? "Continue" : "Start"} lab {next.order}
          </Button>
        )}
      </div>
      <ol aria-label="Built-in labs">
        {listBuiltInLabs(kept).map((lab) => (
          <Row key={lab.id} lab={lab} />
        ))}
      </ol>
      <div className="lab-intro">
        <p className="hint">
          Your code and scores are saved in this browser. <PersistenceText /> To keep a copy or go on
          elsewhere, save them as a file.
        </p>
        <ProgressFileButtons />
      </div>
      <h2>Added labs</h2>
      <ul aria-label="Added labs">
        {namesOf(kept, "file").map((id) => {
          const lab = recordOf(kept, "file", id);
          return lab && <AddedRow key={id} id={id} lab={lab} />;
        })}
        {namesOf(kept, "offered").map((name) => (
          <OfferedRow key={name} name={name} />
        ))}
      </ul>
      <div className="lab-intro">
        <p className="hint">
          A teacher’s lab is one TypeScript file. Open it or drop it here, and it stays in this list.
        </p>
        <OpenFileButton label="Open a lab file…" />
      </div>
    </div>
  );
}
