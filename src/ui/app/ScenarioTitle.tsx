/**
 * Shows the scenario's name in the header and the browser tab. Clicking the name opens the
 * scenario's description. If the scenario has no name, a description of the app is shown.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../state/context/appContext';
import { openDialog } from '../features/settings/RunSetupPickers';
import { getAlgorithmName } from '../state/context/algorithmName';
import { getPageTitles } from './pageTitles';

export function ScenarioTitle(): ReactNode {
  const { t } = useTranslation();
  const { session, stores, algorithms } = useApp();
  useStore(stores.player, (state) => state.opened);
  const lesson = useStore(stores.lesson, ({ active }) => active);
  const { heading: name, tab } = getPageTitles(session.scenario, lesson);
  const appName = t('app.name');
  const algorithmName = getAlgorithmName(algorithms, session.scenario.algorithm);
  useEffect(() => {
    document.title = `${tab ?? algorithmName} – ${appName}`;
  }, [tab, algorithmName, appName]);
  if (name === undefined) {
    return (
      <h1 className="title-row__name title-row__name--app">
        {appName}: <span>{t('app.subject')}</span>
      </h1>
    );
  }
  return (
    <h1 className="title-row__name">
      <button dir="auto" type="button" data-tip={name} onClick={() => openDialog('about')}>
        {name}
      </button>
    </h1>
  );
}
