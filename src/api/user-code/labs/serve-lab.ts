/** The sandbox's role "lab": describes a lab file, or checks a solution against it. */

import { expose } from "comlink";
import { checkSteps } from "#analysis/labs/check.ts";
import { ensure, ok } from "#beam/base/index.ts";
import type { LabApi } from "#worker/labs/lab-protocol.ts";
import { progressReporter } from "#worker/remote-worker.ts";
import type { UserCode } from "#worker/user-code.ts";
import { isLabFile } from "#worker/user-code.ts";
import { loadLab, loadSolution } from "./load-lab.ts";

/** `code` is the solution, or the lab file itself if there is none. Returns the lab's id once the files have loaded. */
export async function serveLab(labFile: UserCode, code: UserCode, port: MessagePort): Promise<string> {
  const lab = loadLab(labFile);
  const session = isLabFile(code.fileName) ? undefined : await loadSolution(lab, code);
  const report = progressReporter(port);
  const api: LabApi = {
    describe: () => ok(lab.info),
    check(seed) {
      const steps = checkSteps(ensure(session, "a check needs a solution"), { seed });
      let step = steps.next();
      // Progress also tells the page that the sandbox is alive.
      for (; step.done !== true; step = steps.next()) report(step.value);
      return ok(step.value);
    },
  };
  expose(api, port);
  return lab.info.id;
}
