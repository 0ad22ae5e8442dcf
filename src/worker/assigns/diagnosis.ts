/** The assigns of the Diagnosis page: what crashes have done in the live run. The diagnosis itself comes from another sandbox. */

export interface KilledProcess {
  readonly pid: string;
  readonly label: string;
  /** The processes that were linked to it or monitored it. */
  readonly noticed: readonly { readonly pid: string; readonly label: string }[];
  /** Another process has its name, or its place in the supervision tree. */
  readonly isBack: boolean;
  /** One of those that noticed has started a process since, which still runs. */
  readonly hasSuccessor: boolean;
  /** How often a supervisor has had to restart another process since, up to the next input. */
  readonly laterRestarts: number;
  readonly hasApplicationStopped: boolean;
}

export interface DiagnosisAssigns {
  /** Oldest first. */
  readonly killed: readonly KilledProcess[];
  /** The pids of the first node's processes outside its supervision trees, up to a limit. */
  readonly outside: readonly string[];
  /** A supervised worker of the first node that can be killed now. */
  readonly worker: string | null;
  /** When the first input took effect. From then on, a pid may name another process than in the diagnosis. */
  readonly firstInputUs: number | null;
}
