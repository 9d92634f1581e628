/** A client that restarts before its session or lease expires has two. Rows and captions say which one they mean. */
import { expect, it } from 'vitest';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import { formatPhrase } from '../phraseFormat';
import { describeRow, formatRow } from '../steps/rowText';
import { listSteps } from '../steps/stepList';
import { createTestTranslator } from '../testing/testTranslator';
import { describeEvent } from './stepCaptions';

async function readSteps(algorithm: string, params: object, node: string, restarts: boolean) {
  const commands = [
    { atMs: 15_000, do: 'crash', node },
    ...(restarts ? [{ atMs: 15_050, do: 'restart', node }] : []),
  ];
  const run = await runScenarioDocument({ algorithm, params, nodes: 1, commands, untilMs: 80_000 });
  const translate = createTestTranslator(run.algorithm.presentation.texts.en);
  const steps = listSteps(run);
  return {
    rows: steps.map((step) => formatRow(describeRow(run, step))).join('\n'),
    captions: steps
      .map(({ until }) => formatPhrase(describeEvent(run, until - 1), translate))
      .join('\n'),
  };
}

it.each([
  [
    'zookeeper',
    {},
    'n1',
    ['watches the znode of its old session', 'expires the old session of n1'],
  ],
  [
    'etcd',
    {},
    'n1',
    ['waits behind the key of its old lease', 'the key of its old lease is first'],
  ],
  ['etcd', { variant: 'single-key' }, 'n1', ['deletes n1’s key: old lease ended']],
  ['consul', {}, 'n1', ['ends the old session of n1']],
  ['kubernetes', {}, 'n1', ['tries to take over its expired old lease']],
  ['chubby', { clients: 1 }, 'c1', ['ends c1’s silent old session', 'its old session has expired']],
])('%s %j names the old one only after a restart', async (algorithm, params, node, expected) => {
  const { rows, captions } = await readSteps(algorithm, params, node, true);
  for (const row of expected) expect(rows).toContain(row);
  expect(rows).not.toMatch(/(watches|behind) itself/);
  expect(captions).toMatch(/old (session|lease)/);
  const down = await readSteps(algorithm, params, node, false);
  expect(down.rows + down.captions).not.toMatch(/old (session|lease)/);
});
