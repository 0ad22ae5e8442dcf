/** What this feature adds to the Agents page, loaded on demand. */

import type { FolderPages } from "#dashboard/page.ts";

export const PAGES: FolderPages = { extensions: { agents: () => import("./agents-extension.tsx") } };
