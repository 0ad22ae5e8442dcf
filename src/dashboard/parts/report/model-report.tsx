/** The report on a model: its scores beside the baselines, where it errs, and which columns it depends on. */

import { type ReactNode, useState } from "react";
import { percentText } from "#beam/base/index.ts";
import {
  amountText,
  baselinesOf,
  type Compared,
  importanceTitle,
  intervalText,
  isMissed,
  listedClasses,
  METRIC_TITLES,
  type MetricName,
  type ModelReport,
  metricsOf,
  metricText,
  shortened,
} from "#ml/scoring/index.ts";
import { Card, Grid } from "../page.tsx";
import { ValueAxis } from "../picture/axes.tsx";
import { clampShare } from "../picture/geometry.ts";
import { Link } from "../picture/links.tsx";
import { Label } from "../picture/shapes.tsx";
import { OutcomeSign } from "../picture/topic.tsx";
import { Button } from "../widgets/button.tsx";
import { counted, withoutSplitOption } from "../widgets/words.ts";
import { ConfusionMatrix } from "./confusion-matrix.tsx";
import { StillPicture } from "./still-picture.tsx";
import "./model-report.css";

const CLASSES_SHOWN = 6;
const COLUMNS_SHOWN = 12;

interface Props {
  readonly report: ModelReport;
}

/** It belongs in a `Page`, below a heading of level 2. Leave the verdict out where the page's headline gives it. */
export function ModelReportView(props: Props & { readonly hidesVerdict?: boolean }): ReactNode {
  const { report, hidesVerdict = false } = props;
  const { verdict, notes } = report;
  return (
    <div className="model-report">
      {hidesVerdict ? null : (
        <div className="topic-bar" data-tone={verdict.tone}>
          <OutcomeSign tone={verdict.tone} />
          <p className="topic-outcome">{verdict.text}</p>
        </div>
      )}
      {notes.length === 0 ? null : (
        <Card title="Warnings and notes">
          <ul className="report-notes">
            {[...new Set(notes)].map((note) => (
              <li key={note}>{withoutSplitOption(note)}</li>
            ))}
          </ul>
        </Card>
      )}
      <Grid columnMinPx={330}>
        <Scores report={report} />
        {report.task === "regression" ? (
          <Card title="Residuals" hint="actual minus predicted">
            <ResidualPlot report={report} />
          </Card>
        ) : (
          <>
            <Recall report={report} />
            <Card title="Confusion matrix" hint="shaded by share of the actual class">
              <ConfusionMatrix report={report} />
            </Card>
          </>
        )}
        <Importance report={report} />
      </Grid>
    </div>
  );
}

function shownIn(report: ModelReport): readonly (keyof Compared)[] {
  return ["model", ...baselinesOf(report)];
}

function ComparedRow(props: {
  readonly report: ModelReport;
  readonly label: string;
  readonly name: MetricName;
  readonly compared: Compared;
  readonly detail?: string;
  readonly isTrouble?: boolean;
}): ReactNode {
  const { report, label, name, compared, detail, isTrouble = false } = props;
  const baselines = baselinesOf(report)
    .map((who) => `${who} ${metricText(name, compared[who].value)}`)
    .join(", ");
  return (
    <IntervalRow
      {...{ label, isTrouble }}
      value={metricText(name, compared.model.value)}
      interval={intervalText(name, compared.model)}
      range={rangeOf(name, compared)}
      marks={Object.fromEntries(shownIn(report).map((who) => [who, compared[who]]))}
      detail={detail === undefined ? baselines : `${baselines} · ${detail}`}
    />
  );
}

function Scores({ report }: Props): ReactNode {
  const { metric, rows, split, score, baselines } = report;
  const compared = { model: score, ...baselines };
  const labels = {
    model: report.model.charAt(0).toUpperCase() + report.model.slice(1),
    linear: "Linear baseline",
    dummy: `Dummy (${metric === "r2" ? "mean" : "majority"})`,
  };
  return (
    <Card title={METRIC_TITLES[metric]} hint={`${rows.toLocaleString("en")} ${split} rows, 95% intervals`}>
      <ul className="report-rows">
        {shownIn(report).map((who) => (
          <IntervalRow
            key={who}
            label={labels[who]}
            value={metricText(metric, compared[who].value)}
            interval={intervalText(metric, compared[who])}
            range={rangeOf(metric, compared)}
            marks={{ [who]: compared[who] }}
          />
        ))}
      </ul>
      <ul className="report-rows report-others">
        {metricsOf(report)
          .slice(1)
          .map(([name, other]) => {
            const isLoss = name === "logLoss" || name === "rmse" || name === "mae";
            const label = `${METRIC_TITLES[name]}${isLoss ? " (lower is better)" : ""}`;
            return <ComparedRow key={name} {...{ report, name, label }} compared={other} />;
          })}
      </ul>
    </Card>
  );
}

function Recall({ report }: Props): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  const { title, listed } = listedClasses(report, showsAll ? report.classes.length : CLASSES_SHOWN);
  const hasMore = report.classes.filter(({ rows }) => rows > 0).length > CLASSES_SHOWN;
  const toggle = (
    <Button onPress={() => setShowsAll(!showsAll)}>{showsAll ? "Show the lowest" : "Show all"}</Button>
  );
  return (
    <Card title={title} action={hasMore && toggle}>
      <ul className="report-rows">
        {listed.map((one) => (
          <ComparedRow
            key={one.name}
            report={report}
            label={`${shortened(one.name)} (${counted(one.rows, "row")})`}
            name="accuracy"
            compared={one.recall}
            detail={`precision ${percentText(one.precision)}, F1 ${one.f1.toFixed(2)}`}
            isTrouble={isMissed(one)}
          />
        ))}
      </ul>
      <IntervalLegend shown={shownIn(report)} />
    </Card>
  );
}

