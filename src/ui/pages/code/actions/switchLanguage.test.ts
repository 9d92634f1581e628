/** Tests that switching the language loses no code. */
import { expect, it } from 'vitest';
import { installFakeBrowser } from '../../../lib/testing/fakeBrowser';
import type { App } from '../../../state/context/appContext';
import { openAssignment, resolveAssignment, selectAssignment } from '../drafts/assignmentStore';
import { deleteDraft, draftStore, editSource, openExample, openSource } from '../drafts/draftStore';

installFakeBrowser();

/** Only a lab's starter needs the app, to run. */
const app = {} as App;
const SOURCE = 'export default { /* mine */ };';
const getDraft = () => draftStore.getState().draft;

it('a file that was only opened comes back after a look at the other language', async () => {
  // Its imports need a window.
  const { switchLanguage } = await import('./switchLanguage');
  selectAssignment(null);
  openSource('mine.js', SOURCE);
  switchLanguage(app, 'python');
  expect(getDraft().name).toBe('my-algorithm.py');
  switchLanguage(app, 'javascript');
  expect(getDraft()).toMatchObject({ name: 'mine.js', source: SOURCE });
  deleteDraft();
  expect(getDraft().name).toBe('my-algorithm.js');
});

it('a lab with work in JavaScript opens that work, although the editor shows Python', () => {
  const ring = resolveAssignment('ring')!;
  openAssignment(ring, 'javascript');
  editSource(SOURCE);
  openExample('template', 'python');
  openAssignment(ring);
  expect(getDraft()).toMatchObject({ name: 'ring.js', source: SOURCE });
  selectAssignment(null);
});
