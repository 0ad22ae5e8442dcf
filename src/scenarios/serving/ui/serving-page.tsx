/** The Serving page: the traffic split, and under it the model, its versions and its replicas. */

import type { ReactNode } from "react";
import { percentText, pluralize } from "#beam/base/index.ts";
import type { PageProps } from "#dashboard/page.ts";
import { Page } from "#dashboard/parts/page.tsx";
import {
  type CardPanel,
  defineTable,
  flagCell,
  formatCell,
  listActionForms,
  type Panel,
  type PanelList,
  type Sections,
} from "#dashboard/parts/panel-types.ts";
import { PanelSections } from "#dashboard/parts/panels.tsx";
import { baselinesText } from "#dashboard/parts/picture/score.ts";
import { useBaselines } from "#dashboard/parts/report/use-baselines.ts";
import { PageIntro } from "#dashboard/parts/story-cards.tsx";
import { TimedSequence } from "#dashboard/parts/timed-sequence.tsx";
import { EmptyState } from "#dashboard/parts/widgets/empty-state.tsx";
import { spelled } from "#dashboard/parts/widgets/words.ts";
import type { TableBaselines } from "#ml/scoring/index.ts";
import type { Flaw } from "../model/names.ts";
import type { ServingAssigns } from "../view/serving-view.ts";
import { PredictionCard } from "./prediction-card.tsx";
import type { ServingProps } from "./props.ts";
import { ReleaseTopic } from "./release-topic.tsx";
import "./serving.css";

export { topicOf } from "./release-topic.tsx";

export function PageComponent({ assigns: { data }, ...props }: PageProps<"serving">): ReactNode {
  if (data !== null) return <Serving assigns={data} {...props} />;
  return (
    <EmptyState
      title="No model is being served"
      reason="Switch on the feature “Model serving” to use this page."
    />
  );
}

function Serving(props: ServingProps): ReactNode {
  return (
    <Page label="Serving">
      <div className="serving-first">
        <PageIntro text="A new model, the canary, first gets only some requests." />
        <ReleaseTopic {...props} />
      </div>
      <PanelSections of={declareDetails(props, useBaselines())} />
    </Page>
  );
}

// Below the traffic split: the user's own request, the canary analysis, the versions and the replicas.

const target = "network";

const FLAW_HINTS: readonly (readonly [Flaw, string])[] = [
  ["bad", "A copy of the stable version with wrong outputs"],
  ["slow", "A copy of the stable version that takes 200 ms longer"],
  ["corrupt", "A copy of the stable version with half of its weights missing"],
];

function declareDetails(props: ServingProps, baselines: TableBaselines | undefined): Sections {
  const { assigns, act, playing } = props;
  return {
    "Try the model": () => [
      [
        <PredictionCard key="prediction" prediction={assigns.prediction} {...{ act, playing }} />,
        declareSequence(assigns),
      ],
      declareBodies(props),
    ],
    "Canary analysis and versions": () => [
      declareCanary(props),
      declareTracks(assigns),
      ...declareRegistry(assigns, baselines),
    ],
    "Traffic and replicas": () => [declareReplicas(props)],
  };
}

function declareSequence({ exchange }: ServingAssigns): CardPanel {
  const { lanes = [], messages = [], phases = [] } = exchange ?? {};
  return {
    title: "Path of your request",
    hint: "The gateway admits a request while its pool has room, and calls a replica through a circuit breaker",
    diagram: (
      <TimedSequence
        label="Your request"
        {...{ lanes, messages, phases }}
        empty="Ask for a prediction to follow its first request."
      />
    ),
  };
}

/** One line for each field and each tensor. Text that is no JSON object stays as it is. */
function formatBody(text: string): string {
  try {
    if (!text.startsWith("{")) return text;
    const compact = (value: unknown): string =>
      JSON.stringify(value, null, 1).replace(/,\n */g, ", ").replace(/\n */g, "");
    const lines = Object.entries(JSON.parse(text)).map(([key, value]) => {
      const shown = Array.isArray(value)
        ? `[\n${value.map((item) => `    ${compact(item)}`).join(",\n")}\n  ]`
        : compact(value);
      return `  ${JSON.stringify(key)}: ${shown}`;
    });
    return `{\n${lines.join(",\n")}\n}`;
  } catch {
    return text;
  }
}

function declareBodies({ assigns: { prediction, exchange }, act }: ServingProps): CardPanel[] {
  const { request = "", answer = null } = exchange ?? {};
  return [
    {
      title: "Request",
      hint: "KServe V2; your request as it was first sent",
      form: {
        fields: [
          {
            type: "text",
            name: "body",
            label: `POST /v2/models/${prediction.inputs.modelName}/infer`,
            lines: 8,
          },
        ],
        values: { body: formatBody(request) },
        submitLabel: "Send this JSON",
        onSubmit: ({ body = "" }) =>
          body === "" ? "Enter a request first." : act({ kind: "infer", target, request: String(body) }),
      },
    },
    {
      title: answer === null ? "Response" : `Response: ${answer.status}`,
      code: answer === null ? "None yet." : formatBody(answer.body),
    },
  ];
}

