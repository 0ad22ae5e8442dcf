/** What the course adds to the dashboard's menus and editor. Each is fetched on first use. */

export const loadChapterLink = () => import("#course/chapters/ui/chapter-link.ts");
export const loadLabLibrary = () => import("#course/labs/ui/lab-library.ts");
