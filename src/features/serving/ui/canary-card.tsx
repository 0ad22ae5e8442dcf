/** The newest canary against the stable version, with the buttons that start and end one. */

import type { ReactNode } from "react";
import { percentText, pluralize } from "../../../engine/base/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import type { Flaw } from "../model/names.ts";
import type { ServingAssigns, TrackRow, VersionRow } from "../view/serving-view.ts";
import type { ServingProps } from "./props.ts";

const FLAW_HINTS: readonly (readonly [Flaw, string])[] = [
  ["bad", "A copy of the stable version with wrong outputs"],
  ["slow", "A copy of the stable version that takes 200 ms longer"],
  ["corrupt", "A copy of the stable version with half of its weights missing"],
];

const COLUMNS: readonly Column<TrackRow>[] = [
  { title: "Track", value: ({ track }) => (track === "stable" ? "Stable" : "Canary"), widthPx: 80 },
  { title: "Requests", value: (row) => row.requests, numeric: true, widthPx: 90 },
  {
    title: "Error",
    value: (row) => row.error,
    render: (row) => percentText(row.error),
    numeric: true,
    widthPx: 70,
  },
  {
    title: "Late",
    value: (row) => row.late,
    render: (row) => percentText(row.late),
    numeric: true,
    widthPx: 70,
  },
];

/** The two newest canaries, so that a verdict stays on screen when an agent starts the next one at once. */
function Verdicts({ versions, analysis, rules, settings }: ServingAssigns): ReactNode {
  const waiting = settings.requestsPerSecond === 0 ? " Without load there will be no verdict." : "";
  const progress = rules.isSequential
    ? `requests measured; the test ends when the evidence is clear, or at about ${rules.requests}`
    : `of ${pluralize(rules.requests, "request")} measured`;
  const textOf = ({ status, reason }: VersionRow): string => {
    if (status === "canary") return `is the canary: ${analysis?.scored} ${progress}.${waiting}`;
    if (status === "replaced") return "was replaced before its verdict.";
    return `was ${status === "rolled_back" ? "rolled back" : "promoted"}: ${reason}.`;
  };
  const newest = versions.filter(({ version }) => version > 1).slice(0, 2);
  return newest.map((row) => (
    <p key={row.version} className={row.status === "rolled_back" ? "serving-error" : undefined}>
      {`v${row.version} from ${row.source} ${textOf(row)}`}
    </p>
  ));
}

export function CanaryCard({ assigns, act }: Pick<ServingProps, "assigns" | "act">): ReactNode {
  const { analysis, rules, refusal, canRollBack, versions } = assigns;
  const target = "network";
  const late = `late share (over ${rules.latencyObjectiveMs} ms) is ${100 * rules.tolerance} points higher`;
  return (
    <Card
      title="Canary analysis"
      hint={
        rules.isSequential
          ? `Rolled back if a sequential test finds more error, or ${late}`
          : `Rolled back if error or ${late}`
      }
    >
      <div className="control-row part-form-buttons">
        {FLAW_HINTS.map(([flaw, hint]) => (
          <Button
            key={flaw}
            hint={hint}
            disabled={versions.length === 0}
            onPress={() => act({ kind: "deploy_model", target, flaw })}
          >
            {`Deploy a ${flaw} model`}
          </Button>
        ))}
      </div>
      {analysis === null || analysis.record.status === "canary" ? null : (
        <p className="part-hint">{`No canary is running. Final figures of the last one, v${analysis.record.version}:`}</p>
      )}
      <Table
        label="Canary against stable"
        columns={COLUMNS}
        rows={analysis?.tracks ?? []}
        rowId={(row) => row.track}
        empty="No canary yet. An agent starts one when its model beats the stable version."
      />
      <div className="control-row part-form-buttons">
        <Button
          disabled={analysis?.record.status !== "canary"}
          onPress={() => act({ kind: "promote_model", target })}
        >
          Promote now
        </Button>
        <Button
          disabled={!canRollBack}
          hint="Withdraws the canary, or else the stable version"
          onPress={() => act({ kind: "roll_back_model", target })}
        >
          Roll back
        </Button>
      </div>
      <Verdicts {...assigns} />
      {refusal === null ? null : (
        <p className="error-text" role="alert">{`Your last command was refused: ${refusal}.`}</p>
      )}
    </Card>
  );
}
