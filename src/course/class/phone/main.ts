/** The join page: a form for the class code, then the class. The code is kept in the address, so a reload rejoins. */

import { keepFocus } from "../model/keep-focus.ts";
import { newPhone, type SavedPhone } from "../model/phone.ts";
import { CLASS_LIMITS, CODE_LENGTH, readCode } from "../model/protocol.ts";
import { fetchRelay } from "../model/site.ts";
import { type Exit, showClass } from "./class-screen.ts";
import { element } from "./element.ts";
import { isUnreadable, readSaved } from "./storage.ts";
import "./join.css";

const NO_RELAY = "This site has no relay, so it cannot hold a live class.";
const UNREACHABLE = "The server cannot be reached. Check your network and try again.";
const WRONG_CODE = "There is no class with this code. Check it against the presenter’s screen.";
const UNREADABLE =
  "Your saved place in this class could not be read, so please join again. The dashboard keeps the record under Share → Saved work.";

/** The class has the network to itself while it joins. */
const OFFLINE_AFTER_MS = 10_000;

const main = element("main", { tabIndex: -1 });
const loadRelay = () => fetchRelay(new URL("..", location.href)).catch(() => undefined);
let relay = loadRelay();
let stop: (() => void) | undefined;

function showForm(code: string, nickname = "", problem = ""): void {
  stop?.();
  const form = joinForm({ code, nickname, problem }, (typed, name) => {
    void join(readSaved(typed) ?? newPhone(typed, name));
  });
  main.replaceChildren(form);
  if (code === "" || problem !== "") form.querySelector("input")?.focus();
}

async function join(saved: SavedPhone): Promise<void> {
  const { code, nickname } = saved;
  if ((await relay) === undefined) relay = loadRelay();
  const found = await relay;
  if (!found) return showForm(code, nickname, found === null ? NO_RELAY : UNREACHABLE);
  history.replaceState(null, "", `#${code}`);
  stop?.();
  stop = showClass(main, found.url, saved, (exit: Exit) => {
    if (exit === "retry") return void join(readSaved(code) ?? saved);
    history.replaceState(null, "", location.pathname);
    if (exit === "unknown") showForm(code, nickname, WRONG_CODE);
    else showForm("", nickname);
  });
}

function openAddress(): void {
  const code = readCode(location.hash.slice(1));
  const saved = code === undefined ? undefined : readSaved(code);
  if (saved === undefined) showForm(code ?? "", "", isUnreadable(code ?? "") ? UNREADABLE : "");
  else void join(saved);
}

const dark = matchMedia("(prefers-color-scheme: dark)");
const followTheme = (): void => {
  document.documentElement.dataset["theme"] = dark.matches ? "dark" : "light";
};
dark.addEventListener("change", followTheme);
followTheme();
document.body.append(main);
keepFocus(main, "section[tabindex]:not([hidden])");
addEventListener("hashchange", openAddress);
setTimeout(() => navigator.serviceWorker?.register("../sw.js").catch(() => undefined), OFFLINE_AFTER_MS);
openAddress();

interface Initial {
  readonly code: string;
  readonly nickname: string;
  readonly problem: string;
}

/** The form that asks for the class code and a nickname. */
function joinForm(initial: Initial, onJoin: (code: string, nickname: string) => void): HTMLFormElement {
  const code = element("input", {
    className: "code",
    value: initial.code,
    autocapitalize: "characters",
    autocomplete: "off",
    spellcheck: false,
  });
  const nickname = element("input", {
    value: initial.nickname,
    maxLength: CLASS_LIMITS.nicknameLength,
    autocomplete: "off",
  });
  const problem = element("p", { className: "problem", role: "alert" }, initial.problem);
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    const read = readCode(code.value);
    if (read !== undefined) onJoin(read, nickname.value);
    else problem.textContent = `Enter the ${CODE_LENGTH} letters and digits on the presenter’s screen.`;
  };
  return element(
    "form",
    { onsubmit },
    element("h1", {}, "Join a class"),
    element("label", {}, "Class code", code),
    problem,
    element("label", {}, "Nickname (optional)", nickname),
    element("p", { className: "hint" }, "It appears only on the presenter’s screen."),
    element("button", { className: "primary" }, "Join"),
  );
}
