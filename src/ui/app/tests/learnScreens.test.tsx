/** Tests what the Learn page, a lesson's end and the screens of homework say. */
import { renderToStaticMarkup } from 'react-dom/server';
import { findAll, textContent } from 'domutils';
import { parseDocument } from 'htmlparser2';
import type { ReactNode } from 'react';
import { expect, it, vi } from 'vitest';
import { learnTexts } from '../../../i18n/en/learn/learn';
import { lessonPlayerTexts } from '../../../i18n/en/learn/lessonPlayer';
import { computeCorrectResponse } from '../../../lessons';
import { encodeLessonLink } from '../../../lessons/lessonLinkEncoding';
import { unwrap } from '../../../lessons/testing/loadTestLesson';
import { finishTest, setTestAnswer } from '../../features/lesson/control/testAnswers';
import { LessonEndScreen } from '../../features/lesson/player/LessonEndScreen';
import { ReviewEndScreen } from '../../features/lesson/player/ReviewEndScreen';
import { SubmissionScreen } from '../../pages/learn/homework/SubmissionScreen';
import { ActivityLink } from '../../pages/learn/overview/ActivityList';
import { LearnPage } from '../../pages/learn/overview/LearnPage';
import { ActivityScore } from '../../pages/learn/overview/Scores';
import * as pageWidth from '../../lib/pageWidth';
import { topics } from '../../state/catalog/syllabusProgress';
import { AppContext } from '../../state/context/appContext';
import { listQuestions, readResults, recordResult } from '../../state/review/questionResults';
import { loadStudentWork, saveWork } from '../../state/stores/homeworkStore';
import { getLessonStore } from '../../state/stores/lessonStore';
import { initPageTranslations } from '../startup/i18nSetup';
import type { Tab } from '../testing/appInFakeBrowser';
import { installFakeSite, openTab } from '../testing/appInFakeBrowser';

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
