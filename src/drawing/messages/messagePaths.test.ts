/** Tests where a partition stops a message. */
import { expect, it } from 'vitest';
import { buildStageScene } from '../buildScene';
import { distance, findSegmentIntersection } from '../geometry';
import { getNodeRadiusWithRing } from '../layout/nodeSizes';
import { createTestSession, createTestViewOptions } from '../testing/fixtures';

it.each([
  { width: 200, height: 130, isBare: true },
  { width: 250, height: 165, isBare: true },
  { width: 420, height: 300 },
])('drops a cut-off node’s messages at the gap in %j', async (size) => {
  const run = await createTestSession({
    commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
  });
  const sides: boolean[] = [];
  for (let ms = 1030; ms < 1130; ms += 10) {
    run.seekUs(ms * 1000);
    const scene = buildStageScene(run, createTestViewOptions({ ...size, messages: 'all' }));
    for (const mark of scene.breaks) {
      const sender = scene.nodes.find(({ id }) => id === run.trace.sent(mark.sent).from)!;
      // Where the gap touches the sender, messages end at the sender's ring.
      sides.push(
        distance(sender, mark) <= getNodeRadiusWithRing(sender.radius) + 6 ||
          scene.partitionGap!.lines.every(
            ([a, b]) => findSegmentIntersection(sender, mark, a, b) === null,
          ),
      );
    }
  }
  expect(new Set(sides)).toEqual(new Set([true]));
});
