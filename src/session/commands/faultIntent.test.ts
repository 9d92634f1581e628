/** Tests that a user's actions mean the same in a run with another leader. */
import { beforeEach, expect, it } from 'vitest';
import { algorithm } from '../../algorithms/raft/index';
import { algorithm as bully } from '../../algorithms/bully/index';
import type { CommandAction } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { createSession } from '../createSession';
import { canApplyIntent, withRecordedIntents } from './faultIntent';
import type { Session } from '../types';

const open = (scenario: Scenario) => createSession(scenario, algorithm, 0, () => []);

let session: Session;
const [leader, ...others] = ['n1', 'n2', 'n3', 'n4', 'n5'];

beforeEach(() => {
  session = open({ v: 2, algorithm: 'raft', nodes: 5, initial: { leader } });
  session.seekUs(1_000_000);
});

/** Returns the targets of each action in a run that n3 leads. */
function repeatElsewhere(from = session): readonly (readonly string[])[] {
  const other = open({ ...withRecordedIntents(from), initial: { leader: 'n3' } });
  other.seekUs(5_000_000);
  return other.commands.map(({ outcome }) => outcome!.targets);
}

it('restarts the node that was crashed as the leader, not one that crashed later', () => {
  session.act({ do: 'crash', node: leader });
  session.act({ do: 'crash', node: others[0] });
  session.seekUs(2_000_000);
  session.act({ do: 'restart', node: leader });
  expect(repeatElsewhere()).toEqual([['n3'], ['n1'], ['n3']]);
});

it('resumes the paused leader after it has been replaced', () => {
  session.act({ do: 'pause', node: 'leader' });
  session.seekUs(1_600_000);
  session.act({ do: 'resume', node: [leader] });
  expect(repeatElsewhere()).toEqual([['n3'], ['n3']]);
});

it('keeps the sizes of a partition, and the leader’s side', () => {
  session.act({
    do: 'partition',
    groups: [
      [leader, others[2]],
      [others[0], others[1], others[3]],
    ],
  });
  expect(withRecordedIntents(session).commands).toMatchObject([
    { groups: [['leader', 'follower:3'], ['rest']] },
  ]);
});

it('leaves the run itself unchanged', () => {
  session.act({ do: 'crash', node: [others[1], leader] });
  session.seekUs(2_000_000);
  session.act({ do: 'restart', node: others[1] });
  session.seekUs(3_000_000);
  const copy = open(withRecordedIntents(session));
  copy.seekUs(3_000_000);
  expect(copy.statusChanges).toEqual(session.statusChanges);
  expect(copy.commands.map(({ outcome }) => outcome)).toEqual(
    session.commands.map(({ outcome }) => outcome),
  );
});

it('converts a link that has not been played yet', () => {
  session.act({ do: 'crash', node: leader });
  const opened = open(session.toScenario());
  expect(repeatElsewhere(opened)).toEqual([['n3']]);
  expect(opened.frontier.us).toBe(0);
});

it.each<[CommandAction, boolean]>([
  [{ do: 'crash', node: 'follower:2' }, true],
  [{ do: 'drop', message: 'n1>n2#3' }, false],
  [{ do: 'block', types: ['RequestVote'] }, false],
  [{ do: 'crash', node: 'store-leader' }, false],
])('says whether Bully can take %j', (intent, isPossible) => {
  expect(canApplyIntent(intent, { v: 2, algorithm: 'bully', nodes: 5 }, bully)).toBe(isPossible);
});

it('keeps the nodes that an action chose at random', () => {
  session.act({ do: 'crash', node: ['any', 'follower', 'any'] });
  const copy = open(withRecordedIntents(session));
  copy.seekUs(2_000_000);
  expect(copy.commands[0]!.outcome).toEqual(session.commands[0]!.outcome);
});
