/**
 * The composition root: the only file that knows everything. It makes the session, the loop, the
 * controls and the ways in and out, opens what the address says, and mounts the page.
 */
import '@fontsource-variable/atkinson-hyperlegible-next/wght.css';
import '@fontsource-variable/atkinson-hyperlegible-mono/wght.css';
import './ui/theme.css';
import './ui/chrome/chrome.css';
import './ui/chrome/notices.css';
import './ui/chrome/failures.css';
import './ui/strip/strip.css';
import './ui/chrome/narrow.css';
import './ui/chrome/phone.css';
import './ui/chrome/sideways.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { texts } from './narration/texts';
import { createSession } from './session/createSession';
import { AppContext } from './ui/app';
import { showBootFailure } from './ui/chrome/bootFailed';
import { bindKeys } from './ui/chrome/KeysOfPage';
import { loadNotes, prefetchWhenIdle } from './ui/chrome/lazyParts';
import { Page } from './ui/chrome/Page';
import { presentAgain } from './ui/chrome/presenting';
import { reloadForStaleParts } from './ui/chrome/staleParts';
import { startTheme } from './ui/chrome/theme';
import { composeApp, loadWhole } from './ui/compose';
import { startI18n } from './ui/i18n/setup';
import { startMemory } from './ui/memory';
import { watchLengthLimits } from './ui/chrome/lengthLimit';
import { bindDrop } from './ui/share/openText';
import { START_SCENARIO } from './ui/startScenario';

async function boot(): Promise<void> {
  reloadForStaleParts();
  startTheme();
  startMemory();
  startI18n(texts);
  const root = document.getElementById('root');
  if (root === null) throw new Error('the page has no #root');
  if (window.location.search.startsWith('?notes=')) {
    (await loadNotes()).showNotesPage(root);
    return;
  }
  const algorithm = await loadWhole(START_SCENARIO.algorithm);
  if (algorithm === null) throw new Error(`no algorithm ${START_SCENARIO.algorithm}`);
  const session = createSession(START_SCENARIO, algorithm);
  const { app, begin } = composeApp(session);
  await begin();
  bindKeys(app);
  bindDrop(app);
  watchLengthLimits();
  await presentAgain(app);
  createRoot(root).render(
    <StrictMode>
      <AppContext value={app}>
        <Page />
      </AppContext>
    </StrictMode>,
  );
  prefetchWhenIdle(app);
}

boot().catch(showBootFailure);
