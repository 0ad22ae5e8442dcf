/** The fast loop: the guard and the controller, which act on the nodes' pulses, and the votes that authorise the controller. */

export { applyMove, applyNote, applyStop, followControls, releaseControl } from "./apply.ts";
export { watchPulses } from "./guard.ts";
export { type Monitor, NEW_MONITOR } from "./monitor.ts";
export { planWithoutTrial, stakesWithoutTrial } from "./ranges.ts";
