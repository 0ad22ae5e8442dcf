/**
 * What a sandbox may send. Everything must be plain data of bounded size. What the page computes with, or passes on to
 * links, files and other workers, also has a schema; the rest is only drawn, as text and inside an error boundary.
 */

import * as v from "valibot";
import { ALL_FORMATS } from "#catalog/export-formats.ts";
import { DIAGNOSIS, DIAGNOSIS_PROGRESS } from "../diagnosis/protocol.ts";
import { applyPatch, type Patch } from "../diff.ts";
import { LAB_INFO, LAB_PROGRESS, LAB_RESULT } from "../labs/lab-protocol.ts";
import type { PortMessage } from "../protocol.ts";
import { isProgress } from "../remote-worker.ts";
import type { SandboxRole, SandboxStatus } from "./protocol.ts";

const DEPTH_MAX = 100;
const VALUES_MAX = 5_000_000;

const text = v.string();
const number = v.number();
const time = v.pipe(number, v.safeInteger(), v.minValue(0));
const scenarioId = v.pipe(text, v.regex(/^[\w-]{1,60}$/));
const scalar = v.union([text, number, v.boolean()]);
const parameters = v.record(text, scalar);
const inputs = v.array(v.object({ atUs: time, action: v.object({ kind: text, target: text }) }));
const parameterSpecs = v.array(v.object({ name: text, title: text, initial: scalar }));
const violation = v.nullable(v.object({ atUs: number, text }));

const field = v.object({
  name: text,
  title: text,
  unit: text,
  initial: scalar,
  type: v.variant("is", [
    v.object({ is: v.literal("number"), min: number, max: number }),
    v.object({ is: v.literal("choice"), of: v.array(text) }),
    v.object({ is: v.literal("value") }),
  ]),
});
const customAction = v.strictObject({
  kind: text,
  title: text,
  what: text,
  target: v.picklist(["node", "agent", "world"]),
  cure: v.optional(text),
  fields: v.array(field),
  phrases: v.pipe(v.array(v.strictObject({ words: text })), v.minLength(1)),
});

const missingPackages = v.optional(v.array(text));

const STATUS = v.variant("kind", [
  v.object({ kind: v.literal("booted") }),
  v.object({ kind: v.literal("loaded"), scenario: scenarioId }),
  v.object({ kind: v.literal("failed"), message: text, missingPackages }),
  v.object({ kind: v.literal("needs"), name: v.picklist(["elixir", "alerts"]) }),
  v.object({ kind: v.literal("alive") }),
]);

/** A download can have only the name and type of one of our formats. */
const exportFile = v.pipe(
  v.object({
    fileName: v.pipe(text, v.regex(/^mabeam-[\w.-]+$/)),
    mime: text,
    text,
    bytes: v.optional(v.instance(Uint8Array)),
  }),
  v.check((file) =>
    ALL_FORMATS.some(({ ending, mime }) => file.fileName.endsWith(ending) && file.mime === mime),
  ),
);

const divergence = v.nullable(v.object({ atUs: number, node: text, common: number }));
const progress = { atUs: number, content: divergence, course: divergence };
const trafficSecond = v.object({
  ...v.entriesFromList(["atS", "sent", "succeeded", "failed", "late"], number),
  ...v.entriesFromList(["capacity", "p95Ms", "meanMs"], v.nullable(number)),
});
const namedGoal = {
  ...v.entriesFromList(["id", "name", "unit"], text),
  limit: v.nullable(number),
  isMaximized: v.boolean(),
  variables: v.array(text),
};
const goalLevels = v.array(
  v.object({
    ...namedGoal,
    level: v.nullable(number),
    breaches: v.array(
      v.object({ fromUs: number, provedUs: number, toUs: v.nullable(number), level: number }),
    ),
  }),
);
const variantSecond = v.object({
  ...v.entriesFromList(["sent", "lost"], number),
  outcomes: v.array(v.tuple([number, number])),
  levels: v.array(v.nullable(number)),
  breached: v.array(number),
  details: v.optional(v.object({ traffic: trafficSecond, goals: goalLevels })),
});
/** It names no parameter, so a variant of it cannot name other code or files. */
const factor = v.object({
  name: text,
  parameter: v.optional(v.undefined()),
  setting: v.optional(text),
  current: scalar,
  ...v.entriesFromList(["min", "max"], v.optional(number)),
  choices: v.optional(v.array(scalar)),
  suggested: v.array(scalar),
});
const curves = v.object({ telemetry: v.object({}), variables: v.object({}) });

