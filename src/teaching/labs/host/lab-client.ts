/** Reads a lab file and checks a solution. Each request gets a new sandbox, so no solution can alter the next one's engine. */

import { err, ok } from "../../../engine/base/index.ts";
import { attach } from "../../../host/attachments/attach.ts";
import type { Parameters, Reply } from "../../../host/protocol.ts";
import { approveCode } from "../../../host/sandbox/approval.ts";
import { Sandbox } from "../../../host/sandbox/sandbox.ts";
import { CODE_PARAMETER, type UserCode } from "../../../host/user-code.ts";
import type { LabInfo, LabProgress, LabResult } from "../model/results.ts";
import { LAB_PARAMETER } from "./lab-files.ts";
import type { LabAnswer, LabRequest } from "./lab-protocol.ts";

export interface LabFiles {
  readonly lab: UserCode;
  readonly solution: UserCode;
}

interface Listener {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: LabProgress) => void;
}

const UNEXPECTED = "The sandbox sent an invalid message and was stopped.";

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

function ask(parameters: Parameters, request: LabRequest, listener: Listener): Promise<Reply<LabAnswer>> {
  return new Promise((resolve) => {
    const sandbox = new Sandbox("lab", parameters);
    const end = (reply: Reply<LabAnswer>): void => {
      sandbox.terminate();
      resolve(reply);
    };
    listener.signal?.addEventListener("abort", () => end(err("Cancelled.")));
    sandbox.addEventListener("error", (event) => end(err((event as ErrorEvent).message)));
    sandbox.addEventListener("message", (event) => {
      const answer = (event as MessageEvent<LabAnswer>).data;
      if (answer.kind === "progress") listener.onProgress?.(answer.progress);
      else end(ok(answer));
    });
    sandbox.postMessage(request);
  });
}

/** Runs the lab file, so the user must have approved it. */
export async function describeLab(lab: UserCode): Promise<Reply<LabInfo>> {
  const answer = await ask({ [CODE_PARAMETER]: trusted(lab) }, { kind: "describe" }, {});
  if (!answer.ok) return answer;
  return answer.value.kind === "described" ? ok(answer.value.info) : err(UNEXPECTED);
}

export async function checkInSandbox(
  files: LabFiles,
  seed: number,
  listener: Listener,
): Promise<Reply<LabResult>> {
  const answer = await ask(approvedParameters(files), { kind: "check", seed }, listener);
  if (!answer.ok) return answer;
  return answer.value.kind === "checked" ? ok(answer.value.result) : err(UNEXPECTED);
}
