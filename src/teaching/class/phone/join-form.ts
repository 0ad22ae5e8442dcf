/** The form that asks for the class code and a nickname. */

import { CLASS_LIMITS, CODE_LENGTH, readCode } from "../model/protocol.ts";
import { element } from "./element.ts";

interface Initial {
  readonly code: string;
  readonly nickname: string;
  readonly problem: string;
}

export function joinForm(
  initial: Initial,
  onJoin: (code: string, nickname: string) => void,
): HTMLFormElement {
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
