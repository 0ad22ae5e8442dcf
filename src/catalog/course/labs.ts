/** What a link to a lab's run needs. This file is in the first download, so it lists nothing else. */

export const loadKnownLabs = () => import("../../teaching/labs/ui/known-labs.ts");
export const loadLabHistory = () => import("../../teaching/labs/ui/history/lab-page.tsx");
