/** The glossary once somebody has needed it; null until then, and where it cannot be fetched: sentences are then plain text. */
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
