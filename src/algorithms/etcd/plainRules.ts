/** The rules of etcd’s election in plain words. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

export const plainRules: PlainRules<Params> = {
  sets: {
    election: {
      rules: [
        {
          text: '**To campaign:** get a lease, and create a key that is attached to it. Keep sending keep-alives.',
          ids: ['SE1', 'SE2', 'SE3', 'EL1'],
        },
        {
          text: '**Check the queue:** if no key has a lower revision than yours, you lead. Otherwise, watch the key just ahead of yours.',
          ids: ['EL3', 'EL4', 'EL6'],
        },
        { text: '**When the watched key is deleted:** check the queue again.', ids: ['WA2'] },
        { text: '**To resign:** delete your key.', ids: ['RE1'] },
        {
          text: '**When a lease expires:** etcd deletes its key. The application itself must notice that its lease is gone, and stop leading.',
          ids: ['LE1', 'LE2', 'DO1', 'DO2'],
        },
      ],
    },
  },
  options: [{ ids: ['EL5'], isOn: ({ checkKey }) => checkKey }],
};
