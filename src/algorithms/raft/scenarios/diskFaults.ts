/** A scenario in which disks keep the log but lose the term and vote. */
import type { PresetTable } from '../../../sdk/presetTable';

/** Three entries, the last of which has a high term. */
const INITIAL_LOG = [1, 3, 5];

export const diskFaultScenarios: PresetTable = {
  'forgotten-terms': {
    title: 'Term lost on restart',
    watch:
      "All servers restart with their logs intact but their current term lost, a bug that was reported in PySyncObj. Terms start again from 1. n1 is elected and commits a new entry, which n2 never receives. But n2's old log ends in term 5, which looks more up-to-date, so n2 is elected and its next write overwrites the committed entry.",
    scenario: {
      algorithm: 'raft',
      nodes: 3,
      seed: '1',
      initial: { leader: 'n1', logs: { n1: INITIAL_LOG, n2: INITIAL_LOG, n3: INITIAL_LOG } },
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
