/** Display text for names that are fixed because they are hashed or exported. */

export const labels: Readonly<Record<string, string>> = {
  "merely spawned": "unsupervised",
};
