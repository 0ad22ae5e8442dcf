/** The calls of the user's voting policy in Elixir. */

import type { ReactNode } from "react";
import type { LensProps } from "../../../web/lens.ts";
import { Page } from "../../../web/parts/page.tsx";
import { Calls } from "./calls.tsx";

const LEAD = "Each agent measures a proposal, and then calls your vote(ballot, state) for its decision.";
const NONE = "This run has no voting policy in Elixir. Edit code has a template for one.";

export function Lens({ assigns: { calls } }: LensProps<"policy">): ReactNode {
  return (
    <Page label="Voting policy" lead={calls === null ? NONE : LEAD}>
      {calls === null ? null : <Calls calls={calls} isPython={false} />}
    </Page>
  );
}
