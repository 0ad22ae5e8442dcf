/** What ExUnit's runner, captures and doctests need from the simulator. */

import type { Pid, Term } from "#beam/kernel/index.ts";
import {
  capturedInput,
  closeCapture,
  openCapture,
  putCapturedInput,
  writeCaptured,
} from "../runtime/captures.ts";
import { context, raiseMessage } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { activeProgram, findModule, isLibraryModule, readCode } from "../runtime/modules.ts";
import { putSchedule, scheduleOf } from "../scheduling/policies.ts";
import { toTerm } from "../syntax/ast-terms.ts";
import { binary } from "../terms/binaries.ts";
import { moduleText, type Tuple } from "../terms/kinds.ts";
import { EMPTY, listOf } from "../terms/lists.ts";
import { atomArgument, bytesArgument, listArgument, textArgument } from "./arguments.ts";
import type { NativeModule } from "./native-module.ts";
import { isTestModule, noteSuitePhase, takeTestModules } from "./test-queue.ts";

/** The data of each is a `TestNews`, apart from those of `listed` and `configured`. */
export const TEST_EVENTS = {
  listed: "exunit.listed",
  configured: "exunit.configured",
  loaded: "exunit.loaded",
  started: "exunit.started",
  passed: "exunit.passed",
  failed: "exunit.failed",
  finished: "exunit.finished",
} as const;

export type TestNews = { readonly title: string; readonly report: string };

export type ListedTest = {
  readonly title: string;
  readonly type: string;
  readonly status: "included" | "excluded" | "skipped";
  readonly file: string;
  readonly line: number;
  /** 0 outside `describe`. */
  readonly describeLine: number;
};

export type TestConfiguration = {
  /** On options that have no effect. */
  readonly notes: readonly string[];
  readonly plurals: readonly (readonly [type: string, plural: string])[];
};

/** A run draws from this stream when its code reads ExUnit's seed, which tells that another seed may give another result. */
export const SEED_STREAM = "exunit";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [TEST_EVENTS.listed]: ListedTest;
    [TEST_EVENTS.configured]: TestConfiguration;
    [TEST_EVENTS.loaded]: TestNews;
    [TEST_EVENTS.started]: TestNews;
    [TEST_EVENTS.passed]: TestNews;
    [TEST_EVENTS.failed]: TestNews;
    [TEST_EVENTS.finished]: TestNews;
  }
}

function emit(name: Term, data: Term): Term {
  context().emit(TEST_EVENTS[name as keyof typeof TEST_EVENTS], data);
  return "ok";
}

function list(status: Term, title: Term, type: Term, place: Term): Term {
  const [file, line, describeLine] = place as Tuple;
  return emit("listed", {
    title: textArgument(title),
    type,
    status,
    file: textArgument(file),
    line,
    describeLine,
  });
}

function configured(notes: Term, plurals: Term): Term {
  return emit("configured", {
    notes: listArgument(notes).map((note) => textArgument(note)),
    plurals: (listArgument(plurals) as Tuple[]).map(([type, plural]) => [type, textArgument(plural)]),
  });
}

function watch(pid: Term, label: Term): Term {
  if (MACHINE.scheduler === undefined) return "ok";
  const ctx = context();
  const schedule = scheduleOf(ctx);
  const watched = {
    pid: pid as Pid,
    label: textArgument(label),
    runner: ctx.self,
    operationsBefore: schedule.operations,
    ...(schedule.watched?.hasFailed === true && textArgument(label) === "on_exit" && { hasFailed: true }),
  };
  putSchedule(ctx, { ...schedule, watched, watchedAt: null });
  return "ok";
}

function noteOutcome(outcome: Term): Term {
  const [status, failure] = outcome as Tuple;
  if (status === "error") MACHINE.scheduler?.noteFailure(context(), failure as Tuple);
  return "ok";
}

function watchedStack(): Term {
  const at = MACHINE.scheduler === undefined ? null : scheduleOf(context()).watchedAt;
  return at === null ? EMPTY : listOf([at]);
}

function testModules(): Term {
  const modules = [...activeProgram().modules.values()];
  return listOf(modules.filter(isTestModule).map(({ name }) => name));
}

function docsOf(module: Term): Term {
  const name = atomArgument(module);
  if (isLibraryModule(name))
    raiseMessage("ArgumentError", `the simulator has no documentation of ${moduleText(name)}`);
  return listOf(
    (findModule(name)?.docs ?? []).map(({ subject, at, text }) => [subject, (at as Tuple)[3], text]),
  );
}

export const EX_UNIT_MODULES: readonly NativeModule[] = [
  {
    name: "elixir_test",
    functions: {
      "modules/0": testModules,
      "take_modules/0": takeTestModules,
      "announce/3": (name, title, report) => {
        noteSuitePhase(name);
        return emit(name, { title: textArgument(title), report: textArgument(report) });
      },
      "list/4": list,
      "configured/2": configured,
      "use_seed/0": () => MACHINE.context?.draw(SEED_STREAM) ?? null,
      "watch/2": watch,
      "note_outcome/1": noteOutcome,
      "watched_stack/0": watchedStack,
      /** What follows is the runner's own code, which has no scheduling points. */
      "forget_line/0": () => {
        MACHINE.at = null;
        return "ok";
      },
    },
  },
  {
    name: "elixir_capture",
    functions: {
      "open/1": (device) => openCapture(context(), device),
      "input/0": () => capturedInput(context()),
      "put_input/3": (id, text, showsPrompt) => putCapturedInput(context(), id, text, showsPrompt),
      "close/1": (id) => binary(closeCapture(context(), id)),
      "write/2": (id, text) => writeCaptured(context(), id, bytesArgument(text)),
    },
  },
  {
    name: "elixir_doctest",
    functions: {
      "docs/1": docsOf,
      "parse/2": (file, text) => toTerm(readCode(textArgument(file), textArgument(text))),
    },
  },
];
