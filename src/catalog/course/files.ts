/** The course's readers of dropped files. */

export const loadChapterFiles = () => import("#course/chapters/ui/chapter-files.tsx");
export const loadProgressFiles = () => import("#course/chapters/ui/progress-actions.tsx");
export const loadLabFiles = () => import("#course/labs/ui/open-file.tsx");
