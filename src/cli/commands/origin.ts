/** What a document that a command writes says about how it was made. */
import { version } from '../version';

/** Returns a date such as `2026-12-20`. */
export function dateOfToday(): string {
  return new Date().toISOString().slice(0, 10);
}

export function originOn(today: string): string {
  return `Made with HA Cluster Designer ${version} on ${today}.`;
}
