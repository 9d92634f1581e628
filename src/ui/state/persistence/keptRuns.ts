/**
 * Stores runs that are too large for a share link in local storage. The URL then refers to the
 * stored run by ID. Only the most recent runs are kept, as space allows.
 */
import { packFragment, unpackFragment } from '../../../scenario/fragment';
import type { LinkKind } from '../../../scenario/fragment';
import { KEPT_PREFIX } from '../../../scenario/link';
import { loadContent, refuseKept } from '../../../scenario/load';
import type { Loaded } from '../../../scenario/load';
import type { LinkContent, Result } from '../../../scenario/types';
import { recall, remember } from '../../lib/storage';

const PACKED: LinkKind = { prefix: '', of: 'scenario' };
/** Enough for the browser's Back button in practice. */
const RUNS_MAX = 12;
/** The storage budget for all runs, which leaves space for lessons. A single run may exceed it. */
const CHARACTERS_MAX = 600_000;
/** Enough for three compared runs at the maximum file size, plus metadata. */
const BYTES_MAX = 8 * 1024 * 1024;

/** A run's ID and its content in share link encoding. Stored oldest first. */
type Kept = readonly [name: string, packed: string];

function isKept(value: unknown): value is Kept {
  return (
    Array.isArray(value) && value.length === 2 && value.every((one) => typeof one === 'string')
  );
}

/** Skips malformed entries. */
function keptNow(): readonly Kept[] {
  let found: unknown;
  try {
    found = JSON.parse(recall('kept') ?? '[]');
  } catch {
    return [];
  }
  return Array.isArray(found) ? found.filter(isKept) : [];
}

export const isOfKept = (fragment: string): boolean => fragment.startsWith(KEPT_PREFIX);

/** IDs are never reused, so an old URL cannot open a different run. */
function newName(): string {
  const words = crypto.getRandomValues(new Uint32Array(2));
  return [...words].map((word) => word.toString(36)).join('');
}

/**
 * Stores a run, reusing the ID in `address` if it has one. Returns the run's URL fragment and
 * whether it could be stored.
 */
export function keepRun(
  content: LinkContent,
  address: string,
): { readonly fragment: string; readonly isKept: boolean } {
  const name = isOfKept(address) ? address.slice(KEPT_PREFIX.length) : newName();
  const others = keptNow().filter(([one]) => one !== name);
  const run: Kept = [name, packFragment(PACKED, JSON.stringify(content))];
  const fragment = KEPT_PREFIX + name;
  for (let first = Math.max(0, others.length + 1 - RUNS_MAX); first <= others.length; first++) {
    const kept = JSON.stringify([...others.slice(first), run]);
    const isEnough = kept.length <= CHARACTERS_MAX || first === others.length;
    if (isEnough && remember('kept', kept)) return { fragment, isKept: true };
  }
  return { fragment, isKept: false };
}

export async function loadKept(fragment: string): Promise<Result<Loaded>> {
  const name = fragment.slice(KEPT_PREFIX.length);
  const run = keptNow().find(([one]) => one === name);
  if (run === undefined) return refuseKept();
  const text = unpackFragment(PACKED, run[1], BYTES_MAX);
  return text.ok ? loadContent(text.value) : text;
}
