/** The course's readers of dropped files. */

export const loadChapterFiles = () => import("../../teaching/course/ui/chapter-files.tsx");
export const loadProgressFiles = () => import("../../teaching/course/ui/progress-actions.tsx");
export const loadLabFiles = () => import("../../teaching/labs/ui/open-file.tsx");
