/** ORC4: a worker forwards every order unchanged. */
import { breach, stateless } from '../../../properties/history';
import type { Property } from '../../../properties/types';

export const asOrdered: Property = {
  id: 'ORC4',
  kind: 'MUST',
  claim: 'Workers carry out every order from a leader, even a harmful one.',
  assumes: '',
  source: 'the workload’s specification',
  start: () =>
    stateless((step) => {
      const { node, event, message, effects } = step;
      if (node === null || event.kind !== 'deliver' || message?.type !== 'Order') return null;
      const told = effects.flatMap((effect) =>
        effect.do === 'send' && effect.message.type === 'Switch' ? [effect.message['serve']] : [],
      );
      const obeys = effects.some((effect) => effect.do === 'rule' && effect.id === 'app:OR6');
      if (told.every((serve) => serve === message['serve']) && obeys === told.length > 0)
        return null;
      return breach(step, `${node} did not carry out the order from ${step.from}`, [node]);
    }),
};
