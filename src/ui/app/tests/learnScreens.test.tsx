/** Tests what the Learn page, a lesson's end and the screens of homework say. */
import { renderToStaticMarkup } from 'react-dom/server';
import { findAll, textContent } from 'domutils';
import { parseDocument } from 'htmlparser2';
import type { ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { learnTexts } from '../../../i18n/en/learn/learn';
import { lessonPlayerTexts } from '../../../i18n/en/learn/lessonPlayer';
import type { Lesson } from '../../../lessons';
import { computeCorrectResponse } from '../../../lessons';
import { encodeLessonLink } from '../../../lessons/lessonLinkEncoding';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { returnsToOriginalRun } from '../../features/lesson/control/sceneDisplayRules';
import { finishTest, setTestAnswer } from '../../features/lesson/control/testAnswers';
import { LessonEndScreen } from '../../features/lesson/player/LessonEndScreen';
import { PresentedLesson } from '../../features/lesson/player/PresentationLessonView';
import { ReviewEndScreen } from '../../features/lesson/player/ReviewEndScreen';
import { SceneBody } from '../../features/lesson/player/SceneBody';
import { SubmissionScreen } from '../../pages/learn/homework/SubmissionScreen';
import { ActivityLink } from '../../pages/learn/overview/ActivityList';
import { LearnPage } from '../../pages/learn/overview/LearnPage';
import { ActivityScore } from '../../pages/learn/overview/Scores';
import * as questionFit from '../../features/lesson/player/useQuestionFit';
import * as pageWidth from '../../lib/pageWidth';
import { topics } from '../../state/catalog/syllabusProgress';
import { AppContext } from '../../state/context/appContext';
import { listQuestions, readResults, recordResult } from '../../state/review/questionResults';
import { listLevels, markCompleted } from '../../state/catalog/achievements';
import { loadStudentWork, saveWork } from '../../state/stores/homeworkStore';
import { getLessonStore } from '../../state/stores/lessonStore';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, openTab } from '../testing/appInFakeBrowser';
import { goToSceneTitled } from '../testing/openLessonScene';

installFakeSite({});

function render({ app }: Tab, content: ReactNode): string {
  initPageTranslations({ ...learnTexts, ...lessonPlayerTexts });
  const { document } = window;
  // React Aria would take the fake document for a real one.
  vi.stubGlobal('document', undefined);
  // Static rendering reads a store's initial state.
  vi.spyOn(app.mode, 'getInitialState').mockImplementation(app.mode.getState);
  const markup = renderToStaticMarkup(<AppContext value={app}>{content}</AppContext>);
  vi.stubGlobal('document', document);
  return markup;
}

const getActive = (tab: Tab) => getLessonStore(tab.app).getState().active!;

const listControls = (markup: string) =>
  findAll(({ name }) => name === 'a' || name === 'button', parseDocument(markup).children);

it('Learn links to the puzzles while their unit is closed, and calls them puzzles in it', async () => {
  const tab = await openTab('#learn');
  vi.spyOn(pageWidth, 'isSmallPage').mockReturnValue(false);
  const links = listControls(render(tab, <LearnPage showsPractice={false} />)).filter(
    ({ attribs }) => attribs['href']?.endsWith('#learn=course/be-the-network'),
  );
  expect(links.map(textContent)).toEqual(['PuzzlesBe the network']);
  const { lesson } = topics.find((one) => one.lesson.id === 'course/be-the-network')!;
  const link = (
    <ActivityLink activity={lesson} className="button">
      {lesson.title}
    </ActivityLink>
  );
  expect(render(tab, link)).toContain('aria-label="Puzzles: Be the network"');
});

it('Learn and the end of the puzzles count the levels of earlier attempts', async () => {
  const tab = await openTab('#learn=course/be-the-network');
  vi.spyOn(pageWidth, 'isSmallPage').mockReturnValue(false);
  for (const level of listLevels('course/be-the-network').slice(2, 5)) markCompleted(level);
  const learn = render(tab, <LearnPage showsPractice={false} />);
  expect(listControls(learn).map(textContent)).toContain('Puzzles3 of 9 solved');
  expect(learn).toContain('<dt>Puzzles</dt><dd><span class="score">3 of 9 solved</span>');
  const end = render(tab, <LessonEndScreen activeLesson={getActive(tab)} />);
  expect(end).toContain('Puzzles solved: 3 of 9.');
  expect(end).not.toContain('The generous voter');
});

