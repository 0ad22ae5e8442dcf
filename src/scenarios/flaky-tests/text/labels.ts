/** Display text for names that are fixed because they are hashed or exported. */

export const labels: Readonly<Record<string, string>> = {
  sleeps: "sleep",
  "is told": "assert_receive",
  "is told, slower service": "assert_receive, slower service",
  "leaves things behind": "process leak",
};
