/**
 * The editor for a user's own agents, beside their page. It stays mounted while Run opens the next run, to keep the cursor and the
 * undo history.
 *
 * Invariant: the code of a run that a link or a journal opens never overwrites a draft (a file that the user is editing).
 */

import { type ReactNode, useEffect, useLayoutEffect, useState } from "react";
import { useStore } from "zustand";
import { keepParts } from "#worker/keep-offline.ts";
import type { MenuGroup } from "../../parts/aria/menu.tsx";
import { MenuButton } from "../../parts/aria/menu-button.tsx";
import { uiStore, useRunState } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { onFileDrag } from "../opening/file-drop.ts";
import { AGENT_TEMPLATES } from "../opening/templates.ts";
import { Draft } from "./draft-editor.tsx";
import { discardDraft, downloadDraft } from "./draft-toolbar.tsx";
import { draftStore, openDraftOfRun, requestRun, templateOf } from "./drafts.ts";
import { LabDraft, useOwnSolution } from "./lab-draft.tsx";
import "./editor.css";
import "./code-beside-page.css";

function exampleGroups(): readonly MenuGroup[] {
  const entries = AGENT_TEMPLATES.map(({ id, text, description }) => ({
    title: text,
    description,
    run: () => requestRun(id),
  }));
  return [{ title: "Examples", entries }];
}

function fileGroups(): readonly MenuGroup[] {
  const { open, files } = draftStore.getState();
  const template = templateOf(open);
  const reset = {
    title: "Reset",
    description: "Go back to the example's code",
    isDisabled: template === files[open],
    run: () => discardDraft(open),
  };
  const entries = [
    { title: "Download", description: "Save it on this computer", run: () => downloadDraft(open) },
    ...(template === undefined ? [] : [reset]),
    {
      title: "Other files…",
      description: "Your drafts and all templates, in the editor",
      run: () => uiStore.setState({ editorOpen: true }),
    },
  ];
  return [{ title: open, entries }];
}

/** Scrolls to the top when a run starts, because in a narrow window the editor is below the page. */
function showPage(): void {
  document.getElementById("page")?.scrollTo(0, 0);
}

function DraftOfRun(): ReactNode {
  const code = useRunState((state) => state.code);
  const { open, files } = useStore(draftStore);
  const [hasDraft, setHasDraft] = useState(false);
  useLayoutEffect(() => {
    if (code !== undefined) openDraftOfRun(code);
    setHasDraft(true);
  }, [code]);
  const menus = (
    <>
      <MenuButton label="Examples" groups={exampleGroups} />
      <MenuButton label={open} groups={fileGroups} />
    </>
  );
  return (
    hasDraft && (
      <Draft key={open} fileName={open} text={files[open] ?? ""} onStarted={showPage} menus={menus} />
    )
  );
}

export function CodeBesidePage(): ReactNode {
  const session = useSession();
  const solution = useOwnSolution();
  useEffect(() => keepParts("editor", "types", "sandbox"), []);
  return (
    <section
      className="card code-beside-page"
      aria-label="Code"
      // The capture phase handles a drop before CodeMirror does, which would insert the files as text.
      onDropCapture={(event) => onFileDrag(session, event.nativeEvent)}
    >
      {solution === undefined ? <DraftOfRun /> : <LabDraft solution={solution} onStarted={showPage} />}
    </section>
  );
}
