/** Checks every claim of an answer against the engine's own events and states, at random positions of random demos. */
import { expect, it } from 'vitest';
import { getLastIndex, getLastTerm } from '../../algorithms/raft/protocol/log';
import type { RaftState } from '../../algorithms/raft/protocol/types';
import type { NodeId, NodeView, Step } from '../../engine/protocol';
import { RandomStream } from '../../lib/seededRandomStream';
import { listSeeds } from '../../lib/testing/testDepth';
import { getSettleUs } from '../../session/settleTime';
import {
  loadAllAlgorithmVariants,
  openScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import type { Session } from '../../session/types';
import { MAIN_ALGORITHMS, buildDemo } from '../../tests/demos/buildDemo';
import { explainRole } from './explainRole';

/** What is true, read from the engine. `a`, `b` and `c` are the numbers in the sentence, and `named` its first other node. */
interface Truth {
  readonly run: Session;
  readonly node: NodeView;
  readonly step: Step;
  /** The node before and after the step that the answer shows. */
  readonly was: NodeView;
  readonly became: NodeView;
  readonly text: string;
  readonly named: NodeId;
  readonly a: number;
  readonly b: number;
}

type Claim = (truth: Truth) => boolean;

const leads = ({ id, belief }: NodeView): boolean => belief.leader === id;
const rank = ({ run }: Truth, id: NodeId): number => run.world.node(id).priority;
const isCut = ({ run: { world }, node }: Truth, id: NodeId): boolean =>
  !world.linked(node.id, id) || !world.linked(id, node.id);
const termOf = ({ state }: NodeView): number =>
  (state as { stable: { currentTerm: number } }).stable.currentTerm;
const got = ({ step, node }: Truth, type: string): boolean =>
  step.node === node.id && step.message?.type === type;
const gotFromNamed = (t: Truth, type: string): boolean => got(t, type) && t.step.from === t.named;
const gotFromHigher = (t: Truth, type: string): boolean =>
  gotFromNamed(t, type) && rank(t, t.named) > t.node.priority;
const fired = ({ step, node }: Truth, timer: string): boolean =>
  step.node === node.id && step.event.timer?.name === timer;
const listSent = ({ step }: Truth, type: string) =>
  step.effects.flatMap((one) => (one.do === 'send' && one.message.type === type ? one : []));
const listHigher = (t: Truth): readonly NodeId[] =>
  t.run.world.candidates.filter((id) => rank(t, id) > t.node.priority);
const won = (t: Truth): boolean => leads(t.became) && leads(t.node);
const granted = (t: Truth, type: string): boolean =>
  listSent(t, type).some(({ to, message }) => to === t.named && message['granted'] === true);
const votedInThisTerm = (t: Truth): boolean =>
  gotFromNamed(t, 'RequestVote') &&
  t.a === termOf(t.node) &&
  (t.node.state as { stable: { votedFor: NodeId } }).stable.votedFor === t.named;

/** Lists the messages that reached the node in the events [from, to). */
const listReceived = ({ run: { trace }, node }: Truth, from: number, to: number) =>
  Array.from({ length: trace.sends }, (_, at) => trace.sent(at)).filter(
    (one) =>
      one.to === node.id && one.fate === 'delivered' && one.endedBy >= from && one.endedBy < to,
  );

const listAttempts = ({ run, node }: Truth) =>
  run.facts.flatMap((one) =>
    one.fact === 'attempt' && one.node === node.id && one.event < run.playhead.event ? one : [],
  );

/** Counts the node itself, and the votes that it has received since it last ran. */
function countVotes(t: Truth, type: string): number {
  const votes = listReceived(t, listAttempts(t).at(-1)!.event, t.step.event.number + 1).filter(
    (one) => one.type === type && t.run.message(one.index)['granted'] === true,
  );
  return new Set([t.node.id, ...votes.map(({ from }) => from)]).size;
}

const isMajority = ({ run }: Truth, count: number): boolean =>
  2 * count > run.world.candidates.length;

function wasRefusedForLog(t: Truth, type: string): boolean {
  const { log } = (t.step.before as RaftState).stable;
  const { lastLogTerm, lastLogIndex } = t.step.message!;
  const lead = getLastTerm(log) - Number(lastLogTerm) || getLastIndex(log) - Number(lastLogIndex);
  return (
    t.step.node === t.named &&
    t.step.from === t.node.id &&
    t.step.message!.type === type &&
    lead > 0 &&
    listSent(t, `${type}Reply`).some(({ message }) => message['granted'] === false)
  );
}

const runsInTerm = (t: Truth): boolean => t.node.role === 'candidate' && t.a === termOf(t.node);

const ROLES: readonly (readonly [RegExp, Claim])[] = [
  [/is down/, (t) => !t.node.up],
  [/is paused/, (t) => t.node.paused],
  [/is the (leader|master)|believes that it leads/, (t) => leads(t.node) && t.node.up],
  [/leads, and so does/, (t) => leads(t.node) && leads(t.run.world.node(t.named))],
  [/follows/, (t) => t.node.belief.leader === t.named],
  [/is a candidate/, (t) => ['candidate', 'electing', 'running'].includes(t.node.role)],
  [/is a pre-candidate/, (t) => t.node.role === 'precandidate'],
  [/is an initiator/, (t) => t.node.role === 'running'],
  [/knows no/, (t) => t.node.up && t.node.belief.leader === null],
  [/has the role/, (t) => !t.node.candidate],
];

/** The first pattern that matches a sentence applies. A sentence that matches none fails. */
const CAUSES: readonly (readonly [RegExp, Claim])[] = [
  [
    /until it restarts/,
    (t) => t.was.up && !t.became.up && leads(t.was) === t.text.includes('It was the'),
  ],
  [
    /until it resumes/,
    (t) => !t.was.paused && t.became.paused && leads(t.was) === t.text.includes('It was the'),
  ],
  [/cannot reach the new/, (t) => isCut(t, t.named) && leads(t.run.world.node(t.named))],
  [
    /has had no message/,
    (t) =>
      t.step.node === t.named &&
      leads(t.run.world.node(t.named)) &&
      listReceived(t, t.step.event.number, t.run.playhead.event).every(
        ({ from }) => from !== t.named,
      ),
  ],
  [
    /noticed that \w+ crashed/,
    (t) =>
      t.node.belief.leader === t.named &&
      !t.run.world.node(t.named).up &&
      t.step.event.kind === 'command',
  ],
  [
    /noticed that \w+ is paused/,
    (t) => t.node.belief.leader === t.named && t.run.world.node(t.named).paused,
  ],
  [/noticed that it cannot reach/, (t) => t.node.belief.leader === t.named && isCut(t, t.named)],
  [/no longer leads/, (t) => t.node.belief.leader === t.named && !leads(t.run.world.node(t.named))],
  [
    /reaches only/,
    (t) => {
      const { candidates, node } = t.run.world;
      const reached = candidates.filter(
        (id) => id === t.node.id || (node(id).up && !node(id).paused && !isCut(t, id)),
      );
      return t.a === reached.length && t.b === candidates.length && !isMajority(t, t.a);
    },
  ],
  [/^It was a candidate, but/, (t) => listAttempts(t).length > 0 && !leads(t.node)],
  // The rows have tests of their own.
  [/^The deciding step/, (t) => t.step.node === t.node.id && t.became.role === t.node.role],

  [/but got OK from/, (t) => gotFromHigher(t, 'OK') && t.was.role === 'electing' && !leads(t.node)],
  [
    /restarted, and took over/,
    (t) => t.step.event.kind === 'restart' && won(t) && listHigher(t).length === 0,
  ],
  [/has the highest ID/, (t) => won(t) && listHigher(t).length === 0],
  [
    /^It suspected/,
    (t) =>
      fired(t, 'pingWait') &&
      won(t) &&
      t.was.belief.leader === t.named &&
      listHigher(t).join() === t.named,
  ],
  [
    /got no OK in time/,
    (t) =>
      fired(t, 'okWait') &&
      won(t) &&
      listReceived(t, listAttempts(t).at(-1)!.event, t.step.event.number).every(
        ({ type }) => type !== 'OK',
      ),
  ],
  [/led until it got COORDINATOR/, (t) => leads(t.was) && gotFromHigher(t, 'COORDINATOR')],
  [/got COORDINATOR/, (t) => gotFromHigher(t, 'COORDINATOR') && t.node.belief.leader === t.named],
  [
    /has sent ELECTION/,
    (t) => t.node.role === 'electing' && listSent(t, 'ELECTION').length === listHigher(t).length,
  ],

  [
    /passed on ID/,
    (t) =>
      got(t, 'ELECTION') &&
      t.step.message!['id'] === t.a &&
      t.a > t.b &&
      t.b === t.node.priority &&
      (t.node.belief.leader === null || rank(t, t.node.belief.leader) === t.a),
  ],
  [
    /came back around/,
    (t) => got(t, 'ELECTION') && t.step.message!['id'] === t.node.priority && won(t),
  ],
  [
    /ELECTION came back with/,
    (t) =>
      got(t, 'ELECTION') &&
      t.step.message!['initiator'] === t.node.id &&
      t.step.message!['id'] === t.a &&
      rank(t, t.node.belief.leader!) === t.a,
  ],
  [
    /went around the ring/,
    (t) => got(t, 'ELECTED') && t.step.message!['id'] === t.node.priority && won(t),
  ],
  [/got ELECTED/, (t) => gotFromNamed(t, 'ELECTED') && rank(t, t.node.belief.leader!) === t.a],
  [
    /replaced ID/,
    (t) =>
      t.step.message?.['id'] === t.a &&
      t.a < t.b &&
      t.b === t.node.priority &&
      t.node.role === 'running',
  ],
  [
    /has sent its ID/,
    (t) => t.node.role === 'running' && listSent(t, 'ELECTION')[0]?.message['id'] === t.a,
  ],

  [
    /was watching the leader/,
    (t) => fired(t, 'reply') && t.was.belief.leader === t.named && won(t),
  ],
  [/no higher ID left/, (t) => fired(t, 'reply') && t.named === listHigher(t).at(-1) && won(t)],
  [/led until it got LEADER/, (t) => leads(t.was) && gotFromHigher(t, 'LEADER')],
  [/got LEADER/, (t) => gotFromHigher(t, 'LEADER') && t.node.belief.leader === t.named],
  [
    /learned who leads/,
    (t) => gotFromHigher(t, 'ALIVE') && t.step.message!['leader'] === t.node.belief.leader,
  ],
  [
    /started by checking/,
    (t) =>
      listSent(t, 'PING')[0]?.to === t.named &&
      t.named === listHigher(t)[0] &&
      t.node.belief.leader === null,
  ],

  [
    /got ACKs for epoch/,
    (t) => {
      const acks = listReceived(t, 0, t.step.event.number + 1).filter(
        ({ type, index }) => type === 'ACK' && t.run.message(index)['epoch'] === t.a,
      );
      const count = new Set([t.node.id, ...acks.map(({ from }) => from)]).size;
      return won(t) && t.node.belief.attempt === t.a && isMajority(t, count);
    },
  ],

  [
    /voted for \w+ in ballot/,
    (t) =>
      gotFromNamed(t, 'VOTE_REQ') &&
      granted(t, 'VOTE') &&
      t.step.message!['ballot'] === t.a &&
      (t.node.belief.leader ?? t.named) === t.named,
  ],
  [/must wait for a lease/, (t) => t.step.event.kind === 'restart' && t.node.role === 'waiting'],
  [/asked for votes, and got/, (t) => won(t) && t.a <= countVotes(t, 'VOTE') && isMajority(t, t.a)],
  [
    /asked for votes in ballot/,
    (t) =>
      t.node.role === 'candidate' &&
      listAttempts(t).at(-1)!.key === t.a &&
      isMajority(t, t.b) &&
      !isMajority(t, t.b - 1),
  ],
  [/run started that way/, (t) => t.node.belief.leader === t.run.scenario.initial?.leader],
  [/got RENEW/, (t) => gotFromNamed(t, 'RENEW') && t.node.belief.leader === t.named],
  [/no majority renewed/, (t) => leads(t.was) && !leads(t.node)],
  [/promise expired/, (t) => fired(t, 'promise') && t.node.belief.leader === null],
  [
    /^It has started|^It started as/,
    (t) => t.step.event.kind === 'start' && listAttempts(t).length === 0,
  ],
  [
    /asked for the lock/,
    (t) => t.step.from === t.named && t.became.role === 'primary' && t.node.role === 'primary',
  ],

  [
    /ran in term \d+, but was refused/,
    (t) => wasRefusedForLog(t, 'RequestVote') && t.step.message!['term'] === t.a,
  ],
  [/pre-votes, but was refused/, (t) => wasRefusedForLog(t, 'PreVote')],
  [/led until \w+ asked/, (t) => leads(t.was) && votedInThisTerm(t)],
  [/and then voted for/, (t) => t.was.role === 'candidate' && votedInThisTerm(t)],
  [
    /did not run in term/,
    (t) => votedInThisTerm(t) && listAttempts(t).every(({ key }) => key !== t.a),
  ],
  [
    /has not run since/,
    (t) =>
      t.step.event.kind === 'restart' &&
      listAttempts(t).every(({ event }) => event < t.step.event.number),
  ],
  [
    /got the votes of a majority/,
    (t) => won(t) && t.a === termOf(t.node) && isMajority(t, countVotes(t, 'RequestVoteReply')),
  ],
  [
    /led until \w+ told/,
    (t) =>
      leads(t.was) &&
      t.step.from === t.named &&
      t.step.message!['term'] === t.a &&
      t.a > termOf(t.was),
  ],
  [
    /led until it heard/,
    (t) => leads(t.was) && gotFromNamed(t, 'AppendEntries') && t.a > termOf(t.was),
  ],
  [
    /ran without winning/,
    (t) => t.was.role === 'candidate' && gotFromNamed(t, 'AppendEntries') && t.a > termOf(t.was),
  ],
  [
    /also ran in term/,
    (t) => gotFromNamed(t, 'AppendEntries') && listAttempts(t).some(({ key }) => key === t.a),
  ],
  [/had already won/, (t) => gotFromNamed(t, 'AppendEntries') && t.step.message!['term'] === t.a],
  [/^It timed out/, (t) => fired(t, 'election') && runsInTerm(t)],
  [
    /won a pre-vote/,
    (t) => {
      const grants = listReceived(t, 0, t.step.event.number + 1).filter(({ type, index }) => {
        const { term, granted: isGranted } = t.run.message(index);
        return type === 'PreVoteReply' && isGranted === true && term === t.a;
      });
      const count = new Set(grants.map(({ from }) => from)).size + 1;
      return t.was.role === 'precandidate' && isMajority(t, count) && runsInTerm(t);
    },
  ],
  [/was told to run/, (t) => gotFromNamed(t, 'TimeoutNow') && runsInTerm(t)],
  [
    /had not heard from a majority/,
    (t) => {
      const { trace } = t.run;
      const now = t.step.event.number;
      const isCheck = (event: number): boolean =>
        trace.actorOf(event) === t.node.index && trace.event(event).timer?.name === 'quorum';
      let last = now - 1;
      while (last > 0 && !isCheck(last)) last--;
      const heard = new Set([t.node.id, ...listReceived(t, last, now).map(({ from }) => from)]);
      return isCheck(now) && leads(t.was) && !leads(t.node) && !isMajority(t, heard.size);
    },
  ],
];

const copyNode = (run: Session, id: NodeId): NodeView => {
  const { up, paused, role, belief, state } = run.world.node(id);
  return { id, ...structuredClone({ up, paused, role, belief, state }) } as NodeView;
};

/** Returns the answer, after checking it against the run. */
function checkAnswer(run: Session, id: NodeId, isOwnView: boolean) {
  const { event: now } = run.playhead;
  const answer = explainRole(run, id, isOwnView)!;
  const [, role = '', cause, race] = /^(.*?\.)(?: (.*?))?( Its timeout was .*)?$/.exec(
    answer.text,
  )!;
  const event = answer.event ?? 0;
  const [was, became] = [event, event + 1].map((at) => (run.seekEvent(at), copyNode(run, id)));
  const step = run.step(event);
  run.seekEvent(now);
  const check = (claims: typeof ROLES, sentence: string): void => {
    const named = sentence.match(/\bn\d/g)?.find((one) => one !== id) ?? '';
    const [a = NaN, b = NaN] = sentence.match(/\b\d+/g)?.map(Number) ?? [];
    const truth = {
      run,
      node: run.world.node(id),
      step,
      was: was!,
      became: became!,
      text: sentence,
      named,
      a,
      b,
    };
    const claim = claims.find(([pattern]) => pattern.test(sentence))?.[1];
    expect
      .soft(claim?.(truth), `seed ${run.scenario.seed}, event ${now}: ${answer.text}`)
      .toBe(true);
  };
  check(ROLES, role);
  if (cause !== undefined) check(CAUSES, cause);
  if (race !== undefined) {
    run.seekEvent(event);
    const timers = run.world.candidates.flatMap((node) =>
      run.world
        .node(node)
        .timers.filter(
          ({ name }) => name === step.event.timer!.name && !run.world.node(node).paused,
        )
        .map((timer) => ({ ...timer, node })),
    );
    const own = timers.find(({ node }) => node === id)!;
    const left = timers.filter((one) => one !== own).map(({ dueUs }) => dueUs - step.event.us);
    const told = race.match(/\d+/g)!.map(Number);
    const all = [own.dueUs - own.setUs, ...left.sort((a, b) => a - b)];
    const expected = all.slice(0, race.includes('at least') ? 2 : undefined);
    expect(told, race).toEqual(expected.map((us) => Math.round(us / 1000)));
    expect(isOwnView).toBe(false);
    run.seekEvent(now);
  }
  expect(answer.text).not.toContain('{{');
  expect(event).toBeLessThan(now);
  if (isOwnView && answer.event !== null) expect(step.node, answer.text).toBe(id);
  if (isOwnView) expect(role).not.toMatch(/still|so does|is the|paused/);
  return answer;
}

it.each(MAIN_ALGORITHMS)('tells the truth about %s, and changes no hash', async (algorithm) => {
  let [asked, answered] = [0, 0];
  for (const seed of listSeeds(3, 20)) {
    const { scenario } = await buildDemo(algorithm, seed);
    const [run, untouched] = [
      await openScenarioDocument(scenario),
      await openScenarioDocument(scenario),
    ];
    const endUs = run.commands.at(-1)!.us + 3 * getSettleUs(run);
    run.seekUs(endUs);
    const random = new RandomStream(`why ${algorithm} ${seed}`);
    // Most events are heartbeats, so half of the positions follow a change.
    const changes = run.facts.filter(({ us }) => us > 0).map(({ event }) => event + 1);
    const last = run.playhead.event;
    for (let at = 0; at < 12; at++) {
      run.seekEvent(
        at % 2
          ? changes[random.between(0, changes.length - 1)]!
          : random.between(changes[0]!, last),
      );
      for (const id of run.world.ids) {
        asked++;
        if (checkAnswer(run, id, false).text.includes('. ')) answered++;
        if (run.world.node(id).candidate) checkAnswer(run, id, true);
      }
    }
    for (const one of [run, untouched]) one.seekUs(2 * endUs);
    expect(run.hashAt()).toBe(untouched.hashAt());
  }
  expect(answered / asked).toBeGreaterThan(0.97);
});

async function openAt(scenario: object, ms: number): Promise<Session> {
  const run = await openScenarioDocument({
    nodes: 5,
    seed: '1',
    initial: { leader: 'n5' },
    ...scenario,
  });
  run.seekUs(ms * 1000);
  return run;
}

const explainAt = async (scenario: object, ms: number, id: NodeId, isOwnView = false) =>
  checkAnswer(await openAt(scenario, ms), id, isOwnView).text;

const crash = { atMs: 100, do: 'crash', node: 'n5' };
const isolate = (node: NodeId) => ({
  atMs: 100,
  do: 'partition',
  groups: [[node], ['n1', 'n2', 'n3', 'n4', 'n5'].filter((id) => id !== node)],
});

const restart = (atMs: number) => ({ atMs, do: 'restart', node: 'n5' });
const timeOut = (atMs: number, ...node: NodeId[]) => ({ atMs, do: 'timeout', node });
const heal = (atMs: number) => ({ atMs, do: 'heal' });
const staleLog = [
  isolate('n1'),
  { atMs: 101, do: 'request', node: 'n5', op: { put: ['x', '1'] } },
  { ...crash, atMs: 130 },
  heal(131),
  timeOut(132, 'n1'),
];
const startup = { initial: {} };

/** Runs in which each text of an algorithm's `why.ts` is given, with the time to follow each. */
const EXAMPLES: { readonly [algorithm: string]: readonly (readonly [object, number])[] } = {
  bully: [
    [startup, 100],
    [{ commands: [crash, timeOut(110, 'n1'), restart(400)] }, 500],
    [{ params: { shortcut: true }, commands: [crash] }, 1500],
  ],
  ring: [
    [{ ...startup, params: { variant: 'chang-roberts', initiators: 'first' } }, 300],
    [{ params: { variant: 'highest-id' }, commands: [crash, timeOut(110, 'n2')] }, 500],
  ],
  'successor-watch': [
    [startup, 100],
    [{ commands: [crash, restart(3000)] }, 3500],
    [{ ...startup, commands: [{ ...crash, atMs: 0 }] }, 500],
    [
      {
        commands: [
          { ...crash, node: 'n2' },
          { ...restart(200), node: 'n2' },
        ],
      },
      500,
    ],
    [{ params: { variant: 'majority' }, commands: [crash] }, 5000],
    [{ commands: [crash, restart(200)] }, 300],
  ],
  chubby: [
    [{ ...startup, params: { clients: 1 } }, 5000],
    [{ commands: [crash, restart(200)] }, 300],
    [{ commands: [isolate('n5'), heal(7000)] }, 9000],
    [{ commands: [isolate('n1'), heal(4500)] }, 7000],
  ],
  raft: [
    [{ ...startup, commands: [timeOut(1, 'n1'), timeOut(8, 'n2')] }, 100],
    [{ commands: [...staleLog, restart(140)] }, 500],
    [{ params: { preVote: true }, commands: staleLog }, 500],
    [{ params: { checkQuorum: true }, commands: [isolate('n5')] }, 700],
    [{ commands: [{ atMs: 100, do: 'act', node: 'n5', action: 'transfer' }] }, 200],
    ...[490, 515].map((ms) => [{ commands: [isolate('n5'), heal(ms)] }, 600] as const),
    [
      {
        commands: [
          isolate('n1'),
          timeOut(101, 'n1'),
          timeOut(102, 'n2'),
          timeOut(150, 'n3'),
          heal(185),
        ],
      },
      250,
    ],
    [
      {
        commands: [
          isolate('n1'),
          timeOut(101, 'n1'),
          timeOut(102, 'n2'),
          timeOut(150, 'n3'),
          heal(149),
        ],
      },
      250,
    ],
    [{ commands: [isolate('n1'), timeOut(102, 'n2'), heal(140)] }, 250],
  ],
};

const SOURCES = import.meta.glob<string>('../../algorithms/*/why.ts', {
  eager: true,
  query: '?raw',
  import: 'default',
});

// A text that is given must have a claim, so one without a claim fails either here or in `checkAnswer`.
it.each(Object.entries(SOURCES))('checks every text of %s', async (path, source) => {
  const algorithm = path.split('/').at(-2)!;
  const given = new Set<string>();
  for (const [scenario, ms] of EXAMPLES[algorithm] ?? []) {
    const run = await openAt({ algorithm, ...scenario }, ms);
    const changes = run.facts.flatMap((one) => ('node' in one && one.node ? one : []));
    const ends = run.world.ids.map((node) => ({ node, event: run.playhead.event - 1 }));
    for (const { event, node } of [...changes, ...ends]) {
      run.seekEvent(event + 1);
      given.add(checkAnswer(run, node!, false).text);
      if (run.world.node(node!).candidate) given.add(checkAnswer(run, node!, true).text);
    }
  }
  const texts = source.match(/(?<=['"`])[A-Z][^'"`\n]* [^'"`\n]*\.(?=['"`])/g)!;
  const isGiven = (text: string): boolean => {
    const pattern = new RegExp(
      text
        .split(/{{.*?}}/)
        .map(RegExp.escape)
        .join('\\w+'),
    );
    return given.values().some((answer) => pattern.test(answer));
  };
  expect(texts.filter((text) => !isGiven(text))).toEqual([]);
});

it('calls Chubby’s leader the master', async () => {
  const scenario = { algorithm: 'chubby', commands: [crash] };
  expect(await explainAt(scenario, 50, 'n5')).toMatch(/^n5 is the master\./);
  expect(await explainAt(scenario, 110, 'n5')).toMatch(/^n5 is down\. It was the master\./);
});

it('explains a restarted highest node, and the leader that it replaces', async () => {
  const scenario = {
    algorithm: 'bully',
    commands: [crash, { atMs: 5000, do: 'restart', node: 'n5' }],
  };
  expect(await explainAt(scenario, 6000, 'n5')).toMatch(/^n5 is the leader. It restarted/);
  expect(await explainAt(scenario, 6000, 'n4')).toMatch(/^n4 follows n5. It led until/);
});

it('explains both leaders after a heal, and hides each from the other’s view', async () => {
  const scenario = { algorithm: 'bully', commands: [isolate('n5'), { atMs: 5000, do: 'heal' }] };
  expect(await explainAt(scenario, 4000, 'n5')).toContain('cannot reach the new leader, n4');
  expect(await explainAt(scenario, 5001, 'n5')).toContain('no message from n4');
  expect(await explainAt(scenario, 5001, 'n4')).toMatch(/^n4 leads, and so does n5. .* no OK/);
  expect(await explainAt(scenario, 5001, 'n4', true)).not.toContain('n5');
});

it('explains a paused leader, and a follower that has not noticed', async () => {
  const scenario = { algorithm: 'raft', commands: [{ ...crash, do: 'pause' }] };
  expect(await explainAt(scenario, 110, 'n5')).toMatch(/^n5 is paused. It was the leader/);
  expect(await explainAt(scenario, 110, 'n1')).toContain('not noticed that n5 is paused');
});

it('gives no vote from an older term as the cause', async () => {
  const commands = [
    crash,
    { atMs: 110, do: 'block', types: ['RequestVoteReply'] },
    { atMs: 120, do: 'timeout', node: 'n2' },
    { ...isolate('n1'), atMs: 150 },
    { atMs: 151, do: 'unblock', types: ['RequestVoteReply'] },
    { atMs: 152, do: 'timeout', node: 'n3' },
    { atMs: 200, do: 'heal' },
  ];
  const scenario = { algorithm: 'raft', commands };
  expect(await explainAt(scenario, 149, 'n1')).toContain('n2 asked first');
  expect(await explainAt(scenario, 265, 'n1')).toMatch(/^n1 follows n3. It heard from n3/);
});

it('tells why a candidate was refused, which the candidate itself does not know', async () => {
  const scenario = { algorithm: 'raft', commands: staleLog };
  expect(await explainAt(scenario, 1500, 'n1')).toContain('whose log is more up-to-date');
  expect(await explainAt(scenario, 1500, 'n1', true)).not.toContain('log');
});

it.each(await loadAllAlgorithmVariants())('gives each node of $name a cause', async ({ base }) => {
  const run = await openScenarioDocument({ nodes: 5, seed: '1', ...base });
  run.seekUs(5 * getSettleUs(run));
  for (const id of run.world.candidates)
    expect(explainRole(run, id)!.text).toMatch(/^[^{.]+\. [^{]+\.$/);
});

it.each([
  [5, /, and the others had \d+, \d+, \d+ and \d+ ms left\.$/],
  [7, /, and the others had at least \d+ ms left\.$/],
])('says why the first of %i Raft nodes timed out before the others', async (nodes, expected) => {
  const run = await openAt({ algorithm: 'raft', nodes, ...startup }, 400);
  const first = run.facts.find((one) => one.fact === 'attempt')!;
  run.seekEvent(first.event + 1);
  expect(checkAnswer(run, first.node, false).text).toMatch(expected);
});
