/** The Elixir console beside the dashboard. While lines from a link, journal or plan wait for approval, it shows those instead. */

import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import type { ConsoleAssigns } from "#worker/assigns/console.ts";
import { keepParts } from "#worker/keep-offline.ts";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { usePanelFocus } from "../../parts/widgets/panel-focus.ts";
import { bindToRun } from "../../state/bound-session.ts";
import { uiStore, useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { toggleConsole } from "../../state/ui-store.ts";
import { handleConsoleKey } from "./console-keys.ts";
import { evaluate } from "./give-input.ts";
import { LineReview } from "./line-review.tsx";
import { NodePicker } from "./node-picker.tsx";
import { Prompt } from "./prompt.tsx";
import { Status, useElixir, useSpokenAnswer } from "./status.tsx";
import { promptText, Transcript } from "./transcript.tsx";
import { useConsoleView } from "./use-console-view.ts";
import "./console.css";

const close = (): void => toggleConsole(uiStore);

export function ConsolePanel(): ReactNode {
  const session = useSession();
  const offer = useUi((state) => state.lineOffer);
  const [wantsExamples, setWantsExamples] = useState(false);
  const assigns = useConsoleView(wantsExamples);
  const panel = usePanelFocus(close, ".tools-button");
  const field = useRef<HTMLTextAreaElement>(null);
  const isPrompting = offer === null && assigns !== undefined;
  useEffect(() => keepParts("console"), []);
  // On a touch screen the keyboard would cover the examples. Under review, no stray key may press a button.
  useEffect(() => {
    (isPrompting && matchMedia("(pointer: fine)").matches ? field : panel).current?.focus();
  }, [isPrompting, panel]);
  const onKeyDown = (event: KeyboardEvent): void => handleConsoleKey(event, session, assigns, field.current);
  return (
    // biome-ignore lint/a11y/noNoninteractiveElementInteractions: it only sees the keys of the controls inside
    <aside
      className="console"
      ref={panel}
      tabIndex={-1}
      aria-label="Console"
      data-review={offer !== null}
      onKeyDown={onKeyDown}
    >
      <header className="console-bar">
        <h2>{offer === null ? "Console" : "Run this code?"}</h2>
        {isPrompting ? <NodePicker assigns={assigns} /> : null}
        {isPrompting && assigns.lines.length > 0 ? (
          <Button pressed={wantsExamples} onPress={() => setWantsExamples(!wantsExamples)}>
            Examples
          </Button>
        ) : null}
        <IconButton label="Close the console" shortcut="Esc" icon={<Icon name="close" />} onPress={close} />
      </header>
      {offer === null ? null : <LineReview offer={offer} />}
      {isPrompting ? <Shell assigns={assigns} field={field} onEntry={() => setWantsExamples(false)} /> : null}
    </aside>
  );
}

interface ShellProps {
  readonly assigns: ConsoleAssigns;
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly onEntry: () => void;
}

function Shell({ assigns, field, onEntry }: ShellProps): ReactNode {
  const session = useSession();
  const elixir = useElixir(assigns.node);
  const { spoken, listen } = useSpokenAnswer(assigns);
  const run = async (text: string): Promise<boolean> => {
    onEntry();
    listen();
    const bound = bindToRun(session);
    await elixir.settled;
    return evaluate(bound, assigns.node, text);
  };
  const runExample = (text: string): void => {
    // The button is about to go.
    (matchMedia("(pointer: fine)").matches ? field.current : field.current?.closest("aside"))?.focus();
    void run(text);
  };
  return (
    <>
      <Transcript assigns={assigns} onExample={runExample} />
      <Status assigns={assigns} elixirNote={elixir.note} field={field} />
      <Prompt
        field={field}
        node={assigns.node}
        label={promptText(assigns.node, assigns.nextNumber)}
        onRun={run}
      />
      <p className="visually-hidden" role="status">
        {spoken}
      </p>
    </>
  );
}
