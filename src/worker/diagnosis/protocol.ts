/** What the page and a sandbox of the role `diagnosis` say to each other. */

import * as v from "valibot";
import { type Diagnosis, FINDING_KINDS, type Progress } from "#elixir/diagnosis/report.ts";
import type { Reply } from "../protocol.ts";

/** A diagnosis reports each `Progress`. */
export interface DiagnosisApi {
  diagnose(seed: number): Promise<Reply<Diagnosis>>;
}

export type DiagnosisAnswer =
  | { readonly status: "running"; readonly step: Progress }
  | { readonly status: "done"; readonly diagnosis: Diagnosis }
  | { readonly status: "failed"; readonly error: string };

const [text, number] = [v.string(), v.number()];
const whole = v.pipe(number, v.safeInteger(), v.minValue(0));
const texts = v.array(text);
const place = { file: text, line: whole };

/** A moment goes into links. It must not bring a file of its own. */
const moment = v.object({
  run: v.picklist(["application", "test"]),
  seed: whole,
  parameters: v.record(v.pipe(text, v.notValues(["code", "lab"])), v.union([text, number, v.boolean()])),
  atUs: whole,
});

const process: v.GenericSchema = v.object({
  pid: text,
  name: text,
  children: v.array(v.lazy(() => process)),
});

/** The fields that the page computes with. */
export const DIAGNOSIS = v.object({
  findings: v.array(
    v.object({
      ...place,
      kind: v.picklist(FINDING_KINDS),
      message: text,
      remedy: text,
      moment: v.optional(moment),
    }),
  ),
  metrics: v.object({}),
  tree: v.array(process),
  unsupervised: v.array(v.object({ ...place, pid: text, call: text, moment })),
  servers: v.array(v.object({ ...place, name: text, callers: whole, queueMax: whole })),
  leaks: v.array(v.object({ ...place, test: text, processes: texts, names: texts, tables: texts })),
  notes: texts,
  failures: texts,
});

export const DIAGNOSIS_PROGRESS = v.object({
  phase: text,
  done: number,
  total: number,
  beforeTests: v.optional(DIAGNOSIS),
});
