/** The other scenarios of the open run's entry in the gallery. */
import type { ReactNode } from "react";
import { placeOf, scenariosOf } from "#catalog/gallery.ts";
import { Menu } from "../../parts/aria/menu.tsx";
import type { OverlayProps } from "../../parts/aria/popover.tsx";
import { useRun } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";

export function VariantsMenu(overlay: OverlayProps): ReactNode {
  const session = useSession();
  const current = useRun((run) => run.scenario) ?? "";
  const entry = placeOf(current)?.entry;
  const entries = (entry === undefined ? [] : scenariosOf(entry))
    .filter(({ id, listedOnlyIn }) => id !== current && listedOnlyIn !== "search")
    .map(({ id, title, summary }) => ({
      title,
      description: summary,
      run: () => session.openRun({ scenario: id }),
    }));
  return <Menu {...overlay} placement="bottom start" groups={[{ title: "Variants", entries }]} />;
}
