/** Display text for names that are fixed because they are hashed or exported. */

export const labels: Readonly<Record<string, string>> = {
  "waits for all": "synchronous",
  "waits for seven": "backup worker",
  "waits for nobody": "asynchronous",
};
