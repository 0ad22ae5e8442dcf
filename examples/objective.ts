// An objective function and its search space. In the dashboard, a study optimises it on a simulated cluster.
// To compare all samplers over many seeds: mabeam optimise --objective objective.ts
import { defineObjective } from "mabeam-live";

export default defineObjective({
  id: "toy_loss",
  direction: "minimize",
  space: [
    { name: "learningRate", type: "float", low: 1e-5, high: 1, log: true },
    { name: "layers", type: "int", low: 1, high: 8 },
    { name: "optimizer", type: "choice", choices: ["sgd", "adam"] },
    { name: "momentum", type: "float", low: 0, high: 0.99, when: { optimizer: ["sgd"] } },
  ],
  // A made-up validation loss. Its minimum is 0, with SGD, learning rate 0.01, 3 layers and momentum 0.9.
  value({ learningRate, layers, momentum }) {
    const rateError = (Math.log10(learningRate) + 2) ** 2;
    const depthError = 0.1 * (layers - 3) ** 2;
    const optimizerError = momentum === undefined ? 0.2 : (momentum - 0.9) ** 2;
    return rateError + depthError + optimizerError;
  },
});
