/** A mistake that may work gives a warning at its line, and correct programs give none. */
import { describe, expect, it } from 'vitest';
import { formatProgramWarning } from '../lib/programs/programWarnings';
import { checkJavaScript } from './javascript/checkJavaScript';
import { PROGRAM_EXAMPLES } from './examples';
import { runProgram, withOnStart } from './testing/runProgram';

const checkText = (source: string): string[] =>
  checkJavaScript(source).warnings.map(formatProgramWarning);
const expectLines = (...patterns: RegExp[]) =>
  patterns.map((one): unknown => expect.stringMatching(one));

async function runForWarnings(source: string, settings?: object): Promise<string[] | undefined> {
  const { algorithm, ended } = await runProgram(source, settings);
  expect(ended?.programError).toBeUndefined();
  return algorithm.programWarnings?.all.map(formatProgramWarning);
}

describe('warnings from the source', () => {
  it.each([
    ['state = { ...state, leader: 1 };', '', /Line 4: Assigning to `state`/],
    [
      'reset(state);',
      'function reset(state) { state = { leader: null }; }',
      /Line 1: Assigning to `state`/,
    ],
    ['for (const p in node.peers) state.last = p;', '', /Line 4: for...in gives the indexes/],
    [
      'const higher = node.all.filter((id) => id > 1); for (const p in higher) node.log(p);',
      '',
      /Line 4: for...in .* `higher`/,
    ],
    ['if (3 in node.peers) return;', '', /Line 4: .*node.peers.includes\(3\)/],
    ['node.peers.splice(0, 1);', '', /Line 4: `node.peers` is created again/],
    ['let { leader } = state; leader = 1;', '', /Line 4: `leader` is a copy/],
    ['this.count = 1;', '', /Line 4: `this.count` is reset/],
    ['votes.push(1);', 'const votes = [];', /Line 4: `votes` is reset/],
    ['', 'let round = 0; function advance() { round++; }', /Line 1: `round` is reset/],
    ['node.log(node.neighbours);', '', /Line 4: .*Did you mean `neighbors`/],
    ['node.log(node.prev);', '', /Line 4: .*Did you mean `previous`/],
    ['state.votedFor = 1; node.log(state.votedfor);', '', /Line 4: .*Did you mean `votedFor`/],
    ['state.leeder = 1;', '', /Line 4: .*Did you mean state.leader/],
    ['state.leaderId = 1; node.log(state.leaderId);', '', /Line 4: .*Conclave reads `leader`/],
    ['node.log({ a: 1, a: 2 });', '', /Line 4: `a` appears twice/],
    ['', 'const wait = async () => 1;', /Line 1: An async function/],
    ['', 'namespace Limits { export const low = 1; }', /Line 1: A namespace/],
  ])('%s %s', (body, top, pattern) => {
    expect(checkText(withOnStart(body, top))).toEqual(expectLines(pattern));
  });

  it('finds handlers by their place, whatever their parameters are called', () => {
    const source = `const vote = (s, n, m) => { s = { leader: m.sender }; };
    const onMessage = { vote,
      ASK({ term }) { term++; },
      TELL(s, n, from) { s.leader = from; } };
    export default { init: () => ({ term: 0 }), onStart() {}, onMessage };`;
    expect(checkText(source)).toEqual(
      expectLines(
        /Line 1: Assigning to `s`/,
        /Line 1: `m.sender` is always undefined/,
        /Line 3: `term` is a copy/,
        /Line 4: .*`from` receives `message`/,
      ),
    );
  });

  it.each([
    ['for (const i in node.peers) node.log(node.peers[i]);', ''],
    ['state.peers = {}; for (const id in state.peers) node.log(id);', ''],
    ['{ let state = 1; state = 2; }', ''],
    [
      'Object.assign(state, advance(state));',
      'function advance(state) { state = { ...state }; return state; }',
    ],
    ['let { term } = state; term++; state.term = term;', ''],
    ['', 'const other = { onStart: (state, ...rest) => rest.length };'],
    ['current = state;', 'let current;'],
    ['', 'const table = {}; function on(name, handler) { table[name] = handler; }'],
    ["state['a' + 1] = 1; node.log(state.a1);", ''],
    ['[{ isUp: true }].filter((node) => node.isUp);', ''],
    ['state.lastHeard = node.now;', 'namespace Types { export type Id = number; }'],
  ])('accepts %s %s', (body, top) => {
    expect(checkJavaScript(withOnStart(body, top))).toEqual({ error: null, warnings: [] });
  });

  it('reports as errors what the transpiler would accept', () => {
    expect(checkJavaScript(withOnStart('await 1;')).error).toMatchObject({ line: 4 });
    expect(checkJavaScript('```\nconst a = 1;\n```').error?.message).toMatch(/Markdown/);
    expect(checkJavaScript('/*\n```\n*/').error).toBeNull();
  });
});

