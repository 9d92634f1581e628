/**
 * Stores runs that are too large for a share link in local storage. The URL then refers to the
 * stored run by ID. Only the most recent runs are kept, as space allows. A run that does not fit is held
 * as unsaved work, so its URL still works in this tab.
 */
import { stringifySorted } from '../../../scenario/schema/canonicalKeyOrder';
import {
  compressToUrlFragment,
  decompressUrlFragment,
} from '../../../scenario/links/urlFragmentCodec';
import type { ShareLinkKind } from '../../../scenario/links/urlFragmentCodec';
import { LOCAL_RUN_LINK_PREFIX } from '../../../scenario/links/shareLink';
import { loadLinkContentJson, failWithRunNotStoredLocally } from '../../../scenario/loadScenario';
import type { LoadedScenario } from '../../../scenario/loadScenario';
import type { ShareLinkContent, Result, Scenario } from '../../../scenario/types';
import { createStoredStore } from '../../lib/storedStore';
import {
  discardUnsavedWork,
  holdUnsavedWork,
  isWorkAtRisk,
  listUnsavedWork,
  markWorkExported,
  readUnsavedWork,
} from '../../lib/unsavedWork';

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

const storedRuns = createStoredStore<readonly StoredRun[]>({
  key: 'kept',
  lifetime: 'browser',
  initial: [],
  parse: (stored) => (stored as readonly unknown[]).filter(isKept),
  isOnlyCopy: true,
});

export const isStoredRunFragment = (fragment: string): boolean =>
  fragment.startsWith(LOCAL_RUN_LINK_PREFIX);

/** IDs are never reused, so an old URL cannot open a different run. */
function generateRunId(): string {
  const words = crypto.getRandomValues(new Uint32Array(2));
  return [...words].map((word) => word.toString(36)).join('');
}

const getRunId = (fragment: string): string => fragment.slice(LOCAL_RUN_LINK_PREFIX.length);

/** Returns the JSON of a run, or null if neither this tab nor storage has it. */
function readRun(name: string): Result<string> | null {
  const packed =
    readUnsavedWork(`run.${name}`) ?? storedRuns.read().find(([one]) => one === name)?.[1];
  return packed === undefined ? null : decompressUrlFragment(PACKED, packed, MAX_UNPACKED_BYTES);
}

type Run = Pick<ShareLinkContent, 'scenario' | 'beside'>;

/** Identifies a run by what determines it, whatever its position, its view and the order of its keys. */
const identifyRun = ({ scenario, beside = [] }: Run): string =>
  stringifySorted(
    [scenario, ...beside.map((other) => other.scenario)].map(({ view: _, ...run }) => run),
  );

function isRunStoredAs(name: string, run: Run): boolean {
  const text = readRun(name);
  if (text?.ok !== true) return false;
  try {
    return identifyRun(JSON.parse(text.value) as Run) === identifyRun(run);
  } catch {
    return false;
  }
}

/** The IDs that this page generated. Another tab may be showing the run behind any other ID. */
const ownRunIds = new Set<string>();

function chooseRunId(run: Run, address: string): string {
  const current = isStoredRunFragment(address) ? getRunId(address) : null;
  if (current !== null && (ownRunIds.has(current) || isRunStoredAs(current, run))) return current;
  const name = generateRunId();
  ownRunIds.add(name);
  return name;
}

/** The run that was last opened from a file or saved as one. */
let runInFile = '';

/** Call when the user has the run as a file, so that closing the tab would not lose it. */
export function markRunInFile(scenario: Scenario): void {
  runInFile = identifyRun({ scenario });
  for (const name of listUnsavedWork('run.'))
    if (isRunStoredAs(name, { scenario })) markWorkExported(`run.${name}`);
}

/** Call when `address` is replaced with a later version of its run. */
export function discardUnsavedRun(address: string): void {
  if (isStoredRunFragment(address)) discardUnsavedWork(`run.${getRunId(address)}`);
}

/**
 * Stores a run, reusing the ID in `address` unless that could overwrite another tab's run. Returns
 * the run's URL fragment and whether it could be stored.
 */
export function storeOversizedRun(
  content: ShareLinkContent,
  address: string,
): { readonly fragment: string; readonly isKept: boolean } {
  const name = chooseRunId(content, address);
  const isUnchanged = isRunStoredAs(name, content);
  const isOnlyCopy = isUnchanged ? isWorkAtRisk(`run.${name}`) : identifyRun(content) !== runInFile;
  discardUnsavedRun(address);
  const others = storedRuns.read().filter(([one]) => one !== name);
  const run: StoredRun = [name, compressToUrlFragment(PACKED, JSON.stringify(content))];
  const fragment = LOCAL_RUN_LINK_PREFIX + name;
  for (let first = Math.max(0, others.length + 1 - MAX_RUNS); first <= others.length; first++) {
    const kept = [...others.slice(first), run];
    if (first < others.length && JSON.stringify(kept).length > MAX_TOTAL_CHARACTERS) continue;
    if (storedRuns.save(kept)) return { fragment, isKept: true };
    storedRuns.discardHeld();
  }
  holdUnsavedWork(`run.${name}`, run[1], isOnlyCopy);
  return { fragment, isKept: false };
}

export async function loadStoredRun(fragment: string): Promise<Result<LoadedScenario>> {
  const text = readRun(getRunId(fragment));
  if (text === null) return failWithRunNotStoredLocally();
  return text.ok ? loadLinkContentJson(text.value) : text;
}
