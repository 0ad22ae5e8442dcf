/** The room that a part of the picture draws in. Its top left corner is (0, 0). */

import { labelAgent } from "../../../engine/base/index.ts";
export interface Area {
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

export function textSizeIn({ isNarrow }: Area): number {
  return isNarrow ? 11 : 13;
}

/** A phone has room only for the number. */
export function agentLabel(agent: string, { isNarrow }: Area): string {
  return labelAgent(agent, isNarrow ? "number" : "words");
}
