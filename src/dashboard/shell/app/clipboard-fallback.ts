/** Browsers have no `navigator.clipboard` on plain http, as on a lecture hall's network. The older copy command works there. */

export function addClipboard(): void {
  Object.defineProperty(navigator, "clipboard", { value: { writeText } });
}

async function writeText(text: string): Promise<void> {
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", fill);
  const isCopied = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  if (!isCopied) throw new Error("The browser refused to copy.");
}