const outcome = { seed: time, events: time, violation };
const experimentOutcome = v.variant("kind", [
  v.object({
    ...outcome,
    kind: v.literal("trial"),
    reachedUs: time,
    hash: text,
    figures: v.record(text, v.nullish(number)),
  }),
  v.object({
    ...outcome,
    kind: v.literal("seed"),
    parameters,
    faults: inputs,
    idle: v.array(v.object({ id: text, reason: text })),
    inputs,
    before: v.nullable(v.object({ atUs: number, hash: text })),
  }),
]);

const programResult = v.object({
  output: text,
  isOk: v.boolean(),
  drawing: v.optional(v.looseObject({ output: v.optional(text) })),
});

/** By method. All others answer with null, and so does the `open` of a comparison. */
const RESULTS: Readonly<Record<string, v.GenericSchema>> = {
  hello: v.object({ protocolVersion: number }),
  ping: number,
  open: v.object({
    specs: v.array(v.object({ name: text, choices: v.optional(v.array(text)) })),
    note: v.optional(text),
  }),
  act: inputs.item,
  journal: v.object({ scenario: scenarioId, seed: time, parameters, inputs, untilUs: time, hash: text }),
  exportRun: exportFile,
  changeFeatures: v.object({ parameters, resets: v.array(text) }),
  completeEntry: v.object({ prefix: text, choices: v.array(text) }),
  stepToAnswer: v.boolean(),
  repeatInputs: v.array(v.object({ atUs: time, whyMissed: v.optional(text) })),
  variations: v.object({ parameters: parameterSpecs, defects: v.array(v.object({ id: text })) }),
  advance: v.object(progress),
  facts: v.object({ ...progress, rows: v.array(v.object({})), a: curves, b: curves }),
  readBandSubject: v.object({
    factors: v.array(factor),
    unit: v.nullable(v.picklist(["requests", "events"])),
    targets: v.array(v.nullable(number)),
    goals: v.array(v.object({ ...namedGoal, isCounted: v.boolean() })),
    errorBudget: number,
    ruleVariable: v.nullable(text),
    ...v.entriesFromList(["hasBuiltInTuner", "isSteady"], v.boolean()),
    littleTraining: v.strictObject({ examplesPerTask: v.optional(number) }),
    scriptUs: v.array(time),
  }),
  advanceVariant: v.object({ seconds: v.array(variantSecond), problem: v.optional(text) }),
  look: v.object({
    atUs: number,
    assigns: v.nullable(v.object({})),
    run: v.optional(v.lazy(() => SHELL_VIEWS.get("run") ?? v.never())),
  }),
  run: experimentOutcome,
  describe: LAB_INFO,
  check: LAB_RESULT,
  diagnose: DIAGNOSIS,
  runProgram: programResult,
};

/** By method. All others report no progress. */
const PROGRESS: Readonly<Record<string, v.GenericSchema>> = {
  run: v.object({ share: number, events: number, text: v.optional(text) }),
  check: LAB_PROGRESS,
  diagnose: DIAGNOSIS_PROGRESS,
  runProgram: programResult,
};

/** Comlink's envelope. Its other handler, "proxy", would hand the page a port. */
function comlinkAnswer(result: v.GenericSchema): v.GenericSchema {
  const reply = v.variant("ok", [
    v.object({ ok: v.literal(true), value: result }),
    v.object({ ok: v.literal(false), error: text }),
  ]);
  return v.variant("type", [
    v.object({ type: v.literal("RAW"), value: reply }),
    v.object({
      type: v.literal("HANDLER"),
      name: v.literal("throw"),
      value: v.object({ isError: v.boolean() }),
    }),
  ]);
}

const patch: v.GenericSchema = v.variant("kind", [
  v.object({ kind: v.literal("set") }),
  v.object({
    kind: v.literal("merge"),
    changed: v.record(
      text,
      v.lazy(() => patch),
    ),
    gone: v.array(text),
  }),
]);

