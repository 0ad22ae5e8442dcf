/** What the course adds to the dashboard's menus, pages and tools. Each is fetched on first use. */

export const loadChapterLink = () => import("../../teaching/course/ui/chapter-link.ts");
export const loadKnownLabs = () => import("../../teaching/labs/ui/known-labs.ts");
export const loadLabLibrary = () => import("../../teaching/labs/ui/lab-library.ts");
export const loadLabHistory = () => import("../../teaching/labs/ui/history/lab-page.tsx");
