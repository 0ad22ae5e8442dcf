/**
 * The user draws a digit or types a row, the cluster answers, and goes on answering as new models are released. Pressing a
 * class labels the input, which adds it to the agents' training. `--predict-pad` sets the card's size.
 */

import { type CSSProperties, memo, type ReactNode, useCallback, useState } from "react";
import { create } from "zustand";
import { percentText } from "#beam/base/index.ts";
import { Card } from "#dashboard/parts/page.tsx";
import { DrawingPad } from "#dashboard/parts/widgets/drawing-pad.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { setPage } from "#dashboard/state/ui-store.ts";
import { pixelsOf, SIDE, type Stroke } from "#ml/drawing.ts";
import type { Action } from "#worker/protocol.ts";
import type { PredictionAnswer, PredictionAssigns, WatchedPrediction } from "../view/prediction.ts";
import { RowInput } from "./row-input.tsx";
import "./prediction-card.css";
import "./digit-card.css";

interface PredictionCardProps {
  readonly prediction: PredictionAssigns;
  readonly act: (action: Action) => void;
  readonly playing: boolean;
  /** A digit's classes are shown only on request. */
  readonly isCompact?: boolean;
  readonly hasScore?: boolean;
}

interface Drawing {
  readonly strokes: readonly Stroke[];
  /** What was sent for it; null while it is being drawn. */
  readonly request: string | null;
  /** The run's request, while the user has cleared it from the pad. */
  readonly cleared: string | null;
  /** Whether the user has asked for the classes. */
  readonly isCorrecting: boolean;
}

/** Outside the component, so that a drawing outlives a change of page, a rewind and a restart of the run. */
const useDrawing = create<Drawing>(() => ({
  strokes: [],
  request: null,
  cleared: null,
  isCorrecting: false,
}));

// The demo begins with an empty pad.
uiStore.subscribe(({ demoOpen }, before) => {
  if (demoOpen && !before.demoOpen) useDrawing.setState(useDrawing.getInitialState());
});

const CLASSES_SHOWN = 3;
const target = "network";

export const PredictionCard = memo(function PredictionCard(props: PredictionCardProps): ReactNode {
  return props.prediction.inputs.table === null ? <DigitCard {...props} /> : <RowCard {...props} />;
});

/** Null unless the request is the short form of one digit. */
function pixelsIn(request: string | null): readonly number[] | null {
  const pixels = /^\[[\d.,\s]+\]$/.test(request ?? "")
    ? request?.slice(1, -1).split(",").map(Number)
    : undefined;
  return pixels?.length === SIDE * SIDE ? pixels : null;
}

function DigitCard({ prediction, act, playing, isCompact, hasScore }: PredictionCardProps): ReactNode {
  const { inputs, canLabel, score } = prediction;
  const { strokes, request: own, cleared, isCorrecting } = useDrawing();
  const [sample, setSample] = useState(0);
  const running = prediction.watched?.request ?? null;
  const request = strokes.length > 0 || own !== null ? own : running === cleared ? null : running;
  const watched = request === running ? prediction.watched : null;
  const send = (text: string): void => {
    useDrawing.setState({ request: text, cleared: null });
    if (text !== running) act({ kind: "watch_prediction", target, request: text });
  };
  const draw = (next: readonly Stroke[]): void =>
    useDrawing.setState({ strokes: next, request: null, cleared: running, isCorrecting: false });
  const finish = (): void => {
    const drawn = useDrawing.getState().strokes;
    if (drawn.length > 0) send(JSON.stringify(pixelsOf(drawn)));
  };
  const sendSample = (): void => {
    setSample(sample + 1);
    send(JSON.stringify(inputs.examples[sample % inputs.examples.length]?.values));
  };
  const isEmpty = strokes.length === 0 && request === null;
  const buttons = (
    <>
      {isCompact && watched !== null ? (
        <LinkButton
          onPress={() => useDrawing.setState({ isCorrecting: !isCorrecting })}
          expanded={isCorrecting}
        >
          Wrong?
        </LinkButton>
      ) : null}
      <LinkButton onPress={isEmpty ? sendSample : () => draw([])}>{isEmpty ? "Sample" : "Clear"}</LinkButton>
    </>
  );
  const hasClasses = !isCompact || (isCorrecting && watched !== null);
  const actual = inputs.examples.find(({ values }) => JSON.stringify(values) === request)?.actual;
  const sampleHint = actual === undefined || watched?.label != null ? undefined : `a sample: ${actual}`;
  const hint = sampleHint ?? hintOf(watched, canLabel && hasClasses, "digit") ?? "";
  const pixels = strokes.length > 0 ? null : pixelsIn(request);
  return (
    <Card title="Draw a digit" hint={hint} action={buttons}>
      <DrawingPad {...{ strokes, pixels }} isFinished={own !== null} onDraw={draw} onFinish={finish} />
      <Result watched={watched} />
      {hasClasses ? (
        <Classes {...{ watched, canLabel, act }} classes={[...inputs.classes.entries()]} />
      ) : null}
      <StatusLine {...{ watched, playing }}>
        {request === null ? (
          <>
            {hasScore && score !== null && <span>{`${percentText(score)} accuracy`}</span>}
            <LinkButton onPress={() => setPage(uiStore, "data")}>Use your own data</LinkButton>
          </>
        ) : (
          <>
            {playing ? "" : "Paused. "}
            <LinkButton onPress={() => send(request)}>Ask the cluster</LinkButton>
          </>
        )}
      </StatusLine>
    </Card>
  );
}

