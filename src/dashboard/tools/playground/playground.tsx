/** The Playground: the editor and the console, beside the open page of their run. */

import { type ComponentType, createContext, type ReactNode, use, useEffect, useMemo, useState } from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { isSessionRun } from "#worker/session-file.ts";
import type { PageProps } from "../../page.ts";
import { ConnectionPanel } from "../../parts/connection-panel.tsx";
import { EntryDiagram } from "../../parts/messages/entry-diagram.tsx";
import type { AnyPage } from "../../parts/use-page.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { approveLines } from "../../state/approved-lines.ts";
import { uiStore, useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import type { CodeOffer } from "../../state/ui-store.ts";
import { usePausedRun } from "../../state/use-paused-run.ts";
import { useConsoleView } from "../console/use-console-view.ts";
import { CodeView } from "../editor/code-view.tsx";
import { ELIXIR_LANGUAGE } from "../editor/elixir-language.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import { onFileDrag } from "../opening/file-drop.ts";
import { CodeCard } from "./code-card.tsx";
import { ConsoleCard, WaitingEntries } from "./console-card.tsx";
import { EnlargeButton, useEnlarged } from "./enlarge.tsx";
import { type EntryGroup, groupByEntry, withMissedInputs } from "./entry-groups.ts";
import { LivePicture } from "./live-picture.tsx";
import { draftOfRun, openCode, playgroundStore } from "./playground-store.ts";
import { entryTextsOf } from "./recorded-inputs.ts";
import { useLaterEntries } from "./use-later-entries.ts";
import { useRuns } from "./use-runs.ts";
import "../console/console.css";
import "../editor/editor.css";
import "./playground.css";

interface PlaygroundProps {
  /** The shell's open page. */
  readonly Page: ComponentType<{ readonly replacement?: AnyPage | undefined }>;
}

/** The id of the entry whose messages are drawn. */
const SelectedEntry = createContext<string | undefined>(undefined);

export function Playground({ Page }: PlaygroundProps): ReactNode {
  const session = useSession();
  const runs = useRuns();
  const { hidesPage, ...enlarged } = useEnlarged();
  const { isLive } = runs;
  const assigns = useConsoleView(false, isLive);
  const { groups, selected, select } = useEntries(assigns);
  const isPicture = useUi((state) => state.lens === "supervision");
  const isOpening = useUi((state) => state.playground === "opening");
  const offer = useUi(({ codeOffer }) =>
    codeOffer && isSessionRun({ code: codeOffer.reference }) ? codeOffer : null,
  );
  const lastRun = useStore(playgroundStore, (state) => state.lastRun);
  // While a link opens, the open file is not yet the link's.
  const isLinkOpening = isOpening && !runs.isStarting;
  useLaterEntries(isLive, runs.isStarting === true);
  useEffect(() => keepParts("playground", "editor", "console"), []);
  return (
    <div
      className="code-frame playground"
      {...enlarged}
      data-live={isLive}
      data-waiting={offer !== null || !(isLive || isOpening || runs.isStarting)}
      // Before CodeMirror, which would insert the files as text.
      onDropCapture={(event) => onFileDrag(session, event.nativeEvent)}
    >
      <div className="playground-work" role={hidesPage ? "main" : undefined}>
        {offer !== null && <Review key={offer.reference} offer={offer} />}
        {offer === null && isLinkOpening && <div className="card playground-card playground-code" />}
        {!isLinkOpening && <CodeCard {...{ runs, groups, selected, select }} />}
        {assigns === undefined ? (
          <WaitingEntries
            inputs={offer?.inputs ?? (isLinkOpening || lastRun.code !== "" ? [] : lastRun.entries)}
          />
        ) : (
          <ConsoleCard {...{ assigns, groups, selected, select }} />
        )}
      </div>
      {isLive ? (
        <SelectedEntry value={selected?.entry?.id}>
          <Page replacement={isPicture ? (Pictures as AnyPage) : undefined} />
        </SelectedEntry>
      ) : (
        <NoRun isStarting={offer === null && (isOpening || runs.isStarting === true)} />
      )}
    </div>
  );
}

/** The newest entry is selected, until the user chooses another. The next entry ends that choice. */
function useEntries(assigns: ConsoleAssigns | undefined) {
  const { lines, laterLines } = assigns ?? {};
  const inputs = useStore(playgroundStore, (state) => state.lastRun.entries);
  const groups = useMemo(
    () => withMissedInputs(groupByEntry(lines ?? [], laterLines ?? []), inputs),
    [lines, laterLines, inputs],
  );
  const newest = groups.findLast(({ entry }) => entry?.status !== "queued");
  const [choice, setChoice] = useState<{ readonly id: string; readonly newest: string | undefined }>();
  if (assigns === undefined && choice !== undefined) setChoice(undefined);
  const newestId = groups.at(-1)?.id;
  const chosen = choice?.newest === newestId ? groups.find(({ id }) => id === choice?.id) : undefined;
  const select = ({ id }: EntryGroup): void => setChoice({ id, newest: newestId });
  return { groups, selected: chosen ?? (laterLines?.length ? groups.at(-1) : newest), select };
}

function Pictures(props: PageProps<"supervision">): ReactNode {
  const entry = use(SelectedEntry);
  return (
    <div className="playground-pictures">
      <LivePicture {...props} entry={entry}>
        <EnlargeButton pane="processes" />
      </LivePicture>
      <section
        className="card playground-card playground-messages"
        aria-label="Messages of the selected entry"
      >
        {entry === undefined ? (
          <p className="playground-hint">Type Elixir into the console to see the messages that it causes.</p>
        ) : (
          <EntryDiagram entry={entry} />
        )}
        <EnlargeButton pane="messages" />
      </section>
    </div>
  );
}

function NoRun({ isStarting }: { readonly isStarting: boolean }): ReactNode {
  const isCovering = useUi(({ playground, codeOffer }) => playground === "draft" || codeOffer !== null);
  return (
    <main className="card playground-card" id="page" tabIndex={-1} aria-label="Processes">
      <p className="playground-hint" role="status">
        {isStarting || !isCovering ? "Starting Elixir…" : "Run the code to see its processes and messages."}
      </p>
      {isCovering ? <PausedRun /> : <ConnectionPanel />}
    </main>
  );
}

function PausedRun(): null {
  usePausedRun({ startsRuns: true });
  return null;
}

/** Shows the code of a link or journal until the user decides. One approval covers the entries listed below it too. */
function Review({ offer: { reference, inputs, nodes, decide } }: { readonly offer: CodeOffer }): ReactNode {
  const draft = useMemo(() => draftOfRun(reference, inputs), [reference, inputs]);
  // Both buttons go when they are pressed, so each passes the focus on.
  const approve = (): void => {
    approveLines(entryTextsOf(inputs));
    decide(true);
    uiStore.setState({ consoleOpen: true });
  };
  const edit = (): void => {
    // A notebook's entries are its cells, which are about to change.
    flushSync(() => openCode(NOTEBOOK_ENDING.test(draft.fileName) ? draft : { ...draft, inputs, nodes }));
    document.querySelector<HTMLElement>(".playground-code [role=textbox]")?.focus();
  };
  return (
    <section className="card playground-card playground-code" aria-label="Code to approve">
      <div className="control-row editor-bar">
        <Button variant="primary" onPress={approve}>
          Run this code
        </Button>
        <Button onPress={edit}>Edit without running</Button>
      </div>
      <p className="editor-note">
        <span className="data">{draft.fileName}</span> would run in a sandbox without network or storage. Its
        results are only as trustworthy as its author.
      </p>
      <CodeView text={draft.text} label={`Code of ${draft.fileName}`} language={ELIXIR_LANGUAGE} />
    </section>
  );
}
