/** The code editor beside the dashboard. While code from a link or journal waits for approval, it shows that instead. */

import { type ReactNode, useEffect, useLayoutEffect } from "react";
import { useStore } from "zustand";
import { decodeBytes } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { prefetchCode } from "#worker/load-code.ts";
import { isLabFile } from "#worker/user-code.ts";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { usePanelFocus } from "../../parts/widgets/panel-focus.ts";
import { uiStore, useUi } from "../../state/hooks.ts";
import { openLabs } from "../../state/open-labs.ts";
import { changeProgress, findOwnSolution } from "../../state/saved/lab-storage.ts";
import { useSession } from "../../state/session-context.tsx";
import type { CodeOffer } from "../../state/ui-store.ts";
import { onFileDrag } from "../opening/file-drop.ts";
import { CodeView } from "./code-view.tsx";
import { DraftEditor } from "./draft-editor.tsx";
import { LanguageChoice } from "./draft-toolbar.tsx";
import { draftStore, importDraft, openDraft } from "./drafts.ts";
import { LabDraft, useOwnSolution } from "./lab-draft.tsx";
import { languageOf } from "./languages.ts";
import { HIGHLIGHTING } from "./use-language.ts";
import "./editor.css";

function close(): void {
  uiStore.getState().codeOffer?.postpone();
  uiStore.setState({ editorOpen: false });
  draftStore.setState({ openedBeside: undefined });
}

export function EditorPanel(): ReactNode {
  const offer = useUi((state) => state.codeOffer);
  const session = useSession();
  const own = useOwnSolution();
  const openedBeside = useStore(draftStore, (drafts) => drafts.openedBeside);
  const solution = own?.reference === openedBeside ? undefined : own;
  const panel = usePanelFocus(close);
  useEffect(() => {
    keepParts("editor", "types", "sandbox");
    // Fetched now, so that the first Run is quick. A failure is reported then.
    void prefetchCode(() => import("virtual:sandbox-script"));
  }, []);
  // An attribute of the root, because with `:has()` every change of the page would restyle all of it.
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute("data-code-offer", offer !== null);
    return () => document.documentElement.removeAttribute("data-code-offer");
  }, [offer]);
  /** On a small screen the editor covers the run. */
  const makeRoom = (): void => {
    if (panel.current !== null && getComputedStyle(panel.current).position === "fixed") close();
  };
  return (
    <aside
      className="side-panel editor"
      ref={panel}
      tabIndex={-1}
      aria-label="Code editor"
      // Before CodeMirror, which would insert the files as text.
      onDropCapture={(event) => onFileDrag(session, event.nativeEvent)}
    >
      <header className="control-row editor-bar">
        <h2>{offer === null ? "Edit code" : "Run this code?"}</h2>
        {offer === null && solution === undefined && <LanguageChoice />}
        {offer === null && solution !== undefined && (
          <Button onPress={() => openDraft(draftStore.getState().open)}>Other files</Button>
        )}
        <IconButton label="Close the editor" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      {offer !== null ? (
        <Review key={offer.reference} offer={offer} onStarted={makeRoom} />
      ) : solution === undefined ? (
        <DraftEditor onStarted={makeRoom} />
      ) : (
        <LabDraft solution={solution} onStarted={makeRoom} />
      )}
    </aside>
  );
}

function Review({
  offer,
  onStarted,
}: {
  readonly offer: CodeOffer;
  readonly onStarted: () => void;
}): ReactNode {
  const fileName = fileNameOf(offer.reference);
  const text = decodeBytes(storedBytes(offer.reference) ?? new Uint8Array());
  const decide = (isApproved: boolean): void => {
    // An approved lab file is followed by the offer of its solution.
    const isLab = isLabFile(fileName);
    const own = findOwnSolution(offer.reference);
    if (own === undefined && (!isLab || !isApproved)) importDraft(fileName, text);
    offer.decide(isApproved);
    if (own !== undefined && !isApproved) {
      close();
      changeProgress(own.id, { language: own.language });
      openLabs({ id: own.id });
    }
    if (isApproved && !isLab) onStarted();
  };
  return (
    <>
      <p className="editor-note">
        This run contains code, <span className="data">{fileName}</span>, which has not run yet. It would run
        in a sandbox without access to the network or to your browser’s storage. Its results are only as
        trustworthy as its author.
      </p>
      <CodeView text={text} label={`Code of ${fileName}`} language={HIGHLIGHTING[languageOf(fileName)]} />
      <footer className="control-row editor-bar">
        <Button variant="primary" onPress={() => decide(true)}>
          Run this code
        </Button>
        <Button onPress={() => decide(false)}>Edit without running</Button>
      </footer>
    </>
  );
}
