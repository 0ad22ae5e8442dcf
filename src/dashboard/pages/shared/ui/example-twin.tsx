/** The button that leads from an example project to its repaired twin, and back. Other runs have none. */

import type { ReactNode } from "react";
import { codeIn, EXAMPLE_PROJECTS } from "#worker/user-code.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import { useRun } from "../../../state/hooks.ts";
import { useSession } from "../../../state/session-context.tsx";

/** The picture shows that the name is lost, but not which call loses it. */
const SINGLETON_BUG = "The bug: after a split, the losing scheduler unregisters the winner’s name.";
const SINGLETON_REPAIR = "The repair: the losing scheduler goes on standby and leaves the name alone.";

export function ExampleTwin(): ReactNode {
  const session = useSession();
  const code = useRun((run) => codeIn(run.parameters));
  const [, subject, repaired] =
    EXAMPLE_PROJECTS.find((name) => code?.startsWith(`${name}.ex@`))?.split("-") ?? [];
  const scenario = repaired ? `example-${subject}` : `example-${subject}-repaired`;
  return subject === undefined ? null : (
    <p>
      <Button onPress={() => void session.openRun({ scenario })}>
        {repaired ? `Open the ${subject} before its repair` : `Open the repaired ${subject}`}
      </Button>
      {subject === "singleton" && ` ${repaired ? SINGLETON_REPAIR : SINGLETON_BUG}`}
    </p>
  );
}
