/** Converts an algorithm's per-node values, such as tokens and counters, into parts of a label. */
import type { NodeDecoration } from '../../engine/protocol';
import { findNodeDecoration } from './timerAndVoteRingMarks';
import type { LabelChipMark, NodeValueMark } from '../types';

/** Returns a node's token. `getName` takes the key of the legend text. */
export function buildNodeValueMark(
  decorations: readonly NodeDecoration[],
  getName: (key: string) => string,
): NodeValueMark | null {
  const token = findNodeDecoration(decorations, 'token');
  if (token === undefined || token.isName) return null;
  const { value, label: word = '' } = token;
  return { what: 'token', text: String(value), word, name: getName(word) };
}

/** Lists a node's counters, vote, watch and discarded numbers, in the algorithm's order. */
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
    return [];
  });
}
