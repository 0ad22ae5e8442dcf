/** The editor beside a run of the user's own lab solution. It edits the draft that the lab checks and hands in. */

import { type ReactNode, useMemo } from "react";
import { useStore } from "zustand";
import { fileNameOf } from "#beam/world/attachments.ts";
import { useRunState } from "../../state/hooks.ts";
import {
  findOwnSolution,
  hasUnsavedLabWork,
  keepDraft,
  keptStore,
  noteOwnSolution,
  type OwnSolution,
  recordOf,
} from "../../state/saved/lab-storage.ts";
import { unsavedStore } from "../../state/storage/stored-text.ts";
import { Draft } from "./draft-editor.tsx";
import type { Runner } from "./elixir-steps.ts";
import { repeatLabRun } from "./run-draft.ts";

/** Undefined unless the open run's code comes from a lab's draft in this browser. */
export function useOwnSolution(): OwnSolution | undefined {
  const code = useRunState((state) => state.code);
  return useMemo(() => (code === undefined ? undefined : findOwnSolution(code)), [code]);
}

interface LabDraftProps {
  readonly solution: OwnSolution;
  readonly onStarted: () => void;
}

export function LabDraft({ solution, onStarted }: LabDraftProps): ReactNode {
  const { id, language, reference } = solution;
  const name = `${id}.${language}`;
  const text = useStore(keptStore, (kept) => recordOf(kept, "draft", name)?.text ?? solution.text);
  const isUnsaved = useStore(unsavedStore, hasUnsavedLabWork);
  const runner = useMemo<Runner>(
    () => (session, code) => {
      noteOwnSolution(id, code.text);
      return repeatLabRun(session, code);
    },
    [id],
  );
  const save = (changed: string): void => {
    // The run may have been recognised only by the text that this edit replaces.
    noteOwnSolution(id, solution.text);
    keepDraft(id, language, changed);
  };
  return (
    <Draft
      key={name}
      fileName={fileNameOf(reference)}
      menus={<b className="editor-title">Your solution</b>}
      lab={{ save, runner, isUnsaved }}
      {...{ text, onStarted }}
    />
  );
}
