/** The ways in and out: pasted Elixir code, a file, an empty tree, the download, and what the import assumed. */

import { type ReactNode, useRef, useState } from "react";
import { decodeBytes, err, INPUT_LIMITS, type Result } from "../../../engine/base/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { saveFile } from "../../../web/shell/save-file.ts";
import { Button } from "../../../web/widgets/button.tsx";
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

async function readSource(text: string): Promise<Result<Tree>> {
  const importer = await import("../../../host/elixir/tree-source.ts").catch(() => undefined);
  if (importer === undefined) return err("the importer could not be loaded; check the connection");
  const json = importer.treeJsonOf(text);
  return json.ok ? readTreeText(json.value) : json;
}

async function readFile(file: File): Promise<Result<Tree>> {
  if (file.size > INPUT_LIMITS.bytes) return err(`a tree may have at most ${INPUT_LIMITS.bytes / 1e6} MB`);
  const bytes = await file.arrayBuffer().catch(() => undefined);
  return bytes === undefined
    ? err("the file could not be read")
    : readSource(decodeBytes(new Uint8Array(bytes)));
}

export function ImportCard({ tree, apply }: { readonly tree: Tree; readonly apply: ApplyTree }): ReactNode {
  const [isPasting, setIsPasting] = useState(false);
  const [refusal, setRefusal] = useState<string | undefined>();
  const buttons = useRef<HTMLDivElement>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const take = (read: Result<Tree>): void => {
    setRefusal(apply(read));
    if (!read.ok) return;
    buttons.current?.querySelector("button")?.focus();
    setIsPasting(false);
  };
  const download = (): void =>
    saveFile("tree.json", new Blob([`${JSON.stringify(tree, null, 2)}\n`], { type: "application/json" }));
  return (
    <Card title="Bring your tree">
      <div className="own-tree-buttons" ref={buttons}>
        <Button pressed={isPasting} onPress={() => setIsPasting(!isPasting)}>
          Paste Elixir code
        </Button>
        <Button onPress={() => fileInput.current?.click()}>Open a file…</Button>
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
      <input
        ref={fileInput}
        type="file"
        accept=".json,.ex,.exs"
        hidden
        aria-label="Tree file"
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file !== undefined) void readFile(file).then(take);
          currentTarget.value = "";
        }}
      />
      {isPasting ? <PasteForm onImport={(text) => void readSource(text).then(take)} /> : null}
      {refusal === undefined ? null : (
        <p className="part-form-error" role="alert">
          Not imported: {refusal}
        </p>
      )}
      {tree.assumptions.length === 0 ? null : (
        <details open className="own-tree-assumptions">
          <summary>Assumed on import ({tree.assumptions.length})</summary>
          <ul>
            {[...new Set(tree.assumptions)].map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </details>
      )}
    </Card>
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
