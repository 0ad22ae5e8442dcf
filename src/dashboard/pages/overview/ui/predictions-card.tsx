/** Validation samples with what an agent's model predicts for each. */
import { memo, type ReactNode } from "react";
import { givenNameOf } from "#beam/world/attachments.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { Card } from "../../../parts/page.tsx";
import { useRun } from "../../../state/hooks.ts";
import { useSession } from "../../../state/session-context.tsx";
import { Digit } from "../../shared/ui/digit.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import { rounded } from "../../shared/view/messages.ts";
import "../../shared/ui/predictions.css";

const ROWS_SHOWN = 30;

export const PredictionsCard = memo(function PredictionsCard(props: {
  readonly predictions: Predictions | null;
}): ReactNode {
  const { predictions } = props;
  const { agent, target = null, samples = [] } = predictions ?? {};
  const session = useSession();
  const features = useRun((run) => run.features) ?? [];
  const file = givenNameOf(useRun((run) => String((run.parameters as PlatformParameters).data ?? "")) ?? "");
  const hint = file === "" ? `by ${agent}` : `${file}: ${target}, above the actual value`;
  const link = (
    <button type="button" className="link-button" onClick={() => openPage("data")}>
      {file === "" ? "Use your own data" : "Change the data"}
    </button>
  );
  const serve = (): void =>
    void session.setFeatures([...features.filter(({ isFixed }) => !isFixed).map(({ id }) => id), "serving"]);
  return (
    <Card title="Predictions" hint={agent ? hint : file || "no agent has a model yet"} action={link}>
      {predictions !== null && target !== null ? (
        <TableRows {...predictions} />
      ) : (
        <ol className="digits">
          {samples.map(({ pixels, label, predicted }) => (
            <li key={pixels} data-wrong={label !== predicted}>
              <Digit pixels={pixels} label={label} />
              <span className="visually-hidden">predicted </span>
              {`${predicted} ${label === predicted ? "✓" : "✕"}`}
            </li>
          ))}
        </ol>
      )}
      <p className="predictions-offer hint">
        <button type="button" className="link-button" title="Starts the run again" onClick={serve}>
          Switch on model serving
        </button>{" "}
        {file === "" ? "to draw a digit of your own." : "to type a row of your own."}
      </p>
    </Card>
  );
});

function TableRows({ samples, classes }: Predictions): ReactNode {
  const isRegression = classes.length === 0;
  const text = (value: number): string => (isRegression ? rounded(value) : (classes[value] ?? ""));
  return (
    <ol className="table-predictions">
      {[...samples.slice(0, ROWS_SHOWN).entries()].map(([row, { label, predicted }]) => (
        <li key={row} title={`predicted ${text(predicted)}, actual ${text(label)}`}>
          <div data-wrong={!isRegression && label !== predicted}>
            <span className="visually-hidden">predicted </span>
            {isRegression ? null : label === predicted ? "✓ " : "✕ "}
            <b>{text(predicted)}</b>
          </div>
          <div className="hint">
            <span className="visually-hidden">actual </span>
            {text(label)}
          </div>
        </li>
      ))}
    </ol>
  );
}
