/** The ways in and out: pasted Elixir code, files, a folder, an empty tree, the download, and what the import assumed. */

import { type ChangeEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { decodeFile, err, ok, type Result } from "#beam/base/index.ts";
import { Card } from "#dashboard/parts/page.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { type Item, itemsOfFiles, readProject } from "#dashboard/state/project-files.ts";
import { treeFiles } from "#dashboard/state/tree-import.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { evaluateInWorker, type Switches } from "#worker/elixir/evaluate-in-worker.ts";
import { DUMP_ADVICE, TREE_LIMITS, treeSourceOf } from "#worker/elixir/tree-source.ts";
import { publishedVersion } from "#worker/published.ts";
import { readTree, readTreeText } from "../model/read-tree.ts";
import type { Tree } from "../model/tree.ts";
import type { ApplyTree } from "./process-editor.tsx";

const PLACEHOLDER = `children = [
  MyApp.Repo,
  {Phoenix.PubSub, name: MyApp.PubSub},
  MyAppWeb.Endpoint
]
Supervisor.start_link(children, strategy: :one_for_one, name: MyApp.Supervisor)`;

/** Outlives the page, so that pasted code is still there after a look at another page. */
const draft = { text: "" };

/** Files from the editor or a drop arrive while the card is out of sight. */
const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: "nearest" });

export function ImportCard({ tree, apply }: { readonly tree: Tree; readonly apply: ApplyTree }): ReactNode {
  const [isPasting, setIsPasting] = useState(false);
  const [refusal, setRefusal] = useState<string | undefined>();
  const buttons = useRef<HTMLDivElement>(null);
  const take = (read: Result<Tree>, isFlip = false): void => {
    setRefusal(apply(read));
    if (!read.ok || isFlip) return;
    // The new tree is at the top of the page.
    const page = buttons.current?.closest<HTMLElement>(".part-page");
    page?.focus();
    page?.scrollTo(0, 0);
    setIsPasting(false);
  };
  const importer = useImport(take);
  const cancel = (): void => {
    importer.cancel();
    buttons.current?.querySelector("button")?.focus();
  };
  const download = (): void =>
    saveFile("tree.json", new Blob([`${JSON.stringify(tree, null, 2)}\n`], { type: "application/json" }));
  // A published site leaves out the evaluation of trees.
  if (publishedVersion() !== undefined) return null;
  const lines = [...new Set(tree.assumptions)];
  const hint = `Check the ${lines.length === 1 ? "assumption" : `${lines.length} assumptions`} below`;
  return (
    <Card title="Bring your tree" hint={lines.length === 0 ? "" : hint}>
      <div className="control-row own-tree-buttons" ref={buttons}>
        <Button pressed={isPasting} onPress={() => setIsPasting(!isPasting)}>
          Paste Elixir code
        </Button>
        <FileButtons open={importer.open} />
        <Button onPress={() => take(readTree({ children: [] }))}>Start empty</Button>
        <Button onPress={download}>Download JSON</Button>
        <span>
          For a running application,{" "}
          <a href="./dump_tree.exs" download>
            dump_tree.exs
          </a>{" "}
          writes the file to open.
        </span>
      </div>
      {isPasting ? <PasteForm onImport={importer.paste} /> : null}
      {importer.isBusy ? (
        <div className="control-row own-tree-buttons">
          <span role="status">Evaluating the code…</span>
          <Button onPress={cancel}>Cancel</Button>
        </div>
      ) : null}
      {refusal === undefined || importer.isBusy ? null : (
        <p className="part-form-error" role="alert" ref={reveal}>
          Not imported: {refusal}
        </p>
      )}
      <Assumptions lines={lines} importer={importer} />
    </Card>
  );
}

function FileButtons({ open }: Pick<Importer, "open">): ReactNode {
  const fileInput = useRef<HTMLInputElement>(null);
  const folderInput = useRef<HTMLInputElement>(null);
  const onChange = ({ currentTarget }: ChangeEvent<HTMLInputElement>): void => {
    const files = [...(currentTarget.files ?? [])];
    if (files.length > 0) open(itemsOfFiles(files));
    currentTarget.value = "";
  };
  return (
    <>
      <Button onPress={() => fileInput.current?.click()}>Open files…</Button>
      <Button onPress={() => folderInput.current?.click()}>Open a project folder…</Button>
      <input
        ref={fileInput}
        type="file"
        accept=".json,.ex,.exs,.erl"
        multiple
        hidden
        aria-label="Tree file"
        onChange={onChange}
      />
      <input
        ref={folderInput}
        type="file"
        {...{ webkitdirectory: "" }}
        hidden
        aria-label="Project folder"
        onChange={onChange}
      />
    </>
  );
}

