/**
 * Prints a one-page summary of a run. The sheet is mounted for printing and then removed; the page is not changed.
 *
 * Invariant: the sheet has a link to this exact moment, as text and as a QR code.
 */
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { RunAssigns } from "../../host/assigns/views.ts";
import { runStore, uiStore } from "../state/hooks.ts";
import { addressOfHash } from "../state/run-spec.ts";
import type { Session } from "../state/session.ts";
import { addNotice } from "../state/ui-store.ts";
import { keyFigures } from "./key-figures.ts";
import { runPicture } from "./run-picture.ts";
import { SummarySheet } from "./summary-sheet.tsx";

export async function printSummary(session: Session): Promise<void> {
  await runStore.getState().scrub?.settle();
  const { run } = runStore.getState().assigns;
  const hash = session.linkHash();
  const address = addressOfHash(hash, runStore);
  if (run === undefined || address === null) {
    addNotice(uiStore, "problem", "No run is open yet; there is nothing to print.");
    return;
  }
  const hashed = await withFreshHash(run, session);
  const metrics = await session.exportRun("metrics-csv");
  const picture = await runPicture();
  const place = document.createElement("div");
  place.className = "print-place";
  document.body.append(place);
  const root = createRoot(place);
  const figures = metrics === null ? [] : keyFigures(metrics.text);
  const link = new URL(hash, location.href).href;
  // Render synchronously, before the browser lays out the page for printing.
  flushSync(() =>
    root.render(
      <SummarySheet run={hashed} address={address} figures={figures} picture={picture} link={link} />,
    ),
  );
  document.documentElement.dataset["print"] = "summary";
  const clean = (): void => {
    delete document.documentElement.dataset["print"];
    root.unmount();
    place.remove();
  };
  // In some browsers `print()` returns while the dialog is still open, so clean up on `afterprint`.
  window.addEventListener("afterprint", clean, { once: true });
  window.print();
}

/** A playing run is not hashed by itself. */
async function withFreshHash(run: RunAssigns, { client }: Session): Promise<RunAssigns> {
  const journal = run.hashAtUs === run.nowUs ? undefined : await client.journal();
  return journal?.ok ? { ...run, hash: journal.value.hash, hashAtUs: journal.value.untilUs } : run;
}
