/**
 * Fault experiments for ZooKeeper FLE. The election alone can pick a crashed server, two servers,
 * or a server without the best log. A leader that a quorum has joined is safe unless a disk is
 * wiped. Clock jumps are omitted, because they affect no timer and FLE does not use wall-clock
 * time.
 */
import type { Command, NodeId } from '../../../engine/protocol';
import { defineFaultExperiments } from '../../../fuzz/coverage/defineFaultExperiments';
import {
  countStepDowns,
  getSelfDeclaredLeadersAtEnd,
  hadSplitBrain,
  isLeaderlessAtEndOfRun,
  violatesProperty,
} from '../../../fuzz/coverage/finishedRunQueries';
import type { PropertyCheckedRun } from '../../../fuzz/propertyCheckedRun';
import type { Scenario } from '../../../scenario/types';
import type { State } from '../protocol/types';

const SAFETY_PROPERTIES = ['F1', 'F2', 'F3', 'F4', 'F5', 'F6', 'F8', 'F9', 'F10', 'F11'];

type ScenarioOverrides = Partial<
  Pick<Scenario, 'params' | 'network' | 'initial' | 'nodes' | 'clocks'>
>;

/** Creates a scenario in which five servers start without a leader. */
function createScenario(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
  overrides: ScenarioOverrides = {},
): Scenario {
  return { v: 2, algorithm: 'zookeeper-fle', nodes: 5, seed, commands, untilMs, ...overrides };
}

/** Creates a five-server scenario with n5 as the initial leader. */
function createScenarioWithLeader(
  seed: string,
  untilMs: number,
  commands: readonly Command[],
  overrides: ScenarioOverrides = {},
): Scenario {
  return createScenario(seed, untilMs, commands, { initial: { leader: 'n5' }, ...overrides });
}

/**
 * True if two live servers were ever LEADING at the same time, whether only elected or already
 * active.
 */
function hadTwoElectedServers(run: PropertyCheckedRun): boolean {
  const leading = new Set<NodeId>();
  return run.facts.some((fact) => {
    if (fact.fact === 'crashed') leading.delete(fact.node);
    if (fact.fact !== 'role') return false;
    if (fact.role === 'elected' || fact.role === 'leading') leading.add(fact.node);
    else leading.delete(fact.node);
    return leading.size > 1;
  });
}

/** True if any server decided to follow n5 while n5 was down. */
function didFollowCrashedServer(run: PropertyCheckedRun): boolean {
  let isDown = false;
  return run.facts.some((fact) => {
    if (fact.fact === 'crashed' && fact.node === 'n5') isDown = true;
    return isDown && fact.fact === 'role' && fact.role === 'joining';
  });
}

/**
 * Link delays under which n4 quickly receives the votes of n1 and n2, which hear from n5 soon
 * afterward. Messages from n5 to n4, and between n1 and n2, are slow.
 */
const UNEVEN_NETWORK: NonNullable<Scenario['network']> = {
  delayMs: [9, 11],
  links: {
    'n1>n2': { delayMs: [90, 110] },
    'n2>n1': { delayMs: [90, 110] },
    'n3>n1': { delayMs: [90, 110] },
    'n3>n2': { delayMs: [90, 110] },
    'n5>n1': { delayMs: [28, 32] },
    'n5>n2': { delayMs: [28, 32] },
    'n3>n4': { delayMs: [90, 110] },
    'n5>n4': { delayMs: [140, 160] },
  },
};

/**
 * Builds a scenario in which the vote of the server with the longest log arrives too late. The
 * server elected instead then rejects its connection.
 */
export function createPrematureElectionScenario(seed: string, finalizeWaitMs = 1): Scenario {
  return createScenario(seed, 2500, [{ atMs: 200, do: 'pause', node: 'n2', forMs: 500 }], {
    nodes: 3,
    params: { finalizeWaitMs },
    network: {
      delayMs: [8, 12],
      links: {
        'n1>n2': { delayMs: [90, 110] },
        'n1>n3': { delayMs: [165, 175] },
        'n2>n3': { delayMs: [135, 145] },
      },
    },
    initial: { logs: { n1: [1, 1, 1], n2: [1, 1], n3: [1, 1] } },
  });
}

/**
 * The leader is partitioned, and its clock runs at a different rate from the other servers' clocks.
 */
export function createSlowLeaderClockScenario(seed: string, ppm = -500_000): Scenario {
  const commands = [{ atMs: [300, 400], do: 'partition', groups: [['n5'], ['rest']] }] as const;
  return createScenarioWithLeader(seed, 3500, commands, { clocks: { n5: { ppm } } });
}

