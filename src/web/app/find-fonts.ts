/**
 * Has the browser find the page's fonts, one at a time. It asks for each family that a system may have, and would do so all at
 * once in the middle of the first layout.
 */
import { nextTask } from "./next-task.ts";

const FONTS = [
  ["--font-data", 400],
  ["--font-data", 600],
  ["--font-ui", 600],
] as const;

export async function findFonts(): Promise<void> {
  const digit = document.createElement("span");
  digit.textContent = "0";
  digit.style.cssText = "position: absolute; visibility: hidden";
  document.body.append(digit);
  for (const [token, weight] of FONTS) {
    await nextTask();
    digit.style.font = `${weight} 12px var(${token})`;
    digit.getBoundingClientRect();
  }
  digit.remove();
}
