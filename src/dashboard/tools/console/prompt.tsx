/**
 * The field in which an entry is typed, with history and completion.
 *
 * Invariant: a second Tab in a row always leaves the field, and so does one with nothing to complete.
 */
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useCallback,
  useEffect,
  useId,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import { useStore } from "zustand";
import type { Completions } from "#beam/world/console.ts";
import { isIncomplete } from "#elixir/console/incomplete.ts";
import { entriesOfPaste } from "#elixir/console/pasted-transcript.ts";
import { Button, IconButton } from "../../parts/widgets/button.tsx";
import { Icon } from "../../parts/widgets/icon.tsx";
import { useSession } from "../../state/session-context.tsx";
import { consoleStore } from "./console-store.ts";
import { readHistory } from "./history.ts";

const CHOICES_SHOWN_MAX = 200;
/** So few always fit without scrolling. */
const CHOICES_UNCOUNTED_MAX = 3;
const KEYS_HINT =
  "Enter runs a complete entry, and Shift+Enter adds a line. The up and down arrows recall entries. Tab completes, and a second Tab moves on.";

interface PromptProps {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly node: string;
  readonly label: string;
  /** For a page that has another Run button. */
  readonly isQuiet?: boolean;
  /** Further controls of its row. */
  readonly children?: ReactNode;
  /** Resolves to false when the entry was refused. */
  readonly onRun: (text: string) => Promise<boolean>;
}

export function Prompt(props: PromptProps): ReactNode {
  const { field, label, isQuiet, children } = props;
  const id = useId();
  const editing = useEditing(props);
  const { draft, completions, setCaret } = editing;
  return (
    <>
      <Choices completions={completions} onChoose={editing.choose} />
      <div className="console-bar console-prompt">
        <label htmlFor={id}>
          <span className="visually-hidden">Elixir entry </span>
          {label}
        </label>
        <textarea
          id={id}
          ref={field}
          rows={draft.split("\n").length}
          value={draft}
          title={KEYS_HINT}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          onChange={({ currentTarget }) => {
            consoleStore.setState({ draft: currentTarget.value });
            setCaret(currentTarget.selectionEnd);
          }}
          onSelect={({ currentTarget }) => setCaret(currentTarget.selectionEnd)}
          onKeyDown={editing.onKeyDown}
        />
        <span className="console-touch">
          <IconButton
            label="Previous entry"
            icon={<Icon name="chevronUp" />}
            onPress={() => editing.recall(-1)}
          />
        </span>
        {children}
        <Button variant={isQuiet ? "plain" : "primary"} onPress={() => void editing.run()}>
          {isQuiet ? "Enter" : "Run"}
        </Button>
      </div>
    </>
  );
}

function useEditing({ field, node, onRun }: PromptProps) {
  const draft = useStore(consoleStore, (state) => state.draft);
  const [caret, setCaret] = useState(0);
  const { known, shown, ask } = useCompletion(node, draft.slice(0, caret));
  const wasTab = useRef(false);
  const write = (before: string, after = ""): void => {
    flushSync(() => consoleStore.setState({ draft: before + after }));
    field.current?.focus();
    field.current?.setSelectionRange(before.length, before.length);
    setCaret(before.length);
  };
  const recall = useRecall(draft, write);
  /** The user may have typed on while the worker answered. */
  const insert = (rest: string): void => {
    if (rest !== "" && consoleStore.getState().draft === draft)
      write(draft.slice(0, caret) + rest, draft.slice(caret));
  };
  const choose = async (choice: string): Promise<void> => {
    const { prefix } = known ?? (await ask());
    if (choice.startsWith(prefix)) insert(choice.slice(prefix.length));
  };
  const run = async (): Promise<void> => {
    write(draft.trim() === "" ? draft : "");
    if (draft.trim() === "" || (await onRun(draft))) return;
    if (consoleStore.getState().draft === "") write(draft);
  };
  const complete = async (): Promise<void> => insert(commonRest(known ?? (await ask())));
  const actionOf = (event: KeyboardEvent<HTMLTextAreaElement>): (() => unknown) | undefined => {
    const { key, shiftKey, ctrlKey, metaKey, altKey, currentTarget } = event;
    if (event.nativeEvent.isComposing || shiftKey || altKey) return undefined;
    if (key === "Enter")
      return ctrlKey || metaKey || !isIncomplete(entriesOfPaste(draft).at(-1) ?? "") ? run : undefined;
    if (key === "Tab") return wasTab.current || known?.choices.length === 0 ? undefined : complete;
    const { selectionStart, selectionEnd } = currentTarget;
    if (key === "ArrowUp" && (isRecalled(draft, caret) || !draft.slice(0, selectionStart).includes("\n")))
      return () => recall(-1);
    if (key === "ArrowDown" && !draft.slice(selectionEnd).includes("\n")) return () => recall(1);
    return undefined;
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const action = actionOf(event);
    wasTab.current = event.key === "Tab";
    if (action === undefined) return;
    event.preventDefault();
    action();
  };
  return { draft, completions: shown, setCaret, choose, run, recall, onKeyDown };
}

