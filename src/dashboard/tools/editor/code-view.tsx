/** CodeMirror as a component, for any language. */

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter } from "@codemirror/lint";
import { Compartment, EditorState, type Extension, Prec, Transaction } from "@codemirror/state";
import { Decoration, EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import { type ReactNode, useEffect, useRef } from "react";
import { useUi } from "../../state/hooks.ts";
import { themeOf } from "../../state/ui-store.ts";
import type { Mark } from "./error-places.ts";

export interface Place {
  readonly line: number;
}

interface CodeViewProps {
  /** A text other than the one last given to `onChange` replaces the document, and can be undone. `onChange` is not called for it. */
  readonly text: string;
  readonly label: string;
  /** Must keep its identity. */
  readonly language: Extension;
  /** Lines with errors and warnings. The first error is scrolled into view. Must keep its identity. */
  readonly marks?: readonly Mark[];
  /** Each new object moves the cursor there. */
  readonly place?: Place | undefined;
  /** The cursor begins there. Unlike `place`, it does not take the focus. */
  readonly startLine?: number | undefined;
  /** Without it, the text is read-only. */
  readonly onChange?: (text: string) => void;
  /** Answers true if it has taken the text, which is then not inserted. */
  readonly onPaste?: (text: string) => boolean;
  readonly onRun?: () => void;
}

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--series-4)" },
  { tag: [tags.string, tags.regexp], color: "var(--series-3)" },
  { tag: [tags.number, tags.bool, tags.null, tags.atom], color: "var(--series-2)" },
  { tag: [tags.typeName, tags.function(tags.variableName)], color: "var(--series-1)" },
  { tag: tags.comment, color: "var(--text-hint)" },
  { tag: tags.heading, fontWeight: "bold" },
]);

const theme = new Compartment();
const attributes = new Compartment();
const errors = new Compartment();

const labelled = (label: string): Extension =>
  EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" });

/** A paste can replace the editor with that of another draft, which then gets the focus. */
let passesFocus = false;

export function CodeView(props: CodeViewProps): ReactNode {
  const { text, label, language, marks, place } = props;
  const isDark = useUi(themeOf) === "dark";
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const latest = useRef(props);
  useEffect(() => {
    latest.current = props;
  });
  useEffect(() => {
    const run = (): boolean => {
      latest.current.onRun?.();
      return true;
    };
    const paste = ({ clipboardData }: ClipboardEvent): boolean => {
      passesFocus = latest.current.onPaste?.(clipboardData?.getData("text/plain") ?? "") === true;
      return passesFocus;
    };
    const created = new EditorView({
      parent: parent.current as HTMLElement,
      doc: latest.current.text,
      extensions: [
        Prec.highest(keymap.of([{ key: "Mod-Enter", run }])),
        EditorView.domEventHandlers({ paste }),
        basicSetup,
        language,
        lintGutter(),
        syntaxHighlighting(COLOURS),
        // Nothing may hide beyond the right edge of code that is under review.
        EditorView.lineWrapping,
        attributes.of(labelled(latest.current.label)),
        EditorState.readOnly.of(latest.current.onChange === undefined),
        EditorView.updateListener.of(({ transactions, state }) => {
          if (transactions.some(isUsersEdit)) latest.current.onChange?.(state.doc.toString());
        }),
        theme.of([]),
        errors.of([]),
      ],
    });
    view.current = created;
    goTo(created, latest.current.startLine ?? 0);
    if (passesFocus) created.focus();
    passesFocus = false;
    return () => created.destroy();
  }, [language]);
  useEffect(() => view.current?.dispatch({ effects: attributes.reconfigure(labelled(label)) }), [label]);
  useEffect(() => view.current && replaceText(view.current, text), [text]);
  useEffect(
    () => view.current?.dispatch({ effects: theme.reconfigure(EditorView.darkTheme.of(isDark)) }),
    [isDark],
  );
  useEffect(() => view.current && markLines(view.current, marks ?? []), [marks]);
  useEffect(() => {
    if (place === undefined || view.current === undefined) return;
    goTo(view.current, place.line);
    view.current.focus();
  }, [place]);
  return <div className="editor-code" ref={parent} />;
}

/** A text that came from another tab must not be saved again, because that tab may have a newer one by now. */
function isUsersEdit(transaction: Transaction): boolean {
  return transaction.docChanged && transaction.annotation(Transaction.remote) !== true;
}

/** Replaces only the part that differs, so that the cursor and the scroll position stay. */
function replaceText(view: EditorView, text: string): void {
  const [before, after] = [view.state.doc.toString(), view.state.toText(text).toString()];
  if (before === after) return;
  const shorter = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < shorter && before[head] === after[head]) head++;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  view.dispatch({
    changes: { from: head, to: before.length - tail, insert: after.slice(head, after.length - tail) },
    annotations: Transaction.remote.of(true),
  });
}

function markLines(view: EditorView, marks: readonly Mark[]): void {
  const notes = new Map<number, string>();
  for (const { line, note } of marks) notes.set(line, [notes.get(line), note].filter(Boolean).join("; "));
  const mistakes = marks.filter(({ isWarning }) => !isWarning);
  const attributesOf = (line: number, note: string): Record<string, string> => ({
    "data-note": note,
    "data-tone": mistakes.some((mark) => mark.line === line) ? "error" : "warning",
  });
  const decorations = EditorView.decorations.compute(["doc"], ({ doc }) => {
    const ranges = [...notes]
      .filter(([line]) => line >= 1 && line <= doc.lines)
      .map(([line, note]) =>
        Decoration.line({ class: "editor-error-line", attributes: attributesOf(line, note) }).range(
          doc.line(line).from,
        ),
      );
    return Decoration.set(ranges, true);
  });
  view.dispatch({ effects: errors.reconfigure(decorations) });
  if (mistakes[0] !== undefined) goTo(view, mistakes[0].line);
}

function goTo(view: EditorView, line: number): void {
  if (line < 1 || line > view.state.doc.lines) return;
  const anchor = view.state.doc.line(line).from;
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
}
