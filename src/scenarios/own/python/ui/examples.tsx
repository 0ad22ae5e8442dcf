/** Buttons that open a Python example in the editor and run it. */

import type { ReactNode } from "react";
import { withCode } from "../../../../web/loading/retry.ts";
import { Card } from "../../../../web/parts/page.tsx";
import { uiStore } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import type { UserFunction } from "../model/contract.ts";

const EXAMPLES = [
  { fileName: "voting-policy.py", defines: "vote", label: "Run the voting policy" },
  { fileName: "objective.py", defines: "objective", label: "Run the objective" },
  { fileName: "failing-objective.py", defines: null, label: "Run an objective that fails" },
] as const;

export function runTemplate(fileName: string): void {
  void withCode(
    "The editor",
    () => import("../../../../web/editor/drafts.ts"),
    ({ requestRun }) => {
      requestRun(fileName);
      uiStore.setState({ editorOpen: true });
    },
  );
}

/** `first` is the function whose example is the primary button. */
export function Examples({ first }: { readonly first: UserFunction["name"] }): ReactNode {
  return (
    <Card title="Start from an example">
      <div className="python-examples">
        {EXAMPLES.map(({ fileName, defines, label }) => (
          <Button
            key={fileName}
            {...(defines === first && { variant: "primary" })}
            onPress={() => runTemplate(fileName)}
          >
            {label}
          </Button>
        ))}
        <p>
          The example opens in the editor. Python runs in this tab and is fetched on first use (6 MB). Only
          its standard library is available: no NumPy, no pip.
        </p>
      </div>
    </Card>
  );
}
