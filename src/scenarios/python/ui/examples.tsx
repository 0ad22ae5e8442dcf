/** Buttons that open a Python example in the editor and run it. */

import type { ReactNode } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { withEditor } from "#dashboard/tools/opening/open-editor.ts";

const EXAMPLES = [
  { fileName: "voting-policy.py", label: "Run the voting policy" },
  { fileName: "objective.py", label: "Run the objective" },
  { fileName: "failing-objective.py", label: "Run an objective that fails" },
] as const;

export function runTemplate(fileName: string): void {
  void withEditor((editor) => editor.runTemplate(fileName));
}

export function Examples(): ReactNode {
  return (
    <div className="control-row">
      {EXAMPLES.map(({ fileName, label }) => (
        <Button key={fileName} onPress={() => runTemplate(fileName)}>
          {label}
        </Button>
      ))}
      <p className="hint">Python runs in this tab (6 MB on first use), with its standard library only.</p>
    </div>
  );
}
