/** The menu behind More: the pages that are folded away, and on a phone all pages, because its bar has room for only a few. */
import type { ReactNode } from "react";
import { Menu } from "../../parts/aria/menu.tsx";
import type { OverlayProps } from "../../parts/aria/popover.tsx";
import { PHONE, useMedia } from "../../parts/widgets/use-media.ts";
import { uiStore } from "../../state/hooks.ts";
import { PAGE_ENTRIES } from "../../state/navigation/index.ts";
import { setPage } from "../../state/ui-store.ts";
import { useNavigation } from "../use-navigation.ts";

export function PagesMenu(overlay: OverlayProps): ReactNode {
  const isPhone = useMedia(PHONE);
  const pages = useNavigation().filter(({ isFolded }) => isPhone || isFolded);
  const entries = pages.map(({ title, pageIds: [first = "stage"] }) => ({
    title,
    description: PAGE_ENTRIES[first].hint,
    run: () => setPage(uiStore, first),
  }));
  return (
    <Menu
      {...overlay}
      placement={isPhone ? "top end" : "bottom start"}
      groups={[{ title: "Pages", entries }]}
    />
  );
}
