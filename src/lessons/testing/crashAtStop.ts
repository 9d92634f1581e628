/** A Bully demo whose second crash is injected at the step that establishes the new leader, n3. */
import type { Scenario } from '../../scenario/types';
import { openScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { Playhead } from '../../session/types';

export async function recordCrashAtStop(): Promise<{ scenario: Scenario; stop: Playhead }> {
  const crash = { atMs: 100, do: 'crash', node: 'leader' } as const;
  const setup = { algorithm: 'bully', nodes: 4, initial: { leader: 'n4' }, commands: [crash] };
  const run = await openScenarioDocument(setup);
  run.seekUs(2_000_000);
  run.seekEvent(run.leadershipPeriods[1]!.fromEvent + 1);
  const stop = run.playhead;
  run.act({ do: 'crash', node: 'leader' });
  const { commands = [], ...scenario } = run.toScenario();
  return {
    scenario: { ...scenario, commands: commands.map(({ origin: _, ...one }) => one) },
    stop,
  };
}
