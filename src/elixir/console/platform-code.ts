/**
 * Recognises Elixir that needs the running platform, such as the roadmap's snippets. It scans tokens, so the page can ask without the parser.
 *
 * Invariant: an entry is changed before it is given, never by the console, so a journal holds the text that ran.
 */

import { scanTokens, type Token } from "../syntax/tokens.ts";

/** On the landing run, such code is entered at this time, when the agents have trained enough to judge a proposal. */
export const PLATFORM_CODE_AT_US = 6_000_000;

const MODULES = [
  "Foundation.ProcessRegistry",
  "Foundation.Config",
  "MABEAM.Foundation.Interface",
  "MABEAM.Events",
  "MABEAM.Coordination",
];
/** The code brings the modules itself, has its own way onto the platform, or expects that they may be missing. */
const IS_SELF_SUFFICIENT =
  /\bdefmodule[ (]+(Foundation|MABEAM)\b|\buse[ (]+(MABEAM\.|Mix\.Project)|\bdef platform_feature\b|\bMix\.install\b|ensure_(loaded|compiled)|function_exported|\brescue\b/;
/** The functions that OTP calls once their module is started. */
const CALLBACK = /^(init|start|start_link|child_spec|handle_\w+)$/;

/** The roadmap uses these variables without binding them, each after the given code. */
const FREE_NAMES = [
  { name: "request", value: ":get_config", after: /with_service_fallback\b.*GenServer\.call\( ?\w+, ?$/s },
  { name: "agent_id", value: ":agent_01", after: /emit_agent_event[( ] ?$/ },
] as const;

/** The code without comments and the contents of strings, and with one space for any gap. */
const joinTokens = (tokens: readonly Token[]): string =>
  tokens.map(({ text, start }, at) => (start > (tokens[at - 1]?.end ?? start) ? ` ${text}` : text)).join("");

/** A copy from a Markdown file may have its fences. */
export const removeFences = (text: string): string => text.replace(/^```\w*[ \t]*(\r?\n|$)/gm, "");

interface Definition {
  readonly module: string;
  readonly name: string;
  readonly tokens: Token[];
}

/** Splits code into its statements outside modules, and the functions of its modules. */
function splitCode(text: string): { readonly top: string; readonly definitions: readonly Definition[] } {
  const { tokens } = scanTokens(text);
  const top: Token[] = [];
  const definitions: Definition[] = [];
  let module: string | undefined;
  for (const [at, token] of tokens.entries()) {
    const next = tokens[at + 1]?.text ?? "";
    if (token.text === "defmodule") module = next;
    if (module === undefined) top.push(token);
    else if (/^def(p|macrop?|module)?$/.test(token.text))
      definitions.push({ module, name: next, tokens: [] });
    else definitions.at(-1)?.tokens.push(token);
    if (token.text === "end" && token.inside?.inside === undefined) module = undefined;
  }
  return { top: joinTokens(top), definitions };
}

/** The statements of `text`, and the functions that they name, directly or through others. */
function listReachedCode(text: string, earlier: string): readonly string[] {
  const { top, definitions } = splitCode(text);
  const waiting = new Set([...splitCode(earlier).definitions, ...definitions]);
  const reached = [top];
  for (const code of reached) {
    const words = new Set(code.match(/\w+[?!]?/g));
    const isStarted = (module: string): boolean => words.has(module) && /\bstart(_\w+)?\b/.test(code);
    for (const one of waiting)
      if (
        /^[a-z_]/.test(one.name) &&
        (words.has(one.name) || (CALLBACK.test(one.name) && isStarted(one.module)))
      ) {
        waiting.delete(one);
        reached.push(joinTokens(one.tokens));
      }
  }
  return reached;
}

/** Whether running `text` calls a module of the platform that neither it nor the `earlier` code defines. */
export function callsPlatform(text: string, earlier = ""): boolean {
  if (!/\b(MABEAM|Foundation)\./.test(earlier + text)) return false;
  const own = removeFences(text);
  const all = [earlier, own].map((one) => joinTokens(scanTokens(one).tokens)).join(" ");
  if (IS_SELF_SUFFICIENT.test(all)) return false;
  const aliases = all.match(/\balias (MABEAM|Foundation)[\w.]*(\{[^}]*\})?/g) ?? [];
  const names = MODULES.flatMap((module) => {
    const short = module.slice(module.lastIndexOf(".") + 1);
    return aliases.some((alias) => alias.includes(short)) ? [module, short] : [module];
  }).join("|");
  const call = new RegExp(`(?<![\\w.])(${names})\\.[a-z]|\\bimport (${names})\\b`);
  return listReachedCode(own, earlier).some((code) => call.test(code));
}

/** The roadmap's variables that `text` uses as the roadmap does, before it or the `earlier` code could have bound them. */
export function listFreeNames(text: string, earlier = ""): readonly string[] {
  const code = joinTokens(scanTokens(`${earlier}\n${text}`).tokens);
  return FREE_NAMES.flatMap(({ name, after }) => {
    const first = code.search(new RegExp(`(?<![\\w.:@])${name}(?![\\w:(?!])`));
    return first > 0 && text.includes(name) && after.test(code.slice(0, first)) ? name : [];
  });
}

/** Puts a line before the entry for each of these names. */
export function bindNames(text: string, names: readonly string[]): string {
  return [
    ...FREE_NAMES.flatMap(({ name, value }) => (names.includes(name) ? `${name} = ${value}` : [])),
    text,
  ].join("\n");
}
