/** The marks that all pictures of restarts share. */

import type { LegendEntry } from "#dashboard/parts/picture/picture.tsx";
import { Badge, NodeShape } from "#dashboard/parts/picture/shapes.tsx";

const at = { x: 0, y: 0 };

export const CRASHED: LegendEntry = { mark: <Badge at={at} sign="cross" />, text: "crashed" };

export const STOPPED: LegendEntry = {
  mark: <Badge at={at} sign="stop" />,
  text: "stopped by the supervisor",
};

export const NEW_PROCESS: LegendEntry = {
  mark: <NodeShape at={at} radius={8} tone="good" fill="solid" />,
  text: "new process, counting from 0",
};
