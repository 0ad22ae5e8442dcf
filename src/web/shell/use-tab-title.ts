/** Names the browser's tab after what is shown. */

import { useEffect } from "react";

/** Without a title, another screen names the tab. */
export function useTabTitle(title: string | undefined): void {
  useEffect(() => {
    if (title !== undefined) document.title = `${title} · MABEAM Live`;
  }, [title]);
}
