/**
 * Names nodes in English sentences. A numeric ID alone reads as a count or a time, so 25 becomes
 * "node 25". So does a single letter, which reads as an article. A name such as n1 stays as it is.
 */
import { formatNameList } from './formatNameList';

/** One ID, or a list as `formatNameList` writes it, that begins with a number or a single letter. */
const BARE_IDS = /^(?:\d+|[a-zA-Z])(?:(?:, | and )[\w-]+)*(?: others)?$/;

/** Puts the noun before an ID or a list of IDs, if they need one. */
export function formatNode(ids: string | null | undefined, noun: string = 'node'): string {
  if (ids === null || ids === undefined) return 'no node';
  return BARE_IDS.test(ids) ? `${noun}${ids.includes(' ') ? 's' : ''} ${ids}` : ids;
}

/** Returns "node 5", "nodes 3 and 5" or "n3 and n5", for the middle of a sentence. */
export function formatNodeNames(...ids: readonly string[]): string {
  return formatNode(formatNameList(ids));
}

/** Capitalizes a clause that begins with "node 5". A name such as n5 keeps its spelling. */
export function capitalizeNodeName(clause: string): string {
  return clause.replace(/^node(?=s? (?:\d|[a-zA-Z]\b))/, 'Node');
}
