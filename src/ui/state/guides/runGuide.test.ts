/** Tests the guide of an ordinary run. */
import { expect, it } from 'vitest';
import { DEFAULT_SCENARIO } from '../persistence/defaultScenario';
import { runGuide } from './runGuide';

it('drops the end of a question at time 0 after its scene has closed', () => {
  const restore = (untilMs: number) => runGuide.restoreLimit({ ...DEFAULT_SCENARIO, untilMs });
  expect(restore(0)).not.toHaveProperty('untilMs');
  expect(restore(500).untilMs).toBe(500);
});
