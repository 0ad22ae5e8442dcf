/**
 * The list of export formats, with what each contains and what opens it. Separate from the writers, so that a menu need not load
 * them.
 */

export interface FormatFacts {
  /** The format's name on the command line. */
  readonly id: string;
  readonly title: string;
  /** One line: what it holds, and which program opens it. */
  readonly opensIn: string;
  /** End of the file's name, with its dot: `.csv`, `-samples.csv`. */
  readonly ending: string;
  readonly mime: string;
  /** What it holds of the run's past, if anything. `key_events` come with the samples. */
  readonly holds?: "samples" | "key_events" | "trace";
}

/** A format in a scenario folder's `exports/formats.ts`. It applies to some runs only, so the folder's page offers it, not the menus. */
export interface FolderFormat extends FormatFacts {
  /** Lists are sorted by it, across all scenario folders. */
  readonly position: number;
  /** Whether the Share menu also lists it with the other model formats, in runs that use the folder's platform feature. */
  readonly isModel?: boolean;
  /** Whether the Share menu lists it in a run of a user's own agents. */
  readonly isOfOwnTeam?: boolean;
}

const JSON_TYPE = "application/json";

export const EXPORT_FORMATS = [
  {
    id: "journal",
    title: "Journal",
    opensIn: "Replays this exact run: the dashboard, the CLI",
    ending: ".json",
    mime: JSON_TYPE,
  },
  {
    id: "html",
    title: "Replay page",
    opensIn: "Events, node states and charts in one file: any browser, offline",
    ending: "-replay.html",
    holds: "key_events",
    mime: "text/html",
  },
  {
    id: "perfetto",
    title: "Trace, Perfetto",
    opensIn: "Events with causes: ui.perfetto.dev, chrome://tracing",
    ending: ".trace.json",
    holds: "trace",
    mime: JSON_TYPE,
  },
  {
    id: "shiviz",
    title: "Space-time log, ShiViz",
    opensIn: "Events between nodes, vector clocks: ShiViz",
    ending: ".shiviz.log",
    holds: "trace",
    mime: "text/plain",
  },
  {
    id: "samples-csv",
    title: "Samples, CSV",
    opensIn: "One line per virtual second: spreadsheets, pandas, R",
    ending: "-samples.csv",
    holds: "samples",
    mime: "text/csv",
  },
  {
    id: "metrics-csv",
    title: "Metrics, CSV",
    opensIn: "One line per metric, current values: spreadsheets, pandas, R",
    ending: "-metrics.csv",
    mime: "text/csv",
  },
  {
    id: "telemetry-json",
    title: "Telemetry, JSON",
    opensIn: "Samples and metrics in one document: notebooks, jq",
    ending: "-telemetry.json",
    holds: "samples",
    mime: JSON_TYPE,
  },
  {
    id: "prometheus-base-units",
    title: "Metrics, Prometheus",
    opensIn: "Base units (seconds, ratios): Prometheus, promtool",
    ending: "-base-units.prom",
    mime: "text/plain; version=0.0.4",
  },
  {
    id: "prometheus",
    title: "Metrics, Prometheus (ms)",
    opensIn: "Durations in milliseconds, names ending in _ms: Prometheus",
    ending: ".prom",
    mime: "text/plain; version=0.0.4",
  },
  {
    id: "otlp-traces",
    title: "Traces, OTLP",
    opensIn: "Events as spans, JSON: OpenTelemetry, Jaeger",
    ending: "-traces.otlp.json",
    holds: "trace",
    mime: JSON_TYPE,
  },
  {
    id: "otlp-metrics",
    title: "Metrics, OTLP",
    opensIn: "Metrics and samples, JSON: OpenTelemetry collectors",
    ending: "-metrics.otlp.json",
    holds: "samples",
    mime: JSON_TYPE,
  },
] as const satisfies readonly FormatFacts[];

/** Only for scenarios that train a model. The MLflow folder is a zip wherever one file is needed. */
export const MODEL_FORMATS = [
  {
    id: "onnx",
    title: "Model, ONNX",
    opensIn: "The trained model with its preprocessing: ONNX Runtime, Netron",
    ending: ".onnx",
    mime: "application/octet-stream",
  },
  {
    id: "mlflow",
    title: "Model, MLflow",
    opensIn: "The same as an MLflow model folder: mlflow.pyfunc.load_model",
    ending: "-mlflow.zip",
    mime: "application/zip",
  },
] as const satisfies readonly FormatFacts[];

export function isModelFormat(id: string): boolean {
  return MODEL_FORMATS.some((format) => format.id === id);
}

export type FormatId = (typeof EXPORT_FORMATS)[number]["id"];
