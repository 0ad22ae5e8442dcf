/** A Check of one solution on fresh seeds. It is cancelled when its lab or language is left. */

import { useEffect, useRef, useState } from "react";
import type { UserCode } from "../../../host/user-code.ts";
import { noteDeliberateSave } from "../../../web/storage/persistence.ts";
import { checkInSandbox } from "../host/lab-client.ts";
import type { LabLanguage, LabProgress } from "../model/results.ts";
import { hashOf } from "./known-labs.ts";
import type { OpenLab } from "./lab-library.ts";
import { keepResult } from "./storage.ts";

/** Leaves room for the seeds that follow the first. */
const FIRST_SEED_MAX = 1_000_000_000;

export type CheckState =
  | { readonly kind: "idle" | "cancelled" }
  | { readonly kind: "running"; readonly progress?: LabProgress }
  /** The solution did not compile or did not return. */
  | { readonly kind: "stopped"; readonly error: string; readonly code: string; readonly hasRun: boolean };

export function useCheck(lab: OpenLab, language: LabLanguage) {
  const [state, setState] = useState<CheckState>({ kind: "idle" });
  const running = useRef<AbortController>(undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a Check belongs to one language
  useEffect(() => {
    setState({ kind: "idle" });
    return () => running.current?.abort();
  }, [language]);
  const check = async (solution: UserCode): Promise<void> => {
    noteDeliberateSave();
    running.current?.abort();
    running.current = new AbortController();
    const { signal } = running.current;
    setState({ kind: "running" });
    const seed = Math.floor(Math.random() * FIRST_SEED_MAX);
    let hasRun = false;
    const onProgress = (progress: LabProgress): void => {
      hasRun = true;
      setState({ kind: "running", progress });
    };
    const reply = await checkInSandbox({ lab: lab.file, solution }, seed, { signal, onProgress });
    if (signal.aborted) return;
    if (!reply.ok) return setState({ kind: "stopped", error: reply.error, code: solution.text, hasRun });
    keepResult(lab.info.id, language, {
      code: solution.text,
      lab: hashOf(lab.file.text),
      result: reply.value,
    });
    setState({ kind: "idle" });
  };
  const cancel = (): void => {
    running.current?.abort();
    setState({ kind: "cancelled" });
  };
  return { state, check, cancel };
}
