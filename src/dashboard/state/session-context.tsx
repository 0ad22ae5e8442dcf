/** Provides the session (the commands of a run) to components; tests provide a recorder instead. */
import { createContext, type ReactNode, use } from "react";
import type { Session } from "./session.ts";

export const SessionContext = createContext<Session | null>(null);

export function SessionProvider({
  session,
  children,
}: {
  readonly session: Session;
  readonly children: ReactNode;
}) {
  return <SessionContext value={session}>{children}</SessionContext>;
}

export function useSession(): Session {
  const session = use(SessionContext);
  if (session === null) throw new Error("useSession must be used below a SessionProvider");
  return session;
}
