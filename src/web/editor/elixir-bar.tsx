/** The controls of an Elixir draft: its files or how to bring some in, and the way to the tree import. */

import { type ReactNode, useMemo } from "react";
import { fileOffsetsOf } from "../../elixir/project/bundle.ts";
import type { UserCode } from "../../host/user-code.ts";
import { CommandSelect } from "../parts/command-select.tsx";
import { useSession } from "../shell/session-context.tsx";
import { uiStore } from "../state/hooks.ts";
import { itemOfEntry } from "../state/project-files.ts";
import { importTree } from "../state/tree-import.ts";
import { Button } from "../widgets/button.tsx";
import { chooseFolder } from "./open-files.ts";

interface ElixirBarProps extends UserCode {
  readonly goTo: (line: number) => void;
}

export function ElixirBar({ fileName, text, goTo }: ElixirBarProps): ReactNode {
  const markers = useMemo(
    () => [...fileOffsetsOf(fileName, text)].filter(([, offset]) => offset > 0),
    [fileName, text],
  );
  return (
    <div className="editor-bar editor-project">
      {markers.length < 2 ? (
        <span>Paste your code, or drop .ex files or a Mix project.</span>
      ) : (
        <CommandSelect
          label="Go to file"
          isLabelHidden={true}
          placeholder={`One of ${markers.length} files…`}
          options={markers.map(([file, line]) => [String(line), file])}
          verb="Go"
          onRun={(line) => goTo(Number(line))}
        />
      )}
      <Button onPress={chooseFolder}>Open a folder…</Button>
    </div>
  );
}

/** The way out for code that cannot run here, such as a Phoenix application. */
export function TreeOnly({ fileName, text, isRemedy }: UserCode & { readonly isRemedy: boolean }): ReactNode {
  const session = useSession();
  const press = (): void => {
    uiStore.setState({ editorOpen: false });
    void importTree(session, [itemOfEntry(new File([text], fileName))]);
  };
  return (
    <Button
      variant={isRemedy ? "primary" : "plain"}
      hint="With stub workers, so Hex packages do not matter"
      onPress={press}
    >
      Import only its supervision tree
    </Button>
  );
}
