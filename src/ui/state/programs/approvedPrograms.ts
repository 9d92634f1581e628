/**
 * The programs that the user has agreed to run in this tab. They are saved only when the page unloads normally. A page
 * that hangs never gets that far, so after a hang every program needs a click again.
 */
import { takeSessionStorage, writeSessionStorage } from '../../lib/browserStorage';

/** The number of programs that stay approved after a reload, which is enough for a comparison or a lesson. */
const MAX_SAVED = 8;

/** Sources, oldest first. A short hash would let a stranger's program pass for an approved one. */
const approved = new Set<string>(parseSources(takeSessionStorage('approvedPrograms')));

function parseSources(text: string | null): readonly string[] {
  try {
    const sources: unknown = JSON.parse(text ?? '[]');
    return Array.isArray(sources) ? sources.filter((source) => typeof source === 'string') : [];
  } catch {
    return [];
  }
}

window.addEventListener('pagehide', () =>
  writeSessionStorage('approvedPrograms', JSON.stringify([...approved].slice(-MAX_SAVED))),
);
// The page can come back from the browser's cache, and then hang.
window.addEventListener('pageshow', () => takeSessionStorage('approvedPrograms'));

export const isProgramApproved = (source: string): boolean => approved.has(source);

export function approveProgram(source: string): void {
  approved.delete(source);
  approved.add(source);
}

export function revokeApproval(source: string): void {
  approved.delete(source);
}
