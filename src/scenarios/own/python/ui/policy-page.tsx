/** The calls of the user's voting policy in Elixir. */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../web/page.ts";
import { Page } from "../../../../web/parts/page.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import { Calls } from "./calls.tsx";
import { runTemplate } from "./examples.tsx";

const LEAD = "Each agent measures a proposal, and then calls your vote(ballot, state) for its decision.";
const NONE =
  "This run has no voting policy in Elixir. The template opens in the editor, where you can change it.";

export function PageComponent({ assigns: { calls } }: PageProps<"policy">): ReactNode {
  return (
    <Page label="Voting policy" lead={calls === null ? NONE : LEAD}>
      {calls === null ? (
        <div>
          <Button variant="primary" onPress={() => runTemplate("voting-policy.ex")}>
            Run the template
          </Button>
        </div>
      ) : (
        <Calls calls={calls} isPython={false} />
      )}
    </Page>
  );
}
