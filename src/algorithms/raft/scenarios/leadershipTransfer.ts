/** Leadership transfer scenarios. */
import type { PresetTable } from '../../../sdk/presetTable';
import { createFiveNodeScenario, createPutCommand } from './scenarioBuilders';

export const leadershipTransferScenarios: PresetTable = {
  'hand-over': {
    title: 'Leadership transfer',
    watch:
      'n1 is asked to transfer leadership to n3, which is missing an entry. n1 stops accepting requests, sends the missing entry and then sends TimeoutNow, so n3 starts an election immediately. The other nodes have recently heard from n1 and would normally ignore a candidate, but they make an exception for a transfer. Later, leadership is transferred back to n1.',
    scenario: {
      ...createFiveNodeScenario({ checkQuorum: true }, [
        { atMs: 150, do: 'cut', from: 'n1', to: 'n3' },
        createPutCommand(210, 'n1', 'one'),
        { atMs: 300, do: 'join', from: 'n1', to: 'n3' },
        { atMs: 305, do: 'act', node: 'n2', action: 'transfer' },
        { atMs: 305, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
        createPutCommand(310, 'n1', 'refused'),
        { atMs: 1005, do: 'act', node: 'leader', action: 'transfer', args: { to: 'n1' } },
      ]),
      network: { delayMs: 10 },
    },
  },
  'hand-over-fails': {
    title: 'Failed leadership transfer',
    watch:
      'n1 tries to transfer leadership to n3, which is unreachable, and rejects requests in the meantime. After the minimum election timeout, n1 aborts the transfer and accepts requests again.',
    scenario: createFiveNodeScenario({}, [
      { atMs: 300, do: 'partition', groups: [['n3'], ['rest']] },
      { atMs: 400, do: 'act', node: 'n1', action: 'transfer', args: { to: 'n3' } },
      createPutCommand(450, 'n1', 'refused'),
      createPutCommand(700, 'n1', 'kept'),
      { atMs: 800, do: 'heal' },
    ]),
  },
};
