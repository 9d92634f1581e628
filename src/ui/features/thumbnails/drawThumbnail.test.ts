/** Tests that a thumbnail keeps the card that a scenario is about. */
import { expect, it } from 'vitest';
import { createTestSession } from '../../../drawing/testing/fixtures';
import type { Scenario } from '../../../scenario/types';
import { drawThumbnail } from './drawThumbnail';

it.each<Partial<Scenario>>([
  { algorithm: 'zookeeper' },
  { workload: { kind: 'payments' } },
  { workload: { kind: 'register' } },
])('shows the card of %j', async (scenario) => {
  expect(JSON.stringify(drawThumbnail(await createTestSession(scenario)))).toContain('record-card');
});
