/**
 * A session for work that takes time. Bind it before the first `await`:
 *
 *     const bound = bindToRun(session);
 *     const trained = await train();
 *     await bound.act(deploy(trained));
 *     if (bound.isCurrent()) setPage(uiStore, "serving");
 *
 * Once the user has asked for another run or gone to the course, its commands do nothing, and answer as if they were refused.
 * A run that it opens itself becomes its run.
 */

import type { Reply } from "#worker/protocol.ts";
import { runStore, uiStore } from "./hooks.ts";
import type { PageId } from "./navigation/index.ts";
import { watchRun } from "./run-store.ts";
import type { Session } from "./session.ts";
import { setPage } from "./ui-store.ts";

export interface BoundSession extends Session {
  /** Ask this before changing anything else on the page. */
  isCurrent(): boolean;
}

type Command<Args extends unknown[], Answer> = (...args: Args) => Promise<Answer>;

const LEFT: Reply<never> = { ok: false, error: "Another run was opened meanwhile." };

export function bindToRun(session: Session | BoundSession): BoundSession {
  if ("isCurrent" in session) return session;
  const wasInCourse = uiStore.getState().course !== null;
  let isSameRun = watchRun(runStore);
  const isCurrent = (): boolean => isSameRun() && (wasInCourse || uiStore.getState().course === null);
  const guard =
    <Args extends unknown[], Answer>(
      command: Command<Args, Answer>,
      refusal: NoInfer<Answer>,
    ): Command<Args, Answer> =>
    (...args) => {
      if (!isCurrent()) return Promise.resolve(refusal);
      const answer = command(...args);
      // A command that opens a run has counted its request by now.
      isSameRun = watchRun(runStore);
      return answer;
    };
  const { client, console } = session;
  return {
    ...session,
    isCurrent,
    openLink: guard(session.openLink, false),
    openRun: guard(session.openRun, undefined),
    returnTo: guard(session.returnTo, undefined),
    setFeatures: guard(session.setFeatures, undefined),
    importJournal: guard(session.importJournal, undefined),
    act: guard(session.act, false),
    plan: guard(session.plan, false),
    actFromInspector: guard(session.actFromInspector, false),
    transport: guard(session.transport, undefined),
    goOn: guard(session.goOn, undefined),
    exportRun: guard(session.exportRun, null),
    console: { ...console, stepToAnswer: guard(console.stepToAnswer, LEFT) },
    client: {
      ...client,
      act: guard(client.act, LEFT),
      plan: guard(client.plan, LEFT),
      transport: guard(client.transport, LEFT),
      repeatInputs: guard(client.repeatInputs, LEFT),
    },
  };
}

/** Opens a run, and then one of its pages. */
export async function openRunOnPage(
  session: Session,
  run: Parameters<Session["openRun"]>[0],
  page: PageId,
): Promise<void> {
  const bound = bindToRun(session);
  await bound.openRun(run);
  if (bound.isCurrent()) setPage(uiStore, page);
}
