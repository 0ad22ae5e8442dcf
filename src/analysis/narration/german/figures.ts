/** German writes "1,5 s" and "60,2 %". Values of variables stay as they are typed: `learning_rate = 0.006`. */

export function germanFigures(text: string): string {
  return text.replace(/(\d)%/g, "$1 %").replace(/(\d)\.(\d+)(?=\s(?:µs|ms|s|%|nats)(?!\w))/g, "$1,$2");
}
