/** What the course adds to the shell. The slots are small, and each screen is fetched when it is first opened. */

export { LiveSlot } from "#course/class/ui/live/live-slot.tsx";
export { TeachSlot } from "#course/class/ui/teach/teach-slot.tsx";

export const loadCourseScreen = () => import("#course/chapters/ui/course-screen.tsx");
export const loadLabsScreen = () => import("#course/labs/ui/labs-screen.tsx");
export const loadLabRunBar = () => import("#course/labs/ui/lab-run-bar.tsx");
