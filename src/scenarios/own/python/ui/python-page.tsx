/** The calls of the user's Python function, its latest traceback, and examples to start from. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { Calls } from "./calls.tsx";
import { Examples } from "./examples.tsx";

const LEADS = {
  vote: "Each agent measures a proposal, and then calls vote(ballot, state) for its decision.",
  objective: "Each worker gets a point from the study, and calls objective(point, state) for its value.",
};

export function PageComponent({ assigns: { python } }: PageProps<"python">): ReactNode {
  return (
    <Page
      label="Python"
      lead={python === null ? "This scenario calls no Python function." : LEADS[python.name]}
    >
      <Examples first={python?.name ?? "vote"} />
      {python === null ? null : <Calls calls={python} isPython />}
    </Page>
  );
}
