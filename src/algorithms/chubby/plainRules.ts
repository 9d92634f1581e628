/** Chubby’s rules in plain words. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

export const plainRules: PlainRules<Params> = {
  sets: {
    voting: {
      rules: [
        {
          text: '**Without a promise:** wait a random backoff. Then vote for yourself, and send VOTE_REQ with a higher ballot to all.',
          ids: ['ST1', 'PR1', 'EL1'],
        },
        {
          text: '**On VOTE_REQ:** refuse if you are promised to another replica, or have voted in a higher ballot. Otherwise, vote and promise for one lease.',
          ids: ['VR1', 'VR2'],
        },
        {
          text: '**With a majority of all replicas:** become the master. Count your lease from when you asked, minus a margin for clock error.',
          ids: ['VO1', 'VO2', 'VO3'],
        },
        {
          text: '**As the master:** send RENEW regularly. A majority extends your lease. If the lease runs out, step down.',
          ids: ['RN1', 'RN3', 'LE1'],
        },
        {
          text: '**On RENEW:** unless you are promised to another replica, promise again and reply with RENEW_ACK.',
          ids: ['RN2'],
        },
        {
          text: '**After a restart:** your last ballot is on disk, but your promise is forgotten, so wait one full lease before you vote.',
          ids: ['ST2', 'ST3'],
        },
      ],
    },
    lock: {
      label: 'Lock rule',
      isOn: ({ clients }) => clients > 0,
      rules: [
        {
          text: '**Master:** a majority of replicas elects it, and promises to elect no other during its **master lease**. A majority stores every session and lock.',
          ids: ['WR1', 'WR2', 'WR4'],
        },
        {
          text: '**On ACQUIRE:** if the lock is free, the master grants it with a higher sequencer. The holder is the primary.',
          ids: ['LK1', 'LK2', 'CL1', 'CL2'],
        },
        {
          text: '**On KeepAlive:** the master extends the session’s lease. The client counts a slightly shorter lease on its own clock.',
          ids: ['SE6', 'SE7', 'CS5'],
        },
        {
          text: '**When the lease ends at the client:** it stops working. If no master confirms the session within the grace period, the client gives it up.',
          ids: ['CS6', 'CS7', 'CS8'],
        },
        {
          text: '**When the lease ends at the master:** it ends the session. The lock stays unavailable for a **lock-delay**, so that late requests can arrive first.',
          ids: ['SE9', 'LK6', 'LK7'],
        },
        { text: '**On RELEASE:** the lock is free immediately.', ids: ['LK5'] },
      ],
    },
  },
};
