/**
 * The programs that the user has agreed to run in this tab. They are saved only when the page unloads normally. A page
 * that hangs never gets that far, so after a hang every program needs a click again.
 */
import { createStoredStore } from '../../lib/storedStore';

/** The number of programs that stay approved after a reload, which is enough for a comparison or a lesson. */
const MAX_SAVED = 8;

/** Sources, oldest first. A short hash would let a stranger's program pass for an approved one. */
const saved = createStoredStore<readonly string[]>({
  key: 'approvedPrograms',
  lifetime: 'tab',
  initial: [],
  parse: (stored) => (stored as unknown[]).filter((source) => typeof source === 'string'),
});
const approved = new Set(saved.read());
saved.clear();

window.addEventListener('pagehide', () => saved.save([...approved].slice(-MAX_SAVED)));
// The page can come back from the browser's cache, and then hang.
window.addEventListener('pageshow', saved.clear);

export const isProgramApproved = (source: string): boolean => approved.has(source);

export function approveProgram(source: string): void {
  approved.delete(source);
  approved.add(source);
}

export function revokeApproval(source: string): void {
  approved.delete(source);
}
