/**
 * Stores runs that are too large for a share link in local storage. The URL then refers to the
 * stored run by ID. Only the most recent runs are kept, as space allows.
 */
import { compressToUrlFragment, decompressUrlFragment } from '../../../scenario/urlFragmentCodec';
import type { ShareLinkKind } from '../../../scenario/urlFragmentCodec';
import { LOCAL_RUN_LINK_PREFIX } from '../../../scenario/shareLink';
import { loadLinkContentJson, failWithRunNotStoredLocally } from '../../../scenario/loadScenario';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import type { ShareLinkContent, Result } from '../../../scenario/types';
import { readLocalStorage, writeLocalStorage } from '../../lib/browserStorage';

const PACKED: ShareLinkKind = { prefix: '', of: 'scenario' };
/** The number of stored runs to keep, which is enough for the browser's Back button in practice. */
const MAX_RUNS = 12;
/** The storage budget for all runs, which leaves space for lessons. A single run may exceed it. */
const MAX_TOTAL_CHARACTERS = 600_000;
/**
 * The size limit for a decompressed stored run. It allows three compared runs at the maximum file
 * size, plus metadata.
 */
const MAX_UNPACKED_BYTES = 8 * 1024 * 1024;

/** A run's ID and its content in share link encoding. Stored oldest first. */
type StoredRun = readonly [name: string, packed: string];

function isKept(value: unknown): value is StoredRun {
  return (
    Array.isArray(value) && value.length === 2 && value.every((one) => typeof one === 'string')
  );
}

/** Skips malformed entries. */
function readStoredRuns(): readonly StoredRun[] {
  let parsed: unknown;
  try {
    parsed = JSON.parse(readLocalStorage('kept') ?? '[]');
  } catch {
    return [];
  }
  return Array.isArray(parsed) ? parsed.filter(isKept) : [];
}

export const isStoredRunFragment = (fragment: string): boolean =>
  fragment.startsWith(LOCAL_RUN_LINK_PREFIX);

/** IDs are never reused, so an old URL cannot open a different run. */
function generateRunId(): string {
  const words = crypto.getRandomValues(new Uint32Array(2));
  return [...words].map((word) => word.toString(36)).join('');
}

/**
 * Stores a run, reusing the ID in `address` if it has one. Returns the run's URL fragment and
 * whether it could be stored.
 */
export function storeOversizedRun(
  content: ShareLinkContent,
  address: string,
): { readonly fragment: string; readonly isKept: boolean } {
  const name = isStoredRunFragment(address)
    ? address.slice(LOCAL_RUN_LINK_PREFIX.length)
    : generateRunId();
  const others = readStoredRuns().filter(([one]) => one !== name);
  const run: StoredRun = [name, compressToUrlFragment(PACKED, JSON.stringify(content))];
  const fragment = LOCAL_RUN_LINK_PREFIX + name;
  for (let first = Math.max(0, others.length + 1 - MAX_RUNS); first <= others.length; first++) {
    const kept = JSON.stringify([...others.slice(first), run]);
    const fits = kept.length <= MAX_TOTAL_CHARACTERS || first === others.length;
    if (fits && writeLocalStorage('kept', kept)) return { fragment, isKept: true };
  }
  return { fragment, isKept: false };
}

export async function loadStoredRun(fragment: string): Promise<Result<LoadedScenario>> {
  const name = fragment.slice(LOCAL_RUN_LINK_PREFIX.length);
  const run = readStoredRuns().find(([one]) => one === name);
  if (run === undefined) return failWithRunNotStoredLocally();
  const text = decompressUrlFragment(PACKED, run[1], MAX_UNPACKED_BYTES);
  return text.ok ? loadLinkContentJson(text.value) : text;
}
