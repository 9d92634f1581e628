/**
 * Tests the lease times in the Node panel, as measured by the holder's clock and by the service's
 * clock.
 */
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../../algorithms/registry';
import { createTestSession } from '../../../../drawing/testing/fixtures';
import type { Scenario } from '../../../../scenario/types';
import { getLeaseRows } from './NodeLeaseSection';
import { getAlgorithmPresets } from '../../../../scenario/library/loadAlgorithmPresets';

it('shows both sides of a lease, and how far a slow clock overruns it', async () => {
  const algorithm = await loadAlgorithm('consul');
  const drift = getAlgorithmPresets(algorithm!).find(({ id }) => id === 'drift');
  const session = await createTestSession(drift?.scenario as Partial<Scenario>);
  const rowsAt = (ms: number): readonly string[] => {
    session.seekUs(ms * 1000);
    return getLeaseRows(session, session.world.node('n1')).map(
      ({ key, clock }) => `${key} ${clock}`,
    );
  };
  expect(rowsAt(1900)).toEqual(['holder n1', 'service s1']);
  expect(rowsAt(3700)).toEqual(['holder n1', 'service s1', 'tooLong ']);
  // n1's clock runs at half speed, so it shows less time remaining than an accurate clock would.
  const [holder, service, tooLong] = getLeaseRows(session, session.world.node('n1'));
  expect((holder?.left ?? 0) * 2 - (service?.left ?? 0) / 1.5).toBeCloseTo(tooLong?.left ?? 0, -1);
  expect(rowsAt(4300)).toEqual(['holder n1', 'tooLong ']);
});
