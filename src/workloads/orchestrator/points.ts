/** What each example is there to show, written from its description: when it happens, and how it is said. */
import type { Points } from '../../scenario/types';

export const points: Points = {
  respawn: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n2',
    say: 'a2 is dead and does not answer: n2 has it started again.',
  },
  worker: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n2',
    afterMs: 1350,
    say: 'n2 is back, and has a2 started again.',
  },
  leader: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 leads now, and has the old leader started again.',
  },
  'no-election': {
    when: 'crashes',
    node: 'a2',
    afterMs: 3000,
    say: 'a2 is dead, and nobody has it started again.',
  },
  'bad-leader': {
    when: 'applies',
    rule: 'OA2',
    node: 'a1',
    afterMs: 2500,
    say: 'The faulty n1 had ordered all API servers to stop. Now n2 leads, and a1 serves again.',
  },
  'majority-gone': {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 has its own API server started again and no other: without a majority it cannot lead.',
  },
  'one-of-two': {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 leads alone, without a majority, and has both workers started again.',
  },
};
