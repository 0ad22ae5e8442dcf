/** Gives the pictures inside it the pace of the open run. */
import type { ReactNode } from "react";
import { Pace, paceOf } from "../parts/picture/pace.ts";
import { useRunState } from "./state/hooks.ts";

export function RunPace({ children }: { readonly children: ReactNode }): ReactNode {
  // The last frame of a worker that has stopped still says that the run plays.
  const pace = useRunState(({ connection, assigns }) =>
    connection.kind === "live" ? paceOf(assigns.run) : 0,
  );
  return <Pace value={pace}>{children}</Pace>;
}
