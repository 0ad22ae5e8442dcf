/** All findings of a diagnosis by kind, each with its place, its evidence and its remedy. */

import type { ReactNode } from "react";
import type { Finding, FindingKind, Moment, Place } from "../../../elixir/diagnosis/report.ts";
import { groupBy } from "../../../engine/base/index.ts";
import { Card } from "../../../web/parts/page.tsx";
import { Button } from "../../../web/widgets/button.tsx";
import { counted } from "../../../web/widgets/words.ts";
import { placeText } from "./wording.ts";

const TITLES: Readonly<Record<FindingKind, string>> = {
  bottleneck: "Bottlenecks",
  unsupervised: "Unsupervised processes",
  "unused-backend": "Unused backends",
  leak: "Leaks from tests",
  sleep: "Tests that sleep",
};

/** Further findings of a kind are folded away, so that every kind is within reach. */
const UNFOLDED_MAX = 6;

interface Openers {
  readonly openPlace: (place: Place) => void;
  readonly openMoment: (moment: Moment, finding: Finding) => void;
}

export function FindingList(props: Openers & { readonly findings: readonly Finding[] }): ReactNode {
  const { findings, ...openers } = props;
  return [...groupBy(findings, ({ kind }) => kind)].map(([kind, rows]) => (
    <Card key={kind} title={TITLES[kind]} hint={counted(rows.length, "finding")}>
      <Rows rows={rows.slice(0, UNFOLDED_MAX)} {...openers} />
      {rows.length > UNFOLDED_MAX && (
        <details className="findings-more">
          <summary>{rows.length - UNFOLDED_MAX} more</summary>
          <Rows rows={rows.slice(UNFOLDED_MAX)} {...openers} />
        </details>
      )}
    </Card>
  ));
}

function Rows({ rows, openPlace, openMoment }: Openers & { readonly rows: readonly Finding[] }): ReactNode {
  return (
    <ul className="findings">
      {rows.map(({ moment, ...row }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a line may have several findings, and a report does not change
        <li key={index}>
          <div className="control-row finding-head">
            <button type="button" className="link-button finding-place data" onClick={() => openPlace(row)}>
              {placeText(row)}
            </button>
            <span className="hint finding-evidence">
              {row.observed ? "Observed" : "Read from the source"}
            </span>
            {moment && <Button onPress={() => openMoment(moment, row)}>Open at its moment</Button>}
          </div>
          <p>{row.message}</p>
          <p className="hint">
            <b>Remedy:</b> {row.remedy}
          </p>
        </li>
      ))}
    </ul>
  );
}
