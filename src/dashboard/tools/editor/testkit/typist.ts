/** Types a text key by key into an editor's state, through the input handlers and key bindings of its extensions. */

import { EditorState, type Extension, Transaction, type TransactionSpec } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { basicSetup } from "codemirror";

interface Habits {
  /** Otherwise the person types only the spaces that the editor has not added. */
  readonly typesIndentation: boolean;
  /** Otherwise the person moves the cursor past a closer that the editor has added. */
  readonly typesClosers: boolean;
}

export const ALL_HABITS: readonly Habits[] = [true, false].flatMap((typesIndentation) =>
  [true, false].map((typesClosers) => ({ typesIndentation, typesClosers })),
);

/** It stands in for a view, which would need a window. */
export class Typist {
  state: EditorState;

  constructor(language: Extension) {
    this.state = EditorState.create({ extensions: [basicSetup, language] });
  }

  readonly dispatch = (...specs: (Transaction | TransactionSpec)[]): void => {
    this.state = specs[0] instanceof Transaction ? specs[0].state : this.state.update(...specs).state;
  };

  get cursor(): number {
    return this.state.selection.main.head;
  }

  move(by: number): void {
    this.dispatch({ selection: { anchor: this.cursor + by } });
  }

  press(key: string): void {
    const view = this as unknown as EditorView;
    const { state, cursor } = this;
    const typed = (): Transaction => state.update(state.replaceSelection(key), { userEvent: "input.type" });
    if (key.length > 1)
      state
        .facet(keymap)
        .flat()
        .some((binding) => binding.key === key && binding.run?.(view));
    else if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, cursor, cursor, key, typed)))
      this.dispatch(typed());
  }

  /** Goes to the next line, and returns what is left to type of it. */
  private beginLine(line: string, { typesIndentation, typesClosers }: Habits): string {
    const [, gap = "", closer] = /^(\n *)([)\]}])/.exec(this.state.sliceDoc(this.cursor)) ?? [];
    if (!typesClosers && closer !== undefined && line.trimStart().startsWith(closer)) {
      this.move(gap.length);
      return line.trimStart();
    }
    this.press("Enter");
    const column = this.cursor - this.state.doc.lineAt(this.cursor).from;
    return typesIndentation ? line : line.slice(Math.min(column, line.search(/[^ ]|$/)));
  }

  /** Returns the document. */
  type(text: string, habits: Habits): string {
    for (const [index, line] of text.split("\n").entries()) {
      let isEscaped = false;
      for (const key of index === 0 ? line : this.beginLine(line, habits)) {
        const isAdded = !isEscaped && this.state.sliceDoc(this.cursor, this.cursor + 1) === key;
        if (isAdded && !habits.typesClosers) this.move(1);
        else this.press(key);
        isEscaped = !isEscaped && key === "\\";
      }
    }
    return this.state.doc.toString();
  }
}
