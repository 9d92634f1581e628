/**
 * The sandbox refuses only what changes the algorithm's behavior, in both languages. Anything else is at most a warning.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { formatProgramValue } from '../lib/programs/programValues';
import { formatProgramWarning } from '../lib/programs/programWarnings';
import { getProgramOutput } from '../session/programEventDetails';
import { withPythonStart } from './testing/pythonProgram';
import { findProgramError, runProgram, withOnStart } from './testing/runProgram';

/** `top` is on line 2. `first` runs at the start, on line 5, and `second` in the next event. */
const inPython = (top: string, first: string, second: string): string =>
  withPythonStart(
    `${first}\nself.send(self.id, "NEXT")`,
    top,
    `@on_message("NEXT")\ndef on_next(self, sender):\n ${second}`,
  );

/** `top` is on line 1, `first` on line 4, and `second` on line 6. */
const inJavaScript = (top: string, first: string, second: string): string =>
  withOnStart(`${first}; node.send(node.id, 'PING');`, top).replace(
    'state.received = message;',
    () => second,
  );

async function run(source: string) {
  const session = await runProgram(source, { nodes: 1 });
  expect(session.ended?.programError).toBeUndefined();
  return {
    output: getProgramOutput(session, session.trace.length - 1).join('\n'),
    warnings: (session.algorithm.programWarnings?.all ?? []).map(formatProgramWarning).join('\n'),
    state: session.world.node('n1').state as unknown as { json: string; role?: string },
  };
}

type Row = readonly [top: string, first: string, second: string, output: string, warning?: RegExp];

const expectRow =
  (build: typeof inPython) =>
  async ([top, first, second, output, warning = /^$/]: Row) =>
    expect(await run(build(top, first, second))).toMatchObject({
      output,
      warnings: expect.stringMatching(warning),
    });

