/** Offers the tree import for an Elixir draft that lacks some of its code. */

import type { ReactNode } from "react";
import type { UserCode } from "#worker/user-code.ts";
import { Button } from "../../parts/widgets/button.tsx";
import { useRun } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { importTreeOf } from "./elixir-steps.ts";
import type { RunResult } from "./run-draft.ts";

interface RemedyProps {
  readonly draft: UserCode;
  /** What is missing, as a sentence. */
  readonly lack: string;
  readonly isAlert: boolean;
}

export function Remedy({ draft, lack, isAlert }: RemedyProps): ReactNode {
  const session = useSession();
  return (
    <p className="editor-note editor-remedy" role={isAlert ? "alert" : undefined}>
      {lack} You can try it with stub workers.{" "}
      <Button onPress={() => importTreeOf(session, draft)}>Import only its supervision tree</Button>
    </p>
  );
}

/** Explains a draft's `failure`, or else the failed start of its open run, if that comes from code which the draft lacks. */
export function useLack(
  failure: Pick<RunResult, "missingPackages"> | undefined,
  isRunning: boolean,
): string | undefined {
  const ofRun = useRun(({ invariants, missingPackages }) => {
    const violation = isRunning ? invariants["application_runs"]?.violation : undefined;
    if (!violation) return undefined;
    const children = violation.missingChildren?.join(", ");
    return children
      ? `The application cannot start without the code of ${children}.`
      : packagesText(missingPackages);
  });
  return failure === undefined ? (ofRun ?? undefined) : packagesText(failure.missingPackages);
}

function packagesText(packages: readonly string[] = []): string | undefined {
  return packages.length === 0 ? undefined : `The application cannot run without ${packages.join(", ")}.`;
}
