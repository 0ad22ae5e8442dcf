/**
 * Prints a one-page summary of a run. The sheet is mounted for printing and then removed; the page is not changed.
 *
 * Invariant: the sheet has a link to this exact moment, as text and as a QR code.
 */

import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { countOf } from "../../parts/invariant-state.ts";
import { QrCode } from "../../parts/widgets/qr-code.tsx";
import { bindToRun } from "../../state/bound-session.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { addressOfHash } from "../../state/run-spec.ts";
import type { Session } from "../../state/session.ts";
import { addNotice } from "../../state/ui-store.ts";
import type { Address } from "../../state/url-state.ts";
import { writeSeconds } from "../../state/virtual-time.ts";
import { type KeyFigure, keyFigures } from "./key-figures.ts";
import { type PrintedPicture, runPicture } from "./run-picture.ts";
import "./print.css";

export async function printSummary(session: Session): Promise<void> {
  const bound = bindToRun(session);
  await runStore.getState().scrub?.settle();
  const { run } = runStore.getState().assigns;
  const hash = bound.linkHash();
  const address = addressOfHash(hash, runStore);
  if (run === undefined || address === null) {
    addNotice(uiStore, "problem", "No run is open yet; there is nothing to print.");
    return;
  }
  const hashed = await withFreshHash(run, bound);
  const metrics = await bound.exportRun("metrics-csv");
  const picture = await runPicture();
  if (!bound.isCurrent()) return;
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

// The printed summary: the run's settings, a picture, its interventions, its results and a link to it.

/** More lines than this do not fit on one page. */
const LINES_MAX = 8;

interface Props {
  readonly run: RunAssigns;
  readonly address: Address;
  readonly figures: readonly KeyFigure[];
  readonly picture: PrintedPicture | null;
  readonly link: string;
}

function SummarySheet({ run, address, figures, picture, link }: Props) {
  const lights = Object.values(run.invariants);
  const broken = lights.flatMap((light) => (light.violation ?? light.expectedFailure)?.text ?? []);
  const told = run.narration.filter(({ importance }) => importance >= 2).slice(-LINES_MAX);
  return (
    <article className="print-sheet">
      <header>
        <p>MABEAM Live · a simulated cluster</p>
        <h1>{run.scenarioTitle}</h1>
        <p>{run.headline}</p>
      </header>
      {picture === null ? null : <img src={picture.address} alt={picture.label} />}
      <div className="print-columns">
        <div>
          <Facts run={run} address={address} />
          <h2>Interventions</h2>
          <Lines otherwise="None." lines={run.inputs.filter(({ atUs }) => atUs <= run.nowUs)} />
          <h2>Outcome</h2>
          {run.outcome === null || run.outcome.pending ? null : <p>{run.outcome.text}</p>}
          <Lines otherwise="No outcome yet." lines={told} />
        </div>
        <div>
          <h2>Key metrics</h2>
          <dl className="print-figures">
            {figures.map(({ name, value }) => (
              <Fact key={name} name={name}>
                {value}
              </Fact>
            ))}
            <Fact name="invariants that held">{`${countOf(lights, "holding")} of ${lights.length - countOf(lights, "inapplicable")}`}</Fact>
          </dl>
          {broken.slice(0, 2).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      </div>
      <footer>
        <QrCode text={link} label="Link to this run" />
        <div>
          <h2>Open this run at this time</h2>
          <p className="print-link">{link}</p>
        </div>
      </footer>
    </article>
  );
}

function Facts({ run, address }: Pick<Props, "run" | "address">) {
  const parameters = Object.entries(address.parameters ?? {}).map(([name, value]) => `${name} = ${value}`);
  return (
    <dl className="print-facts">
      <Fact name="Seed">{run.seed}</Fact>
      <Fact name="Time">{`t ${writeSeconds(run.nowUs)} s`}</Fact>
      <Fact name="State">{`hash ${run.hash} at t ${writeSeconds(run.hashAtUs)} s`}</Fact>
      <Fact name="Parameters">{parameters.join(", ") || "defaults"}</Fact>
      {run.defects.length === 0 ? null : <Fact name="Seeded bugs">{run.defects.join(", ")}</Fact>}
    </dl>
  );
}

function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

interface LinesProps {
  readonly lines: readonly { readonly id: string; readonly atUs: number; readonly text: string }[];
  readonly otherwise: string;
}

function Lines({ lines, otherwise }: LinesProps) {
  if (lines.length === 0) return <p>{otherwise}</p>;
  const more = lines.length - LINES_MAX;
  return (
    <ul>
      {lines.slice(0, LINES_MAX).map(({ id, atUs, text }) => (
        <li key={id}>
          <span className="number">{formatSeconds(atUs / SECOND_US, 3)}</span> {text}
        </li>
      ))}
      {more > 0 ? <li>{`and ${more} more, all in the link`}</li> : null}
    </ul>
  );
}
