/** Diagnoses a project for the page: its progress, and then its result or what went wrong. */

import { describeError, err, ok } from "#beam/base/index.ts";
import type { Progress } from "#elixir/diagnosis/report.ts";
import type { DiagnosisApi } from "#worker/diagnosis/protocol.ts";
import type { UserCode } from "#worker/user-code.ts";
import { diagnoseProject } from "./diagnose.ts";
import { withElixir } from "./load-elixir.ts";

export function createDiagnosisHost(code: UserCode, onProgress: (step: Progress) => void): DiagnosisApi {
  const { fileName } = code;
  return {
    diagnose: (seed) =>
      withElixir(code, (elixir, files) =>
        diagnoseProject(elixir, files, { fileName, seed, onProgress }),
      ).then(ok, (error: unknown) => err(describeError(error))),
  };
}
