/** Checks that no style sheet outside this folder gains a query of the page's size. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const UI = join(import.meta.dirname, '../..');

/** A container query without a name can reach the page too. */
const PAGE_QUERY =
  /@container\s+(page\b|not\b|\()|@media[^{]*\b(width|height|orientation|aspect-ratio)\b/g;

/** The queries that have not been converted yet. Lower these numbers, and never raise one. */
const REMAINING = {
  'app/embed/embed.css': 5,
  'app/scorm-player/scorm.css': 1,
  'components/dialog.css': 1,
  'components/forms/combobox.css': 1,
  'components/forms/segmented.css': 1,
  'components/menu.css': 1,
  'features/actions/actions.css': 3,
  'features/branch/branchBar.css': 2,
  'features/caption/caption.css': 3,
  'features/comments/comments.css': 1,
  'features/compare/compareDialogs.css': 2,
  'features/export/export.css': 1,
  'features/inspector/overview/overviewAnswer.css': 1,
  'features/inspector/panels/panels.css': 2,
  'features/lesson-editor/panel/homeworkEditor.css': 1,
  'features/lesson-editor/panel/lessonEditor.css': 2,
  'features/lesson/player/exerciseSheet.css': 4,
  'features/lesson/player/presentedLesson.css': 1,
  'features/menus/algorithmMenu.css': 1,
  'features/my-scenarios/scenarioName.css': 1,
  'features/notices/notices.css': 1,
  'features/playback/playbackDialog.css': 3,
  'features/present/presentationBar.css': 3,
  'features/present/presenterNotes.css': 1,
  'features/quiz/quiz.css': 1,
  'features/settings/settings.css': 1,
  'features/slides/slides.css': 1,
  'features/stage/bugBanner.css': 1,
  'features/stage/overlays.css': 4,
  'features/steps/steps.css': 2,
  'pages/code/layout/codePage.css': 5,
  'pages/code/run-pane/runPane.css': 3,
  'pages/learn/overview/learn.css': 5,
  'pages/simulate/find-bugs/breakItDialog.css': 1,
  'pages/simulate/library/library.css': 3,
  'pages/simulate/new-exercise/exerciseDialog.css': 2,
  'pages/teach/grading/grading.css': 1,
  'pages/teach/overview/teach.css': 3,
};

it('leaves new page queries to app/layout', () => {
  const counts = readdirSync(UI, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.css') && !file.startsWith('app/layout/'))
    .flatMap((file) => {
      const queries = readFileSync(join(UI, file), 'utf8').match(PAGE_QUERY);
      return queries ? [[file, queries.length]] : [];
    });
  expect(
    Object.fromEntries(counts),
    'Query a slot instead of the page (src/ui/README.md, Grids). If you removed a query, update REMAINING',
  ).toEqual(REMAINING);
});
