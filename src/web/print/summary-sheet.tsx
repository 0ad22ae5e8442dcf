/** The printed summary: the run's settings, a picture, its interventions, its results and a link to it. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../analysis/figures/numbers.ts";
import { SECOND_US } from "../../engine/base/index.ts";
import type { RunAssigns } from "../../host/assigns/views.ts";
import { QrCode } from "../../teaching/class/ui/teach/qr-code.tsx";
import { countOf } from "../shell/invariant-state.ts";
import type { Address } from "../state/url-state.ts";
import { writeSeconds } from "../state/virtual-time.ts";
import type { KeyFigure } from "./key-figures.ts";
import type { PrintedPicture } from "./run-picture.ts";
import "./print.css";

/** More lines than this do not fit on one page. */
const LINES_MAX = 8;

interface Props {
  readonly run: RunAssigns;
  readonly address: Address;
  readonly figures: readonly KeyFigure[];
  readonly picture: PrintedPicture | null;
  readonly link: string;
}

export function SummarySheet({ run, address, figures, picture, link }: Props) {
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
