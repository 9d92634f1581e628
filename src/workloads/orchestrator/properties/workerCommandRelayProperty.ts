/**
 * Property ORC4: when the leader tells a worker to serve or to stop, the worker passes the same
 * command to its API servers.
 */
import { createViolation, createStatelessChecker } from '../../../properties/rewindableState';
import type { Property } from '../../../properties/types';
import { formatClause } from '../../../lib/nodeNames';

export const workersRelayLeaderCommandsProperty: Property = {
  id: 'ORC4',
  kind: 'MUST',
  claim: 'Workers carry out every order from a leader, even a harmful one.',
  assumes: '',
  source: 'the workload’s specification',
  start: () =>
    createStatelessChecker((step) => {
      const { node, event, message, effects } = step;
      if (node === null || event.kind !== 'deliver' || message?.type !== 'Order') return null;
      const forwarded = effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'Switch' ? [effect.message['serve']] : [],
      );
      const obeys = effects.some((effect) => effect.do === 'rule' && effect.id === 'app:OR6');
      if (forwarded.every((serve) => serve === message['serve']) && obeys === forwarded.length > 0)
        return null;
      return createViolation(
        step,
        formatClause`${node} did not carry out the order from ${step.from}`,
        [node],
      );
    }),
};
