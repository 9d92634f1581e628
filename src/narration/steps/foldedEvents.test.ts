/** Tests which retries and late messages fold into bands. */
import { expect, it } from 'vitest';
import {
  openScenarioDocument,
  runScenarioDocument,
} from '../../session/testing/runScenarioDocument';
import type { RunView } from '../../session/types';
import { describeRow, formatRow } from './rowText';
import { listSteps } from './stepList';

const listRows = (run: RunView, fromMs: number, toMs: number): readonly string[] =>
  listSteps(run)
    .filter(({ us }) => us >= fromMs * 1000 && us < toMs * 1000)
    .map((step) => formatRow(describeRow(run, step)));

const network = { delayMs: 10 };

it('shows the first refused request for a lock and the one that succeeds, but not those between', async () => {
  const run = await openScenarioDocument({ algorithm: 'chubby', nodes: 3, network });
  run.seekUs(20e6);
  const { working } = run.statusChanges.at(-1)!;
  run.act({ do: 'crash', node: working! });
  const from = run.playhead.event;
  run.seekUs(110e6);
  const { trace } = run;
  const isRequest = (event: number): boolean =>
    trace.messageOf(event) >= 0 && trace.typeOf(trace.messageOf(event)) === 'ACQUIRE';
  const all = Array.from({ length: trace.length - from }, (_, at) => from + at).filter(isRequest);
  const shown = listSteps(run, from).flatMap(({ events }) => events.filter(isRequest));
  expect(run.statusChanges.at(-1)!.working).not.toBeNull();
  expect([shown[0], shown.at(-1)]).toEqual([all[0], all.at(-1)]);
  expect(shown.length).toBeLessThan(all.length / 2);
});

it('folds the checks from the start only once the first leader is gone', async () => {
  const document = { algorithm: 'successor-watch', nodes: 5, network, untilMs: 100 };
  expect(listRows(await runScenarioDocument(document), 15, 100)).toHaveLength(1);
  const commands = [{ atMs: 15, do: 'crash', node: 'n5' }];
  expect(listRows(await runScenarioDocument({ ...document, commands }), 15, 100)).toEqual([
    'n5 crashes',
  ]);
});
