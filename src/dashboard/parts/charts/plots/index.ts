/** Everything that imports recharts. Load it through `LazyPlot` only: a static import would put recharts on the critical path. */
export { BarPlot } from "./bar-plot.tsx";
export { LightRowPlot, RowPlot } from "./row-plot.tsx";
export { LightTimePlot, TimePlot } from "./time-plot.tsx";
export { XyPlot } from "./xy-plot.tsx";
