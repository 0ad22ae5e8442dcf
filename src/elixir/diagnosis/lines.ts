/** The lines of the compiled code, whether each has run, and who is told when one runs. */

import { withLineProbes } from "../runtime/line-probes.ts";
import type { SourceFile } from "../syntax/read-source.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Place } from "./report.ts";
import type { Role, SourceFacts } from "./source-facts.ts";

export interface Line extends Place {
  readonly module: string;
  role: Role;
  readonly readsClock: boolean;
  /** It writes shared data, or sets other processes to work. */
  readonly hasEffect: boolean;
  hasRun: boolean;
}

const CLOCK = /\b(monotonic_time|system_time|os_time|utc_now|utc_today|timestamp\(|:timer\.tc)/;
export const EFFECT =
  /:d?ets\.(insert|delete|update|take|new|select_(delete|replace)|match_delete)|:(persistent_term|atomics|counters)\.(put|erase|add|sub)|\b(send|send_after|cast|call|update|reply|spawn\w*|start\w*|put_env|(un)?register)\(|File\./;

export const keyOf = ({ file, line }: Place): string => `${file}:${line}`;

export const placeOf = ({ file, line }: Place): Place => ({ file, line });

export class Lines {
  readonly all = new Map<string, Line>();
  /** Set only during an event of an observed run. */
  listener: ((line: Line) => void) | undefined = undefined;
  private readonly texts: ReadonlyMap<string, readonly string[]>;

  constructor(sources: readonly SourceFile[]) {
    this.texts = new Map(sources.map(({ file, text }) => [file, text.split("\n")]));
  }

  /** A macro's lines run while `compile` does, and count as having run. */
  instrument<T>(compile: () => T): T {
    return withLineProbes((file, number, module) => {
      const line = this.lineAt({ file, line: number }, moduleText(module));
      return () => {
        line.hasRun = true;
        this.listener?.(line);
      };
    }, compile);
  }

  /** Only the compiler knows which files are the project's own, so this follows it. */
  assignRoles(facts: SourceFacts): void {
    for (const line of this.all.values()) line.role = facts.roleOf(line.file, line.module);
  }

  textAt({ file, line }: Place): string {
    return this.texts.get(file)?.[line - 1]?.trim() ?? "";
  }

  private lineAt(place: Place, module: string): Line {
    const text = this.textAt(place);
    const line: Line = this.all.get(keyOf(place)) ?? {
      ...place,
      module,
      role: "dependency",
      readsClock: CLOCK.test(text),
      hasEffect: EFFECT.test(text),
      hasRun: false,
    };
    this.all.set(keyOf(place), line);
    return line;
  }
}
