/**
 * Shows the scenario's name in the top bar and the browser tab. Clicking the name reveals the
 * scenario's description in the Overview, or in a dialog if the page has no Overview. Without a
 * description, it renames Simulate's run.
 */
import { Info, Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useGuide } from '../../state/context/appContext';
import { openDialog } from '../../features/settings/RunSetupPickers';
import { getAlgorithmName } from '../../state/context/algorithmName';
import { useDocumentTitle } from '../../lib/useDocumentTitle';
import {
  canNameRun,
  isRunHidden,
  useComparison,
  useIsEditorOpen,
  useIsStoryShown,
} from '../../state/context/currentMode';
import { pageStore } from '../../state/stores/globalUiStore';
import { getPageTitles } from '../router/pageTitles';
import { useLayoutFlag } from '../../lib/useLayoutFlag';
import { getLessonStore } from '../../state/stores/lessonStore';
import { Button } from '../../components/Button';
import { LazyBoundary } from '../../components/LazyBoundary';
import { LazyNameField, LazySaveStatus } from './lazyComponents';
import { useIsFirstScreen } from '../../state/persistence/useIsFirstScreen';

const setNaming = (isNaming: boolean): void => pageStore.setState({ isNaming });

export function ScenarioTitle(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { session, stores } = app;
  useStore(stores.player, () => session.scenario);
  const isOwnWork = useStore(stores.player, () => session.isOwnWork);
  // A newcomer has nothing to save yet, and enough controls to take in.
  const isFirstScreen = useIsFirstScreen();
  const isUntouched = useStore(stores.player, () => isFirstScreen && !session.canUndo);
  const hasNameField = useGuide(() => canNameRun(app));
  const isNaming = useStore(pageStore, (page) => page.isNaming);
  const typed = useRef('');
  const nameButton = useRef<HTMLButtonElement>(null);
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
  useLayoutFlag('scenario-name', !hasOwnTitle && (name !== undefined || isNaming));
  if (hasOwnTitle)
    return (
      <h1 className="visually-hidden">
        {isRunHidden(app) ? t('page.code') : (name ?? algorithmName)}
      </h1>
    );
  const { about, notes, watch } = session.scenario;
  const hasDescription = lesson === null && Boolean(about || notes || watch?.length);
  const canName = hasNameField && (isNaming || !isUntouched);
  const isRenamedByTitle = canName && name !== undefined && !hasDescription;
  const startNaming = (): void => setNaming(true);
  const stopNaming = (byKey: boolean): void => {
    typed.current = '';
    if (!byKey) return setNaming(false);
    flushSync(() => setNaming(false));
    nameButton.current?.focus();
  };
  const revealDescription = (): void => {
    if (comparison !== null) return openDialog('about');
    // A side panel would cover the Overview.
    pageStore.setState({ dialog: null });
    stores.view.setState({ panel: 'overview', isDescriptionRequested: true });
  };
  const hiddenHeading = (
    <h1 className="visually-hidden">{name ?? `${t('app.name')}: ${t('app.subject')}`}</h1>
  );
  if (isNaming && canName)
    return (
      <>
        {hiddenHeading}
        {/* Until the field has loaded, the keys must not act as shortcuts. */}
        <LazyBoundary
          fallback={
            <input
              autoFocus
              className="field"
              aria-label={t('title.name')}
              onChange={({ target }) => (typed.current = target.value)}
            />
          }
        >
          <LazyNameField typed={typed} onClose={stopNaming} />
        </LazyBoundary>
      </>
    );
  return (
    <>
      {(name ?? compared) === undefined ? (
        hiddenHeading
      ) : (
        <h1 className="top-bar__name">
          {isRenamedByTitle ? (
            <button
              ref={nameButton}
              dir="auto"
              type="button"
              data-tip={`${t('title.rename')}: ${name}`}
              aria-description={t('title.rename')}
              onClick={startNaming}
            >
              {name}
              <Pencil size={16} className="top-bar__pencil" aria-hidden />
            </button>
          ) : name !== undefined && hasDescription ? (
            <button dir="auto" type="button" data-tip={name} onClick={revealDescription}>
              <Info size={16} aria-hidden />
              {name}
            </button>
          ) : (
            <span dir="auto" data-tip={name}>
              {name ?? compared}
            </span>
          )}
        </h1>
      )}
      {canName && !isRenamedByTitle && (
        <Button
          ref={nameButton}
          className="top-bar__rename"
          label={t(name ? 'title.rename' : 'title.name')}
          aria-label={t(name ? 'title.rename' : 'title.name')}
          icon={Pencil}
          iconSize={16}
          onPress={startNaming}
        >
          {name ? undefined : <span>{t('title.name')}</span>}
        </Button>
      )}
      <LazyBoundary>{canName && isOwnWork && <LazySaveStatus />}</LazyBoundary>
    </>
  );
}
