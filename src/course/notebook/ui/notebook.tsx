/** A Livebook notebook: its text, and its cells, whose edits go into the draft. */

// biome-ignore-all lint/suspicious/noArrayIndexKey: the blocks of one text have no other identity
import { type Token, walkTokens } from "marked";
import { memo, type ReactNode, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { useMessageCounts } from "#dashboard/parts/messages/use-exchanges.ts";
import { useRunState } from "#dashboard/state/hooks.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { evaluateAtEnd } from "#dashboard/tools/console/give-input.ts";
import { draftStore, saveDraft } from "#dashboard/tools/editor/drafts.ts";
import { queuedAtStart } from "#dashboard/tools/editor/run-elixir.ts";
import { isEarlierEntry } from "#dashboard/tools/notebook/cell-entries.ts";
import { type CellState, entriesThrough, statesOf } from "#dashboard/tools/notebook/cell-states.ts";
import { withCellCode } from "#dashboard/tools/notebook/edit-cell.ts";
import { type Cell, type NotebookBlock, readNotebook } from "#dashboard/tools/notebook/read-notebook.ts";
import type { EntryGroup } from "#dashboard/tools/playground/entry-groups.ts";
import { playgroundStore } from "#dashboard/tools/playground/playground-store.ts";
import { entryTextsOf } from "#dashboard/tools/playground/recorded-inputs.ts";
import { runOpenFile } from "#dashboard/tools/playground/use-runs.ts";
import type { Inline, Prose } from "../../chapters/model/chapter.ts";
import { blockTokensOf } from "../../chapters/model/markdown.ts";
import { proseOf } from "../../chapters/model/prose.ts";
import { ElixirCode } from "../../chapters/ui/elixir-code.tsx";
import { ProseView, Words } from "../../chapters/ui/prose-view.tsx";
import { CellView } from "./cell-view.tsx";
import "./notebook.css";

interface NotebookProps {
  readonly fileName: string;
  readonly text: string;
  /** The console's entries, also those after the moment shown. */
  readonly groups: readonly EntryGroup[];
  /** The entry whose messages the Playground draws. */
  readonly selected: EntryGroup | undefined;
  readonly select: (group: EntryGroup) => void;
  /** Whether the open run is this notebook's. */
  readonly isLive: boolean;
}

/** The texts of all the entries that the console has been given, and the function that runs a cell. */
function useConsole(isLive: boolean) {
  const session = useSession();
  const inputs = useStore(playgroundStore, (state) => state.lastRun.entries);
  const node = useRunState(({ assigns }) => (isLive ? assigns.console?.node : undefined));
  const given = useMemo(
    () => entryTextsOf(inputs.filter(({ action }) => action.target === node)),
    [inputs, node],
  );
  const run = (cell: Cell, cells: readonly Cell[], states: readonly CellState[]): void => {
    // The stored entries of release 0.5.0 name no parents, so a cell cannot go on from them.
    const isOld = given.some(isEarlierEntry);
    if (node !== undefined && !isOld) void evaluateAtEnd(session, node, entriesThrough(cell, cells, states));
    else void runOpenFile(session, { inputs: queuedAtStart(entriesThrough(cell, cells, [])) });
  };
  return { given, run };
}

export function Notebook({ fileName, text, groups, selected, select, isLive }: NotebookProps): ReactNode {
  const { given, run } = useConsole(isLive);
  const blocks = useMemo(() => readNotebook(fileName, text), [fileName, text]);
  const cells = useMemo(
    () => (blocks.ok ? blocks.value.filter((block) => block.kind === "cell") : []),
    [blocks],
  );
  const states = useMemo(() => statesOf(cells, given, groups), [cells, given, groups]);
  const counts = useMessageCounts();
  const box = useRef<HTMLElement>(null);
  if (!blocks.ok)
    return (
      <p className="notebook" role="alert">
        {blocks.error}
      </p>
    );
  // An editor may report a change before React has rendered the one before it.
  const savedText = (): string => draftStore.getState().files[fileName] ?? text;
  const edit = ({ number }: Cell, code: string): string | undefined => {
    const edited = withCellCode(savedText(), number, code);
    if (edited.ok) saveDraft(fileName, edited.value);
    return edited.ok ? undefined : edited.error;
  };
  const showError = ({ number }: Cell): void =>
    box.current
      ?.querySelector(`[aria-label="Cell ${number}"] [data-kind=error]`)
      ?.scrollIntoView({ block: "nearest" });
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it */}
      <section key={fileName} ref={box} className="notebook" aria-label="Notebook" tabIndex={0}>
        {blocks.value.map((block, index) =>
          block.kind === "cell" ? (
            <CellView
              key={index}
              cell={block}
              {...{ counts, selected, select }}
              {...(states[block.number - 1] as CellState)}
              onEdit={(code) => edit(block, code)}
              onRun={() => run(block, cells, states)}
            />
          ) : (
            <Text key={index} block={block} />
          ),
        )}
      </section>
      <FailedCells {...{ cells, states, showError }} />
    </>
  );
}

/** Each key in a cell gives new blocks, whose Markdown must not be parsed again. */
const Text = memo(TextBlock, (a, b) => JSON.stringify(a.block) === JSON.stringify(b.block));

