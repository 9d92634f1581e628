/** Explains the split brain that outlasts a partition if followers only ping their own leader. */
import type { NodeId, StrandedNodes, Texts, WorldView } from '../../engine/protocol';
import { formatNameList } from '../../lib/formatNameList';

const UNNOTICED = 'They are connected, but each follower pings only its own leader.';

export const splitBrainTexts: Texts = {
  'splitBrain.established': `Split brain: {{leaders, node}} are both leaders. ${UNNOTICED}`,
  'splitBrain.many': `{{leaders, Node}} all believe they are the leader. ${UNNOTICED}`,
};

/** The remedy is an election at the highest leader, whose result reaches every node. */
export function explainSplitBrain(world: WorldView, leaders: readonly NodeId[]): StrandedNodes {
  const key = `splitBrain.${leaders.length === 2 ? 'established' : 'many'}`;
  return {
    phrase: { key, values: { leaders: formatNameList(leaders) } },
    remedy: 'timeout',
    node: leaders.reduce((a, b) => (world.node(a).priority > world.node(b).priority ? a : b)),
  };
}
