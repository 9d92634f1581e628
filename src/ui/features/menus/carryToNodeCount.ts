/** Gives a run another number of nodes under the same faults, as What if? does. */
import type { Algorithm } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import type { CarriedRun } from '../../../session/whatIf/carryFaults';
import { carryFaults } from '../../../session/whatIf/carryFaults';
import { changeSetup } from '../../../session/whatIf/changeSetup';
import { readStory } from '../../../session/whatIf/readStory';
import { readSettings } from '../../../session/whatIf/settings';
import { finishInTimeSlices } from '../../lib/timeSlicing';

/** Null if the run's setup is tied to its nodes. */
export async function carryToNodeCount(
  scenario: Scenario,
  algorithm: Algorithm,
  nodes: number,
): Promise<CarriedRun | null> {
  const original = { scenario, algorithm };
  const setup = readSettings(original).nodes && (await changeSetup(original, { nodes }));
  if (!setup?.ok) return null;
  const story = await finishInTimeSlices(readStory(original));
  return finishInTimeSlices(carryFaults(story!, setup.value));
}
