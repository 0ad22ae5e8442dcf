/** What the Serving page of 0.5.0 called the stable version. */

import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { data } }: FormerInput<"serving">): FormerWords {
  return data?.release.stable?.flaw === null ? { shows: ["the proven version"] } : {};
}
