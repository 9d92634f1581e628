/** Tests the figure of a question that begins among held moves, which all happen at time 0. */
import { expect, it } from 'vitest';
import { convertUserCommandsToScript } from '../../lessons';
import { createSession } from '../../session/createSession';
import { openHeldRun, playMoves } from '../../session/testing/playMoves';
import { drawExamFigures } from './examFigures';

it('does not show a crash that comes later in the same instant', async () => {
  const held = await openHeldRun();
  playMoves(held, 'timeout n2');
  const from = held.playhead;
  playMoves(held, 'deliver n2>n1, crash n3');
  const run = createSession(convertUserCommandsToScript(held.toScenario()), held.algorithm);
  run.seekUs(0);
  expect(drawExamFigures(run, from)[0]!.caption).not.toContain('down');
  expect(drawExamFigures(run, held.playhead)[0]!.caption).toContain('down');
});
