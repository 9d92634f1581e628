/** Converts an algorithm's per-node values, such as tokens and counters, into parts of a label. */
import type { NodeDecoration } from '../../engine/protocol';
import { findNodeDecoration } from './timerAndVoteRingMarks';
import type { LabelChipMark, NodeValueMark } from '../types';

/**
 * Returns a node's main value. The first available one is used: a resource's fencing number, or the
 * node's token. `getName` takes the key of the legend text.
 */
export function buildNodeValueMark(
  decorations: readonly NodeDecoration[],
  getName: (key: string) => string,
): NodeValueMark | null {
  const create = (
    what: NodeValueMark['what'],
    value: number | string,
    word = '',
  ): NodeValueMark => ({ what, text: String(value), word, name: getName(word) });
  const door = findNodeDecoration(decorations, 'door');
  if (door && door.number !== null) return create('door', door.number, door.label);
  const token = findNodeDecoration(decorations, 'token');
  return token && !token.isName ? create('token', token.value, token.label) : null;
}

/** Lists a node's counters, vote, watch and rejected numbers, in the algorithm's order. */
export function buildNodeLabelChips(
  decorations: readonly NodeDecoration[],
  translate: (key: string) => string,
): readonly LabelChipMark[] {
  return decorations.flatMap((one): readonly LabelChipMark[] => {
    if (one.kind === 'count') {
      const text = `${translate(one.word)} ${one.value ?? ''}`.trim();
      return [{ what: 'count', text, alarm: !!one.alarm }];
    }
    if (one.kind === 'watch') return [{ what: 'watch', text: `watches ${one.to}`, alarm: false }];
    if (one.kind === 'backs') {
      const text = `${one.label ? translate(one.label) : 'voted for'} ${one.node}`;
      return [{ what: 'backs', text, short: `vote: ${one.node}`, alarm: false }];
    }
    if (one.kind === 'token' && one.swallowed !== undefined)
      return [{ what: 'swallowed', text: `discarded ${one.swallowed}`, alarm: false }];
    if (one.kind === 'door' && one.refused !== undefined)
      return [{ what: 'refused', text: `rejected ${one.refused}`, alarm: true }];
    return [];
  });
}
