/**
 * A run on one sheet of paper: made when it is asked for, shown to the printer, and gone again. The page itself is not
 * touched.
 *
 * Invariant: the sheet says how to get back to this very moment: the link in words and as a QR code.
 */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { runStore, uiStore } from "../state/hooks.ts";
import { addressOfHash } from "../state/run-spec.ts";
import type { Session } from "../state/session.ts";
import { addNotice } from "../state/ui-store.ts";
import { keyFigures } from "./key-figures.ts";
import { runPicture } from "./run-picture.ts";
import { SummarySheet } from "./summary-sheet.tsx";

export async function printSummary(session: Session): Promise<void> {
  const { run } = runStore.getState().assigns;
  const hash = session.linkHash();
  const address = addressOfHash(hash, runStore);
  if (run === undefined || address === null) {
    addNotice(uiStore, "problem", "No run is open yet; there is nothing to print.");
    return;
  }
  const metrics = await session.exportRun("metrics-csv");
  const picture = await runPicture(run);
  const place = document.createElement("div");
  place.className = "print-place";
  document.body.append(place);
  const root = createRoot(place);
  const figures = metrics === null ? [] : keyFigures(metrics.text);
  const link = new URL(hash, location.href).href;
  // Before the printer looks at the page.
  flushSync(() =>
    root.render(<SummarySheet run={run} address={address} figures={figures} picture={picture} link={link} />),
  );
  document.documentElement.dataset["print"] = "summary";
  const clean = (): void => {
    delete document.documentElement.dataset["print"];
    root.unmount();
    place.remove();
  };
  // Some browsers go on while their dialog is open, so that only the event says when it is over.
  window.addEventListener("afterprint", clean, { once: true });
  window.print();
}
