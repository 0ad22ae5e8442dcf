/** The Predict tab of the data dialog: a model, a new table, and its rows with the predictions. */

import type { ReactNode } from "react";
import { Choice } from "#dashboard/parts/choice.tsx";
import { DropZone } from "#dashboard/parts/drop-zone.tsx";
import { Card } from "#dashboard/parts/page.tsx";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { TableLinesForm } from "#dashboard/parts/table-lines.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Predictions } from "./predict-in-worker.ts";
import { cancelPrediction, type Model, openModel, openTable, usePrediction } from "./prediction-store.ts";
import { Problem, Progress } from "./progress.tsx";

function modelText({ origin, facts: { kind, target, training } }: Model): string {
  const score = scoreText(training.test, training.metric === "r2");
  const family = kind === "linear" ? "A linear model" : "Boosted trees";
  return `${origin}. ${family} for ${target}, test ${training.metric === "r2" ? "" : "accuracy "}${score}.`;
}

export function PredictTab(): ReactNode {
  const { model, table, choice, refused, predictions, progress, problem } = usePrediction();
  const last = refused ?? (table && { table, choice });
  const workbook = predictions?.workbook;
  const warning = model?.facts.training.warning;
  const waiting = table !== null && model === null ? `${table.name} is waiting for a model.` : null;
  return (
    <>
      <DropZone
        text={
          <>
            <b>Model: </b>
            {model === null ? "train one, or drop a model.json from earlier." : modelText(model)}
            {warning === undefined ? null : <b> Warning: {warning}</b>}
          </>
        }
        label="Model file"
        button="Choose a model.json…"
        accept=".json"
        onChoose={(file) => void openModel(file, file.name)}
      />
      <DropZone
        text={
          <>
            <b>New rows: </b>
            {waiting ??
              "drop a CSV or .xlsx file here. Its columns may be in any order, and the target may be absent."}
          </>
        }
        label="CSV file with new rows"
        button="Choose a file…"
        accept=".csv,.tsv,.txt,.xlsx,.xlsm"
        onChoose={(file) => void openTable(file)}
      />
      {table === null || workbook === undefined || workbook.sheets.length < 2 ? null : (
        <Choice
          label="Sheet"
          value={workbook.sheet}
          options={workbook.sheets.map((sheet) => [sheet, sheet])}
          onChange={(sheet) => void openTable(table, sheet)}
        />
      )}
      {last === null || model === null ? null : (
        <TableLinesForm
          key={last.table.name}
          fileName={last.table.name}
          choice={last.choice}
          onChoose={(chosen) =>
            void openTable(last.table, last.table === table ? workbook?.sheet : undefined, chosen)
          }
        />
      )}
      {progress === null ? null : <Progress label="Prediction" {...progress} onCancel={cancelPrediction} />}
      <Problem text={problem} />
      {predictions === null || table === null ? null : (
        <Rows name={table.name} predictions={predictions} isEarlier={problem !== null} />
      )}
    </>
  );
}

function Rows({
  name,
  predictions,
  isEarlier,
}: {
  readonly name: string;
  readonly predictions: Predictions;
  /** A later file was refused. */
  readonly isEarlier: boolean;
}): ReactNode {
  const { rows, notes, score, preview, csv } = predictions;
  const download = (): void => saveFile(`${name.replace(/\.\w+$/, "")}.predictions.csv`, csv);
  // The columns after the prediction are probabilities. The download has all their digits.
  const columns = preview.header.map((title, index) => ({
    title: title === "" ? `column ${index + 1}` : title,
    cell: (row: readonly string[]) =>
      index > preview.inputColumns ? Number(row[index]).toFixed(3) : row[index],
    className: index < preview.inputColumns ? "" : "model-output",
  }));
  const scored =
    score &&
    ` ${score.metric === "r2" ? "" : "Accuracy "}${scoreText(score.value, score.metric === "r2")} on ${counted(score.rows, "row")} with a target.`;
  return (
    <Card
      title="Predicted rows"
      hint={name}
      action={
        <Button variant="primary" onPress={download}>
          Download the predictions
        </Button>
      }
    >
      <p role="status">
        {isEarlier ? "Earlier result: predicted" : "Predicted"} {counted(rows, "row")} of {name}.{scored}
      </p>
      {notes.length === 0 ? null : (
        <ul className="callout callout-warning model-notes" aria-label="Warnings">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard. */}
      <section className="ruled model-rows" aria-label="First rows" tabIndex={0}>
        <PlainTable
          // The predictions come first here, or a wide table would hide them.
          columns={[...columns.slice(preview.inputColumns), ...columns.slice(0, preview.inputColumns)]}
          rows={preview.rows}
          rowId={(_row, index) => index}
        />
      </section>
    </Card>
  );
}
