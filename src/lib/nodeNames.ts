/**
 * Names nodes in English sentences. A numeric ID alone reads as a count or a time, so 25 becomes
 * "node 25". So does a single letter, which reads as an article. A name such as n1 stays as it is.
 */
import { formatNameList } from './formatNameList';

/** One ID, or a list as `formatNameList` writes it, that begins with a number or a single letter. */
const BARE_IDS = /^(?:\d+|[a-zA-Z])(?:(?:, | and | … )[\w-]+)*(?: others)?$/;

/** Text after which a value needs no "node", as in "ID 5", "ELECTION(5)" and a plural ending. */
const LABEL = /(?:\b(?:nodes?|servers?|IDs?|value|key) |[(“"a-z])$/i;
const SENTENCE_END = /[.?!] $/;

/** Puts the noun before an ID or a list of IDs, if they need one. */
export function addNodeNoun(ids: string, noun: 'node' | 'Node' = 'node'): string {
  return BARE_IDS.test(ids) ? `${noun}${ids.includes(' ') ? 's' : ''} ${ids}` : ids;
}

/** Returns "node 5", "nodes 3 and 5" or "n3 and n5", for the middle of a sentence. */
export function formatNodeNames(...ids: readonly string[]): string {
  return addNodeNoun(formatNameList(ids));
}

/** Capitalizes a clause that begins with "node 5". A name such as n5 keeps its spelling. */
export function capitalizeNodeName(clause: string): string {
  return clause.replace(/^node(?=s? (?:\d|[a-zA-Z]\b))/, 'Node');
}

/** Rounds to 0.1 ms, like the page's clock, unless the time would then look like another one, or 0. */
function roundTime(ms: number, others: readonly number[]): number {
  const round = (one: number): number => Math.round(one * 10) / 10;
  return [0, ...others].some((other) => other !== ms && round(other) === round(ms))
    ? ms
    : round(ms);
}

/**
 * A template tag for English text that is built in code. It names the nodes among the values, and
 * rounds the times in ms: formatClause`${node} waited ${ms} ms` gives "node 5 waited 962.8 ms".
 * Pass node IDs as strings and counts as numbers.
 */
export function formatClause(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  const isTime = (value: unknown, index: number): value is number =>
    typeof value === 'number' && /^ ms\b/.test(parts[index + 1] ?? '');
  const times = values.filter(isTime);
  return parts.reduce((text, part, at) => {
    const value = values[at - 1];
    if (isTime(value, at - 1)) return text + roundTime(value, times) + part;
    if (typeof value !== 'string' || LABEL.test(text)) return text + String(value) + part;
    return text + addNodeNoun(value, SENTENCE_END.test(text) ? 'Node' : 'node') + part;
  });
}
