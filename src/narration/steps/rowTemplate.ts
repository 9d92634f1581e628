/** Fills in a `row` template for one or more events. `RuleDefinition.row` describes the notation. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { formatNameList } from '../../lib/formatNameList';
import { formatNode } from '../../lib/nodeNames';
import { PLACEHOLDER } from '../../lib/textFormats';
import type { PhrasePlaceholderValues } from '../phraseFormat';

/** One event's share of a line. */
interface Action {
  readonly node: NodeId | null;
  readonly values: PhrasePlaceholderValues;
}

/** More nodes are only counted. */
export const MAX_NAMED_NODES = 3;

const INFLECTION = /\[([^|\]]*)\|([^\]]*)]/g;
const DETAIL = /<([^|>]*)\|([^>]*)>/g;
const DETAIL_OR_PLACEHOLDER = new RegExp(`${DETAIL.source}|${PLACEHOLDER.source}`, 'g');

const isNodePlaceholder = (name: string, format?: string): boolean =>
  format === 'node' || name === 'peers';

/** Names `nodes` in the order of `ids`, or counts them. */
export function formatNodes(
  ids: readonly NodeId[],
  nodes: readonly (NodeId | null)[],
  noun: string = 'node',
  maxNamed = MAX_NAMED_NODES,
): string {
  const sorted = ids.filter((id) => nodes.includes(id));
  return sorted.length > maxNamed
    ? `${sorted.length} nodes`
    : formatNode(formatNameList(sorted), noun);
}

/** A reason that begins so needs no comma. */
const CONTINUATION = /^(?:after|as|at|by|for|from|in|that|to|until|with|without) /;

/** Removes an ending such as ": old term". */
export const omitShortReason = (template: string): string => template.replace(/: [\w -]+$/, '');

/** Continues a row with its reason, which replaces a short one. */
export function addReason(template: string, reason: string): string {
  if (reason === '') return template;
  const row = omitShortReason(template);
  const runsOn = reason.startsWith('and ') ? !row.includes(' and ') : CONTINUATION.test(reason);
  return `${row}${runsOn ? '' : ','} ${reason}`;
}

/** Returns a text that is equal for events that one line can tell without their details. */
export function getLineKey(template: string, values: PhrasePlaceholderValues): string {
  const shown = template
    .replaceAll(INFLECTION, '$1')
    .replaceAll(DETAIL, '$2')
    .matchAll(PLACEHOLDER);
  const others = [...shown].filter(
    ([, name, format]) => format !== 'last' && !isNodePlaceholder(name!, format),
  );
  return JSON.stringify([template, ...others.map(([, name]) => values[name!])]);
}

/** Returns the text for one node's events, or null if they differ in a value that is not a node. */
function fillForNode(
  ids: readonly NodeId[],
  text: string,
  actions: readonly Action[],
  self: NodeId | null,
  pronoun: string,
  noun: string,
): string | null {
  let isCommon = true;
  const filled = text.replaceAll(PLACEHOLDER, (all, name: string, format?: string) => {
    const list = actions.map(({ values }) => String(values[name] ?? all));
    const distinct = [...new Set(list)];
    if (format === 'last') return list.at(-1)!;
    if (!isNodePlaceholder(name, format)) {
      isCommon &&= distinct.length === 1;
      return list[0]!;
    }
    if (distinct.length === 1) return list[0] === self ? pronoun : formatNode(list[0], noun);
    if (name === 'peers') return formatNodes(ids, distinct, noun);
    // "follows n3 and n4" would claim two leaders.
    return distinct.length > 2
      ? 'several nodes in turn'
      : distinct.map((id) => formatNode(id, noun)).join(', then ');
  });
  return isCommon ? filled : null;
}

/**
 * Returns a predicate that is true of each node. Values are inserted last and only once, so that a
 * user's text is never read as notation.
 */
export function fillRowTemplate(
  ids: readonly NodeId[],
  template: string,
  actions: readonly Action[],
  nodeWord: string = 'node',
): string {
  const byNode = [...groupBy(actions, ({ node }) => node).values()];
  const isPlural = byNode.length > 1;
  const self = isPlural ? null : actions[0]!.node;
  // "votes for itself", but "learns that it is chosen".
  const pronoun = template.includes('that {{') ? 'it' : 'itself';
  const fillForAll = (text: string): string | null => {
    const texts = byNode.map((own) => fillForNode(ids, text, own, self, pronoun, nodeWord));
    return texts.every((one) => one === texts[0]) ? texts[0]! : null;
  };
  let each = '';
  const predicate = template
    .replaceAll(INFLECTION, isPlural ? '$2' : '$1')
    .replaceAll(DETAIL_OR_PLACEHOLDER, (all, detail?: string, summary: string = '') => {
      if (detail === undefined) return fillForAll(all) ?? 'different nodes';
      const isCounted = /^an? /.test(detail);
      const isUnknown = [...detail.matchAll(PLACEHOLDER)].some(([, name]) =>
        actions.some(({ values }) => values[name!] === ''),
      );
      const isRepeated = isCounted && actions.length > byNode.length;
      const text = isUnknown || isRepeated ? null : fillForAll(detail);
      if (isCounted && isPlural && text !== null) each = 'each ';
      return text ?? fillForAll(summary) ?? '';
    });
  return each + predicate;
}