function RowCard({
  prediction: { inputs, file, canLabel, watched },
  act,
  playing,
}: PredictionCardProps): ReactNode {
  const { table, examples, classes } = inputs;
  const [sample, setSample] = useState(0);
  const send = useCallback((request: string) => act({ kind: "watch_prediction", target, request }), [act]);
  const probabilities = watched?.answer?.probabilities ?? [];
  const likeliest = [...classes.entries()]
    .sort(([a], [b]) => (probabilities[b] ?? 0) - (probabilities[a] ?? 0))
    .slice(0, CLASSES_SHOWN)
    .sort(([a], [b]) => a - b);
  const example = examples[sample % examples.length];
  const next = <LinkButton onPress={() => setSample(sample + 1)}>Next sample</LinkButton>;
  return (
    <Card title={`Predict ${table?.target}`} hint={`trained on ${file}`} action={next}>
      <RowInput key={sample} fields={table?.fields ?? []} values={example?.values ?? []} send={send} />
      <div className="predict-row-answer" title={hintOf(watched, canLabel && classes.length > 0, "class")}>
        <Result watched={watched} />
        <Classes {...{ watched, canLabel, act }} classes={likeliest} />
      </div>
      <StatusLine
        {...{ watched, playing }}
      >{`This sample's actual value is ${example?.actual}. An empty field is missing.`}</StatusLine>
    </Card>
  );
}

function hintOf(watched: WatchedPrediction | null, canLabel: boolean, noun: string): string | undefined {
  if (watched?.label != null) return `training on your ${watched.label}`;
  return canLabel && watched?.answer?.status === 200 ? `press the right ${noun}` : undefined;
}

function LinkButton({
  onPress,
  expanded,
  children,
}: {
  readonly onPress: () => void;
  readonly expanded?: boolean;
  readonly children: string;
}): ReactNode {
  return (
    <button type="button" className="link-button" aria-expanded={expanded} onClick={onPress}>
      {children}
    </button>
  );
}

function Result({ watched }: { readonly watched: WatchedPrediction | null }): ReactNode {
  const answer = watched?.answer?.status === 200 && !watched.isSilent ? watched.answer : null;
  return (
    <div className="predict-result">
      <strong role="status" aria-label="Prediction" data-empty={answer === null}>
        {answer === null ? "?" : resultText(answer)}
      </strong>
      <span>{watched && firstAnswerText(watched)}</span>
    </div>
  );
}

interface ClassesProps extends Pick<PredictionCardProps, "act"> {
  readonly classes: readonly (readonly [index: number, name: string])[];
  readonly watched: WatchedPrediction | null;
  readonly canLabel: boolean;
}

function Classes({ classes, watched, canLabel, act }: ClassesProps): ReactNode {
  const answer = watched?.isSilent ? null : watched?.answer;
  const isOff = watched === null || !canLabel || answer?.status === 400;
  return (
    <div className="predict-classes">
      {classes.map(([index, label]) => {
        const probability = answer?.probabilities[index];
        const share = probability === undefined ? "" : percentText(probability);
        return (
          <button
            key={label}
            type="button"
            className="bare-button"
            title={isOff ? undefined : `It is ${label}: add it to the training`}
            aria-pressed={watched?.label === label}
            disabled={isOff}
            data-top={answer?.status === 200 && answer.result === label}
            style={{ "--share": probability ?? 0 } as CSSProperties}
            onClick={() =>
              watched &&
              watched.label !== label &&
              act({ kind: "label_example", target, request: watched.request, label })
            }
          >
            <span className="visually-hidden">Label it </span>
            <span className="predict-class">{label}</span> <i />
            <span className="predict-share">{share}</span>
          </button>
        );
      })}
    </div>
  );
}

/** `children` stand in its place while nothing is being asked. */
function StatusLine(props: {
  readonly watched: WatchedPrediction | null;
  readonly playing: boolean;
  readonly children: ReactNode;
}): ReactNode {
  const status = props.watched && statusOf(props.watched, props.playing);
  return (
    <p className="predict-status" data-tone={status?.tone}>
      {status?.text ?? props.children}
    </p>
  );
}

// The line under a prediction: who answered, or why nobody has.

export interface PredictionStatus {
  readonly tone: "neutral" | "good" | "warning" | "bad";
  readonly text: string;
}

export function statusOf({ answer, isSilent }: WatchedPrediction, playing: boolean): PredictionStatus {
  if (isSilent) return { tone: "bad", text: "No answer for over 3 s." };
  if (answer === null)
    return { tone: "neutral", text: playing ? "Asking the cluster…" : "Paused. Press Play to send it." };
  const { status, result, servedBy, reroutedFrom, latencyUs, warning } = answer;
  if (status === 429) return { tone: "bad", text: "Refused: the queue is full." };
  if (servedBy === null)
    return { tone: status === 503 ? "warning" : "bad", text: `Error ${status}: ${result}` };
  if (warning !== null) return { tone: "warning", text: `Warning: ${warning}.` };
  const rerouted = reroutedFrom === null ? "" : `, rerouted from ${reroutedFrom}`;
  const text = `Answered by ${servedBy.node} in ${Math.round(latencyUs / 1_000)} ms with v${servedBy.version}${rerouted}`;
  return { tone: "good", text };
}

/** What an older version answered; empty while the first version still answers. */
function firstAnswerText({ first, answer }: WatchedPrediction): string {
  const version = first?.servedBy?.version;
  if (first === null || answer?.servedBy == null || version === answer.servedBy.version) return "";
  const isSame = first.result === answer.result && first.probabilities.length > 0;
  return isSame
    ? `v${version}: ${percentText(Math.max(...first.probabilities))}`
    : `v${version} said ${resultText(first)}`;
}

/** A regression's value with four significant digits. */
function resultText({ result, probabilities }: PredictionAnswer): string {
  const isValue = probabilities.length === 0 && Number.isFinite(Number(result));
  return isValue ? String(Number(Number(result).toPrecision(4))) : result;
}
