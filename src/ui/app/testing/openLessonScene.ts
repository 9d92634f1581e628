/** Finds a lesson's scenes by title, so that a test does not depend on their positions. */
import { goToLessonScene } from '../../features/lesson/control/lessonController';
import type { Tab } from './appInFakeBrowser';
import { openTab, settle } from './appInFakeBrowser';
import { getLessonStore } from '../../state/stores/lessonStore';

/** Goes to a scene of the open lesson or lecture, and returns its index. */
export async function goToSceneTitled(tab: Tab, title: string): Promise<number> {
  const { scenes = [] } = getLessonStore(tab.app).getState().active?.loaded.lesson ?? {};
  const at = scenes.findIndex((scene) => scene.title === title);
  if (at < 0) throw new Error(`No scene is titled "${title}"`);
  goToLessonScene(tab.app, at);
  await settle();
  return at;
}

export async function openLessonScene(id: string, title: string): Promise<Tab> {
  const tab = await openTab(`#learn=${id}`);
  await goToSceneTitled(tab, title);
  return tab;
}
