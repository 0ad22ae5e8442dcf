/** The Playground's console. Its entries can be selected, and it offers what to enter next. */

import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { entriesOfPaste } from "#elixir/console/pasted-transcript.ts";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { useMessageCounts } from "../../parts/messages/use-exchanges.ts";
import { Button } from "../../parts/widgets/button.tsx";
import { uiStore, useRunState, useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { setPage } from "../../state/ui-store.ts";
import { handleConsoleKey } from "../console/console-keys.ts";
import { consoleStore } from "../console/console-store.ts";
import { evaluateAtEnd, returnToEnd } from "../console/give-input.ts";
import { runOnLandingRun } from "../console/landing-console.ts";
import { LineReview, visible } from "../console/line-review.tsx";
import { NodePicker } from "../console/node-picker.tsx";
import { Prompt } from "../console/prompt.tsx";
import { Status, useSpokenAnswer } from "../console/status.tsx";
import { Line, Transcript } from "../console/transcript.tsx";
import { EnlargeButton } from "./enlarge.tsx";
import { type EntryGroup, showsNewestEntry, sinceClear } from "./entry-groups.ts";
import { playgroundStore, withdrawEarlier } from "./playground-store.ts";
import { previewOf, type RecordedInput, repeatLabel } from "./recorded-inputs.ts";
import { repeatStore } from "./repeat-inputs.ts";
import { asksToRecompile, entriesForPlatform, recompile, runAgain, untilConsoleIsReady } from "./use-runs.ts";

const PROMPT = "iex>";

/** As in iex, it names its node only if there are others to tell it from. */
const promptOf = ({ node, nodes }: ConsoleAssigns): string => (nodes.length > 1 ? `iex(${node})>` : PROMPT);

interface ConsoleCardProps {
  readonly assigns: ConsoleAssigns;
  readonly groups: readonly EntryGroup[];
  readonly selected: EntryGroup | undefined;
  readonly select: (group: EntryGroup) => void;
}

export function ConsoleCard(props: ConsoleCardProps): ReactNode {
  const { assigns } = props;
  const session = useSession();
  const field = useRef<HTMLTextAreaElement>(null);
  const offer = useUi((state) => state.lineOffer);
  const isAskedFor = useUi((state) => state.consoleOpen && state.lineOffer === null);
  const repeating = useStore(repeatStore, (state) => state.opened);
  const isRepeating = useRunState(({ opened }) => opened === repeating);
  const isBehind = !showsNewestEntry(assigns, session.client.inputs());
  const { spoken, listen } = useSpokenAnswer(assigns, isBehind, isRepeating);
  // The console's key, its menu entry and the approval of a link lead here.
  useEffect(() => {
    if (!isAskedFor) return;
    uiStore.setState({ consoleOpen: false });
    // On a touch screen, the prompt's keyboard would cover the picture.
    (matchMedia("(pointer: fine)").matches ? field.current : field.current?.closest("aside"))?.focus();
  }, [isAskedFor]);
  const run = async (texts: readonly string[]): Promise<boolean> => {
    if (!(await untilConsoleIsReady(session))) return false;
    const onPlatform = entriesForPlatform(texts);
    if (onPlatform !== undefined) return runOnLandingRun(session, onPlatform);
    listen();
    const { earlier } = playgroundStore.getState().lastRun;
    const isGiven = await evaluateAtEnd(session, assigns.node, texts);
    if (isGiven) withdrawEarlier(earlier);
    return isGiven;
  };
  const onKeyDown = (event: KeyboardEvent): void => handleConsoleKey(event, session, assigns, field.current);
  if (offer !== null) return <WaitingEntries inputs={[]} />;
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: it only sees the keys of the controls inside
    <aside className="console card playground-card" tabIndex={-1} aria-label="Console" onKeyDown={onKeyDown}>
      <Transcript assigns={assigns} newest={props.groups.at(-1)?.id}>
        <Entries {...props} />
      </Transcript>
      {/* An entry that the run was rewound into has its answer already. */}
      {assigns.laterLines?.length ? (
        <Rewound field={field} />
      ) : (
        <Status assigns={assigns} elixirNote="" field={field} />
      )}
      {!isRepeating && <Suggestions {...{ assigns, field }} />}
      <Prompt
        field={field}
        node={assigns.node}
        label={promptOf(assigns)}
        isQuiet
        onRun={(text) => (asksToRecompile(text) ? recompile(session) : run(entriesOfPaste(text)))}
      >
        {assigns.nodes.length > 1 && <NodePicker assigns={assigns} />}
      </Prompt>
      <EnlargeButton pane="console" />
      <p className="visually-hidden" role="status">
        {spoken}
      </p>
    </aside>
  );
}

