/** Names the browser's tab after what is shown. */

import { useEffect } from "react";

/** Sets the tab's title. With undefined it does nothing, so that another screen can set it. */
export function useTabTitle(title: string | undefined): void {
  useEffect(() => {
    if (title !== undefined) document.title = `${title} · MABEAM Live`;
  }, [title]);
}