function declareCanary({ assigns, act }: ServingProps): CardPanel {
  const { analysis, rules, refusal, canRollBack, versions } = assigns;
  const isRunning = analysis?.record.status === "canary";
  const late = `late share (over ${rules.latencyObjectiveMs} ms) is ${100 * rules.tolerance} points higher`;
  const progress = rules.isSequential
    ? `requests measured; the test ends when the evidence is clear, or at about ${rules.requests}`
    : `of ${pluralize(rules.requests, "request")} measured`;
  const version = `v${analysis?.record.version}`;
  const standing = isRunning
    ? `${version} is the canary: ${analysis.scored} ${progress}.`
    : `No canary is running. Final figures of the last one, ${version}:`;
  return {
    title: "Canary analysis",
    hint: `Rolled back if ${rules.isSequential ? "a sequential test finds more error," : "error"} or ${late}`,
    controls: [
      ...FLAW_HINTS.map(([flaw, hint]) => ({
        label: `Deploy a ${flaw} model`,
        hint,
        onPress: versions.length === 0 ? undefined : () => act({ kind: "deploy_model", target, flaw }),
      })),
      { label: "Promote now", onPress: isRunning ? () => act({ kind: "promote_model", target }) : undefined },
      {
        label: "Roll back",
        hint: "Withdraws the canary, or else the stable version",
        onPress: canRollBack ? () => act({ kind: "roll_back_model", target }) : undefined,
      },
      ...listActionForms(
        { set_canary_split: "Canary's share" },
        { values: { percent: assigns.settings.canaryPercent } },
      ),
    ],
    status:
      refusal === null ? undefined : { text: `Your last command was refused: ${refusal}.`, isBad: true },
    text: analysis === null ? [] : [standing],
    table: defineTable({
      rows: analysis?.tracks ?? [],
      id: (row) => row.track,
      columns: {
        Track: ({ track }) => (track === "stable" ? "Stable" : "Canary"),
        Requests: (row) => row.requests,
        Error: (row) => formatCell(row.error, percentText),
        Late: (row) => formatCell(row.late, percentText),
      },
      empty: "No canary yet. An agent starts one when its model beats the stable version.",
    }),
  };
}

function declareTracks({ history: { timeS, errorPercent, p95Ms }, prediction }: ServingAssigns): Panel[] {
  const hint =
    prediction.inputs.classes.length === 0
      ? "Absolute error, in % of the target's standard deviation"
      : "Share of wrong predictions";
  return [
    { title: "Prediction error by track", hint, unit: "%", timeS, lines: errorPercent },
    { title: "p95 response time by track", hint: "At the gateways", unit: "ms", timeS, lines: p95Ms },
  ];
}

function declareRegistry(
  { offers, versions }: ServingAssigns,
  baselines: TableBaselines | undefined,
): PanelList {
  const formatScore = (score: number): string => score.toFixed(3);
  return [
    offers.length > 0 && {
      title: "Model sources",
      hint: "The offer with the best validation score becomes the next canary, if it beats the stable version",
      table: defineTable({
        rows: offers,
        id: (row) => row.source,
        columns: {
          Feature: (row) => row.source,
          Offers: (row) => row.offer,
          "Validation score": (row) => formatCell(row.score, formatScore),
          Status: (row) => row.status,
        },
        empty: "No feature offers a model.",
      }),
    },
    {
      title: "Model registry",
      hint: `Replicated through Raft. Share → Export… saves the stable version as ONNX or MLflow.${baselines ? ` Baselines: ${baselinesText(baselines)}.` : ""}`,
      table: defineTable({
        rows: versions,
        id: (row) => row.version,
        columns: {
          Version: (row) => `v${row.version}`,
          Source: (row) => row.source,
          "Validation score": ({ score }) => ({
            value: score,
            text: score === null ? "skipped" : formatScore(score),
          }),
          Status: ({ status }) => flagCell(spelled(status), status === "rolled_back"),
          Verdict: (row) => row.reason,
        },
        empty: "No model has been published yet.",
      }),
    },
  ];
}

function declareReplicas({ assigns, selection, select }: ServingProps): CardPanel {
  return {
    title: "Replicas",
    hint: "More load makes larger batches. Select a replica to inspect or kill it",
    controls: listActionForms(
      { set_inference_load: "Requests per second" },
      { values: { requests: assigns.settings.requestsPerSecond } },
    ),
    table: defineTable({
      rows: assigns.replicas,
      id: (row) => row.pid ?? row.name,
      selected: selection,
      onSelect: (row) => select(row.pid),
      columns: {
        Replica: (row) => flagCell(`${row.name}${row.pid === null ? " (down)" : ""}`, row.pid === null),
        Queued: (row) => row.queued,
        Served: (row) => row.served,
        "Mean batch": (row) => row.meanBatchSize,
        "Open breakers": (row) => row.openBreakers,
      },
      empty: "No node is running.",
    }),
  };
}
