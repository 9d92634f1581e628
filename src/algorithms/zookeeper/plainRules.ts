/** The rules of ZooKeeper’s election recipe in plain words. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

export const plainRules: PlainRules<Params> = {
  sets: {
    election: {
      variants: ['successor'],
      rules: [
        {
          text: '**To join:** open a session, create an ephemeral sequential znode, and read the queue. Send regular messages to keep the session alive.',
          ids: ['CC2', 'VO1', 'VO2', 'CC7'],
        },
        { text: '**If your znode has the lowest number:** you are the leader.', ids: ['EL1'] },
        {
          text: '**Otherwise:** watch the znode just ahead of yours. If it is already gone, read the queue again.',
          ids: ['EL2', 'EL3', 'EL6'],
        },
        {
          text: '**On NodeDeleted:** read the queue again. A watch sends this notification only once.',
          ids: ['EL4', 'NT1'],
        },
        { text: '**To resign:** delete your znode.', ids: ['RS1'] },
        {
          text: '**If your session expires, or ZooKeeper stays unreachable:** stop leading, and join again.',
          ids: ['CC4', 'CC9'],
        },
      ],
    },
  },
  options: [{ ids: ['EL5'], isOn: ({ careful }) => careful }],
};
