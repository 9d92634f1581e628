/** Tests that every algorithm can take the failure detection that Compare offers for it. */
import { expect, it } from 'vitest';
import { algorithmRegistry } from '../../algorithms/registry';
import {
  DETECTION_CHOICES_MS,
  findSharedDetectionMs,
  getDetectionParams,
  withDetection,
} from './matchedDetection';
import { listScenarioWarnings } from '../validation/scenarioWarnings';
import { validateScenario } from '../validation/validateScenario';

it.each(algorithmRegistry)(
  'every variant of $id takes the silences that it offers',
  { tags: ['full'] },
  async ({ id, load }) => {
    const { algorithm } = await load();
    for (const variant of algorithm.variantNames.length > 0 ? algorithm.variantNames : [null]) {
      const cluster = {
        algorithm,
        scenario: {
          v: 2 as const,
          algorithm: id,
          nodes: 5,
          ...(variant && { params: { variant } }),
        },
      };
      expect(getDetectionParams(cluster, DETECTION_CHOICES_MS.at(-1)!)).not.toBeNull();
      for (const ms of DETECTION_CHOICES_MS.filter((one) => getDetectionParams(cluster, one))) {
        const scenario = withDetection(cluster, ms);
        expect(validateScenario(scenario, algorithm, 'link'), `${variant} ${ms}`).toMatchObject({
          ok: true,
        });
        expect(listScenarioWarnings(scenario, algorithm), `${variant} ${ms}`).toEqual(
          listScenarioWarnings(cluster.scenario, algorithm),
        );
        expect(findSharedDetectionMs([{ scenario, algorithm }])).toBe(ms);
        expect(
          findSharedDetectionMs([
            { scenario: withDetection({ scenario, algorithm }, null), algorithm },
          ]),
        ).toBeNull();
      }
    }
  },
);
