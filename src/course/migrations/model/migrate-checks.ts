/** Up to 0.8.0 an application's measurements were the lines of a chart too. Its results still have their ids. */
export function migrateCheck(check: string): string {
  return check.replace(/\bchart(?=: *telemetry_measurements\/)/, "result");
}
