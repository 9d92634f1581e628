/** Parses node IDs as people type or paste them, such as "0-7", "3 → 17 → 24" or "P1 P2 P3". */
import type { NodeId } from '../../engine/protocol';
import { RandomStream } from '../../lib/seededRandomStream';
import { MAX_DOCUMENT_INTEGER, MAX_NODES } from '../limits';
import type { Result } from '../types';
import { failWithProblem, formatValueForErrorMessage } from '../validation/validationProblems';
import { parseNodeId } from '../schema/valueSchemas';

/** A node's name, and the number by which the algorithm ranks it. */
export interface ExerciseNode {
  readonly id: NodeId;
  readonly priority: number;
}

export type IdOrder = 'ascending' | 'descending' | 'random';

const EXAMPLES = 'Enter IDs such as 0-7, or 3, 17, 24, or P1 P2 P3.';
const ARROW = /[-–—=]*>|[→⟶⇒➔➜↦]/g;
/** An ellipsis can have commas around it, as in "1, 2, ..., 8". */
const RANGE_MARK = /,?\s*(?:\.{2,}|…|⋯)\s*,?\s*|\s*[-‐‑–—−]+\s*|\s+(?:to|through)\s+/gi;
const SEPARATOR = /(?:[\s,;|&[\](){}"'“”‘’]|\band\b)+/i;
const NUMBERED_NAME = /^([A-Za-z_]*)(\d+)$/;

const fail = (problem: string, hint = EXAMPLES): Result<never> =>
  failWithProblem('', problem, hint);
const failTooMany = (): Result<never> =>
  fail('There are too many nodes.', `Use at most ${MAX_NODES}.`);

function countBetween(from: number, to: number): number[] {
  // One more than the limit is enough to report a range that is too long.
  const length = Math.min(Math.abs(to - from), MAX_NODES) + 1;
  return Array.from({ length }, (_, index) => (from <= to ? from + index : from - index));
}

/** Expands "0-7", "P0-P7", "P0-7" or "A-E". Returns null if the two ends do not form a range. */
function expandRange(first: string, last: string): string[] | null {
  const [, prefix = '', from] = NUMBERED_NAME.exec(first) ?? [];
  const [, lastPrefix = '', to] = NUMBERED_NAME.exec(last) ?? [];
  if (from !== undefined && to !== undefined) {
    if (lastPrefix !== '' && lastPrefix.toLowerCase() !== prefix.toLowerCase()) return null;
    return countBetween(Number(from), Number(to)).map((number) => `${prefix}${number}`);
  }
  if (!/^([a-z]-[a-z]|[A-Z]-[A-Z])$/.test(`${first}-${last}`)) return null;
  return countBetween(first.charCodeAt(0), last.charCodeAt(0)).map((code) =>
    String.fromCharCode(code),
  );
}

/** Expands one word, which is a name, a range, or a chain such as "3-17-24". */
function expandWord(word: string): Result<readonly string[]> {
  const parts = word.split('-');
  const [first = '', last = ''] = parts;
  if (parts.includes(''))
    return fail(
      `${formatValueForErrorMessage(word)} is not an ID or a range. IDs cannot be negative.`,
    );
  if (parts.length !== 2) return { ok: true, value: parts };
  const range = expandRange(first, last);
  if (range !== null) return { ok: true, value: range };
  // A hyphen can also be part of a name, as in "node-1".
  if (/^[A-Za-z]{2,}$/.test(first)) return { ok: true, value: [word] };
  return fail(
    `${formatValueForErrorMessage(word)} is not a range.`,
    'Write a range as 0-7, P0-P7 or A-E.',
  );
}

/** Splits text into node names and expands its ranges. The names are not validated. */
export function splitNames(text: string): Result<readonly string[]> {
  // NFKC turns subscripts, as in P₃, and full-width digits into plain ones.
  const words = text
    .normalize('NFKC')
    .replace(/\s+/g, ' ')
    .replace(/(?<!\.)\. ?$/, '')
    .replace(ARROW, ' ')
    .replace(RANGE_MARK, '-')
    .split(SEPARATOR)
    .filter((word) => word !== '');
  const names: string[] = [];
  for (const word of words) {
    const expanded = expandWord(word);
    if (!expanded.ok) return expanded;
    names.push(...expanded.value.map((name) => name.replace(/^0+(?=\d+$)/, '')));
  }
  // A ring is often written with its first node repeated at the end.
  const isClosedRing = text.search(ARROW) >= 0 && names.length > 2 && names[0] === names.at(-1);
  if (isClosedRing) names.pop();
  return names.length > MAX_NODES ? failTooMany() : { ok: true, value: names };
}

/** Returns the number at the end of a name such as 17, P3 or N80, or null if there is none. */
function getNumberInName(name: string): number | null {
  const digits = /\d+$/.exec(name)?.[0];
  return digits === undefined ? null : Number(digits);
}

/** Ranks by the numbers in the names, single letters alphabetically, and other names by position. */
function getPriorities(names: readonly string[]): readonly number[] {
  const numbers = names.map(getNumberInName);
  if (numbers.every((number) => number !== null)) return numbers;
  if (!names.every((name) => /^[A-Za-z]$/.test(name))) return names.map((_, index) => index + 1);
  return names.map((name) => name.toUpperCase().charCodeAt(0) - 'A'.charCodeAt(0) + 1);
}

/** Parses a list of IDs in the order given. A name such as N80 is kept, and gets 80 as its ID. */
export function parseIds(text: string): Result<readonly ExerciseNode[]> {
  const split = splitNames(text);
  if (!split.ok) return split;
  const names = split.value;
  if (names.length === 0) return fail('There are no IDs.');
  const priorities = getPriorities(names);
  const nodes: ExerciseNode[] = [];
  for (const [index, id] of names.entries()) {
    let invalid: Result<never> | undefined;
    parseNodeId(id, (problem, hint) => void (invalid = fail(problem, hint)));
    if (invalid !== undefined) return invalid;
    const priority = priorities[index] as number;
    if (priority > MAX_DOCUMENT_INTEGER)
      return fail(`The number in ${id} is too large.`, `Use at most ${MAX_DOCUMENT_INTEGER}.`);
    const same = nodes.find(
      (node) => node.priority === priority || node.id.toLowerCase() === id.toLowerCase(),
    );
    if (same !== undefined) {
      const problem =
        same.id === id ? `${id} is listed twice.` : `${same.id} and ${id} have the same ID.`;
      return fail(problem, 'Give each node its own ID.');
    }
    nodes.push({ id, priority });
  }
  const word = names.find((name) => getNumberInName(name) === null);
  if (word !== undefined && names.some((name) => /^\d+$/.test(name)))
    return fail(`${formatValueForErrorMessage(word)} is not a number, but other IDs are.`);
  return { ok: true, value: nodes };
}

/** Case is ignored, and 3 or P3 can stand for each other. */
export function findNodeByName<T extends Pick<ExerciseNode, 'id'>>(
  name: string,
  nodes: readonly T[],
): T | undefined {
  const number = getNumberInName(name);
  return (
    nodes.find(({ id }) => id.toLowerCase() === name.toLowerCase()) ??
    nodes.find(({ id }) => number !== null && getNumberInName(id) === number)
  );
}

/** Finds the nodes that `text` names. */
export function parseNodeReferences(
  text: string,
  nodes: readonly ExerciseNode[],
): Result<readonly NodeId[]> {
  const split = splitNames(text);
  if (!split.ok) return split;
  const found = new Set<NodeId>();
  for (const name of split.value) {
    const node = findNodeByName(name, nodes);
    if (node === undefined)
      return fail(
        `There is no node ${formatValueForErrorMessage(name)}.`,
        `The nodes are ${formatIds(nodes)}.`,
      );
    found.add(node.id);
  }
  return { ok: true, value: [...found] };
}

export function formatIds(nodes: readonly Pick<ExerciseNode, 'id'>[]): string {
  return nodes.map(({ id }) => id).join(', ');
}

/** Reorders the nodes by ID. The same seed and IDs always give the same random order. */
export function orderNodes(
  nodes: readonly ExerciseNode[],
  order: IdOrder,
  seed = '1',
): readonly ExerciseNode[] {
  const sorted = nodes.toSorted((a, b) => a.priority - b.priority);
  if (order !== 'random') return order === 'ascending' ? sorted : sorted.toReversed();
  const stream = new RandomStream(`${seed}/exercise`);
  return nodes.flatMap(() => sorted.splice(stream.between(0, sorted.length - 1), 1));
}
