/** The rule that keeps a crash from starting an election at every node. */
import { formatNode } from '../../../lib/nodeNames';
import { defineProperty } from '../../../properties/defineProperty';
import type { WatchState } from '../protocol/types';

export const takesOverInTurn = defineProperty({
  id: 'takesOverInTurn',
  claim: 'A node takes over from a silent successor only if that was its leader or the highest ID.',
  isInternal: true,
  source: 'UIUC CS 425, Leader Election, “Election in Zookeeper”',
  holds({ event, node, before, effects, world }) {
    if (
      node === null ||
      event.timer?.name !== 'reply' ||
      !effects.some((effect) => effect.do === 'attempt')
    )
      return true;
    const { watches, leader } = before as WatchState;
    if (watches === null || watches === leader) return true;
    return (
      world.candidates.every((id) => world.node(id).priority <= world.node(watches).priority) ||
      `${formatNode(node)} took over from ${formatNode(watches)}, which was not its leader`
    );
  },
});
