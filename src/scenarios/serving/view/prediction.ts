/** What the prediction card shows: the model's inputs, and the answers to the request that the clients repeat. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { givenNameOf } from "#beam/world/attachments.ts";
import { currentTaskOf, type LearningTask, type PlatformParameters } from "#mabeam/platform/index.ts";
import { isSameInput, whyNoLabels } from "../model/labelled.ts";
import { probabilitiesOf } from "../model/measurement.ts";
import { parseRequest, requestBody } from "../model/protocol.ts";
import type { TimedAnswer } from "../model/watch.ts";
import { readWatch } from "../read-watch.ts";
import { readRegistry } from "../readings.ts";
import { describeInputs, type ModelInputs } from "./model-inputs.ts";

/** Longer than a request with two retries takes. */
const SILENT_AFTER_US = 3_000_000;

export interface PredictionAnswer {
  readonly status: number;
  /** The prediction, or the error. */
  readonly result: string;
  readonly warning: string | null;
  /** By class; none for a regression, an error, or a model that gives none. */
  readonly probabilities: readonly number[];
  readonly latencyUs: number;
  /** Null for an error. */
  readonly servedBy: { readonly node: string; readonly version: number } | null;
  /** The node that was tried first and did not answer. */
  readonly reroutedFrom: string | null;
}

export interface WatchedPrediction {
  readonly request: string;
  readonly first: PredictionAnswer | null;
  readonly answer: PredictionAnswer | null;
  /** No client has had an answer for some seconds. */
  readonly isSilent: boolean;
  /** What the agents train this input on. */
  readonly label: string | null;
}

export interface PredictionAssigns {
  readonly inputs: ModelInputs;
  /** The user's table; empty for the digits. */
  readonly file: string;
  readonly canLabel: boolean;
  /** The validation score of the stable version. */
  readonly score: number | null;
  readonly watched: WatchedPrediction | null;
}

function answerOf(answer: TimedAnswer | undefined, { classes }: ModelInputs): PredictionAnswer | null {
  if (answer === undefined) return null;
  const { response, attempts, atUs, sentUs } = answer;
  const [tried, last] = [attempts[0], attempts.at(-1)];
  const outputs = classes.length === 0 ? undefined : last?.inference?.outputs[0];
  return {
    status: response.status,
    result: response.result,
    warning: JSON.parse(response.body).parameters?.warning ?? null,
    probabilities: (outputs && probabilitiesOf(outputs, last?.inference?.classScores)) ?? [],
    latencyUs: atUs - sentUs,
    servedBy: last?.inference ? { node: nodeName(last.node), version: last.version } : null,
    reroutedFrom: tried !== undefined && tried.node !== last?.node ? nodeName(tried.node) : null,
  };
}

export function createPredictionReading(): (run: Run) => PredictionAssigns {
  let fixed: Omit<PredictionAssigns, "score" | "watched"> | undefined;
  let describedTask: LearningTask | undefined;
  let parsed: { readonly text: string; readonly row: Float32Array | undefined } | undefined;
  return ({ world: { nodes, nowUs, parameters } }) => {
    const task = currentTaskOf(nodes[0]);
    if (fixed === undefined || task !== describedTask) {
      describedTask = task;
      fixed = {
        inputs: describeInputs(task),
        file: givenNameOf(String((parameters as PlatformParameters).data ?? "")),
        canLabel: nodes.every((node) => whyNoLabels(node) === undefined),
      };
    }
    const score = readRegistry(nodes)?.stable?.score ?? null;
    const watch = readWatch(nodes);
    if (watch === undefined) return { ...fixed, score, watched: null };
    const { text, startedUs, first, shown } = watch;
    if (parsed?.text !== text) {
      const request = parseRequest(requestBody(text, ""), task);
      parsed = { text, row: request.ok ? request.value.rows[0] : undefined };
    }
    const { row } = parsed;
    const labelled = row && readRegistry(nodes)?.labelled?.find(({ features }) => isSameInput(features, row));
    const watched = {
      request: text,
      first: answerOf(first, fixed.inputs),
      answer: answerOf(shown, fixed.inputs),
      isSilent: row !== undefined && nowUs - (shown?.atUs ?? startedUs) > SILENT_AFTER_US,
      label: labelled?.label ?? null,
    };
    return { ...fixed, score, watched };
  };
}
