/** Checks that the ring lessons' pictures agree with their texts. */
import { expect, it } from 'vitest';
import { loadBuiltInLesson } from '../../../../lessons/lessonCatalog';
import { playLessonScene } from '../testing/playLessonScene';

it.each(['ring', 'ring-highest-id'])('%s defines each role when it is first drawn', async (id) => {
  const scenes = (await loadBuiltInLesson(id)).scenes.map(playLessonScene);
  const firstTexts = new Map<string, string | undefined>();
  for (const { scene, moments } of scenes) {
    const picture = JSON.stringify(moments.at(-1)!.draw('laptop'));
    for (const role of picture.match(/Initiator|Participant|Candidate|Relay/g) ?? [])
      if (!firstTexts.has(role)) firstTexts.set(role, scene.say);
  }
  expect(firstTexts.size).toBe(2);
  for (const [role, say] of firstTexts) expect(say).toContain(`**${role.toLowerCase()}**`);
});

it('shows the three initiators that a question asks about', async () => {
  const scenes = (await loadBuiltInLesson('ring-highest-id')).scenes.map(playLessonScene);
  const [start] = scenes.find(({ scene }) => scene.title === 'Three initiators')!.moments;
  expect(start!.draw('phone').messages).toHaveLength(3);
});