function Importance({ report }: Props): ReactNode {
  const { importance } = report;
  if (importance.length === 0) return null;
  const largest = Math.max(importance[0]?.value ?? 0, 0.001);
  const rest = importance.length - COLUMNS_SHOWN;
  return (
    <Card title="Feature importance">
      <ul className="report-importance">
        {importance.slice(0, COLUMNS_SHOWN).map(({ column, value }) => (
          <li key={column}>
            <span title={column}>{shortened(column)}</span>
            <span className="report-bar" style={{ width: `${(100 * Math.max(0, value)) / largest}%` }} />
            <span>{metricText("r2", value)}</span>
          </li>
        ))}
      </ul>
      <p className="report-detail">
        The {importanceTitle(report)}.
        {rest > 0 ? ` These are the first ${COLUMNS_SHOWN} of ${importance.length}.` : ""}
      </p>
    </Card>
  );
}

/** Residuals against predictions. Those of a good model form an even band around 0. */
function ResidualPlot({ report }: { readonly report: ModelReport }): ReactNode {
  const { residuals, target } = report;
  const predictions = residuals.map(({ predicted }) => predicted);
  const [least, most] = [Math.min(...predictions), Math.max(...predictions)];
  const reach = Math.max(...residuals.map(({ residual }) => Math.abs(residual))) || 1;
  const texts = [amountText(-reach), amountText(reach)] as const;
  const description = `For ${residuals.length} rows, predictions run from ${amountText(least)} to ${amountText(most)}, and no residual exceeds ${texts[1]}.`;
  return (
    <StillPicture label="Residual plot" description={description}>
      {({ width, height }) => {
        const [left, right, top, bottom] = [10 + 7 * texts[0].length, width - 6, 10, height - 36];
        const middle = (top + bottom) / 2;
        const xOf = (value: number): number =>
          left + (right - left) * (most > least ? (value - least) / (most - least) : 0.5);
        const points = residuals.map(
          ({ predicted, residual }, key) =>
            ({ key, cx: xOf(predicted), cy: middle - (residual / reach) * (middle - top) }) as const,
        );
        return (
          <>
            <ValueAxis {...{ left, right, top, bottom, texts }} />
            <Link
              from={{ x: left, y: middle }}
              to={{ x: right, y: middle }}
              tone="neutral"
              width={1}
              isDashed
            />
            <Label at={{ x: left - 4, y: middle }} anchor="end" size={11} tone="quiet">
              0
            </Label>
            <g className="report-points">
              {points.map(({ key, ...centre }) => (
                <circle key={key} {...centre} r={2.5} />
              ))}
            </g>
            <Label at={{ x: left, y: bottom + 12 }} anchor="start" size={11} tone="quiet">
              {amountText(least)}
            </Label>
            <Label at={{ x: right, y: bottom + 12 }} anchor="end" size={11} tone="quiet">
              {amountText(most)}
            </Label>
            <Label at={{ x: (left + right) / 2, y: bottom + 27 }} size={12} tone="quiet">
              {`predicted ${shortened(target, 24)}`}
            </Label>
          </>
        );
      }}
    </StillPicture>
  );
}

// One row of a forest plot: estimates with their intervals on one scale. Each model has its own shape.

const MODELS = ["model", "linear", "dummy"] as const;

type Range = readonly [from: number, to: number];

/** An R² far below 0 would squeeze the others together, so it is drawn at the edge. */
function rangeOf(name: MetricName, compared: Compared): Range {
  const estimates = MODELS.map((who) => compared[who]);
  if (name === "r2") return [Math.max(-1, Math.min(0, ...estimates.map(({ low }) => low))), 1];
  const isShare = name !== "logLoss" && name !== "rmse" && name !== "mae";
  return [0, isShare ? 1 : Math.max(...estimates.map(({ high }) => high))];
}

interface IntervalRowProps {
  readonly label: string;
  readonly value: string;
  readonly interval: string;
  readonly range: Range;
  readonly marks: Partial<Compared>;
  readonly detail?: string;
  readonly isTrouble?: boolean;
}

function IntervalRow(props: IntervalRowProps): ReactNode {
  const { label, value, interval, range, marks, detail, isTrouble } = props;
  const percentOf = (at: number): number => 100 * clampShare((at - range[0]) / (range[1] - range[0]));
  return (
    <li data-trouble={isTrouble}>
      <div className="report-figures">
        <span>
          {label}
          {isTrouble ? <em> mostly missed</em> : null}
        </span>
        <b>{value}</b>
        <small>{interval}</small>
      </div>
      <div className="report-track" aria-hidden="true">
        {MODELS.toReversed().map((who) => {
          const mark = marks[who];
          if (mark === undefined) return null;
          const [left, right] = [percentOf(mark.low), percentOf(mark.high)];
          return (
            <span key={who} data-model={who}>
              <span className="report-interval" style={{ left: `${left}%`, width: `${right - left}%` }} />
              <span className="report-mark" style={{ left: `${percentOf(mark.value)}%` }} />
            </span>
          );
        })}
      </div>
      {detail === undefined ? null : <p className="report-detail">{detail}</p>}
    </li>
  );
}

function IntervalLegend({ shown }: { readonly shown: readonly (keyof Compared)[] }): ReactNode {
  return (
    <ul className="legend report-legend" aria-label="Legend">
      {shown.map((who) => (
        <li key={who} data-model={who}>
          <span className="report-mark" />
          {who}
        </li>
      ))}
    </ul>
  );
}