describe('Python', () => {
  // prettier-ignore
  it.for<Row>([
    ['n = 0', 'global n; n += 1', 'print(n)', '0', /Line 2: .*global variable `n`/],
    ['class Stats: sent = []', 'Stats.sent.append(1)', 'print(Stats.sent)', '[]', /class attribute `sent`/],
    ['D = {1: 0, 2: 0}', 'D[1] = D.pop(1)', 'print(*D)', '1 2', /`D`/],
    ['import itertools; ids = itertools.count()', 'next(ids)', 'print(next(ids))', '0', /^[^\n]*`ids` is an iterator.*$/],
    ['BOX = type("Box", (), {"n": 0})()', 'BOX.n = 1', 'print(BOX.n)', '0', /`BOX`/],
    ['import random; R = random.Random(1)', 'R.random()', 'pass', '', /`R`/],
  ])('undoes a change to the top level, and warns: %s', expectRow(inPython));

  // prettier-ignore
  it.for<Row>([
    ['def add(seen=[]): seen.append(1); return len(seen)', 'add()', 'self.n = add(); print(self.n)', '1', /default argument `seen`/],
    ['add = (lambda seen: lambda: seen.append(1) or len(seen))([])', 'add()', 'self.n = add()', '', /`seen`/],
    ['from collections import deque; Q = deque()', 'Q.append(1)', 'self.n = len(Q)', '', /`Q`/],
    ['log = []\ndef add(seen=[]): log.append(1); seen.append(1); return len(seen)', 'add()', 'self.n = add()', '', /`log`[^]*`seen`/],
  ])('lets a program depend on what 0.3 reset without an error: %s', expectRow(inPython));

  // prettier-ignore
  it.for<Row>([
    ['class Phase: ASK = "asking now"', 'self.a = [Phase.ASK]', 'print(self.a[0] is Phase.ASK)', 'True'],
    ['NONE = -1000; HALF = 0.5', 'self.a = {NONE: HALF}', 'print(*[k is NONE and v is HALF for k, v in self.a.items()])', 'True'],
    ['WORST = float("-inf")', 'self.a = WORST', 'print(self.a is WORST)', 'True'],
    ['START = (1, ("a", None))', 'self.a, self.b = START, (True, ("a", None))', 'print(self.a is START, self.b)', "True (True, ('a', None))"],
    ['UNSET = object()', 'self.a = UNSET', 'print(self.a is UNSET)', 'True'],
    ['EMPTY = []', 'self.a = EMPTY', 'self.a.append(1); print(self.a, EMPTY)', '[1] []'],
    ['IDLE = {}', 'self.a = IDLE', 'print(self.a is IDLE)', 'False', /`self.a` and `IDLE`/],
    ['', 'self.a = self.b = 10**3 + self.id', 'print(self.a is self.b)', 'False', /`self.a` and `self.b`.*==/],
    ['', 'self.a = self.b = set()', 'pass', '', /Line 5: `self.a` and `self.b` hold the same object/],
  ])('keeps the identity of a constant, or warns: %s %s', expectRow(inPython));

  // prettier-ignore
  it.for<Row>([
    ['import os, sys, xml.dom.minidom as dom; from os import path; from socket import *', 'pass', 'print(sys.maxsize > 0)', 'True', /Line 2: `os` is not available/],
    ['import numpy as np, logging.handlers; from logging import config', 'pass', 'logging.error("a")', 'ERROR:root:a', /Line 2/],
    ['try: import colorama\nexcept ImportError: colorama = None', 'pass', 'print(colorama)', 'None'],
    ['import os; DEBUG = os.getenv("DEBUG") or os.environ.get("V")', 'pass', 'print(DEBUG)', 'None', /`os`/],
    ['import time, datetime; T = time.time(), datetime.datetime.now().year', 'pass', 'print(T)', '(0.0, 1970)'],
    ['import random; RUN = random.randint(1, 1)', 'pass', 'print(RUN)', '1', /Line 2: .*every node gets the same/],
    ['import random', 'self.rng = random.Random()', 'print(self.rng.randint(4, 4))', '4'],
    ['import logging; logging.basicConfig(filename="a.log", format="%(msg)s")', 'pass', 'logging.error("a")', 'a', /no files/],
    ['import logging', 'logging.root.addFilter(lambda _: saved)', 'pass', '', /a filter/],
    ['async def main(): pass\nif __name__ == "__main__": input(__file__)', 'pass', 'pass', '', /Line 2: An async function/],
    ['', 'self.role = 3', 'print(self.role)', '3', /`self.role` is 3.*Enum/],
  ])('accepts a line that does not affect the algorithm: %s %s', expectRow(inPython));

  // prettier-ignore
  it.for<Row>([
    ['import json, enum; K = enum.Enum("K", "A")', 'pass', 'print(json.dumps([{1}, K.A]))', '["{1}", "<K.A: 1>"]', /Line 15: .*TypeError/],
    ['import json', 'try: json.dumps({1})\nexcept TypeError: self.a = 1', 'print(self.a)', '1'],
    ['from typing import dict; from collections.abc import Optional; A = Optional[dict]', 'pass', 'print(dict(a=1))', "{'a': 1}", /Line 2: .*ImportError/],
    ['from __future__ import annotations', 'pass', 'pass', '', /Line 2: .*above the other imports/],
    ['N = const(5)', 'pass', 'print(N)', '5', /Line 2: .*const/],
    ['', 'pass', 'print(len(str(10**5000)))', '5001', /digits/],
  ])('accepts what Python rejects only if nothing catches the exception: %s %s', expectRow(inPython));
});

