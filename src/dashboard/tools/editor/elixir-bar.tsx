/** The controls of an Elixir draft: its files, or how to bring some in. */

import { type ReactNode, useMemo } from "react";
import { fileOffsetsOf } from "#elixir/project/bundle.ts";
import type { UserCode } from "#worker/user-code.ts";
import { CommandSelect } from "../../parts/command-select.tsx";
import { Button } from "../../parts/widgets/button.tsx";
import { chooseFolder } from "./open-files.ts";

interface ElixirBarProps extends UserCode {
  readonly goTo: (line: number) => void;
}

export function ElixirBar(props: ElixirBarProps): ReactNode {
  return (
    <div className="control-row editor-bar editor-project">
      <FileChoice {...props}>
        <span>Paste your code, or drop .ex files or a Mix project.</span>
      </FileChoice>
      <Button onPress={chooseFolder}>Open a folder…</Button>
    </div>
  );
}

/** Goes to a file of a project. A draft of one file shows the children instead. */
export function FileChoice({
  fileName,
  text,
  goTo,
  children,
}: ElixirBarProps & { readonly children?: ReactNode }): ReactNode {
  const markers = useMemo(
    () => [...fileOffsetsOf(fileName, text)].filter(([, offset]) => offset > 0),
    [fileName, text],
  );
  if (markers.length < 2) return children;
  return (
    <CommandSelect
      label="Go to file"
      isLabelHidden={true}
      placeholder={`One of ${markers.length} files…`}
      options={markers.map(([file, line]) => [String(line), file])}
      verb="Go"
      onRun={(line) => goTo(Number(line))}
    />
  );
}
