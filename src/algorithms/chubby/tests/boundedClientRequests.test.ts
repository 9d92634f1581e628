/** A client's requests stay bounded while replicas disagree about the master. */
import { describe, expect, it } from 'vitest';
import { runChubbyScenarioDocument } from './runScenario';

/**
 * Runs a scenario in which the master restarts. The other replicas still name it as the master, but
 * it redirects every request.
 */
function playMasterRestart(network: object) {
  const commands = [
    { atMs: 5000, do: 'crash', node: ['leader', 'c1'] },
    { atMs: 5050, do: 'restart', node: ['n1', 'n2', 'n3', 'c1'] },
    { atMs: 5060, do: 'timeout', node: 'c2' },
  ];
  const run = runChubbyScenarioDocument({ v: 2, algorithm: 'chubby', nodes: 3, network, commands });
  // Cap the number of events, so that a regression fails the test instead of running out of memory.
  while (run.view.us < 40e6 && run.view.events < 5000 && run.kernel.step());
  return run;
}

describe('a Chubby client that is redirected', () => {
  it.each([
    ['every message is duplicated', { duplicate: 1 }],
    ['messages take almost no time', { delayMs: 0.001 }],
    ['replies take longer than its retry interval', { delayMs: [150, 250], duplicate: 1 }],
  ])('sends few requests and finds the new master when %s', (_, network) => {
    const run = playMasterRestart(network);
    expect(run.view.us).toBeGreaterThanOrEqual(40e6);
    expect(run.applied('CS1').length + run.applied('CS2').length).toBeLessThan(100);
    for (const id of ['c1', 'c2']) {
      expect(run.client(id)).toMatchObject({
        status: 'safe',
        master: run.establishedLeaders().at(-1)?.[0],
      });
    }
  });

  it('doubles its backoff with each consecutive redirect', () => {
    const run = playMasterRestart({ delayMs: 1 });
    const searches = run.applied('CS1', 'c1');
    const waits = run
      .applied('CS11', 'c1')
      .map((ms) => Math.round((searches.find((next) => next > ms) ?? 0) - ms));
    expect(waits.slice(0, 3)).toEqual([250, 500, 1000]);
  });
});
