/** What the catalog knows of a built-in lab without loading it. */

import type { LabInfo, LabLanguage } from "#analysis/labs/results.ts";

export interface LabEntry extends Pick<LabInfo, "id" | "title" | "summary"> {
  readonly order: number;
  /** The titles of its stages. */
  readonly stages: readonly string[];
  /** From the top of the repository. */
  readonly folder: string;
  readonly lab: () => Promise<string>;
  readonly starters: Readonly<Record<LabLanguage, () => Promise<string>>>;
}
