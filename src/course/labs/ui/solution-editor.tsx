/** The student's code, with the language choice, Reset and Open. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import type { LabInfo, LabLanguage } from "#analysis/labs/results.ts";
import { pluralize } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import {
  changeProgress,
  forget,
  keep,
  keepDraft,
  keptStore,
  namesOf,
  recordOf,
} from "#dashboard/state/saved/lab-storage.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { CodeView, type Place } from "#dashboard/tools/editor/code-view.tsx";
import { errorLinesOf } from "#dashboard/tools/editor/error-places.ts";
import { ErrorText } from "#dashboard/tools/editor/error-text.tsx";
import { useLanguage } from "#dashboard/tools/editor/use-language.ts";
import { LANGUAGES, solutionName } from "./lab-library.ts";
import { OpenFileButton, replaceDraft } from "./open-file.tsx";

interface SolutionProps {
  readonly info: LabInfo;
  readonly language: LabLanguage;
  readonly text: string;
  /** Why this very text could not be checked. */
  readonly error: string | undefined;
  /** Why this very text failed, which may name a line. */
  readonly cause: string | undefined;
  readonly onCheck: () => void;
}

export function languagesOf({ starters }: LabInfo): readonly LabLanguage[] {
  return (Object.keys(LANGUAGES) as LabLanguage[]).filter((language) => starters[language] !== undefined);
}

function Toolbar({ info, language, text }: SolutionProps): ReactNode {
  const starter = info.starters[language] ?? "";
  return (
    <div className="control-row editor-bar">
      <fieldset className="lab-languages" aria-label="Language">
        {languagesOf(info).map((one) => (
          <Button
            key={one}
            pressed={one === language}
            onPress={() => changeProgress(info.id, { language: one })}
          >
            {LANGUAGES[one].title}
          </Button>
        ))}
      </fieldset>
      <Button
        disabled={text === starter}
        onPress={() => replaceDraft(info, language, starter, "was reset to the starter")}
      >
        Reset
      </Button>
      <OpenFileButton label="Open file…" info={info} />
    </div>
  );
}

/** Each language gets a new editor, but the toolbar stays, so that its buttons keep the focus. */
export function SolutionEditor(props: SolutionProps): ReactNode {
  return (
    <section className="card lab-editor" aria-label="Your solution">
      <Toolbar {...props} />
      <Draft key={props.language} {...props} />
    </section>
  );
}

function Draft({ info, language, text, error, cause, onCheck }: SolutionProps): ReactNode {
  const fileName = solutionName(info.id, language);
  const { language: support, languageStatus } = useLanguage(fileName);
  const [place, setPlace] = useState<Place>();
  const problem = error ?? cause;
  const lines = useMemo(
    () => (problem === undefined ? [] : errorLinesOf({ fileName, text }, problem)),
    [fileName, text, problem],
  );
  const marks = useMemo(
    () => lines.flatMap((line) => (line.place?.label.startsWith(`${fileName}:`) ? line.place : [])),
    [lines, fileName],
  );
  const end = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (error !== undefined) end.current?.scrollIntoView({ block: "nearest" });
  }, [error]);
  return (
    <>
      <SpareDrafts id={info.id} language={language} text={text} />
      <CodeView
        text={text}
        label={`Code of ${fileName}`}
        language={support}
        marks={marks}
        place={place}
        onChange={(changed) => changed !== text && keepDraft(info.id, language, changed)}
        onRun={onCheck}
      />
      {(error !== undefined || marks.length > 0) && (
        <ErrorText lines={lines} goTo={(line) => setPlace({ line })} />
      )}
      <p className="editor-note hint" ref={end}>
        {languageStatus}
      </p>
    </>
  );
}

interface SpareDraftsProps {
  readonly id: string;
  readonly language: LabLanguage;
  readonly text: string;
}

/** Other code for this lab from a progress file or another tab. Switching exchanges the two drafts, each with its last Check. */
export function SpareDrafts({ id, language, text }: SpareDraftsProps): ReactNode {
  const kept = useStore(keptStore);
  return namesOf(kept, "spare").map((name) => {
    const spare = recordOf(kept, "spare", name);
    if (spare === undefined || !name.startsWith(`${id}.${language}.`)) return null;
    const checked = recordOf(kept, "checked", `${id}.${language}`);
    const ofSpare = checked?.code === spare.text ? checked : spare.checked;
    const lines = pluralize(spare.text.trimEnd().split("\n").length, "line");
    const score = ofSpare?.code === spare.text ? ` That draft scored ${ofSpare.result.score} of 100.` : "";
    const swap = (): void => {
      keep("spare", name, { text, checked: checked === ofSpare ? undefined : checked });
      keepDraft(id, language, spare.text);
      if (ofSpare === undefined) forget("checked", `${id}.${language}`);
      else keep("checked", `${id}.${language}`, ofSpare);
    };
    const discard = (): void => {
      forget("spare", name);
      addNotice(uiStore, "info", `The other draft ${name} was discarded.`, {
        label: "Undo",
        press: () => keep("spare", name, spare),
      });
    };
    return (
      <p key={name} className="callout callout-warning control-row labs-warning">
        <span>{`A progress file or a second tab left you with another draft, of ${lines}.${score}`}</span>
        <Button onPress={swap}>Switch drafts</Button>
        <Button onPress={discard}>Discard the other</Button>
      </p>
    );
  });
}
