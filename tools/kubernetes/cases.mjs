// The situations that the real controllers are put in. A case lists its pods from mabeam-0 up.
//
// A pod is `WHAT` or `WHAT:STATE`, where the state is unready, terminating or pending; without one it is Running and Ready.

const ROLLOUT_PODS = ["old", "new"].flatMap((what) => [what, `${what}:unready`, `${what}:terminating`]);

/** WHAT is the pod's revision. The upper two of three pods are in every combination. */
export const ROLLOUTS = [
  ...["old", "old:unready", "new:terminating"].flatMap((a) =>
    ROLLOUT_PODS.flatMap((b) => ROLLOUT_PODS.map((c) => `${a} ${b} ${c}`)),
  ),
  "new new new",
  "old:terminating old new",
  "old:unready old:unready old old old",
  "old:unready old old new new",
  "old old old new:pending new",
  "old:pending old old old new",
  "old old old old old:pending",
  "new old new old new",
];

/** The first pod disappears while the rollout waits, as after an eviction. */
export const REPLACEMENTS = ["old old new:unready", "old old old old new:unready"];

/** WHAT is the pod's metric, or `none`. The target is 2.5, with 5 to 12 replicas. */
export const SCALINGS = [
  "2.5 2.5 2.5 2.5 2.5 2.5 2.5",
  "2.75 2.75 2.75 2.75 2.75 2.75 2.75",
  "2.751 2.751 2.751 2.751 2.751 2.751 2.751",
  "2.75 2.75 2.75 2.75 2.75 2.75 2.756",
  "2.25 2.25 2.25 2.25 2.25 2.25 2.25 2.25 2.25 2.25 2.25",
  "2.249 2.249 2.249 2.249 2.249 2.249 2.249 2.249 2.249 2.249 2.249",
  "0 0 0 0 0 0 0",
  "9 9 9 9 9",
  "9 9 9 9 9 9 9",
  "none none none none none none none",
  "2 2 2 2 2 none:unready none:unready",
  "2 2 2 2 2 none none",
  "2 2 2 2 2 none:pending none:pending",
  "2 2 2 2 2 0:unready 0:unready",
  "2 2 2 2 2 9:unready 9:unready",
  "2 2 2 2 2 9:terminating 9:terminating",
  "2.5 2.5 2.5 2.5 2.5 none none",
  "2.5 2.5 2.5 2.5 2.5 none:pending none:pending",
  "3 3 3 3 3 none none",
  "3 3 3 3 3 none:pending none:pending",
  "3 3 3 3 3 3:terminating 3:terminating",
  "3 3 3 3 none 3:terminating 3:terminating 3:terminating",
  "4 4 4 4 none 3:terminating 3:terminating 3:terminating",
  "5 5 5 5 5 none:unready none:unready",
  "5 5 5 5 5 none:pending none:pending",
  "5 5 5 5 5 5:unready 5:unready",
  "5:unready 5:unready 5:unready 5:unready 5:unready",
  "1 1 1 1 none none none none:pending none:pending",
  "1 1 none none:unready none:unready none:unready none:unready none:unready none:unready",
  "1.333 1.667 2 2.333 1.667 1.333 2.333 2.333",
];
