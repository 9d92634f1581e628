/**
 * The entry point and composition root. Creates the session, frame loop, controls and run I/O,
 * opens the run in the URL and mounts the page.
 */
import '@fontsource-variable/atkinson-hyperlegible-next/wght.css';
import '@fontsource-variable/atkinson-hyperlegible-mono/wght.css';
import './styles/theme.css';
import './ui/app/chrome.css';
import './ui/features/notices/notices.css';
import './ui/components/failures.css';
import './styles/strip.css';
import './ui/app/narrow.css';
import './ui/app/phone.css';
import './ui/app/sideways.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { texts } from './narration/texts';
import { createSession } from './session/createSession';
import { AppContext } from './ui/state/context/app';
import { showBootFailure } from './ui/app/bootFailed';
import { bindKeys } from './ui/features/shortcuts/KeysOfPage';
import { loadNotes, prefetchWhenIdle } from './ui/app/lazyParts';
import { Page } from './ui/app/Page';
import { presentAgain } from './ui/features/present/presenting';
import { reloadForStaleParts } from './ui/lib/staleParts';
import { startTheme } from './ui/state/persistence/theme';
import { composeApp } from './ui/app/compose';
import { loadWhole } from './ui/state/persistence/loadAlgorithm';
import { startI18n } from './ui/app/setup';
import { startMemory } from './ui/state/persistence/memory';
import { watchLengthLimits } from './ui/features/notices/lengthLimit';
import { bindDrop } from './ui/features/share/openText';
import { START_SCENARIO } from './ui/state/persistence/startScenario';
import './ui/app/points';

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
