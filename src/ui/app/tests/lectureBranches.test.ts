/**
 * Partitions the network at the start, middle and end of every scene of the ready lectures.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { LECTURES } from '../../../lessons/lectures';
import { goToLessonScene } from '../../features/lesson/control/lessonController';
import { playSceneWithoutAnswering } from '../../features/lesson/control/sceneAnswers';
import { updateLessonProgress } from '../../features/lesson/control/sceneProgress';
import { runClickerAction } from '../../features/present/runClickerAction';
import { getActiveApp } from '../../state/context/currentMode';
import { installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { describeShown, isInBranch, partition, partitionAndPlayOn } from '../testing/branchChecks';
import { getLessonStore } from '../../state/stores/lessonStore';
import { setPresenting } from '../../features/present/presentationGuide';

installFakeSite({});

it.each(LECTURES)('a partition leaves every scene of "$title" unchanged', async ({ id }) => {
  const tab = await openTab(`#lecture=${id}`);
  setPresenting(true);
  const lesson = getLessonStore(tab.app);
  const { scenes } = lesson.getState().active!.loaded.lesson;
  for (const [at, { title, task, textOnly }] of scenes.entries()) {
    goToLessonScene(tab.app, at);
    await settle();
    const fromUs = tab.app.session.playhead.us;
    for (const share of textOnly ? [0] : [0, 0.5, 1]) {
      if (share > 0) {
        await Promise.all([playSceneWithoutAnswering(tab.app), settle()]);
        const { session } = getActiveApp(tab.app);
        session.seekUs(Math.round(fromUs + share * (session.scenario.untilMs! * 1000 - fromUs)));
        updateLessonProgress(getActiveApp(tab.app));
      }
      const before = describeShown(tab);
      if (textOnly || tab.app.session.world.candidates.length === 1) {
        // A title slide or a single server cannot be partitioned, so nothing may change.
        partition(tab);
      } else if (task !== undefined && share < 1) {
        // A task asks for faults, so they stay in its own run.
        partition(tab);
        expect([isInBranch(tab), tab.app.session.world.groups.length], title).toEqual([false, 2]);
        getActiveApp(tab.app).controls.undo();
      } else {
        partitionAndPlayOn(tab, tab.app.session.scenario.timing ? 50_000 : 2_000_000);
        await settle();
        if (isInBranch(tab)) runClickerAction(getActiveApp(tab.app), 'return');
      }
      await settle();
      expect(describeShown(tab), `${title} at ${share}`).toEqual(before);
      expect(location.hash).toBe(`#lecture=${id}${at === 0 ? '' : `&scene=${at + 1}`}`);
    }
  }
});
