/**
 * The command palette: one field, and below it everything that can be done now. Typing narrows, and adds passages
 * of the course and the manual; arrows choose, and Enter does it.
 *
 * Invariants
 * - The field keeps the focus; the chosen line is told to a screen reader (combobox with a listbox, ARIA 1.2).
 * - It closes before the command runs, so the command finds the page as it was left.
 */

import { type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from "react";
import { useSession } from "../shell/session-context.tsx";
import { runStore, uiStore } from "../state/hooks.ts";
import { counted } from "../widgets/words.ts";
import { useButtonCommands } from "./button-commands.ts";
import { type Command, commandsOf, listPlacesFirst, needsDashboard, typedCommands } from "./command.ts";
import { useFetchedCommands } from "./fetched-commands.ts";
import { closePalette, firstText } from "./open-palette.ts";
import { usePaletteFrame } from "./palette-frame.ts";
import { useResults } from "./text-results.ts";
import "./palette.css";

export function PaletteDialog() {
  const session = useSession();
  const frame = usePaletteFrame();
  const listId = useId();
  const [text, setText] = useState(firstText.getState);
  useEffect(() => firstText.setState("", true), []);
  const [chosen, setChosen] = useState(0);
  const context = useMemo(() => ({ session, runStore, uiStore }), [session]);
  const fetched = useFetchedCommands();
  const buttons = useButtonCommands();
  const all = useMemo(() => [...commandsOf(context), ...buttons, ...fetched], [context, buttons, fetched]);
  const results = useResults(all, text);
  const found =
    text.trim() === "" ? listPlacesFirst(results.found, context) : [...typedCommands(text), ...results.found];
  const run = (command: Command | undefined) => {
    if (command === undefined) return;
    frame.ref.current?.close();
    closePalette();
    if (needsDashboard(command)) uiStore.setState({ course: null });
    void command.run(context);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const next = stepped(event.key, chosen, found.length);
    if (event.key === "Enter") run(found[chosen]);
    else if (next !== undefined) setChosen(next);
    else return;
    event.preventDefault();
  };
  return (
    <dialog {...frame} aria-label="Command palette">
      <input
        className="palette-field"
        type="text"
        role="combobox"
        aria-label="Command"
        aria-expanded="true"
        aria-controls={listId}
        aria-activedescendant={found.length === 0 ? undefined : `${listId}-${chosen}`}
        placeholder="Search pages, scenarios, commands, the course and the manual"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
          setChosen(0);
        }}
        onKeyDown={onKeyDown}
      />
      <div id={listId} className="palette-list" role="listbox" aria-label="Commands">
        {found.map((command, index) => (
          <CommandLine
            key={command.id}
            id={`${listId}-${index}`}
            command={command}
            isChosen={index === chosen}
            onChoose={() => run(command)}
          />
        ))}
      </div>
      <p className="palette-count" role="status">
        {statusOf(found.length, text, results.state)}
      </p>
    </dialog>
  );
}

function statusOf(count: number, text: string, state: "ready" | "loading" | "failed"): string {
  if (count === 0 && state === "loading") return "Searching …";
  const found = count === 0 ? `No results for “${text}”.` : counted(count, "result");
  return state === "failed" ? `${found} (The text of the course and the manual could not be loaded.)` : found;
}

interface CommandLineProps {
  readonly id: string;
  readonly command: Command;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function CommandLine({ id, command, isChosen, onChoose }: CommandLineProps) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isChosen) line.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the field above takes the keys for all lines.
    // biome-ignore lint/a11y/useFocusableInteractive: a listbox of a combobox is walked from its field.
    <div
      ref={line}
      id={id}
      className="palette-line"
      role="option"
      aria-selected={isChosen}
      title={command.description}
      onClick={onChoose}
    >
      <span className="palette-group">{command.group}</span>
      <span className="palette-text">
        {command.text}
        {command.description === undefined ? null : <small aria-hidden="true">{command.description}</small>}
        {command.excerpt === undefined ? null : (
          <small className="palette-excerpt">
            {/* biome-ignore lint/suspicious/noArrayIndexKey: the parts of an excerpt have no identity. */}
            {command.excerpt.map(({ text, isMatch }, i) => (isMatch ? <mark key={i}>{text}</mark> : text))}
          </small>
        )}
      </span>
      {command.face === undefined ? null : <kbd>{command.face}</kbd>}
    </div>
  );
}

/** The option index that this key moves to; undefined if the list does not handle the key. */
function stepped(key: string, chosen: number, count: number): number | undefined {
  const last = Math.max(0, count - 1);
  switch (key) {
    case "ArrowDown":
      return chosen >= last ? 0 : chosen + 1;
    case "ArrowUp":
      return chosen <= 0 ? last : chosen - 1;
    case "PageDown":
      return Math.min(last, chosen + 10);
    case "PageUp":
      return Math.max(0, chosen - 10);
    default:
      return undefined;
  }
}
