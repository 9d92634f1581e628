/** Tests that the URL names a lesson's scene, and that Back returns to it. */
import { expect, it } from 'vitest';
import { goToLessonScene, restartLesson } from '../../features/lesson/control/lessonController';
import { openLessonFromJsonText } from '../../features/lesson/control/openCatalogOrFileLesson';
import { openLessonInstance } from '../../features/lesson/control/openLessonInstance';
import type { HistoryEntry } from '../../state/context/routerTypes';
import { noticeStore } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/globalUiStore';
import { lessonProgressStore } from '../../state/stores/lessonProgress';
import type { Tab } from '../testing/appInFakeBrowser';
import { createRunLink, installFakeSite, openTab, settle } from '../testing/appInFakeBrowser';
import { isInBranch, partition } from '../testing/branchChecks';
import { createLessonLink, LESSON, RUN, HOMEWORK } from '../testing/modeWalkMaterial';
import { getLessonStore } from '../../state/stores/lessonStore';

installFakeSite({ 'week.json': JSON.stringify(LESSON) });

const LINK = createLessonLink(LESSON);

const getScene = ({ app }: Tab): number | undefined => getLessonStore(app).getState().active?.at;

function goToScene(tab: Tab, at: number): Promise<void> {
  goToLessonScene(tab.app, at);
  return settle();
}

it.each([
  ['a built-in lesson', '#learn=bully', '&scene=4'],
  ['a lecture', '#lecture=five-ways', '&scene=4'],
  ['a lesson in a link', LINK, '&scene=4'],
  ['a hosted lesson', '?lesson=week.json', '#scene=4'],
])('the URL of %s opens the same scene for someone else', async (_, url, suffix) => {
  const tab = await openTab(url);
  await goToScene(tab, 3);
  expect(tab.urls()).toEqual([url + suffix]);
  await goToScene(tab, 0);
  expect(tab.urls()).toEqual([url]);
  tab.close();
  const reader = await openTab(url + suffix);
  expect([getScene(reader), reader.urls()]).toEqual([3, [url + suffix]]);
});

it('a link to a scene keeps the answers, and a plain link opens the saved scene', async () => {
  const answered = { id: 'file Walk', at: 7, of: 12, tried: { 6: true } };
  lessonProgressStore.setState({ places: [answered] });
  const tab = await openTab(`${LINK}&scene=2`);
  expect(getLessonStore(tab.app).getState().active).toMatchObject({ at: 1, tried: answered.tried });
  await tab.goTo(LINK);
  expect([getScene(tab), tab.urls().at(-1)]).toEqual([1, `${LINK}&scene=2`]);
});

it.each([
  ['a link', LINK],
  ['a host', '?lesson=week.json'],
])('a finished lesson from %s reopens at its score, and can be started again', async (_, url) => {
  const { length } = LESSON.scenes;
  const finished = { id: 'file Walk', at: length, of: length, tried: { 6: true } };
  lessonProgressStore.save({ places: [finished] });
  const tab = await openTab(url);
  expect(getScene(tab)).toBe(length);
  expect(lessonProgressStore.getState().places).toMatchObject([finished]);
  restartLesson(tab.app);
  await settle();
  expect([getScene(tab), getLessonStore(tab.app).getState().active?.tried]).toEqual([0, {}]);
});

it.each([
  ['without answers', LESSON.scenes.length, {}],
  ['that has lost scenes since', LESSON.scenes.length + 2, { 6: true }],
])('a finished lesson %s reopens at its start', async (_, length, tried) => {
  lessonProgressStore.save({ places: [{ id: 'file Walk', at: length, of: length, tried }] });
  expect(getScene(await openTab(LINK))).toBe(0);
});

it('homework leaves the place and the answers of a lesson with the same title', async () => {
  const answered = { id: 'file Walk', at: 7, of: 12, tried: { 6: true } };
  lessonProgressStore.save({ places: [answered] });
  const tab = await openTab(createLessonLink({ ...HOMEWORK, title: LESSON.title }));
  const { id, instance } = getLessonStore(tab.app).getState().active!;
  void openLessonInstance(tab.app, { ...instance!, key: 'ada' }, { id, at: 0 });
  await settle();
  await goToScene(tab, 1);
  expect(getScene(tab)).toBe(1);
  expect(lessonProgressStore.getState().places).toEqual([answered]);
});

it('Back returns to the scene that was left, also from a branch of another scene', async () => {
  const tab = await openTab(LINK);
  await tab.goTo(`${LINK}&scene=5`);
  partition(tab);
  await settle();
  await tab.goTo(`${LINK}&scene=7`);
  expect([isInBranch(tab), getScene(tab)]).toEqual([false, 6]);
  await tab.goBack();
  expect(isInBranch(tab)).toBe(true);
  await tab.goBack();
  expect([isInBranch(tab), getScene(tab)]).toEqual([false, 4]);
  await tab.goBack();
  expect([getScene(tab), tab.urls()]).toEqual([0, [LINK]]);
});

it('the end of a lesson survives a reload, but has no link', async () => {
  const tab = await openTab(LINK);
  await goToScene(tab, 12);
  expect(tab.urls()).toEqual([LINK]);
  const reloaded = await tab.load();
  expect(getScene(reloaded)).toBe(12);
  await reloaded.goTo(`${LINK}&scene=13`);
  expect(pageStore.getState().loadError?.problems[0]?.problem).toBe(
    'The link is to scene 13, but the lesson ends with scene 12.',
  );
});

it('Back returns to a lesson from a file, and Simulate keeps its run', async () => {
  const tab = await openTab(await createRunLink({ ...RUN, nodes: 7 }));
  await Promise.all([openLessonFromJsonText(tab.app, JSON.stringify(LESSON)), settle()]);
  await goToScene(tab, 4);
  await tab.app.modes.showPage('teach').then(settle);
  await tab.goBack();
  expect([getScene(tab), tab.app.router.apps.simulate.session.scenario.nodes]).toEqual([4, 7]);
});

it('Back returns to a lesson from a file that homework has replaced', async () => {
  const tab = await openTab();
  await Promise.all([openLessonFromJsonText(tab.app, JSON.stringify(LESSON)), settle()]);
  await tab.goTo(createLessonLink(HOMEWORK));
  await tab.goBack();
  expect(tab.app.guide.getState().place?.name).toBe(LESSON.title);
});

it('a rehearsed lecture offers its start when it resumes, and Present starts it over', async () => {
  const tab = await openTab('#lecture=2&scene=5');
  const findOffer = () =>
    noticeStore.getState().notices.find(({ key }) => key === 'lesson.resumed');
  const reopen = async (entry?: HistoryEntry): Promise<void> => {
    await tab.goTo('#teach');
    await Promise.all([tab.app.modes.navigate({ kind: 'lecture', id: '2' }, entry), settle()]);
  };
  await reopen();
  expect([getScene(tab), findOffer()?.values]).toEqual([4, { at: 5 }]);
  findOffer()!.way!.go();
  expect(getScene(tab)).toBe(0);

  await tab.goTo('#lecture=2&scene=7');
  await reopen({ startsOver: true });
  expect([getScene(tab), findOffer()]).toEqual([0, undefined]);
});
