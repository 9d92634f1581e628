/**
 * Defines, for each orchestrator scenario, the event that the scenario demonstrates and the caption
 * shown for that event.
 */
import type { PresetHighlights } from '../../scenario/types';

export const highlights: PresetHighlights = {
  respawn: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n2',
    say: 'a2 is down and misses its health check, so n2 restarts it.',
  },
  worker: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n2',
    afterMs: 1350,
    say: 'n2 is running again and restarts a2.',
  },
  leader: {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 is the leader now and restarts the old leader.',
  },
  'no-election': {
    when: 'crashes',
    node: 'a2',
    afterMs: 3000,
    say: 'a2 is down, and no worker is left to restart it.',
  },
  'bad-leader': {
    when: 'applies',
    rule: 'OA2',
    node: 'a1',
    afterMs: 2500,
    say: 'The faulty n1 had stopped all API servers. Now n2 is the leader, and a1 is back in service.',
  },
  'majority-gone': {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 restarts only its own API server, because it cannot become the leader without a majority.',
  },
  'one-of-two': {
    when: 'applies',
    rule: 'app:OR4',
    node: 'n3',
    say: 'n3 is the leader even without a majority, and it restarts both workers.',
  },
};
