/** Shows a lab from a file or a link, which is code, until the user decides whether to add it. */

import { type ReactNode, useEffect, useMemo, useState } from "react";
import { attach } from "../../../host/attachments/attach.ts";
import { isApproved } from "../../../host/sandbox/approval.ts";
import { CodeView, type Place } from "../../../web/editor/code-view.tsx";
import { errorLinesOf } from "../../../web/editor/error-places.ts";
import { ErrorText } from "../../../web/editor/error-text.tsx";
import { HIGHLIGHTING } from "../../../web/editor/use-language.ts";
import { readLinkFile } from "../../../web/state/link-files.ts";
import { openLabs } from "../../../web/state/open-labs.ts";
import { useLinkRefusal } from "../../../web/state/use-link-refusal.ts";
import { Button } from "../../../web/widgets/button.tsx";
import { labFileName } from "../host/lab-files.ts";
import { addLab } from "./lab-library.ts";
import { keptStore, namesOf, recordOf } from "./storage.ts";

const FILE_NAME = labFileName("new");

function isAdded(text: string): boolean {
  const kept = keptStore.getState();
  return namesOf(kept, "file").some((id) => recordOf(kept, "file", id)?.text === text);
}

export function LabReview({ packed }: { readonly packed: string }): ReactNode {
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
