/** TypeScript's language service over one file and the public API. It only reads the text and never runs it. */

import ts from "@typescript/typescript6";

export interface Problem {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export interface TypeService {
  problems(text: string): readonly Problem[];
  completions(
    text: string,
    at: number,
  ): readonly { readonly label: string; readonly kind: string; readonly rank: string }[];
  /** The type and the documentation of the name at a position. */
  describe(text: string, at: number): Problem | undefined;
}

const FILE = "/main.ts";
const GLOBALS = "/globals.d.ts";
const HOST_GLOBALS = `declare const console: Record<"log" | "info" | "warn" | "error", (...values: unknown[]) => void>;
declare const performance: { now(): number };
declare function structuredClone<T>(value: T): T;`;

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  types: [],
  target: ts.ScriptTarget.ES2025,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  allowImportingTsExtensions: true,
  paths: {
    "mabeam-live": ["/api/index.d.ts"],
    "mabeam-live/otp": ["/api/api/otp.d.ts"],
    "mabeam-live/platform": ["/api/api/platform.d.ts"],
  },
};

/** `declarations` has the API below /api/ and ECMAScript below /lib/. */
export function createTypeService(declarations: Readonly<Record<string, string>>): TypeService {
  const files = new Map([...Object.entries(declarations), [GLOBALS, HOST_GLOBALS], [FILE, ""]]);
  let version = 0;
  const service = ts.createLanguageService({
    getCompilationSettings: () => OPTIONS,
    getScriptFileNames: () => [FILE, GLOBALS],
    getScriptVersion: (path) => String(path === FILE ? version : 0),
    getScriptSnapshot: (path) =>
      files.has(path) ? ts.ScriptSnapshot.fromString(files.get(path) ?? "") : undefined,
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => "/lib/lib.es2025.d.ts",
    fileExists: (path) => files.has(path),
    readFile: (path) => files.get(path),
  });
  const serviceFor = (text: string): ts.LanguageService => {
    if (files.get(FILE) !== text) version++;
    files.set(FILE, text);
    return service;
  };
  return {
    problems: (text) => [
      ...[...serviceFor(text).getSyntacticDiagnostics(FILE), ...service.getSemanticDiagnostics(FILE)].map(
        ({ start = 0, length = 0, messageText }) => ({
          from: start,
          to: start + length,
          message: ts.flattenDiagnosticMessageText(messageText, "\n"),
        }),
      ),
      ...droppedCalls(service.getProgram()),
    ],
    completions: (text, at) =>
      (serviceFor(text).getCompletionsAtPosition(FILE, at, {})?.entries ?? []).map(
        ({ name, kind, sortText }) => ({
          label: name,
          kind,
          rank: sortText,
        }),
      ),
    describe(text, at) {
      const info = serviceFor(text).getQuickInfoAtPosition(FILE, at);
      if (info === undefined) return undefined;
      const example = info.tags?.find(({ name }) => name === "example")?.text;
      const parts = [info.displayParts, info.documentation, example].map((part) =>
        ts.displayPartsToString(part),
      );
      const { start, length } = info.textSpan;
      return { from: start, to: start + length, message: parts.filter((part) => part !== "").join("\n\n") };
    },
  };
}

/** Statements that make blocking code and drop it. To TypeScript they are fine. */
function droppedCalls(program: ts.Program | undefined): readonly Problem[] {
  const file = program?.getSourceFile(FILE);
  if (program === undefined || file === undefined) return [];
  const checker = program.getTypeChecker();
  const problems: Problem[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isExpressionStatement(node) && ts.isCallExpression(node.expression)) {
      const call = node.expression;
      if (checker.getTypeAtLocation(call).getSymbol()?.name === "Generator") {
        const message = `${call.expression.getText()}(…) does nothing without yield*.`;
        problems.push({ from: call.getStart(), to: call.getEnd(), message });
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return problems;
}