const PORT_MESSAGE = v.variant("kind", [
  v.object({
    kind: v.literal("frame"),
    frameId: number,
    patches: v.array(v.object({ view: v.pipe(text, v.regex(/^[a-z-]+$/)), patch })),
  }),
  v.object({ kind: v.literal("halt"), message: text, seed: number, atUs: number, lastEvents: v.array(text) }),
]);

/** The views that the shell, the console and the address bar read. */
const SHELL_VIEWS: ReadonlyMap<string, v.GenericSchema> = new Map<string, v.GenericSchema>([
  [
    "run",
    v.object({
      scenario: scenarioId,
      scenarioTitle: text,
      headline: text,
      question: v.optional(text),
      loadNotes: v.optional(v.array(text)),
      missingPackages,
      features: v.optional(
        v.array(
          v.object({ id: text, title: text, summary: text, exclusive: v.array(text), isFixed: v.boolean() }),
        ),
      ),
      parameterSpecs,
      parameters,
      seed: time,
      defects: v.array(text),
      nowUs: time,
      playing: v.boolean(),
      speed: number,
      untilUs: v.nullable(number),
      seekPercent: v.nullable(number),
      openingAtUs: v.optional(time),
      events: number,
      hash: text,
      narration: v.array(v.object({ id: text, atUs: number, text })),
      invariants: v.record(
        text,
        v.object({
          title: text,
          checked: number,
          violation,
          whyIdle: v.optional(text),
          warning: v.optional(text),
        }),
      ),
      inputs: v.array(v.object({ id: text, atUs: number, text })),
      invitation: v.nullable(v.object({ target: text, label: text })),
      outcome: v.nullable(v.object({ id: text, text })),
      customActions: v.optional(v.array(customAction)),
    }),
  ],
  ["output", v.object({ text, serviceResults: v.array(v.object({ title: text, text })) })],
  [
    "timeline",
    v.object({
      nowUs: number,
      frontierUs: number,
      branch: text,
      branchOrder: v.array(text),
      branches: v.record(text, v.object({})),
      recipes: v.record(text, v.object({})),
      inputs,
      marks: v.array(v.object({ atUs: number })),
    }),
  ],
  [
    "console",
    v.object({
      node: text,
      nodes: v.array(v.object({ name: text, status: text })),
      lines: v.array(v.object({ id: text, node: text, kind: text, number, text })),
      nextNumber: number,
      examples: v.array(v.object({ title: text, text })),
    }),
  ],
]);

export function isStatus(data: unknown): data is SandboxStatus {
  return v.is(STATUS, data);
}

/** `method` is that of the Comlink call which this message claims to answer or report on, if there was one. */
export function isAnswer(role: SandboxRole, method: string | undefined, data: unknown): boolean {
  if (!isPlainData(data)) return false;
  if (method === undefined) return false;
  if (isProgress(data)) return v.is(v.strictObject({ progress: PROGRESS[method] ?? v.never() }), data);
  const result = role === "compare" && method === "open" ? undefined : RESULTS[method];
  return v.is(comlinkAnswer(result ?? v.null()), data);
}

/** Frames are patches, so the check follows the shell's views and looks at each result. */
export function createFrameCheck(): (data: unknown) => boolean {
  const assigns = new Map<string, unknown>();
  const isValid = ({ view, patch: change }: { readonly view: string; readonly patch: Patch }): boolean => {
    const schema = SHELL_VIEWS.get(view);
    if (schema === undefined) return true;
    assigns.set(view, applyPatch(assigns.get(view), change));
    return v.is(schema, assigns.get(view));
  };
  return (data) => {
    if (!isPlainData(data) || !v.is(PORT_MESSAGE, data)) return false;
    const message = data as PortMessage;
    return message.kind === "halt" || message.patches.every(isValid);
  };
}

/** Refuses ports, blobs and other host objects, cycles, and keys that would change a prototype when copied. */
function isPlainData(data: unknown): boolean {
  let values = 0;
  const visit = (value: unknown, depth: number): boolean => {
    if (++values > VALUES_MAX || depth > DEPTH_MAX) return false;
    if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return true;
    if (Array.isArray(value))
      return value.length <= VALUES_MAX && value.every((item) => visit(item, depth + 1));
    if (Object.getPrototypeOf(value) !== Object.prototype || Object.hasOwn(value, "__proto__")) return false;
    return Object.values(value).every((item) => visit(item, depth + 1));
  };
  return visit(data, 0);
}
