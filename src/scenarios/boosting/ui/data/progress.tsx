/** The state of work in a background worker: its progress with a button that cancels it, or why it failed. */

import type { ReactNode } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";

interface ProgressProps {
  readonly label: string;
  readonly text: string;
  /** From 0 to 1; undefined while it is not known. */
  readonly share: number | undefined;
  readonly onCancel: () => void;
}

export function Progress({ label, text, share, onCancel }: ProgressProps): ReactNode {
  return (
    <div className="control-row model-progress">
      <progress aria-label={label} value={share} />
      <p className="number">{text}</p>
      <Button onPress={onCancel}>Cancel</Button>
    </div>
  );
}

export function Problem({ text }: { readonly text: string | null }): ReactNode {
  return text === null ? null : (
    <p className="error-text" role="alert">
      {text.replace(/ \(--[^()]*\)/, "").replace(/\.?$/, ".")}
    </p>
  );
}