function Rewound({ field }: Pick<SuggestionsProps, "field">): ReactNode {
  const session = useSession();
  const goBack = (): void => {
    field.current?.closest("aside")?.focus();
    void returnToEnd(session);
  };
  return (
    <div className="console-bar console-status">
      <p role="status">The run is rewound.</p>
      <Button onPress={goBack}>Back to now</Button>
    </div>
  );
}

function Entries({ assigns, groups, selected, select }: ConsoleCardProps): ReactNode {
  const { node } = assigns;
  const counts = useMessageCounts();
  const show = (group: EntryGroup): void => {
    select(group);
    setPage(uiStore, "supervision");
  };
  return sinceClear(groups).map((group) => {
    const { id, entry, lines, isLater } = group;
    const isSelected = entry !== undefined && group === selected;
    return (
      <div key={id} className="playground-entry" data-selected={isSelected} data-later={isLater}>
        {entry && (
          <button type="button" className="bare-button" aria-pressed={isSelected} onClick={() => show(group)}>
            <Line {...entry} prompt={promptOf(assigns)} isRemote={entry.node !== node} />
            <span className="playground-count">{counts[id]}</span>
          </button>
        )}
        {lines.map((line) => (
          <Line key={line.id} {...line} isRemote={line.node !== node} />
        ))}
      </div>
    );
  });
}

interface SuggestionsProps {
  readonly assigns: ConsoleAssigns;
  readonly field: RefObject<HTMLTextAreaElement | null>;
}

/** A suggestion has sample arguments, so it goes into the prompt. */
function Suggestions({ assigns: { suggestions = [] }, field }: SuggestionsProps): ReactNode {
  const session = useSession();
  const earlier = useStore(playgroundStore, (state) => state.lastRun.earlier);
  const isTyping = useStore(consoleStore, (state) => state.draft !== "");
  const suggest = (draft: string): void => {
    consoleStore.setState({ draft });
    field.current?.focus();
  };
  if (isTyping || earlier.length + suggestions.length === 0) return null;
  return (
    <section className="playground-suggestions" aria-label="Suggestions">
      {earlier.length > 0 && (
        <Button hint={earlier.map(previewOf).join("\n")} onPress={() => void runAgain(session, earlier)}>
          {repeatLabel(earlier)}
        </Button>
      )}
      {suggestions.map((text) => (
        <Button key={text} onPress={() => suggest(text)}>
          <code>{text}</code>
        </Button>
      ))}
    </section>
  );
}

/** The console before its run: the entries and faults that will follow the code, or lines that need an approval of their own. */
export function WaitingEntries({ inputs }: { readonly inputs: readonly RecordedInput[] }): ReactNode {
  const lines = inputs.map(
    (input) => (input.action.kind === "console" ? `${PROMPT} ` : "") + previewOf(input),
  );
  const offer = useUi((state) => state.lineOffer);
  return (
    <aside className="console card playground-card" aria-label="Console" data-review={offer !== null}>
      {offer !== null && <LineReview offer={offer} />}
      {offer === null && inputs.length > 0 && (
        <section
          className="console-scroll playground-waiting"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
          tabIndex={0}
          aria-label="Entries that will run"
        >
          <p className="console-hint">These steps run after the code:</p>
          <pre>{visible(lines.join("\n"))}</pre>
        </section>
      )}
    </aside>
  );
}