describe('warnings from a run', () => {
  it('names the line that loses a value, and lets the run go on', async () => {
    const source = `export default {
      init: () => ({ leader: null, votes: [], seen: [], ids: new Set(), get quorum() { return 2; } }),
      onStart(state, node) { node.broadcast('VOTE', 1, 2); },
      onMessage: {
        VOTE(state, node, message, from) {
          state.votes['n' + from] = true;
          state.seen[from] = state.ids.length ?? state.votes.length;
          node.log(state.votes, state.seen);
        },
      },
    };`;
    expect(await runForWarnings(source)).toEqual(
      expectLines(
        /Line 2: `state.quorum` is a getter/,
        /Line 3: .*more arguments than node.broadcast/,
        /Line 6: `state.votes` is an array, so its key "n\d" is lost/,
        /Line 7: A Set has no `length`/,
        /Line 7: The array `state.seen` has gaps/,
      ),
    );
  });

  it('shows the exception that an async helper hides, and a change that a handler returns', async () => {
    const source = `const record = async (state, from) =>
      state.votes.push(from);
    export default {
      init: () => ({ leader: null, votes: undefined, term: 0 }),
      onStart(state, node) { record(state, 1); node.broadcast('A', { term: 1 }); node.broadcast('B'); },
      onMessage: {
        A: (state, node, message) => (state.last = message),
        B: () => ({ leader: 3 }),
      },
    };`;
    expect(await runForWarnings(source)).toEqual(
      expectLines(
        /Line 1: An async function cannot wait/,
        /Line 2: .*TypeError: .*push/,
        /Line 8: .*returns an object with a new `leader`/,
      ),
    );
  });

  it('names the keys that nothing reads', async () => {
    const source = `export const heartbeats = [];
    console.log('loaded');
    export default {
      property: ['highestIdWins'],
      name: 'Mine',
      helper() {},
      onRestart() {},
      timers: {},
      init: () => ({ leader: null }), onStart() { this.helper(); }, onMessage: {},
    };`;
    expect(await runForWarnings(source)).toEqual(
      expectLines(
        /Line 1: `heartbeats` is exported by itself/,
        /Line 2: Output from the top level/,
        /Line 4: .*Did you mean `properties`/,
        /Line 7: `onRestart` is not a key/,
        /Line 8: .*Did you mean `onTimer`/,
      ),
    );
  });

  it('takes a very short timer for seconds', async () => {
    const source = `export default {
      init: () => ({ leader: null }), onStart: (s, node) => node.setTimer('wait', 0.15),
      onMessage: {}, onTimer: { wait() {} },
    };`;
    expect(await runForWarnings(source)).toEqual(expectLines(/only 0.15 ms.*Did you mean 150/));
  });

  it('reports only what its own run reaches', async () => {
    const source = withOnStart('if (node.id === 7) state.votes = Array(2);');
    expect(await runForWarnings(source, { nodes: 7 })).toEqual(expectLines(/Line 4: .*gaps/));
    expect(await runForWarnings(source, { nodes: 3 })).toEqual([]);
  });

  it('finds nothing in the examples', { tags: ['full'] }, async () => {
    for (const source of Object.values(PROGRAM_EXAMPLES))
      expect(await runForWarnings(source)).toEqual([]);
  });
});