/** The arrow goes on through the history from an entry of several lines, until the user moves the caret into it. */
function isRecalled(draft: string, caret: number): boolean {
  return caret === draft.length && readHistory().includes(draft);
}

/** The history has each entry once, so the text in the field says where in it the user is. Any other text is kept for the way back. */
function useRecall(draft: string, write: (text: string) => void): (step: -1 | 1) => void {
  const typed = useRef("");
  return (step) => {
    const history = readHistory();
    const at = history.indexOf(draft);
    if (at < 0) typed.current = draft;
    const next = [...history, typed.current][(at < 0 ? history.length : at) + step];
    if (next !== undefined) write(next);
  };
}

interface ChoicesProps {
  readonly completions: Completions;
  readonly onChoose: (choice: string) => unknown;
}

function Choices({ completions: { prefix, choices }, onChoose }: ChoicesProps): ReactNode {
  const others = choices.filter((choice) => choice !== prefix);
  if (others.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and is one stop for the keyboard instead of hundreds
    <section className="console-choices" tabIndex={0} aria-label="Completions">
      {others.length > CHOICES_UNCOUNTED_MAX ? (
        <span className="console-hint">{others.length} names:</span>
      ) : null}
      {others.slice(0, CHOICES_SHOWN_MAX).map((choice) => (
        <button
          key={choice}
          type="button"
          className="link-button"
          tabIndex={-1}
          onClick={() => onChoose(choice)}
        >
          {choice}
        </button>
      ))}
      {others.length > CHOICES_SHOWN_MAX ? (
        <span className="console-hint">and {others.length - CHOICES_SHOWN_MAX} more</span>
      ) : null}
    </section>
  );
}

// The names that can end the text before the caret. They are asked for as the user types, because a phone has no Tab key.

const NONE: Completions = { prefix: "", choices: [] };
const TYPING_PAUSE_MS = 120;

const endsInName = (text: string): boolean => /[\w.?!]$|(?<![\w"]):$/.test(text);

/** What all choices have in common beyond the prefix. */
function commonRest({ prefix, choices }: Completions): string {
  const [first = "", last = ""] = [choices[0], choices.at(-1)];
  let length = prefix.length;
  while (length < first.length && first[length] === last[length]) length++;
  return first.slice(prefix.length, length);
}

interface Completion {
  /** Undefined until the worker has answered for this very text. */
  readonly known: Completions | undefined;
  /** The latest answer, which is drawn meanwhile so that the list does not flicker. */
  readonly shown: Completions;
  readonly ask: () => Promise<Completions>;
}

function useCompletion(node: string, before: string): Completion {
  const session = useSession();
  const [answer, setAnswer] = useState({ before: "", completions: NONE });
  const ask = useCallback(async () => {
    const reply = await session.console.completeEntry(node, before);
    const completions = reply.ok ? reply.value : NONE;
    setAnswer({ before, completions });
    return completions;
  }, [session, node, before]);
  const isWanted = endsInName(before);
  useEffect(() => {
    if (!isWanted) return setAnswer({ before: "", completions: NONE });
    const timer = setTimeout(ask, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [ask, isWanted]);
  if (!isWanted) return { known: NONE, shown: NONE, ask };
  return { known: answer.before === before ? answer.completions : undefined, shown: answer.completions, ask };
}
