/** A user's TypeScript file in a run: the file parameter `code`. A run that has it takes its scenario from that file. */

import { isReference } from "../engine/world/attachments.ts";
import type { Parameters } from "../engine/world/scenario.ts";

export const CODE_PARAMETER = "code";

export interface UserCode {
  readonly fileName: string;
  readonly text: string;
}

/** The reference of a run's code, if it has any. */
export function codeIn(parameters: Parameters | undefined): string | undefined {
  const value = parameters?.[CODE_PARAMETER];
  return isReference(value) ? value : undefined;
}
