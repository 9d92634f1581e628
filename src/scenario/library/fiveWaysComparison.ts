/** The setup in which the five main algorithms are compared: in the page, and in the manual's results. */
import { menuGroups } from './algorithmCatalog';
import type { CommandAction } from '../../engine/protocol';
import type { Scenario } from '../types';

export const FIVE_WAYS_DETECTION_MS = 300;
export const FIVE_WAYS_FAULT_MS = 300;

export const CUT_OFF_LEADER: CommandAction = { do: 'partition', groups: [['leader'], ['rest']] };

/** The scenarios have no faults, and their failure detection is yet to be matched. */
export const FIVE_WAYS: readonly Scenario[] = menuGroups[0]!.algorithms.map(
  ({ algorithm, params }) => ({
    v: 2,
    algorithm,
    nodes: 5,
    seed: '1',
    ...(params && { params }),
    network: { delayMs: 10 },
    initial: { leader: 'n5' },
  }),
);
