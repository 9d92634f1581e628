/** The rules of the ring elections in plain words. */
import type { PlainRules } from '../../engine/protocol';
import type { Params } from './protocol/types';

const prefersLowest = ({ winner }: Params): boolean => winner === 'min';
const hasAcks = ({ ackWaitUs }: Params): boolean => ackWaitUs !== null;

const SKIP = {
  text: '**No ACK in time:** skip your successor, and send to the node after it.',
  ids: ['PA3'],
};

export const plainRules: PlainRules<Params> = {
  sets: {
    'highest-id': {
      variants: ['highest-id'],
      rules: [
        {
          text: '**On restart, or if the leader stops answering pings:** send ELECTION with your ID as initiator and highest ID.',
          ids: ['ST1', 'ST3', 'SU1'],
          leadsTo: ['HI1'],
          isChanged: prefersLowest,
        },
        {
          text: '**On ELECTION:** replace its highest ID with yours if yours is higher, and forward it.',
          ids: ['HI2', 'HI3'],
          isChanged: prefersLowest,
        },
        {
          text: '**On ELECTION with you as initiator:** send ELECTED with its highest ID.',
          ids: ['HI4'],
          isChanged: prefersLowest,
        },
        {
          text: '**On ELECTED:** record the leader. Forward the message unless you are its initiator.',
          ids: ['HI5', 'HI6'],
        },
        SKIP,
        {
          text: '**If the initiator crashes:** its message comes around twice, so discard it. Start a new election if no result arrives in time.',
          ids: ['HI7'],
          leadsTo: ['HI1'],
        },
      ],
    },
    'chang-roberts': {
      variants: ['chang-roberts'],
      rules: [
        {
          text: '**To start:** send ELECTION with your ID to your successor. Sending or forwarding ELECTION makes you a participant (a candidate or relay).',
          ids: ['CR1'],
        },
        {
          text: '**On ELECTION with a higher ID:** forward it.',
          ids: ['CR2'],
          isChanged: prefersLowest,
        },
        {
          text: '**On ELECTION with a lower ID:** discard it. If you are not yet a participant, send your own ID instead.',
          ids: ['CR3', 'CR4'],
          isChanged: prefersLowest,
        },
        {
          text: '**On ELECTION with your own ID:** you are the leader. Send ELECTED with your ID.',
          ids: ['CR5'],
        },
        {
          text: '**On ELECTED:** record the leader, and stop being a participant. Forward the message unless you are the leader.',
          ids: ['CR7', 'CR8'],
        },
      ],
    },
    passive: {
      variants: ['passive'],
      rules: [
        {
          text: '**To start:** become a candidate, and send ELECTION with your ID to your successor.',
          ids: ['CR1'],
        },
        {
          text: '**On ELECTION, as a candidate:** discard a worse ID, and forward a better one. You win when your own ID returns.',
          ids: ['CR2', 'CR4', 'CR5'],
        },
        { text: '**On ELECTION, as any other node:** forward it.', ids: ['CR6'] },
        {
          text: '**On ELECTED:** record the leader. The announcement goes around the ring once, and stops at the node that sent it first.',
          ids: ['CR7', 'CR8'],
        },
      ],
    },
    list: {
      variants: ['list'],
      rules: [
        {
          text: '**To start:** send ELECTION to your successor, with a list that has only your ID.',
          ids: ['LI1'],
        },
        {
          text: '**On ELECTION:** add yourself to the list, and forward it. Discard a list that has missed its initiator and comes around again.',
          ids: ['LI2', 'LI4'],
        },
        {
          text: '**On ELECTION with you as initiator:** send COORDINATOR with the best ID on the list.',
          ids: ['LI3'],
        },
        {
          text: '**On COORDINATOR:** record the leader. The announcement goes around the ring once, and stops at the node that sent it first.',
          ids: ['LI5', 'LI6'],
        },
      ],
    },
    'hirschberg-sinclair': {
      variants: ['hirschberg-sinclair'],
      rules: [
        {
          text: '**On PROBE:** discard a worse ID. Forward a better one, or send REPLY on its last hop. You win when your own probe returns.',
          ids: ['HS2', 'HS3', 'HS4', 'HS7'],
        },
        {
          text: '**On ELECTED:** record the leader. The announcement goes around the ring once, and stops at the node that sent it first.',
          ids: ['HS9', 'HS10'],
        },
      ],
    },
    skipping: {
      variants: ['chang-roberts', 'passive', 'list'],
      isOn: hasAcks,
      rules: [SKIP],
    },
    alone: {
      variants: ['highest-id', 'chang-roberts', 'passive', 'list'],
      isOn: hasAcks,
      rules: [{ text: '**After skipping every other node:** you are the leader.', ids: ['PA5'] }],
    },
  },
  options: [
    { ids: ['PA1', 'PA2', 'PA3', 'PA4', 'PA5'], isOn: hasAcks },
    { ids: ['SU3', 'HI7'], isOn: ({ restartUs }) => restartUs !== null },
  ],
};