function TextBlock({ block }: { readonly block: NotebookBlock }): ReactNode {
  switch (block.kind) {
    case "text":
      return notebookProse(block.markdown).map((prose, index) => <ProseView key={index} block={prose} />);
    case "heading": {
      // Authors skip levels, which screen readers must not meet, so the depth mostly sets the size.
      const Tag = block.depth <= 2 ? "h2" : "h3";
      return (
        <Tag data-depth={block.depth}>
          <Words parts={notebookTitle(block.markdown)} />
        </Tag>
      );
    }
    case "details":
      return (
        <details>
          <summary>
            <Words parts={notebookTitle(block.summary)} />
          </summary>
          {block.blocks.map((inner, index) => (
            <Text key={index} block={inner} />
          ))}
        </details>
      );
    case "listing":
      return <Listing {...block} />;
    case "cell":
      return null;
  }
}

/** The other languages in which Livebook has cells. */
const CELL_LANGUAGES: ReadonlyMap<string, string> = new Map([
  ["erlang", "Erlang"],
  ["python", "Python"],
]);

function Listing({ language, code }: { readonly language: string; readonly code: string }): ReactNode {
  const listing = <pre translate="no">{language === "elixir" ? <ElixirCode code={code} /> : code}</pre>;
  if (language === "mermaid")
    return (
      <details>
        <summary>Source of a Mermaid diagram</summary>
        {listing}
      </details>
    );
  return (
    <>
      {CELL_LANGUAGES.has(language) && <small>{CELL_LANGUAGES.get(language)} cells are not run.</small>}
      {listing}
    </>
  );
}

interface FailedCellsProps {
  readonly cells: readonly Cell[];
  readonly states: readonly CellState[];
  readonly showError: (cell: Cell) => void;
}

/** Lists the cells that failed below the notebook, because the later cells go on and push their errors out of view. */
function FailedCells({ cells, states, showError }: FailedCellsProps): ReactNode {
  const rows = cells.flatMap((cell) => {
    const evaluation = states[cell.number - 1]?.evaluation;
    const error = evaluation?.lines.find(({ kind }) => kind === "error");
    if (error === undefined || evaluation?.isLater) return [];
    return (
      <button key={cell.number} type="button" className="link-button" onClick={() => showError(cell)}>
        Cell {cell.number} failed: <span translate="no">{error.text.trim().split("\n")[0]}</span>
      </button>
    );
  });
  if (rows.length === 0) return null;
  return (
    <section className="notebook-failures" aria-label="Failed cells">
      {rows}
    </section>
  );
}

// Reads a notebook's Markdown with the course's reader.
//
// Invariant: nothing in the result is markup or loads a file. An image becomes a link, and a link leads only to the web.

const WEB_ADDRESS = /^https?:\/\//;
const BLOCK_TAGS =
  "div|p|br|hr|h[1-6]|ul|ol|li|table|thead|tbody|tr|center|details|summary|figure|figcaption";
const INLINE_TAGS = "a|b|i|u|em|strong|span|code|kbd|small|td|th|img";
/** Code, which is kept, or a comment, a link or a tag that only formats. Other text in angle brackets may be a pid. */
const HTML = new RegExp(
  [
    "(?<code>```[^]*?```|`[^`]*`)",
    "<!--[^<>]*-->",
    String.raw`<a\s[^<>]*?href="(?<href>[^"\s<>]*)"[^<>]*>(?<words>[^<>]*)</a>`,
    String.raw`<img\s[^<>]*?src="(?<src>[^"\s<>]*)"[^<>]*>`,
    String.raw`(?:^ +)?(?<!<)</?(?:(?<block>${BLOCK_TAGS})|${INLINE_TAGS})(?:\s[^<>]*|/)?>`,
  ].join("|"),
  "gim",
);

function withoutHtml(markdown: string): string {
  return markdown.replace(HTML, (...match: unknown[]) => {
    const { code, href, words, src, block } = match.at(-1) as Partial<Record<string, string>>;
    if (href !== undefined) return `[${words?.trim()}](<${href}>)`;
    if (src !== undefined) return `![](<${src}>)`;
    return code ?? (block === undefined ? "" : " ");
  });
}

function restrictLink(token: Token): void {
  if (token.type === "image") {
    const text = token.text === "" ? "Image" : `Image: ${token.text}`;
    Object.assign(token, { type: "link", tokens: [{ type: "text", raw: text, text }] });
  }
  if (token.type === "link" && !WEB_ADDRESS.test(token.href)) Object.assign(token, { type: "em" });
}

/** The parser's time grows with the square of a paragraph's marks and of a word's length, and its stack with the nesting. */
const MARKS = /\*+|_+|`+|[[<]/g;
const STEPS_PER_CHARACTER_MAX = 30;
const TOO_DEEP_OR_LONG = /^(?:[ \t]*(?:>|[-+*] |\d+[.)] )){20}|^[ \t]{100}|(?<!\S)\S{2000}|(?<!\s)\s{500}/m;

function isTooCostly(paragraph: string): boolean {
  const marks = paragraph.match(MARKS)?.length ?? 0;
  return marks * marks > STEPS_PER_CHARACTER_MAX * paragraph.length || TOO_DEEP_OR_LONG.test(paragraph);
}

export function notebookProse(markdown: string): readonly Prose[] {
  const text = markdown.replace(/\bdata:image\/[^\s)"]*/g, "");
  if (text.split("\n\n").some(isTooCostly)) return [{ kind: "listing", text }];
  return blockTokensOf(withoutHtml(text), 1).flatMap((located) => {
    void walkTokens([located.token], restrictLink);
    return proseOf(located, () => undefined) ?? [];
  });
}

/** The words of a heading or a summary. */
function notebookTitle(markdown: string): readonly Inline[] {
  const [first] = notebookProse(`# ${markdown.replaceAll("\n", " ")}`);
  return first?.kind === "heading" ? first.parts : [{ kind: "text", text: markdown, line: 1 }];
}
