/**
 * Names nodes in English sentences. A numeric ID alone reads as a count or a time, so 25 becomes
 * "node 25". So does a single letter, which reads as an article. A name such as n1 stays as it is.
 * Node IDs are always strings and counts are numbers, which is how a template's values are told apart.
 */
import { formatNameList } from './formatNameList';

/** One ID, or a list as `formatNameList` writes it, that begins with a number or a single letter. */
const BARE_IDS = /^(?:\d+|[a-zA-Z])(?:(?:, | and | … )[\w-]+)*(?: others)?$/;

/** Control characters, which scenario text may not contain. */
const ONE_NODE = '\u0002';
const SEVERAL_NODES = '\u0003';
const MARK = new RegExp(`[${ONE_NODE}${SEVERAL_NODES}]`, 'g');

/** Text after which a value needs no "node", as in "ID 5", "ELECTION(5)" and a plural ending. */
const LABEL = /(?:\b(?:nodes?|servers?|IDs?|value|key) |[(“"a-z])$/i;
const SENTENCE_END = /[.?!] $/;

/** Marks a value if it consists of bare IDs. `resolveNodeMarks` must follow. */
function markNodes(value: string): string {
  if (!BARE_IDS.test(value)) return value;
  return (value.includes(' ') ? SEVERAL_NODES : ONE_NODE) + value;
}

/** Replaces each mark with the word that fits its place. `text` is a whole sentence, or a clause. */
function resolveNodeMarks(text: string, isSentence: boolean): string {
  return text.replace(MARK, (mark: string, at: number) => {
    const before = text.slice(0, at);
    if (LABEL.test(before)) return '';
    const isFirst = at === 0 ? isSentence : SENTENCE_END.test(before);
    return `${isFirst ? 'Node' : 'node'}${mark === SEVERAL_NODES ? 's' : ''} `;
  });
}

/** Placeholders for text that the user or the scenario's author wrote. */
const USER_TEXT_NAMES: ReadonlySet<string> = new Set(['key', 'item', 'value', 'say', 'detail']);

type Values = { readonly [name: string]: string | number };

/** Fills in the template of a sentence with `translate`, and names the nodes among the values. */
export function translateSentence(
  translate: (key: string, values: Values) => string,
  key: string,
  values: Values,
): string {
  const marked = Object.entries(values).map(([name, value]) => [
    name,
    typeof value === 'string' && !USER_TEXT_NAMES.has(name) ? markNodes(value) : value,
  ]);
  return resolveNodeMarks(translate(key, Object.fromEntries(marked) as Values), true);
}

/** Returns "node 5", "nodes 3 and 5" or "n3 and n5", for the middle of a sentence. */
export function formatNodeNames(...ids: readonly string[]): string {
  return resolveNodeMarks(markNodes(formatNameList(ids)), false);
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
 */
export function formatClause(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  const isTime = (value: unknown, index: number): value is number =>
    typeof value === 'number' && /^ ms\b/.test(parts[index + 1] ?? '');
  const times = values.filter(isTime);
  const texts = values.map((value, index) => {
    if (isTime(value, index)) return roundTime(value, times);
    return typeof value === 'string' ? markNodes(value) : value;
  });
  return resolveNodeMarks(String.raw({ raw: parts }, ...texts), false);
}