describe('JavaScript', () => {
  const PHASE = 'const Phase = Object.freeze({ ASK: {}, WAIT: {} });';
  // prettier-ignore
  it.for<Row>([
    [PHASE, 'state.a = Phase.WAIT; state.b = {}', 'node.log(state.a === Phase.WAIT, state.a === Phase.ASK, state.b === Phase.WAIT)', 'true false false'],
    [PHASE, 'state.a = new Set([Phase.ASK])', 'node.log(state.a.has(Phase.ASK))', 'true'],
    [`${PHASE} const isIn = (s, p) => s.a === p;`, 'state.a = Phase.ASK', 'node.log(isIn(state, Phase.ASK))', 'true'],
    ['const NONE = [];', 'state.a = state.b = NONE', 'switch (state.a) { case NONE: node.log(1); }', '1'],
    ["const Kind = { A: Symbol('a'), B: Symbol('a') };", "state.a = [Kind.B, Symbol.for('c')]", "node.log(state.a[0] === Kind.B, state.a[1] === Symbol.for('c'))", 'true true'],
    ['class Mode { static ON = new Mode(); static OFF = new Mode(); }', 'state.a = Mode.OFF', 'node.log(state.a === Mode.OFF)', 'true'],
    ['const MODES = { idle: { run: () => 7 } };', 'state.a = MODES.idle', 'node.log(state.a.run())', '7'],
    ['class Tally { ids = new Set(); add(id) { return this.ids.add(id).size; } }', 'state.a = new Tally(); state.a.add(1)', 'node.log(state.a.add(2))', '2'],
    ['const EMPTY = [];', 'state.a = EMPTY', 'state.a.push(1); node.log(state.a, EMPTY)', '[1] []'],
    [`${PHASE} const EMPTY = [];`, 'state.a = EMPTY; state.b = Phase.ASK', 'state.a.push(1); node.log(state.a === EMPTY, EMPTY, state.b === Phase.ASK)', 'false [] true', /changes the constant `EMPTY`/],
    ['const EMPTY = Object.freeze([]);', 'state.a = EMPTY', 'state.a.push(1); node.log(state.a === EMPTY, state.a)', 'false [1]', /`EMPTY`/],
    ['', 'state.all = [{ id: 1 }]; state.best = state.all[0]', '', '', /Line 4: `state.all` and `state.best` hold the same object/],
  ])('keeps the identity of a constant, or warns: %s %s', expectRow(inJavaScript));

  // prettier-ignore
  it.for<Row>([
    ['', 'state.a = [-Infinity, 2n ** 70n, new Date(5)]', 'node.log(state.a[0], state.a[1], +state.a[2])', '-Infinity 1180591620717411303424n 5'],
    ['', 'state.deep = { mean: 0 }; state.deep.mean /= 0', 'node.log(state.deep)', '{"mean":NaN}', /Line 4: `state.deep.mean` is NaN/],
    ['const lines = new Map();\nfunction note(text) { lines.set(text, 1); }', "note('a')", 'node.log(lines.size)', '0', /Line 2: `lines` is reset/],
    ['const START = Date.now();', '', 'node.log(START)', '0'],
    ['const RUN = Math.random();', 'state.a = RUN', 'node.log(state.a === RUN)', 'true', /Line 1: .*every node gets the same/],
    ["import fs, { a } from 'node:fs'; import * as os from 'os';", '', '', '', /Line 1: "node:fs" is not available/],
    ["const { inspect } = require('util');", '', '', '', /"util" is not available/],
    ["let chalk = 1; try { chalk = require('chalk'); } catch {}", '', 'node.log(chalk)', '1'],
    ['', "console.time('a'); state.leader = undefined", '', '', /console.time/],
    ['enum Role { Follower }', 'state.role = Role.Follower', '', '', /`state.role` is 0.*enum/],
  ])('accepts a line that does not affect the algorithm: %s %s', expectRow(inJavaScript));

  it('shows a constant by its name, also in a message', async () => {
    const source = withOnStart(
      "state.role = Phase.WAIT; node.send(1, 'PING', { to: [Phase.ASK, Infinity] }); state.role === Phase.ASK;",
      PHASE,
    );
    const { state } = await run(source);
    expect(state.role).toBe('wait');
    expect(formatProgramValue(JSON.parse(state.json).received)).toBe('{"to":[Phase.ASK,Infinity]}');
  });

  it('does not lose an error behind a comparison with a constant', async () => {
    const second = 'if (state.a === Phase.ASK) state.votes.push(1);';
    expect(
      await findProgramError(inJavaScript(PHASE, 'state.a = Phase.ASK', second)),
    ).toMatchObject({ kind: 'exception', line: 6 });
  });
});

it.each([
  [inPython('votes = iter([1, 2])', 'next(votes)', 'self.n = next(votes)'), 2],
  [inPython('votes = type("Box", (), {"n": 0})()', 'votes.n = 1', 'self.n = votes.n'), 2],
  [inPython('votes = []', 'votes.append(1)', 'self.n = len(votes)'), 2],
  [
    inPython(
      'class Shared: votes = 0',
      'Shared.votes += 1',
      'self.set_timer("tick", Shared.votes)',
    ),
    2,
  ],
  [
    inJavaScript(
      'let a;\nconst votes = [];\nconst add = () => votes.push(1);',
      'add()',
      'state.n = votes.length',
    ),
    2,
  ],
])(
  'refuses a program that depends on a changed global, and names it (%#)',
  async (source, line) => {
    expect(await findProgramError(source)).toMatchObject({
      kind: 'hiddenState',
      line,
      message: expect.stringMatching(/depends on `votes`,/),
    });
  },
);
