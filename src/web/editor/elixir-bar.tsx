/** Above Elixir code: how to bring in a project, or the files of the one that is open. */

import { type ReactNode, useMemo } from "react";
import { fileOffsetsOf } from "../../elixir/project/bundle.ts";
import type { UserCode } from "../../host/user-code.ts";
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
        <select
          aria-label="Go to file"
          value=""
          onChange={(event) => goTo(Number(event.currentTarget.value))}
        >
          <option value="" disabled={true}>
            Go to one of {markers.length} files…
          </option>
          {markers.map(([file, line]) => (
            <option key={file} value={line}>
              {file}
            </option>
          ))}
        </select>
      )}
      <Button onPress={chooseFolder}>Open a folder…</Button>
    </div>
  );
}
