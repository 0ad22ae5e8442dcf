/** Offers the tree import for an Elixir draft that lacks some of its code. */

import type { ReactNode } from "react";
import type { UserCode } from "../../host/user-code.ts";
import { useSession } from "../shell/session-context.tsx";
import { Button } from "../widgets/button.tsx";
import { importTreeOf } from "./elixir-steps.ts";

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
