/** The subcommands that train a model on a CSV file and apply it to another. */

import type { FolderCommand } from "#api/node/folder-command.ts";

export const COMMANDS: readonly FolderCommand[] = [
  {
    name: "train",
    summary: "train a model on a CSV or .xlsx file, report its scores and write it",
    load: async () => (await import("./train.ts")).trainCommand,
  },
  {
    name: "predict",
    summary: "add a trained model's predictions to the rows of a CSV or .xlsx file",
    listedAfter: "train",
    load: async () => (await import("./predict.ts")).predictCommand,
  },
];
