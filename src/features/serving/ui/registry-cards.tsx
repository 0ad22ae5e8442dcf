/** The cards that say where models come from: what other features offer, and the registry's versions. */
import type { ReactNode } from "react";
import { Card } from "../../../web/parts/page.tsx";
import { type Column, Table } from "../../../web/parts/table.tsx";
import type { SourceReading } from "../readings.ts";
import type { VersionRow } from "../view/serving-view.ts";
import type { ServingProps } from "./props.ts";

const SCORE = { title: "Validation score", numeric: true, widthPx: 140 } as const;

const OFFER_COLUMNS: readonly Column<SourceReading>[] = [
  { title: "Feature", value: (row) => row.source, widthPx: 110 },
  { title: "Offers", value: (row) => row.offer },
  { ...SCORE, value: (row) => row.score, render: (row) => row.score?.toFixed(3) ?? "–" },
  { title: "Status", value: (row) => row.status },
];

/** An agent's name is short, and a feature's description of its model is not. */
function versionColumns(hasOffers: boolean): readonly Column<VersionRow>[] {
  return [
    { title: "Version", value: (row) => row.version, numeric: true, widthPx: 80 },
    { title: "Source", value: (row) => row.source, ...(!hasOffers && { widthPx: 130 }) },
    { ...SCORE, value: (row) => row.score, render: (row) => row.score?.toFixed(3) ?? "skipped" },
    { title: "Status", value: (row) => row.status.replace("_", " "), widthPx: 110 },
    { title: "Verdict", value: (row) => row.reason },
  ];
}

export function RegistryCards({ assigns: { offers, versions } }: Pick<ServingProps, "assigns">): ReactNode {
  return (
    <>
      {offers.length === 0 ? null : (
        <Card
          title="Model sources"
          hint="The offer with the best validation score becomes the next canary, if it beats the stable version"
        >
          <Table
            label="Model sources"
            columns={OFFER_COLUMNS}
            rows={offers}
            rowId={(row) => row.source}
            empty="No feature offers a model."
          />
        </Card>
      )}
      <Card
        title="Model registry"
        hint="Replicated through Raft. Share → Export… saves the stable version as ONNX or MLflow."
      >
        <Table
          label="Model versions"
          columns={versionColumns(offers.length > 0)}
          rows={versions}
          rowId={(row) => `${row.version}`}
          visibleRowsMax={6}
          empty="No model has been published yet."
        />
      </Card>
    </>
  );
}
