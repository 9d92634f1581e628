/** The rules of etcd’s election in plain words. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

export const plainRules: PlainRules<Params> = {
  sets: {
    election: {
      variants: ['queue'],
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
    'single-key': {
      variants: ['single-key'],
      rules: [
        {
          text: '**On startup:** get a lease, and keep renewing it.',
          ids: ['SE1', 'SE3', 'SE5', 'LK3'],
        },
        {
          text: '**With a lease:** ask etcd to create the key “leader” with your name and lease, only if the key does not exist.',
          ids: ['SE2', 'KY1', 'KY2'],
          leadsTo: ['TX1'],
        },
        {
          text: '**On the reply:** if the key has your lease, you lead. Otherwise, follow the name in the key, and watch the key.',
          ids: ['TX2', 'TX3', 'TX4'],
        },
        {
          text: '**When a lease expires or is revoked:** etcd deletes its key. The leader resigns by revoking its lease.',
          ids: ['LE1', 'LE2', 'KY3', 'RE1'],
        },
        {
          text: '**When the key is deleted:** every watcher tries again to create it.',
          ids: ['WA2', 'TX5'],
          leadsTo: ['TX1'],
        },
        {
          text: '**If your lease has ended:** stop leading, and get a new lease.',
          ids: ['DO1', 'DO3'],
          isChanged: ({ careful }) => !careful,
        },
      ],
    },
  },
  options: [
    { ids: ['EL5'], isOn: ({ checkKey }) => checkKey },
    { ids: ['SV0', 'raft:ST2'], isOn: ({ serversReady }) => serversReady },
  ],
};
