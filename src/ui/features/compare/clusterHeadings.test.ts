/** Tests the verdicts beside a run with a bug and its correct twin. */
import type { TFunction } from 'i18next';
import { expect, it } from 'vitest';
import { switchBugOff } from '../../../scenario/bugSettings';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { loadAlgorithmWithProperties } from '../../state/persistence/loadAlgorithm';
import { formatVerdicts } from './RecoveryStatus';

const BUGGY: Scenario = {
  v: 2,
  algorithm: 'ring',
  nodes: 3,
  seed: '9655',
  bug: 'forwards-every-id',
  network: { fifo: true },
  commands: [{ atMs: 63.838, origin: 'hand', do: 'crash', node: 'leader' }],
  untilMs: 1114,
};

it('does not say that a property holds before the correct twin violates it', async () => {
  const runs = await Promise.all(
    [BUGGY, switchBugOff(BUGGY)].map(async (scenario) =>
      createSession(
        scenario,
        (await loadAlgorithmWithProperties('ring', undefined, scenario.bug))!,
      ),
    ),
  );
  const getVerdictAt = (us: number) => {
    for (const run of runs) run.seekUs(us);
    return formatVerdicts(runs, 0, ((key: string) => key) as TFunction, 'en')[1]?.text;
  };
  expect(getVerdictAt(100_000)).toBe('compare.bug.unconfirmed');
  runs[1]!.seekUs(1_114_000);
  expect(getVerdictAt(100_000)).toBe('compare.bug.later');
});
