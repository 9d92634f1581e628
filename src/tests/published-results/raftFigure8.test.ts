/** Steps through the Figure 8 scenarios, and compares each named step with the Raft paper. */
import { expect, it } from 'vitest';
import type { RaftState } from '../../algorithms/raft/protocol/types';
import { sliceList } from '../../lib/collections/persistentList';
import { getCurrentCaption } from '../../narration/captions/currentCaption';
import {
  HIGHLIGHT_PHRASE_KEY,
  scenarioHighlightHooks,
} from '../../narration/key-events/keyEventList';
import { findMilestoneAfter } from '../../narration/steps/milestones';
import { enableScenarioHighlights } from '../../narration/key-events/scenarioHighlight';
import { loadProperties } from '../../properties/registry';
import { findScenarioLibraryEntry } from '../../scenario/library/scenarioLibrary';
import { createSession } from '../../session/createSession';
import { findHighlightEvent } from '../../session/goals/findHighlightEvent';
import type { RunView } from '../../session/types';

enableScenarioHighlights(findHighlightEvent);

function describeServers({ world }: RunView): readonly string[] {
  const servers = world.ids.map((id) => ({ id, ...(world.node(id).state as RaftState) }));
  const leader = servers.find(({ id, role }) => role === 'leader' && world.node(id).up);
  return [
    servers
      .map(({ stable }) =>
        sliceList(stable.log, 0, 9)
          .map(({ term }) => term)
          .join(''),
      )
      .join(' '),
    leader ? `${leader.id} in term ${leader.stable.currentTerm}` : 'no leader',
    servers.some(({ commitIndex }) => commitIndex >= 2) ? 'committed' : 'uncommitted',
  ];
}

/** The step, the terms in the logs of S1 to S5, the leader, and the state of index 2. */
const UP_TO_C = [
  ['(a)', '12 12 1 1 1', 'S1 in term 2', 'uncommitted'],
  ['(b)', '12 12 1 1 13', 'S5 in term 3', 'uncommitted'],
  ['(c)', '124 12 12 1 13', 'S1 in term 4', 'uncommitted'],
];

it.each([
  ['d', [['(d)', '13 13 13 13 13', 'S5 in term 5', 'uncommitted']]],
  [
    'e',
    [
      ['(e)', '124 124 124 1 13', 'S1 in term 4', 'committed'],
      ['After (e)', '124 124 124 1 13', 'no leader', 'committed'],
    ],
  ],
])('stops at each step up to (%s), with the logs of the figure', async (ending, last) => {
  const loaded = (await findScenarioLibraryEntry(`raft/figure-8-steps-${ending}`))?.load();
  if (loaded?.ok !== true) throw new Error(JSON.stringify(loaded));
  await loadProperties('raft');
  const run = createSession(loaded.value.scenario, loaded.value.algorithm);
  run.computeTo(1_000_000, Infinity);
  const steps: (readonly unknown[])[] = [];
  let previous = 0;
  for (let stop = findMilestoneAfter(run, 0); stop !== null; stop = findMilestoneAfter(run, stop)) {
    run.seekEvent(stop);
    const phrase = getCurrentCaption(run, false, 'auto')?.phrase;
    if (phrase?.key !== HIGHLIGHT_PHRASE_KEY) continue;
    steps.push([/.*?\)/.exec(String(phrase.values?.['say']))?.[0], ...describeServers(run)]);
    // Playback pauses here too.
    expect(scenarioHighlightHooks.findReached?.(run, previous, Infinity)).toBe(stop);
    previous = stop;
  }
  expect(steps).toEqual([...UP_TO_C, ...last]);
});
