/** Gives the pictures inside it the pace of the open run. */
import type { ReactNode } from "react";
import { useRunState } from "../state/hooks.ts";
import { Pace, paceOf } from "./picture/pace.ts";

export function RunPace({ children }: { readonly children: ReactNode }): ReactNode {
  // The last frame of a worker that has stopped still says that the run plays.
  const pace = useRunState(({ connection, assigns }) =>
    connection.kind === "live" ? paceOf(assigns.run) : 0,
  );
  return <Pace value={pace}>{children}</Pace>;
}
