/** Reads a lab file and checks a solution. Each request gets a new sandbox, so no solution can alter the next one's engine. */

import type { Remote } from "comlink";
import type { LabInfo, LabProgress, LabResult } from "#analysis/labs/results.ts";
import { err } from "#beam/base/index.ts";
import { attach } from "../attachments/attach.ts";
import { reasonOf } from "../load-code.ts";
import type { Parameters, Reply } from "../protocol.ts";
import { connect, threadOf } from "../remote-worker.ts";
import { approveCode } from "../sandbox/approval.ts";
import { Sandbox } from "../sandbox/sandbox.ts";
import { CODE_PARAMETER, type UserCode } from "../user-code.ts";
import { LAB_PARAMETER } from "./lab-files.ts";
import type { LabApi } from "./lab-protocol.ts";

export interface LabFiles {
  readonly lab: UserCode;
  readonly solution: UserCode;
}

interface Listener {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: LabProgress) => void;
}

/** Only for a file that the user wrote or approved, or that is built in. */
function trusted({ fileName, text }: UserCode): string {
  const reference = attach(fileName, text);
  approveCode(reference);
  return reference;
}

/** The file parameters of a solution's run. Both files are approved by this. */
export function approvedParameters({ lab, solution }: LabFiles): Parameters {
  return { [CODE_PARAMETER]: trusted(solution), [LAB_PARAMETER]: trusted(lab) };
}

async function ask<T>(
  parameters: Parameters,
  request: (api: Remote<LabApi>) => Promise<Reply<T>>,
  { signal, onProgress }: Listener = {},
): Promise<Reply<T>> {
  const worker = new Sandbox("lab", parameters);
  const sandbox = connect<LabApi, LabProgress>(threadOf(worker));
  const reply = await new Promise<Reply<T>>((resolve) => {
    signal?.addEventListener("abort", () => resolve(err("Cancelled.")));
    sandbox.call(request, onProgress).then(resolve, (error: unknown) => resolve(err(reasonOf(error))));
  });
  void sandbox.end();
  return !reply.ok && worker.watchdog.hasTimedOut ? { ...reply, isTimeout: true } : reply;
}

/** Runs the lab file, so the user must have approved it. */
export function describeLab(lab: UserCode): Promise<Reply<LabInfo>> {
  return ask<LabInfo>({ [CODE_PARAMETER]: trusted(lab) }, (api) => api.describe());
}

export function checkInSandbox(files: LabFiles, seed: number, listener: Listener): Promise<Reply<LabResult>> {
  return ask<LabResult>(approvedParameters(files), (api) => api.check(seed), listener);
}
