/** Whether the timeline is being dragged. */

import { createStore } from "zustand";

/** True from a drag of the timeline until the pointer rests. Meanwhile frames follow without a pause, and charts wait. */
export const scrubbingStore = createStore<boolean>(() => false);
