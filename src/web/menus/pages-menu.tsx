/** All pages of the open run, for a phone, whose bar has room for only a few. */
import type { ReactNode } from "react";
import { Menu } from "../aria/menu.tsx";
import type { OverlayProps } from "../aria/popover.tsx";
import { PAGE_ENTRIES } from "../navigation/index.ts";
import { useNavigation } from "../shell/use-navigation.ts";
import { uiStore } from "../state/hooks.ts";
import { setPage } from "../state/ui-store.ts";

export function PagesMenu(overlay: OverlayProps): ReactNode {
  const entries = useNavigation().map(({ title, pageIds: [first = "stage"] }) => ({
    title,
    description: PAGE_ENTRIES[first].hint,
    run: () => setPage(uiStore, first),
  }));
  return <Menu {...overlay} placement="top end" groups={[{ title: "Pages", entries }]} />;
}
