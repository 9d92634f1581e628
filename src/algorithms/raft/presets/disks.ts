/** An example of a disk that keeps the log and loses the rest. */
import type { Examples } from '../../shared/presetTable';

/** Three entries, the last of a late term. */
const LOG = [1, 3, 5];

export const disksExamples: Examples = {
  'forgotten-terms': {
    title: 'The log is kept, the term is not',
    watch:
      'All servers restart with their log, but without the number of their term, as was reported of PySyncObj. They count from 1 again. n1 leads and writes, and a majority keeps the entry. n2 has heard nothing of it, yet its old log ends in term 5, which looks newer. So n2 is elected, and what it writes next takes the place of what was committed.',
    scenario: {
      algorithm: 'raft',
      nodes: 3,
      seed: '1',
      initial: { leader: 'n1', logs: { n1: LOG, n2: LOG, n3: LOG } },
      commands: [
        { atMs: 300, do: 'wipe', node: ['n1', 'n2', 'n3'], keep: ['log'] },
        { atMs: 600, do: 'restart', node: ['n1', 'n2', 'n3'] },
        { atMs: 600, do: 'cut', from: 'n1', to: 'n2', oneWay: true },
        { atMs: 610, do: 'timeout', node: 'n1' },
        { atMs: 700, do: 'request', node: 'n1', op: { put: ['x', 'kept'] } },
        { atMs: 1500, do: 'heal' },
        { atMs: 1700, do: 'request', node: 'leader', op: { put: ['x', 'other'] } },
      ],
    },
  },
};
