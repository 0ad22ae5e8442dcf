/** Loads the glossary on first use. Null until then or if loading fails, in which case sentences are plain text. */
import { useEffect, useState } from "react";
import { type Glossary, loadGlossary } from "../../host/load-glossary.ts";

let known: Glossary | null = null;

export function useGlossary(): Glossary | null {
  const [glossary, setGlossary] = useState(known);
  useEffect(() => {
    if (known !== null) return;
    let isWanted = true;
    loadGlossary().then(
      (fetched) => {
        known = fetched;
        if (isWanted) setGlossary(fetched);
      },
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, []);
  return glossary;
}
