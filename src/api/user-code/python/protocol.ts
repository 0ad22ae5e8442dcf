/** What the loader asks of a Python interpreter, wherever that runs, and what bridge.py answers. */

import type { Call, Outcome } from "#catalog/builders/user-function.ts";

/** `output` is what the code printed. */
export type Reply = Outcome & { readonly output: string };

/**
 * Calls the function of the file `source`. Without a call, the result describes the file. Equal arguments give equal replies.
 * Throws only if the host fails, which need not happen again in a replay.
 */
export type Interpreter = (source: string, call?: Call) => Reply;