it('the scene after a task says that the original run goes on', async () => {
  const step = { scenario: 'bully/tanenbaum', from: { atMs: 1 }, until: { atMs: 3 } };
  const task = { text: 'Crash one.', goal: { when: 'crashes' } } as const;
  const scenes = [
    { title: 'Try it', scenario: step.scenario, task },
    { title: 'Agenda', textOnly: true, titleSlide: true },
    { title: 'Same run', ...step },
    { title: 'Later', ...step },
    { title: 'Try again', scenario: step.scenario, task },
    { title: 'Another task', scenario: step.scenario, task },
    { title: 'Another run', ...step, scenario: 'bully/cs425' },
  ];
  const tab = await openTab(unwrap(encodeLessonLink({ v: 1, title: 'Demo', scenes } as Lesson)));
  vi.spyOn(questionFit, 'useQuestionFit').mockReturnValue(null);
  const told: string[] = [];
  for (const { title } of scenes) {
    await goToSceneTitled(tab, title);
    const activeLesson = getActive(tab);
    if (activeLesson.run?.scene.scene.task) expect(returnsToOriginalRun(activeLesson)).toBe(false);
    else
      for (const view of [
        <SceneBody key="learner" activeLesson={activeLesson} report={null} Question={() => null} />,
        <PresentedLesson key="presenter" activeLesson={activeLesson} />,
      ])
        if (render(tab, view).includes('The original run goes on'))
          told.push(`${title}: ${view.key}`);
  }
  expect(told).toEqual(['Same run: learner', 'Same run: presenter']);
});

it('the review of homework marks an answered question without a check mark', async () => {
  const ask = { text: 'How many messages?', answer: { type: 'number', of: 'messages' } } as const;
  const scenes = ['First', 'Second'].map((title) => ({ title, scenario: 'bully/tanenbaum', ask }));
  const lesson = { v: 1, title: 'Week 6', mode: 'homework', scenes } as const;
  const tab = await openTab(unwrap(encodeLessonLink(lesson)));
  loadStudentWork(lesson, { id: 's1', name: '' });
  saveWork(getActive(tab).loaded.scenes[0]!, { response: { type: 'number', value: 999 } });
  const markup = render(tab, <SubmissionScreen activeLesson={getActive(tab)} />);
  expect(markup.match(/lucide-circle[\w-]*/g)).toEqual([
    'lucide-circle-dot',
    'lucide-circle-dashed',
  ]);
});

it('the end of a lesson has one way to the units, whether or not an activity follows', async () => {
  const scenes = [{ title: 'Watch', scenario: 'bully/tanenbaum', say: 'Node 4 starts.' }];
  for (const url of ['#learn=bully', unwrap(encodeLessonLink({ v: 1, title: 'Week 6', scenes }))]) {
    const tab = await openTab(url);
    const markup = render(tab, <LessonEndScreen activeLesson={getActive(tab)} />);
    const labels = listControls(markup).map(textContent);
    expect(labels.filter((label) => /all (units|lessons)/i.test(label))).toEqual(['See all units']);
  }
});

it('the results of a test count its skipped questions', async () => {
  const tab = await openTab('#review=test');
  setTestAnswer(tab.app, computeCorrectResponse(getActive(tab).run!));
  finishTest(tab.app);
  expect(render(tab, <ReviewEndScreen activeLesson={getActive(tab)} />)).toContain(
    '1 of 10 correct',
  );
});

it('a lesson’s score counts the questions that were not tried', async () => {
  const tab = await openTab('#learn');
  const { lesson } = topics.find((one) => one.lesson.id === 'raft')!;
  const questions = listQuestions(lesson);
  recordResult(questions[0]!.key, true);
  const markup = render(tab, <ActivityScore activity={lesson} results={readResults()} />);
  expect(textContent(parseDocument(markup))).toMatch(
    `1 of ${questions.length} correct ${questions.length - 1}\u00A0not`,
  );
});
