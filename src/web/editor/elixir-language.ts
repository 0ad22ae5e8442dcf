/**
 * Elixir in CodeMirror: its tokens, and the closing brackets and quotes that typing adds.
 *
 * Invariant: a person who also types the closers and the indentation gets the same text as one who leaves them to the editor.
 */

import { getIndentation } from "@codemirror/language";
import {
  type EditorState,
  type Extension,
  MapMode,
  Prec,
  StateEffect,
  StateField,
  type TransactionSpec,
} from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { closersAt, ELIXIR_TOKENS } from "./elixir-tokens.ts";

/** The positions of an opener, and of the closer that the editor has added for it. */
interface Pair {
  readonly open: number;
  readonly close: number;
}

const DELIMITER = /^[()[\]{}"]$/;
/** A closer is added only before these. Before anything else, the person may be about to enclose it. */
const CLOSES_BEFORE = /^[\s)\]}",]?$/;

const addPair = StateEffect.define<Pair>();

/** The pairs around the cursor whose closers have not been typed, innermost last. */
const OPEN_PAIRS = StateField.define<readonly Pair[]>({
  create: () => [],
  update(pairs, { changes, effects, newSelection: { main } }) {
    const moved = pairs.flatMap((pair) => {
      const [open, close] = [pair.open, pair.close].map((at) => changes.mapPos(at, 1, MapMode.TrackAfter));
      return open != null && close != null && open < main.head && main.head <= close ? { open, close } : [];
    });
    return [...moved, ...effects.flatMap((effect) => (effect.is(addPair) ? effect.value : []))];
  },
});

const setTypesIndentation = StateEffect.define<boolean>();

/** Whether the person types each line's indentation, although the editor has already added it. */
const TYPES_INDENTATION = StateField.define<boolean>({
  create: () => false,
  update: (value, { effects }) => effects.find((effect) => effect.is(setTypesIndentation))?.value ?? value,
});

/**
 * For the first character of a line. Spaces that exactly double the editor's indentation show that the person types it, and
 * from then on their spaces replace the editor's, until they begin a line without any.
 */
function withoutDoubledIndentation(state: EditorState, at: number): TransactionSpec | undefined {
  const { from, to } = state.doc.lineAt(at);
  if (!/^ +$/.test(state.sliceDoc(from, at)) || !/^[)\]}"]*$/.test(state.sliceDoc(at, to))) return undefined;
  const added = getIndentation(state, from) ?? 0;
  const typed = at - from - added;
  // In a heredoc, further spaces are usual.
  const isDoubled = typed === added && !/^("""|''')$/.test(closersAt(state.doc, at)[0] ?? "");
  if (typed > 0 && (isDoubled || state.field(TYPES_INDENTATION)))
    return { changes: { from, to: from + added }, effects: setTypesIndentation.of(true) };
  return typed === 0 ? { effects: setTypesIndentation.of(false) } : undefined;
}

function typeDelimiter(state: EditorState, at: number, key: string): TransactionSpec {
  const [before, after] = [closersAt(state.doc, at), closersAt(state.doc, at, key)];
  const { close = -1 } = state.field(OPEN_PAIRS).at(-1) ?? {};
  // Enter between two brackets has moved the closer to a line of its own.
  const isNext = close >= at && /^(\s*\n\s*)?$/.test(state.sliceDoc(at, close));
  const typed = { changes: { from: at, insert: key }, selection: { anchor: at + 1 } };
  if (after.length < before.length && isNext && state.sliceDoc(close, close + 1) === key)
    return { ...typed, changes: { from: at, to: close + 1, insert: key } };
  const closer = after.length > before.length ? (after[0] ?? "") : "";
  if (!DELIMITER.test(closer) || !CLOSES_BEFORE.test(state.sliceDoc(at, at + 1))) return typed;
  return {
    ...typed,
    changes: { from: at, insert: key + closer },
    effects: addPair.of({ open: at, close: at + 1 }),
  };
}

/** It leaves selections, several cursors and composed input to CodeMirror. */
function handleInput(view: EditorView, from: number, to: number, key: string): boolean {
  const { ranges, main } = view.state.selection;
  const isPlain = ranges.length === 1 && main.empty && from === main.head && to === from && key.length === 1;
  if (!isPlain || key === " " || view.compositionStarted || view.state.readOnly) return false;
  const indentation = withoutDoubledIndentation(view.state, from);
  if (indentation === undefined && !DELIMITER.test(key)) return false;
  if (indentation !== undefined) view.dispatch(indentation);
  const { state } = view;
  const typed = DELIMITER.test(key)
    ? typeDelimiter(state, state.selection.main.head, key)
    : state.replaceSelection(key);
  view.dispatch(typed, { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/** Enter empties a blank line, but CodeMirror does not count one with an added closer as blank. Its own Enter follows. */
function emptyBlankLine(view: EditorView): boolean {
  const { state } = view;
  const { head, empty } = state.selection.main;
  const { from } = state.doc.lineAt(head);
  if (empty && state.field(OPEN_PAIRS).at(-1)?.close === head && /^ +$/.test(state.sliceDoc(from, head)))
    view.dispatch({ changes: { from, to: head }, userEvent: "input" });
  return false;
}

export const ELIXIR_LANGUAGE: Extension = [
  ELIXIR_TOKENS,
  OPEN_PAIRS,
  TYPES_INDENTATION,
  Prec.high([EditorView.inputHandler.of(handleInput), keymap.of([{ key: "Enter", run: emptyBlankLine }])]),
];
