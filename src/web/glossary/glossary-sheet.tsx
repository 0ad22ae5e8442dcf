/** Loads the glossary dialog when a term is first opened. */
import { lazy, Suspense } from "react";
import { useUi } from "../state/hooks.ts";

const Dialog = lazy(async () => ({ default: (await import("./glossary-dialog.tsx")).GlossaryDialog }));

export function GlossarySheet() {
  const explained = useUi((state) => state.explained);
  if (explained === null) return null;
  return (
    <Suspense fallback={null}>
      <Dialog explained={explained} />
    </Suspense>
  );
}
