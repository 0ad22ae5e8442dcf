/** What a link to a lab's run needs. This file is in the first download, so it lists nothing else. */

export const loadKnownLabs = () => import("#course/labs/ui/known-labs.ts");
