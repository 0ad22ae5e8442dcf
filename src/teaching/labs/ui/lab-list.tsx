/** The labs in order, each with its best score, and then those that the user has added. */

import type { MouseEvent, ReactNode } from "react";
import { useStore } from "zustand";
import { PersistenceText } from "../../../web/saved/persistence-text.tsx";
import { saveFile } from "../../../web/shell/save-file.ts";
import { uiStore } from "../../../web/state/hooks.ts";
import { placeOfLabFile } from "../../../web/state/lab-file.ts";
import { writeLabPlace } from "../../../web/state/lab-place.ts";
import { openLabs } from "../../../web/state/open-labs.ts";
import { addNotice } from "../../../web/state/ui-store.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { ProgressFileButtons } from "../../course/ui/progress-actions.tsx";
import { labFileName } from "../host/lab-files.ts";
import { listBuiltInLabs } from "./lab-library.ts";
import { OpenFileButton } from "./open-file.tsx";
import { type AddedLab, forget, keep, keptStore, namesOf, progressOf, recordOf } from "./storage.ts";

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

export function LabList(): ReactNode {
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