/** A tree from a link or a JSON file comes without its code, so its assumptions have no switches. */
function Assumptions({
  lines,
  importer,
}: {
  readonly lines: readonly string[];
  readonly importer: Importer;
}): ReactNode {
  if (lines.length === 0) return null;
  const rows = lines.map((line) => ({ line, found: importer.switches.find(({ text }) => text === line) }));
  return (
    <details open className="own-tree-assumptions">
      <summary>Assumed on import ({lines.length})</summary>
      {rows.some(({ found }) => found !== undefined) ? (
        <p>Choosing another value imports the code again, which undoes edits to the tree.</p>
      ) : null}
      <ul>
        {rows.map(({ line, found }) => (
          <li key={found?.id ?? line}>
            {found === undefined ? line : <Choice of={found} onFlip={() => importer.flip(found.id)} />}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The first import's value stays in the first place, so that a choice moves the mark and not the words. */
function Choice({ of, onFlip }: { readonly of: Switches[number]; readonly onFlip: () => void }): ReactNode {
  return (
    <fieldset>
      <legend>{of.subject}</legend>
      {[!of.isFlipped, of.isFlipped].map((isAssumed, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the two places are fixed, and each keeps the focus
        <label key={place}>
          <input type="radio" name={`assumption ${of.id}`} checked={isAssumed} onChange={onFlip} />
          {isAssumed ? `${of.claim} (assumed now)` : of.opposite}
        </label>
      ))}
    </fieldset>
  );
}

function PasteForm({ onImport }: { readonly onImport: (text: string) => void }): ReactNode {
  return (
    <div className="own-tree-paste">
      <label>
        Your children list or application module. Add the modules of nested supervisors to include their
        children.
        <textarea
          rows={9}
          spellCheck={false}
          placeholder={PLACEHOLDER}
          defaultValue={draft.text}
          onChange={({ target }) => {
            draft.text = target.value;
          }}
        />
      </label>
      <Button variant="primary" onPress={() => onImport(draft.text)}>
        Import
      </Button>
    </div>
  );
}

// Turns pasted code, files or a folder into the page's tree. Only the resulting JSON goes into links and journals, never the code.

type Files = Result<readonly ProjectFile[]>;

interface Importer {
  readonly isBusy: boolean;
  readonly switches: Switches;
  readonly paste: (text: string) => void;
  readonly open: (items: readonly Item[]) => void;
  readonly flip: (id: string) => void;
  readonly cancel: () => void;
}

/** Outlives the page, so that the switches still work after a look at another page. */
let evaluated: { readonly files: readonly ProjectFile[]; readonly switches: Switches } = {
  files: [],
  switches: [],
};

/** The page shows the old tree until its run has been replaced, and a switch that vanished meanwhile would lose the focus. */
let earlierSwitches: Switches = [];

/** A single file may have any name. */
async function filesOf(items: readonly Item[]): Promise<Files> {
  const [only] = items.length === 1 ? items : [];
  if (only === undefined || "list" in only) {
    const json = items.find(({ name }) => /\.json$/i.test(name));
    if (
      json !== undefined &&
      items.every((item) => "file" in item) &&
      items.some(({ name }) => isElixirFile(name))
    )
      return err(`${json.name}: a JSON tree cannot be combined with other files`);
    const project = await readProject(items, TREE_LIMITS.bytes, DUMP_ADVICE);
    return project.ok ? ok(project.value.files) : project;
  }
  const file = await only.file();
  if (file.size > TREE_LIMITS.bytes) return err(`a file may have at most ${TREE_LIMITS.bytes / 1e6} MB`);
  const text = decodeFile(new Uint8Array(await file.arrayBuffer()));
  return text.ok ? ok([{ file: only.name, text: text.value }]) : text;
}

async function treeOf(given: Files, flips: readonly string[], signal: AbortSignal): Promise<Result<Tree>> {
  const source = given.ok ? treeSourceOf(given.value) : given;
  if (!source.ok) return source;
  if ("json" in source.value) return readTreeText(source.value.json);
  const { files } = source.value;
  const imported = await evaluateInWorker(files, flips, signal);
  if (!imported.ok) return imported;
  const tree = readTreeText(imported.value.json);
  if (!tree.ok) return tree;
  earlierSwitches =
    flips.length > 0 || evaluated.switches.some(({ isFlipped }) => isFlipped) ? evaluated.switches : [];
  evaluated = { files, switches: imported.value.switches };
  return tree;
}

function useImport(take: (read: Result<Tree>, isFlip: boolean) => void): Importer {
  const [isBusy, setIsBusy] = useState(false);
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const cancel = (): void => {
    running.current?.abort();
    setIsBusy(false);
  };
  const start = async (files: Files | Promise<Files>, flips?: readonly string[]): Promise<void> => {
    running.current?.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    setIsBusy(true);
    const read = await treeOf(await files, flips ?? [], signal);
    if (signal.aborted) return;
    setIsBusy(false);
    take(read, flips !== undefined);
  };
  const open = (items: readonly Item[]): void =>
    void start(filesOf(items).catch(() => err("the file could not be read")));
  const handed = useStore(treeFiles, ({ items }) => items);
  useEffect(() => {
    if (handed === null) return;
    treeFiles.setState({ items: null });
    open(handed);
  });
  const flip = (id: string): void => {
    const flipped = evaluated.switches
      .filter((one) => one.isFlipped !== (one.id === id))
      .map((one) => one.id);
    // Another root has other assumptions.
    void start(ok(evaluated.files), id.startsWith("root=") ? flipped.filter((one) => one === id) : flipped);
  };
  return {
    isBusy,
    switches: [...evaluated.switches, ...earlierSwitches],
    paste: (text) => void start(ok([{ file: "", text }])),
    open,
    flip,
    cancel,
  };
}
