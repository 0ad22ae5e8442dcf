/** What the course adds to the dashboard's menus and editor. Each is fetched on first use. */

export const loadChapterLink = () => import("../../teaching/course/ui/chapter-link.ts");
export const loadLabLibrary = () => import("../../teaching/labs/ui/lab-library.ts");
