/**
 * Runs that are too long for a link: this device keeps them, and the address names the one that stands open. The last
 * few are kept, as many as there is room for.
 */
import { packFragment, unpackFragment } from '../../../scenario/fragment';
import type { LinkKind } from '../../../scenario/fragment';
import { KEPT_PREFIX } from '../../../scenario/link';
import { loadContent, refuseKept } from '../../../scenario/load';
import type { Loaded } from '../../../scenario/load';
import type { LinkContent, Result } from '../../../scenario/types';
import { recall, remember } from '../../lib/storage';

const PACKED: LinkKind = { prefix: '', of: 'scenario' };
/** So many are kept at most: as far back as anybody goes. */
const RUNS_MAX = 12;
/** So much of the browser's storage they take together, unless one needs more: lessons are kept there too. */
const CHARACTERS_MAX = 600_000;
/** Three runs side by side, each as large as a file may be, and what is said around them. */
const BYTES_MAX = 8 * 1024 * 1024;

/** Its name, and the run as a link would hold it; the latest last. */
type Kept = readonly [name: string, packed: string];

function isKept(value: unknown): value is Kept {
  return (
    Array.isArray(value) && value.length === 2 && value.every((one) => typeof one === 'string')
  );
}

/** What is kept, as far as it makes sense. */
function keptNow(): readonly Kept[] {
  let found: unknown;
  try {
    found = JSON.parse(recall('kept') ?? '[]');
  } catch {
    return [];
  }
  return Array.isArray(found) ? found.filter(isKept) : [];
}

/** True for the address of a kept run. */
export const isOfKept = (fragment: string): boolean => fragment.startsWith(KEPT_PREFIX);

/** A name that no other run ever had, so that an old address never opens another run. */
function newName(): string {
  const words = crypto.getRandomValues(new Uint32Array(2));
  return [...words].map((word) => word.toString(36)).join('');
}

/**
 * Keeps a run, under the name in this address if it has one. Gives the address that names it, and whether this browser
 * has taken it.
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

/** Opens the run that an address names. */
export async function loadKept(fragment: string): Promise<Result<Loaded>> {
  const name = fragment.slice(KEPT_PREFIX.length);
  const run = keptNow().find(([one]) => one === name);
  if (run === undefined) return refuseKept();
  const text = unpackFragment(PACKED, run[1], BYTES_MAX);
  return text.ok ? loadContent(text.value) : text;
}
