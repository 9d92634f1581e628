/**
 * Shows the scenario's name in the top bar and the browser tab. Clicking the name reveals the
 * scenario's description in the Overview, or in a dialog if the page has no Overview.
 */
import { Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { openDialog } from '../../features/settings/RunSetupPickers';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { useDocumentTitle } from '../../lib/useDocumentTitle';
import {
  isRunHidden,
  useComparison,
  useIsEditorOpen,
  useIsStoryShown,
} from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { getPageTitles } from '../router/pageTitles';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import { getLessonStore } from '../../state/stores/lessonStore';

export function ScenarioTitle(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useStore(stores.player, (state) => state.opened);
  const lesson = useStore(getLessonStore(app), ({ active }) => active);
  const { heading: name, tab } = getPageTitles(session.scenario, lesson);
  const algorithmName = getAlgorithmName(session.scenario);
  const isCode = useIsEditorOpen();
  const comparison = useComparison();
  const compared = useStore(stores.player, () =>
    lesson === null ? comparison?.getTitle() : undefined,
  );
  useDocumentTitle(isCode ? t('page.code') : (tab ?? compared ?? algorithmName));
  // These pages have a title in their toolbar.
  const hasOwnTitle = useIsStoryShown() || isCode;
  useLayoutFlag('scenario-name', !hasOwnTitle && name !== undefined);
  if (hasOwnTitle)
    return (
      <h1 className="visually-hidden">
        {isRunHidden(app) ? t('page.code') : (name ?? algorithmName)}
      </h1>
    );
  const { about, notes, watch } = session.scenario;
  const hasDescription = lesson === null && Boolean(about || notes || watch?.length);
  if (name === undefined ? compared !== undefined : !hasDescription)
    return (
      <h1 className="top-bar__name">
        <span dir="auto" data-tip={name}>
          {name ?? compared}
        </span>
      </h1>
    );
  if (name === undefined) {
    return (
      <h1 className="visually-hidden">
        {t('app.name')}: {t('app.subject')}
      </h1>
    );
  }
  const revealDescription = (): void => {
    if (comparison !== null) return openDialog('about');
    // A side panel would cover the Overview.
    pageStore.setState({ dialog: null });
    stores.view.setState({ panel: 'overview', isDescriptionRequested: true });
  };
  return (
    <h1 className="top-bar__name">
      <button dir="auto" type="button" data-tip={name} onClick={revealDescription}>
        <Info size={16} aria-hidden />
        {name}
      </button>
    </h1>
  );
}
