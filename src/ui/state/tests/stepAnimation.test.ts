/** Plays the move to a step on a fake clock. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { createSession } from '../../../session/createSession';
import { DEFAULT_SCENARIO } from '../persistence/defaultScenario';
import { loadScenarioCode } from '../persistence/openRuns';
import { playOnFakeClock } from '../testing/playOnFakeClock';
import { createSteadyMovement } from '../player/stepAnimation';

it('plays a step at the speed that the guide sets', async () => {
  const algorithm = await loadScenarioCode(DEFAULT_SCENARIO);
  vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const reached = [0.5, 1, 4].map((speed) => {
    const session = createSession(DEFAULT_SCENARIO, algorithm!);
    const { controls, play } = playOnFakeClock(session, speed);
    controls.animate(createSteadyMovement(session, 80_000));
    // The first frame takes no time, so this is half of the step's 0.8 s.
    play(0.45);
    return session.playhead.us;
  });
  expect(reached).toEqual([20_000, 40_000, 80_000]);
});
