/** The working buffers of the plain workspace: the model in double precision, and intermediate results. */

import { layoutOf, type ModelShape } from "./model.ts";

export interface Scratch {
  readonly layout: ReturnType<typeof layoutOf>;
  /** The model being computed with. Training updates all three arrays in place. */
  readonly weights: Float64Array;
  readonly velocity: Float64Array;
  readonly squares: Float64Array;
  /** For the current row: hidden units after the ReLU; outputs, which become probabilities and then errors. */
  readonly hidden: Float64Array;
  readonly output: Float64Array;
  /** Sum of the batch's gradients, in the layout of the weights. */
  readonly gradient: Float64Array;
  /** Derivative of the row's loss by each hidden unit. */
  readonly delta: Float64Array;
}

export function createScratch(shape: ModelShape): Scratch {
  const layout = layoutOf(shape);
  return {
    layout,
    weights: new Float64Array(layout.length),
    velocity: new Float64Array(layout.length),
    squares: new Float64Array(layout.length),
    hidden: new Float64Array(shape.hidden),
    output: new Float64Array(shape.outputs),
    gradient: new Float64Array(layout.length),
    delta: new Float64Array(shape.hidden),
  };
}
