/** Loads the glossary on first use. Null until then or if loading fails, in which case sentences are plain text. */

import { type Glossary, loadGlossary } from "#worker/load-glossary.ts";
import { useCode } from "../loading/use-code.ts";

export function useGlossary(): Glossary | null {
  return useCode(loadGlossary, false).code ?? null;
}
