/** Display text for names that are fixed because they are hashed or exported. */

export const labels: Readonly<Record<string, string>> = {
  "Slowest 1 in 100 answers": "p99 latency",
  "Mean answer": "Mean latency",
  "Slowest 1 in 100 of one server": "p99 latency of one server",
  "Answers of one server": "Throughput of one server",
  "Time to an answer": "Latency",
  "From a call to its answer, waiting and work together.": "From call to reply, including queueing.",
  "As the desk sees it. A call without an answer is given up, and counts as long as it was waited for.":
    "Measured at the dispatcher. A call that times out counts as the full timeout.",
  light: "low threshold (light)",
  fair: "medium threshold (fair)",
  deep: "high threshold (deep)",
  mean: "mean threshold",
  server: "per-server threshold",
  slow: "threshold",
  answer: "mean",
};