export const faultExperiments = defineFaultExperiments('zookeeper-fle', SAFETY_PROPERTIES, {
  'elected-dies': {
    what: 'The servers elect a server that has already crashed, so leader activation never completes.',
    fault: 'n5 crashes while the others wait for better votes',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 1500, isFaulty ? [{ atMs: [60, 180], do: 'crash', node: 'n5' }] : []),
    showsEffect: didFollowCrashedServer,
  },
  'two-elected': {
    what: 'Two servers are elected at the same time, but only one can gather a quorum for its epoch.',
    fault: 'servers wait 1 ms for better votes (control: 200 ms)',
    scenario: (seed, isFaulty) =>
      createScenario(seed, 1500, [], {
        params: { finalizeWaitMs: isFaulty ? 1 : 200 },
        network: UNEVEN_NETWORK,
      }),
    showsEffect: hadTwoElectedServers,
  },
  'worse-elected': {
    what: 'The elected server does not have the most recent log, which leader activation detects.',
    fault: 'servers wait 1 ms for better votes (control: 200 ms)',
    scenario: (seed, isFaulty) => createPrematureElectionScenario(seed, isFaulty ? 1 : 200),
    showsEffect: (run) => run.rules.has('AE2'),
  },
  'disk-lost': {
    what: 'A server with a wiped disk helps elect a leader that is missing a committed transaction (F8).',
    fault: 'a server’s disk is wiped before it restarts',
    mustHold: [],
    mayViolate: ['F8'],
    scenario: (seed, isFaulty) =>
      createScenarioWithLeader(
        seed,
        2500,
        [
          { atMs: 100, do: 'crash', node: 'n1' },
          { atMs: [150, 250], do: 'request', node: 'n3', op: { put: ['x', '1'] } },
          { atMs: 400, do: 'crash', node: ['n2', 'n3'] },
          ...(isFaulty ? [{ atMs: 410, do: 'wipe', node: 'n2' } as const] : []),
          { atMs: 420, do: 'restart', node: ['n1', 'n2'] },
        ],
        { nodes: 3, initial: { leader: 'n3' } },
      ),
    showsEffect: (run) => violatesProperty(run, 'F8'),
  },
  'majority-down': {
    what: 'There is no leader, because too few servers remain to form a quorum.',
    fault: 'three of five servers crash (control: two)',
    scenario: (seed, isFaulty) =>
      createScenarioWithLeader(seed, 4500, [
        { atMs: [200, 400], do: 'crash', node: isFaulty ? ['n5', 'n4', 'n3'] : ['n5', 'n4'] },
      ]),
    showsEffect: isLeaderlessAtEndOfRun,
  },
  'minority-waits': {
    what: 'A request sent to a leader without a quorum is never committed and is lost.',
    fault: 'the leader is partitioned with one follower before it receives the request',
    scenario: (seed, isFaulty) =>
      createScenarioWithLeader(seed, 3000, [
        ...(isFaulty
          ? [{ atMs: [300, 400], do: 'partition', groups: [['n5', 'n1'], ['rest']] } as const]
          : []),
        { atMs: [500, 900], do: 'request', node: 'n5', op: { put: ['x', '1'] } },
      ]),
    showsEffect: ({ kernel }) => {
      const { stable, committed } = kernel.view.node('n5').state as State;
      return stable.log.length > 0 && committed === 0;
    },
  },
  'slow-clock': {
    what: 'Two servers act as leader in different epochs, because the old leader times out too late.',
    fault: 'the partitioned leader’s clock runs at half speed',
    scenario: (seed, isFaulty) => createSlowLeaderClockScenario(seed, isFaulty ? -500_000 : 0),
    showsEffect: (run) => hadSplitBrain(run),
  },
  'paused-leader': {
    what: 'The paused leader resumes and still believes it is the leader, although it has been replaced.',
    fault: 'the leader pauses for two seconds',
    scenario: (seed, isFaulty) =>
      createScenarioWithLeader(
        seed,
        3000,
        isFaulty ? [{ atMs: [200, 300], do: 'pause', node: 'n5', forMs: 2000 }] : [],
      ),
    showsEffect: (run) => hadSplitBrain(run) && getSelfDeclaredLeadersAtEnd(run).length === 1,
  },
  'slow-messages': {
    what: 'Followers abandon a healthy leader because its pings arrive too late.',
    fault: 'message delays rise to between one and two seconds, while syncLimit is one second',
    scenario: (seed, isFaulty) =>
      createScenarioWithLeader(
        seed,
        4000,
        isFaulty ? [{ atMs: 500, do: 'set', network: { delayMs: [1000, 2000] } }] : [],
      ),
    showsEffect: (run) => countStepDowns(run) > 0 || isLeaderlessAtEndOfRun(run),
  },
});
