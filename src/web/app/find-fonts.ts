/**
 * Makes the browser resolve the page's fonts one at a time. Otherwise it would look up every system font family at once,
 * during the first layout.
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
