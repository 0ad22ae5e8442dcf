/** Display text for names that are fixed because they are hashed or exported. */

export const labels: Readonly<Record<string, string>> = {
  waits: "timeout only",
  "tries again": "retries",
  "fails fast": "circuit breaker",
};
