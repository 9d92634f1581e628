/** Tests that a replay never changes a state that it has shown, and when it saves checkpoints. */
import { expect, it, vi } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import { ReplayKernel } from './replayKernel';
import { RunRecorder } from './runRecorder';

function createReplay() {
  const recorder = new RunRecorder(
    buildRunSpec({ v: 2, algorithm: 'raft', nodes: 3, seed: '1' }, raft),
    [],
  );
  recorder.reachEvent(1000);
  return new ReplayKernel(recorder);
}

it('leaves earlier states unchanged after a step, a jump and a rewind', () => {
  const replay = createReplay();
  const { view } = replay.kernel;
  const shown = [0, 20, 600, 620, 600, 620, 512, 530, 10, 30].map((events) => {
    replay.moveTo(events);
    const states = view.ids.map((id) => view.node(id).state);
    return { states, json: JSON.stringify(states) };
  });
  for (const { states, json } of shown) expect(JSON.stringify(states)).toBe(json);
  expect(shown[4]?.json).toBe(shown[2]?.json);
  expect(shown[5]?.json).toBe(shown[3]?.json);
  expect(shown[3]?.json).not.toBe(shown[2]?.json);
});

it('saves checkpoints when stepping back, but not on a far jump', () => {
  const replay = createReplay();
  const snapshot = vi.spyOn(replay.kernel, 'snapshot');
  const step = vi.spyOn(replay.kernel, 'step');
  replay.moveTo(1000);
  replay.moveTo(250);
  expect(snapshot).not.toHaveBeenCalled();
  replay.moveTo(249);
  step.mockClear();
  replay.moveTo(248);
  expect(replay.kernel.events).toBe(248);
  expect(step.mock.calls.length).toBeLessThan(64);
});
