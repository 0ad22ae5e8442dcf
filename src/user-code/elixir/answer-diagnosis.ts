/** Diagnoses a project for the page: its progress, and then its result or what went wrong. */

import type { DiagnosisAnswer, DiagnosisRequest } from "../../host/diagnosis/protocol.ts";
import type { UserCode } from "../../host/user-code.ts";
import { diagnoseProject } from "./diagnose.ts";
import { withElixir } from "./load-elixir.ts";

export async function answerDiagnosis(
  code: UserCode,
  { seed }: DiagnosisRequest,
  post: (answer: DiagnosisAnswer) => void,
): Promise<void> {
  try {
    const diagnosis = await withElixir(code, (elixir, files) =>
      diagnoseProject(elixir, files, {
        fileName: code.fileName,
        seed,
        onProgress: (step) => post({ status: "running", step }),
      }),
    );
    post({ status: "done", diagnosis });
  } catch (error) {
    post({ status: "failed", error: error instanceof Error ? error.message : String(error) });
  }
}
