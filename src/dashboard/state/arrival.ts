/** Waiting until a run's store shows the result of a command. */

import type { RunAssigns } from "#worker/assigns/views.ts";
import type { Transport } from "#worker/protocol.ts";
import type { RunState, RunStore } from "./run-store.ts";

/** Why the worker will send no more frames, as a sentence. */
export function failureOf({ connection }: RunState): string | undefined {
  if (connection.kind === "halted") return `The run stopped with an error. ${connection.halt.message}`;
  return connection.kind === "lost" ? connection.cause : undefined;
}

/** It rejects if the worker fails first. */
export function untilState(store: RunStore, holds: (state: RunState) => boolean): Promise<RunState> {
  return new Promise((resolve, reject) => {
    const check = (state: RunState): void => {
      const failure = failureOf(state);
      if (failure === undefined && !holds(state)) return;
      stop();
      if (failure === undefined) resolve(state);
      else reject(new Error(failure));
    };
    const stop = store.subscribe(check);
    check(store.getState());
  });
}

/** Negative, so that they differ from those of the dashboard's scrubber. */
let seekId = 0;

/** Seeks, and resolves with the first frame after the seek has ended. */
export async function arriveAt(
  store: RunStore,
  us: number,
  transport: (command: Transport) => Promise<void>,
): Promise<RunAssigns> {
  const id = --seekId;
  await transport({ kind: "seek", us, id });
  const { assigns } = await untilState(
    store,
    ({ assigns: { run } }) => run?.seekId === id && run.seekPercent === null,
  );
  return assigns.run as RunAssigns;
}
