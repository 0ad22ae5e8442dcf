/** What the course adds to the shell. The slots are small, and each screen is fetched when it is first opened. */

export { LiveSlot } from "../../teaching/class/ui/live/live-slot.tsx";
export { TeachSlot } from "../../teaching/class/ui/teach/teach-slot.tsx";

export const loadCourseScreen = () => import("../../teaching/course/ui/course-screen.tsx");
export const loadLabsScreen = () => import("../../teaching/labs/ui/labs-screen.tsx");
export const loadLabRunBar = () => import("../../teaching/labs/ui/lab-run-bar.tsx");
