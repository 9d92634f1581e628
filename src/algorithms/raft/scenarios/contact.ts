/** CheckQuorum scenarios, based on one-way link failures. */
import type { Examples } from '../../../sdk/presetTable';
import { five, put } from './parts';
import type { Commands } from './parts';

/** n2 can send messages but cannot receive any. */
const DEAF_FOLLOWER: Commands = [
  { atMs: 300, do: 'cut', from: ['n1', 'n3', 'n4', 'n5'], to: 'n2', oneWay: true },
  { atMs: 3000, do: 'heal' },
];

export const contactExamples: Examples = {
  'one-way-link': {
    title: 'One-way link failure',
    watch:
      'n2 can send messages but cannot receive any. It keeps starting elections with higher terms, and each one forces the current leader to step down. The cluster has no stable leader until the links are restored.',
    scenario: five({}, DEAF_FOLLOWER),
  },
  'one-way-link-checked': {
    title: 'One-way link failure with CheckQuorum',
    watch:
      "n2 can send messages but cannot receive any. With CheckQuorum, nodes that have recently heard from the leader ignore n2's vote requests, so n1 remains the leader. When the links are restored, n2's high term causes a single election.",
    scenario: five({ checkQuorum: true }, DEAF_FOLLOWER),
  },
  'deaf-leader': {
    title: 'Leader that cannot receive messages',
    watch:
      "n1's heartbeats arrive, but the replies do not. Without CheckQuorum, the other nodes would follow n1 forever and nothing would be committed. With CheckQuorum, n1 notices that it has lost contact with the majority and steps down, and the others elect a working leader.",
    scenario: five({ checkQuorum: true }, [
      { atMs: 300, do: 'cut', from: ['n2', 'n3', 'n4', 'n5'], to: 'n1', oneWay: true },
      put(320, 'n1', 'one'),
      { atMs: 2000, do: 'heal' },
    ]),
  },
};
