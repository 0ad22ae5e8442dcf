/** CodeMirror as a component, for any language. */

import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { lintGutter } from "@codemirror/lint";
import { Compartment, EditorState, type Extension, Prec } from "@codemirror/state";
import { Decoration, EditorView, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { basicSetup } from "codemirror";
import { type ReactNode, useEffect, useRef } from "react";
import { useUi } from "../state/hooks.ts";
import { themeOf } from "../state/ui-store.ts";

interface CodeViewProps {
  /** A text other than the one last given to `onChange` replaces the document, and can be undone. */
  readonly text: string;
  readonly label: string;
  /** Must keep its identity. */
  readonly language: Extension;
  /** Marked and scrolled into view. */
  readonly errorLine?: number | undefined;
  /** Without it, the text is read-only. */
  readonly onChange?: (text: string) => void;
  readonly onRun?: () => void;
}

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--series-4)" },
  { tag: [tags.string, tags.regexp], color: "var(--series-3)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--series-2)" },
  { tag: [tags.typeName, tags.function(tags.variableName)], color: "var(--series-1)" },
  { tag: tags.comment, color: "var(--text-hint)" },
]);

const ERROR_LINE = Decoration.line({ class: "editor-error-line" });
const theme = new Compartment();
const marks = new Compartment();

export function CodeView(props: CodeViewProps): ReactNode {
  const { text, label, language, errorLine } = props;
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
    const created = new EditorView({
      parent: parent.current as HTMLElement,
      doc: latest.current.text,
      extensions: [
        Prec.highest(keymap.of([{ key: "Mod-Enter", run }])),
        basicSetup,
        language,
        lintGutter(),
        syntaxHighlighting(COLOURS),
        // Nothing may hide beyond the right edge of code that is under review.
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
        EditorState.readOnly.of(latest.current.onChange === undefined),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) latest.current.onChange?.(state.doc.toString());
        }),
        theme.of([]),
        marks.of([]),
      ],
    });
    view.current = created;
    return () => created.destroy();
  }, [label, language]);
  useEffect(() => {
    const doc = view.current?.state.doc;
    if (doc !== undefined && !doc.eq(view.current?.state.toText(text) ?? doc))
      view.current?.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
  }, [text]);
  useEffect(
    () => view.current?.dispatch({ effects: theme.reconfigure(EditorView.darkTheme.of(isDark)) }),
    [isDark],
  );
  useEffect(() => markLine(view.current, errorLine), [errorLine]);
  return <div className="editor-code" ref={parent} />;
}

function markLine(view: EditorView | undefined, line: number | undefined): void {
  if (view === undefined) return;
  const decorations = EditorView.decorations.compute(["doc"], ({ doc }) =>
    line === undefined || line < 1 || line > doc.lines
      ? Decoration.none
      : Decoration.set(ERROR_LINE.range(doc.line(line).from)),
  );
  view.dispatch({ effects: marks.reconfigure(decorations) });
  if (line === undefined || line < 1 || line > view.state.doc.lines) return;
  const anchor = view.state.doc.line(line).from;
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
}
