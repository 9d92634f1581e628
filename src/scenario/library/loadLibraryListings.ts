/** Loads the `listing` from the `scenarios.ts` of every algorithm and workload. */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import type { LibraryListing } from '../types';

const files = import.meta.glob<{ readonly listing?: LibraryListing }>(
  '../../{algorithms,workloads}/*/scenarios.ts',
  { eager: true },
);

/** `owner` is the folder name of an algorithm or a workload. */
export function getLibraryListing(owner: string): LibraryListing {
  return findModuleByFolderId(files, owner)?.listing ?? {};
}
