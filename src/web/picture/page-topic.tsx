/** A page's topic on the dashboard's run. */
import type { ReactNode } from "react";
import type { ViewName } from "../../host/assigns/views.ts";
import type { PageProps } from "../page.ts";
import { useSession } from "../shell/session-context.tsx";
import { useRun } from "../state/hooks.ts";
import { reopenWith } from "../state/reopen-with.ts";
import type { TopicInput, TopicOf } from "./contract.ts";
import { Topic } from "./topic.tsx";

interface PageTopicProps<V extends ViewName> {
  readonly of: TopicOf<V>;
  readonly page: PageProps<V>;
  /** A few secondary controls, above the picture. Figures do not have them, so they may use the session. */
  readonly controls?: ReactNode;
  /** In place of a plain restart, such as that of `useRerun`. */
  readonly rerun?: TopicInput<V>["rerun"];
}

export function PageTopic<V extends ViewName>({ of, page, controls, rerun }: PageTopicProps<V>): ReactNode {
  const session = useSession();
  const run = useRun((all) => all);
  const parts =
    run &&
    of({
      ...page,
      run,
      rerun: rerun ?? ((changes) => void reopenWith(session, changes)),
      transport: (command) => void session.transport(command),
    });
  if (parts === null) return null;
  return (
    <Topic outcome={parts.outcome} action={parts.action} controls={controls}>
      {parts.picture}
    </Topic>
  );
}
