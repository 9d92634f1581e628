/** The ZooKeeper exercise of the Textbook collection. */
import type { PresetTable } from '../../../sdk/presetTable';

export const textbookScenarios: PresetTable = {
  'by-zxid': {
    title: 'ZooKeeper election by zxid',
    watch:
      'Server 5 is down. Servers 1 to 4 have the last zxids 1.3, 2.1, 2.1 and 1.2, written as epoch.counter. Votes are compared by epoch, then by zxid, then by server ID. Which server wins?',
    citation: {
      author: 'Apache ZooKeeper',
      work: 'FastLeaderElection.java',
      section: 'totalOrderPredicate',
    },
    scenario: {
      algorithm: 'zookeeper-fle',
      nodes: [1, 2, 3, 4, 5],
      timing: 'textbook',
      initial: {
        logs: { 1: [1, 1, 1], 2: [1, 1, 1, 2], 3: [1, 1, 1, 2], 4: [1, 1], 5: [1, 1, 1, 2] },
        down: [5],
      },
    },
  },
};
