/** Loads the `listing.ts` of every algorithm and workload that has one. */
import { findModuleByFolderId } from '../lib/findGlobbedModule';
import type { LibraryListing } from './types';

const files = import.meta.glob<{ readonly listing: LibraryListing }>(
  '../{algorithms,workloads}/*/listing.ts',
  { eager: true },
);

/** `owner` is the folder name of an algorithm or a workload. */
export function getLibraryListing(owner: string): LibraryListing {
  return findModuleByFolderId(files, owner)?.listing ?? {};
}
