/** The sandbox's role "lab": describes a lab file, or checks a solution against it. */

import { ensure } from "../../../engine/base/index.ts";
import type { UserCode } from "../../../host/user-code.ts";
import { isLabFile } from "../../../host/user-code.ts";
import type { LabAnswer, LabRequest } from "../host/lab-protocol.ts";
import { checkSteps } from "../model/check.ts";
import { loadLab, loadSolution } from "./load-lab.ts";

/** `code` is the solution, or the lab file itself if there is none. Returns the lab's id once the files have loaded. */
export async function serveLab(labFile: UserCode, code: UserCode, port: MessagePort): Promise<string> {
  const lab = loadLab(labFile);
  const session = isLabFile(code.fileName) ? undefined : await loadSolution(lab, code);
  const post = (answer: LabAnswer): void => port.postMessage(answer);
  port.onmessage = ({ data: request }: MessageEvent<LabRequest>) => {
    if (request.kind === "describe") return post({ kind: "described", info: lab.info });
    const steps = checkSteps(ensure(session, "a check needs a solution"), { seed: request.seed });
    let step = steps.next();
    // Progress also tells the page that the sandbox is alive.
    for (; step.done !== true; step = steps.next()) post({ kind: "progress", progress: step.value });
    post({ kind: "checked", result: step.value });
  };
  return lab.info.id;
}
