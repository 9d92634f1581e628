/** Tests the parsing of command times and the formatting of commands. */
import type { TFunction } from 'i18next';
import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { narrationTexts } from '../../../narration/narrationTexts';
import type { CommandAction } from '../../../engine/protocol';
import type { Scenario } from '../../../scenario/types';
import { actionHistoryTexts } from '../../../i18n/en/actionHistory';
import { initialPageTexts } from '../../../i18n/en/initialPage';
import { registerUiTranslations, initTranslations } from '../../../i18n/initTranslations';
import { formatCommand } from '../../lib/labels/formatCommand';
import { parseCommandTime } from './parseCommandTime';

const SCENARIO: Scenario = { v: 2, algorithm: 'raft', nodes: 3, untilMs: 5000 };

it('parses times in common formats and rejects times outside the run', () => {
  const read = (text: string) => parseCommandTime(text, SCENARIO, 300_000);
  for (const text of ['1,500', '1.5 s', '1500 ms', '1500', ' 1,500.0 MS ']) {
    expect([text, read(text)]).toEqual([text, { ok: true, us: 1_500_000 }]);
  }
  const describeResult = (text: string) => {
    const typed = read(text);
    return typed.ok ? 'taken' : `${typed.key} ${typed.us / 1000}`;
  };
  expect(
    ['', 'soon', '1 h', '-5', '−0.1 s', '5001', '10 s', '299', '300'].map(describeResult),
  ).toEqual([
    'done.bad 0',
    'done.bad 0',
    'done.bad 0',
    'done.below0 0',
    'done.below0 0',
    'done.late 5000',
    'done.late 5000',
    'done.early 300',
    'taken',
  ]);
  expect(parseCommandTime('10 s', { ...SCENARIO, untilMs: 10_000 }, 0).ok).toBe(true);
});

let t: TFunction;
beforeAll(() => {
  initTranslations(initialPageTexts, narrationTexts);
  registerUiTranslations(actionHistoryTexts);
  t = i18next.t;
});

it.each<readonly [CommandAction, string]>([
  [{ do: 'crash', node: 'leader' }, 'Crash the leader'],
  [{ do: 'restart', node: 'crashed' }, 'Restart the most recently crashed node'],
  [
    { do: 'partition', groups: [['n1', 'n2'], ['rest']] },
    'Partition the network: n1, n2 | the remaining nodes',
  ],
  [{ do: 'cut', from: 'n1', to: ['n2', 'n3'] }, 'Cut n1 – n2, n3'],
  [{ do: 'block', types: ['RequestVote'] }, 'Block messages: RequestVote'],
  [{ do: 'drop', message: 'n1>n2#14' }, 'Drop a message n1 → n2'],
  [{ do: 'act', node: 'n1', action: 'transfer' }, 'Ask n1 to transfer'],
  [{ do: 'heal' }, 'Heal the network'],
])('formats %j as "%s"', (command, expected) => {
  expect(formatCommand(t, { atMs: 1, ...command })).toBe(expected);
});
