/** The Elixir console beside the dashboard. While lines from a link, journal or plan wait for approval, it shows those instead. */
import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import type { ConsoleAssigns } from "../../host/assigns/console.ts";
import { keepParts } from "../../host/keep-offline.ts";
import { useSession } from "../shell/session-context.tsx";
import { runStore, uiStore, useRun, useRunState, useUi } from "../state/hooks.ts";
import { dropView } from "../state/run-store.ts";
import { toggleConsole } from "../state/ui-store.ts";
import { Button, IconButton } from "../widgets/button.tsx";
import { Icon } from "../widgets/icon.tsx";
import { usePanelFocus } from "../widgets/panel-focus.ts";
import { consoleStore } from "./console-store.ts";
import { evaluate, interrupt } from "./give-input.ts";
import { LineReview } from "./line-review.tsx";
import { Prompt } from "./prompt.tsx";
import { Status, useElixir, useSpokenAnswer } from "./status.tsx";
import { Transcript } from "./transcript.tsx";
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
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, target } = event;
    const isCopying =
      getSelection()?.toString() !== "" || field.current?.selectionStart !== field.current?.selectionEnd;
    if (key === "c" && ctrlKey && !isCopying && assigns?.isWaiting) void interrupt(session, assigns.node);
    // Text that is typed beside the field goes into it, and is no shortcut: K would kill a process.
    if (!/^\S$/u.test(key) || ctrlKey || metaKey || target instanceof HTMLSelectElement) return;
    event.stopPropagation();
    field.current?.focus();
  };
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

/** Mounts the view for as long as the console is open. */
function useConsoleView(examples: boolean): ConsoleAssigns | undefined {
  const { console: worker } = useSession();
  const node = useStore(consoleStore, (state) => state.node);
  const isLive = useRun(() => true);
  useEffect(() => {
    if (isLive) void worker.mount({ view: "console", params: { node, examples } });
  }, [worker, isLive, node, examples]);
  useEffect(
    () => () => {
      void worker.unmount("console");
      dropView(runStore, "console");
    },
    [worker],
  );
  return useRunState((state) => state.assigns.console);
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
    await elixir.settled;
    return evaluate(session, assigns.node, text);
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
      <Prompt field={field} node={assigns.node} number={assigns.nextNumber} onRun={run} />
      <p className="visually-hidden" role="status">
        {spoken}
      </p>
    </>
  );
}

function NodePicker({ assigns: { node, nodes } }: { readonly assigns: ConsoleAssigns }): ReactNode {
  return (
    <select
      aria-label="Node"
      value={node}
      onChange={({ currentTarget }) => consoleStore.setState({ node: currentTarget.value })}
    >
      {nodes.map(({ name, status }) => (
        <option key={name} value={name}>
          {status === "up" ? name : `${name} (${status})`}
        </option>
      ))}
    </select>
  );
}
